package io.ozone.raft.snapshot;

import io.ozone.raft.lane.EntryLane;
import io.ozone.raft.lane.LaneAppender;
import io.ozone.raft.ratis.LogPins;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends a follower only what its {@link Holdings} lack: no snapshot if the log continues its last committed entry, and
 * otherwise only the missing files.
 *
 * <p>Ratis begins each addition of a peer with a snapshot. A peer that is catching up is added anew after its restart
 * and by each new leader, and would get the whole store again.
 */
@NullMarked
public class SnapshotAppender extends LaneAppender {
    private final LogPins pins;

    /** The answer before the current transfer; null = none. Only Ratis' thread uses it. */
    private @Nullable Holdings holdings;

    protected SnapshotAppender(
            RaftServer.Division division, LeaderState leader, FollowerInfo follower, EntryLane lane, LogPins pins) {
        super(division, leader, follower, lane);
        this.pins = pins;
    }

    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        if (super.shouldInstallSnapshot() == null) {
            return null;
        }
        holdings = Holdings.ask(getServer(), getFollowerId()).orElse(null);
        TermIndex committed = holdings == null ? null : holdings.committed();
        if (committed != null && committed.equals(getPrevious(committed.getIndex() + 1))) {
            pins.pin(getFollower(), committed.getIndex());
            // The answer confirms nothing: the follower checks the next entries against its log as usual.
            getFollower().setNextIndex(committed.getIndex() + 1);
            getFollower().setAttemptedToInstallSnapshot();
            return null;
        }
        // A newer checkpoint may have replaced the first one during the question.
        return super.shouldInstallSnapshot();
    }

    /** Without an answer the transfer fails, and Ratis begins again. Sending all would discard the follower's files. */
    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
        if (holdings == null) {
            throw new IllegalStateException("peer " + getFollowerId() + " has not said yet which files it has");
        }
        pins.pin(getFollower(), snapshot.getIndex());
        Set<String> offered = holdings.fingerprints();
        return () -> new SnapshotRequests(snapshot, offered, files -> super.newInstallSnapshotRequests(id, files));
    }
}
