package io.ozone.raft;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's log to one follower, and pauses when an entry can't be read.
 *
 * <p>Ratis replaces an appender that throws at once, and leaves its calls open, so a failed disk would fill the memory
 * within seconds. This appender sends only heartbeats for a while, closes its calls, and throws then. It can't simply
 * continue, because Ratis' buffer still has the entries before the unreadable one.
 */
public class PausingAppender extends GrpcLogAppender {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private volatile @Nullable RaftLogIOException unreadable;
    private long unreadableSinceNanos;
    private volatile boolean finished;

    protected PausingAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        super(division, leader, follower);
    }

    @Override
    public void run() throws IOException {
        // Ratis closes the calls only when its loop finishes normally.
        super.run();
        RaftLogIOException failure = unreadable;
        if (failure != null && super.isRunning()) {
            throw failure;
        }
    }

    @Override
    public boolean isRunning() {
        return !finished && super.isRunning();
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        if (unreadable != null && System.nanoTime() - unreadableSinceNanos > PAUSE_NANOS) {
            finished = true;
            return null;
        }
        if (sendsOnlyHeartbeats()) {
            return getHeartbeatWaitTimeMs() <= 0 ? super.newAppendEntriesRequest(callId, true) : null;
        }
        try {
            return super.newAppendEntriesRequest(callId, heartbeat);
        } catch (RaftLogIOException e) {
            unreadable = e;
            unreadableSinceNanos = System.nanoTime();
            return null;
        }
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return sendsOnlyHeartbeats() ? getHeartbeatWaitTimeMs() <= 0 : super.shouldSendAppendEntries();
    }

    protected boolean sendsOnlyHeartbeats() {
        return unreadable != null;
    }
}
