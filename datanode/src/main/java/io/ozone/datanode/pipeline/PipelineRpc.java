package io.ozone.datanode.pipeline;

import io.ozone.common.lane.Lanes;
import io.ozone.raft.DurableReplies;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** How the members of pipelines exchange entries. */
final class PipelineRpc extends DurableReplies {
    private final Lanes lanes;

    PipelineRpc(Lanes lanes) {
        this.lanes = lanes;
    }

    @Override
    protected LogAppender appender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        return new LaneAppender(division, leader, follower, lanes);
    }

    /**
     * Ratis' log takes one append at a time. Its own queue for them ({@link RaftTuning} switches it off) passes each
     * through two more threads, and only after the one before is on the disk.
     */
    @Override
    protected CompletableFuture<AppendEntriesReplyProto> appendEntries(
            AppendEntriesRequestProto request, RaftServer.Division division) throws IOException {
        synchronized (((PipelineStateMachine) division.getStateMachine()).appending) {
            return super.appendEntries(request, division);
        }
    }
}
