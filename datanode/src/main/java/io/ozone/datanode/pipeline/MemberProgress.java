package io.ozone.datanode.pipeline;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the members of a pipeline are with its log. */
record MemberProgress(RaftServer server, RaftGroupId groupId) {
    private static final Logger LOG = LoggerFactory.getLogger(MemberProgress.class);

    /**
     * Last entry whose overwritten or deleted bytes no member can request: every member has committed it, or it is
     * purged.
     */
    long reclaimableIndex() {
        try {
            long start = server.getDivision(groupId).getRaftLog().getStartIndex();
            return Math.max(committedEverywhere(), start - 1);
        } catch (IOException e) {
            LOG.debug("{} was removed", groupId, e);
            return -1;
        }
    }

    /** Last entry that every member has committed; negative while a member's progress is unknown. */
    long committedEverywhere() {
        RaftServer.Division division;
        try {
            division = server.getDivision(groupId);
        } catch (IOException e) {
            LOG.debug("{} was removed", groupId, e);
            return -1;
        }
        Collection<CommitInfoProto> commits = division.getCommitInfos();
        if (commits.size() < division.getGroup().getPeers().size()) {
            return -1;
        }
        return commits.stream().mapToLong(CommitInfoProto::getCommitIndex).min().orElse(-1);
    }

    /** Last entry that this member has sent to each follower; {@link Long#MAX_VALUE} when it has none. */
    long sentToAll() {
        try {
            long[] next = server.getDivision(groupId).getInfo().getFollowerNextIndices();
            return next == null
                    ? Long.MAX_VALUE
                    : Arrays.stream(next).map(index -> index - 1).min().orElse(Long.MAX_VALUE);
        } catch (IOException e) {
            LOG.debug("{} was removed", groupId, e);
            return Long.MAX_VALUE;
        }
    }
}
