package io.ozone.cli.status;

import io.ozone.common.error.OzoneException;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.GroupStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The Raft group of the OMs or SCMs of a {@link FakeCluster}, whose lock guards it. */
final class FakeGroup {
    static final long APPLIED_INDEX = 40;

    final String name;
    final Map<String, Integer> ports = new LinkedHashMap<>();
    final List<String> voters = new ArrayList<>();
    String leader = "127.0.0.1";

    FakeGroup(String name) {
        this.name = name;
    }

    static String id(String host) {
        return "peer" + host.substring(host.lastIndexOf('.') + 1);
    }

    void add(String host, int port) {
        ports.put(host, port);
        voters.add(host);
    }

    String address(String host) {
        return host + ":" + ports.get(host);
    }

    void requireLeader(String host) {
        if (!host.equals(leader)) {
            throw OzoneException.notLeader(host + " does not lead", address(leader));
        }
    }

    GroupStatus status(String host) {
        return GroupStatus.newBuilder()
                .setSelf(peer(host))
                .setLeaderId(id(leader))
                .setAppliedIndex(APPLIED_INDEX)
                .addAllPeers(voters.stream().map(this::peer).toList())
                .build();
    }

    private GroupPeer peer(String host) {
        return GroupPeer.newBuilder()
                .setId(id(host))
                .setRaftAddress(address(host))
                .build();
    }
}
