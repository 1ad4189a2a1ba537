package io.ozone.datanode.pipeline;

import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.LaneCall;
import io.ozone.common.lane.Lanes;
import io.ozone.raft.ratis.PausingAppender;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.datanode.AppendReply;
import io.ozone.wire.datanode.AppendRequest;
import io.ozone.wire.datanode.DatanodePipelinesGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a pipeline's log to one follower. While the follower takes entry after entry, an {@link AppendStream} carries
 * them on the lane. Ratis' own appender does all the rest: heartbeats, finding where the logs agree, and the entries
 * whenever the stream has ended for any reason. So a follower without a lane is served as well.
 */
final class LaneAppender extends PausingAppender {
    private static final Logger EVENTS = LoggerFactory.getLogger(LaneAppender.class);
    private static final ThreadFactory THREADS = DaemonThreads.factory("pipeline-append");

    /** Between two attempts to use the lane. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Longest time for which no entries are sent because the stream waits for the replies to those of Ratis. */
    private static final long TAKE_OVER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long NOTICE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Lanes lanes;
    private final PipelineData data;
    private final IdleTimeout idleTimeout;
    private final AtomicBoolean attempting = new AtomicBoolean();
    private final Object turn = new Object();
    private volatile long nextAttemptNanos = System.nanoTime();

    /** Null = Ratis sends the entries. It is set under {@link #turn}. */
    private volatile AppendStream stream;

    /** The last entry that Ratis has taken to send. */
    private volatile long lastOfRatis = -1;

    LaneAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower, Lanes lanes) {

        super(division, leader, follower);
        this.lanes = lanes;
        this.data = (PipelineData) division.getStateMachine().data();
        long timeout = RaftServerConfigKeys.Rpc.requestTimeout(
                        division.getRaftServer().getProperties())
                .toLong(TimeUnit.MILLISECONDS);
        this.idleTimeout = new IdleTimeout(Duration.ofMillis(timeout), waited -> requireLeader());
    }

    /** A member that leads no more may have entries of another leader in its log. */
    void requireLeader() {
        if (!isRunning()) {
            throw OzoneException.notLeader("this member leads no more", null);
        }
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat) {
        synchronized (turn) {
            AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
            if (request != null && request.getEntriesCount() > 0) {
                lastOfRatis = request.getEntries(request.getEntriesCount() - 1).getIndex();
                attemptLane();
            }
            return request;
        }
    }

    /**
     * A follower must have the log's first entry, too: only with a previous entry can it check that it has the
     * leader's history. Ratis 3.3 accepts a snapshot that ends just before the log, and then asks for it without end.
     */
    @Override
    public TermIndex shouldNotifyToInstallSnapshot() {
        if (super.shouldNotifyToInstallSnapshot() == null) {
            return null;
        }
        // Ratis repeats the notice without a pause, until SCM has removed the pipeline.
        LockSupport.parkNanos(NOTICE_PAUSE_NANOS);
        TermIndex first = isRunning() ? super.shouldNotifyToInstallSnapshot() : null;
        return first == null ? null : TermIndex.valueOf(first.getTerm(), first.getIndex() + 1);
    }

    @Override
    protected boolean sendsOnlyHeartbeats() {
        return stream != null || super.sendsOnlyHeartbeats();
    }

    /** A heartbeat then names no previous entry, since it may overtake that. */
    @Override
    public boolean hasPendingDataRequests() {
        AppendStream current = stream;
        return super.hasPendingDataRequests() || current != null && current.awaitsReplies();
    }

    @Override
    public void notifyLogAppender() {
        AppendStream current = stream;
        if (current == null) {
            getEventAwaitForSignal().signal();
        } else {
            current.notice();
        }
    }

    @Override
    public void triggerHeartbeat() {
        super.triggerHeartbeat();
        getEventAwaitForSignal().signal();
    }

    private void attemptLane() {
        if (System.nanoTime() - nextAttemptNanos >= 0 && attempting.compareAndSet(false, true)) {
            THREADS.newThread(this::useLane).start();
        }
    }

    private void useLane() {
        try {
            lanes.onLane(
                            getFollower().getPeer().getClientAddress(),
                            DatanodePipelinesGrpc.getAppendMethod(),
                            idleTimeout)
                    .ifPresent(this::carry);
        } finally {
            nextAttemptNanos = System.nanoTime() + PAUSE_NANOS;
            attempting.set(false);
        }
    }

    private void carry(LaneCall<AppendRequest, AppendReply> call) {
        try (call) {
            synchronized (turn) {
                stream = new AppendStream(this, call, data, idleTimeout.limit());
            }
            if (ratisFinishes()) {
                stream.run();
            }
        } catch (IOException | RuntimeException e) {
            EVENTS.info("Entries for {} leave the lane: {}", getFollower().getName(), e.getMessage());
        } finally {
            stream = null;
            getEventAwaitForSignal().signal();
        }
    }

    private boolean ratisFinishes() {
        long start = System.nanoTime();
        while (getFollower().getMatchIndex() < lastOfRatis) {
            long waited = System.nanoTime() - start;
            // Without a request under way, the follower has refused them.
            if (waited > TAKE_OVER_NANOS || waited > 2 * POLL_NANOS && !super.hasPendingDataRequests()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }
}
