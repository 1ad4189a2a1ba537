package io.ozone.datanode.pipeline;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Units;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

/**
 * A pipeline's members as Raft's peers. Those of an erasure-coded pipeline share no data, so each forms a group alone,
 * whose log makes its shards durable. Its replica index is its priority: Ratis stores that with the group, and it means
 * nothing in a group of one.
 */
final class Members {
    private Members() {}

    static List<RaftPeer> peers(Pipeline pipeline, String selfId) {
        boolean striped = Schemes.isStriped(pipeline.getReplication());
        List<RaftPeer> peers = new ArrayList<>();
        for (int i = 0; i < pipeline.getMembersCount(); i++) {
            Datanode member = pipeline.getMembers(i);
            if (!striped || member.getUuid().equals(selfId)) {
                peers.add(RaftPeer.newBuilder()
                        .setId(member.getUuid())
                        .setAddress(Units.format(member.getHost(), member.getRatisPort()))
                        .setClientAddress(Units.format(member.getHost(), member.getDataPort()))
                        .setPriority(striped ? pipeline.getReplicaIndexes(i) : 0)
                        .build());
            }
        }
        return peers;
    }

    /** Of this datanode, which leads the group; 0 = the pipeline keeps copies. */
    static int replicaIndex(RaftServer.Division division) {
        return division.getRaftConf().getPeer(division.getId()).getPriority();
    }
}
