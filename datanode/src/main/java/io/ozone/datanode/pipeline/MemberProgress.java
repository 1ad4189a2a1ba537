package io.ozone.datanode.pipeline;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the members of a pipeline are with its log. */
final class MemberProgress {
    private static final Logger LOG = LoggerFactory.getLogger(MemberProgress.class);

    private final RaftServer server;
    private final RaftGroupId groupId;
    private final PipelineSnapshot snapshot;
    /** Guarded by this. */
    private final Map<RaftPeerId, Lag> lags = new HashMap<>();

    private volatile long committedByLiving = -1;

    /** A member has been behind this one, with the same commit index, since a time. */
    private record Lag(long commitIndex, long sinceNanos) {}

    MemberProgress(RaftServer server, RaftGroupId groupId, PipelineSnapshot snapshot) {
        this.server = server;
        this.groupId = groupId;
        this.snapshot = snapshot;
    }

    /** Notes each member's progress. A member that lags and makes no progress for {@code deadAfter} counts as dead. */
    synchronized void observe(RaftServer.Division division, long nowNanos, Duration deadAfter) {
        Map<RaftPeerId, Long> commits = new HashMap<>();
        division.getCommitInfos()
                .forEach(info -> commits.put(RaftPeerId.valueOf(info.getServer().getId()), info.getCommitIndex()));
        long own = commits.getOrDefault(division.getId(), -1L);
        long lowest = own;
        for (RaftPeer peer : division.getGroup().getPeers()) {
            long commit = commits.getOrDefault(peer.getId(), -1L);
            if (commit >= own) {
                lags.remove(peer.getId());
                continue;
            }
            Lag lag = lags.merge(
                    peer.getId(), new Lag(commit, nowNanos), (old, now) -> old.commitIndex == commit ? old : now);
            if (nowNanos - lag.sinceNanos < deadAfter.toNanos()) {
                lowest = Math.min(lowest, commit);
            }
        }
        committedByLiving = lowest;
    }

    /** Last entry that all members but the dead ones had committed at the latest {@link #observe}. */
    long committedByLiving() {
        return committedByLiving;
    }

    /** Last entry whose bytes no member can request: every member has committed it, or it is purged. */
    long unneededIndex() {
        return division()
                .map(division -> division.getRaftLog().getStartIndex() - 1)
                .map(purged -> Math.max(Math.max(committedEverywhere(), snapshot.committedEverywhere()), purged))
                .orElse(-1L);
    }

    /** Last entry that every member has committed; negative while a member's progress is unknown. */
    long committedEverywhere() {
        return division().map(MemberProgress::lowestCommit).orElse(-1L);
    }

    private static long lowestCommit(RaftServer.Division division) {
        Collection<CommitInfoProto> commits = division.getCommitInfos();
        if (commits.size() < division.getGroup().getPeers().size()) {
            return -1;
        }
        return commits.stream().mapToLong(CommitInfoProto::getCommitIndex).min().orElse(-1);
    }

    /** Last entry that this member has sent to each follower; {@link Long#MAX_VALUE} when it has none. */
    long sentToAll() {
        long[] next = division()
                .map(division -> division.getInfo().getFollowerNextIndices())
                .orElse(new long[0]);
        return Arrays.stream(next).map(index -> index - 1).min().orElse(Long.MAX_VALUE);
    }

    private Optional<RaftServer.Division> division() {
        try {
            return Optional.of(server.getDivision(groupId));
        } catch (IOException e) {
            LOG.debug("{} was removed", groupId, e);
            return Optional.empty();
        }
    }
}
