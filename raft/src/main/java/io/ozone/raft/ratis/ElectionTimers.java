package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.NullMarked;

/**
 * Starts a follower's election when the election timeout has passed since the leader's last message. Thread-safe.
 *
 * <p>Ratis looks at that message only once in each timeout, so it can take twice as long. This class runs Ratis' own
 * check at the right time. The followers take turns, because a split vote waits another timeout for the silent leader's
 * vote. Ratis' random timer still runs, and starts all further elections.
 */
@NullMarked
final class ElectionTimers {
    private static final Method ROLE = RatisInternals.method("server.impl.RaftServerImpl", "getRole");
    private static final Method FOLLOWER = RatisInternals.method("server.impl.RoleInfo", "getFollowerState");
    private static final Method LAST_MESSAGE = RatisInternals.method("server.impl.FollowerState", "getLastRpcTime");
    private static final Field RUNNING_REQUESTS = RatisInternals.field("server.impl.FollowerState", "outstandingOp");
    private static final Method MAY_STAND =
            RatisInternals.method("server.impl.FollowerState", "roleChangeChecking", TimeDuration.class);
    private static final Method STAND =
            RatisInternals.method("server.impl.RaftServerImpl", "changeToCandidate", boolean.class);

    /** A timer that is this late shows a pause of this process, which has then not read the leader's messages yet. */
    private static final long PAUSE_MILLIS = 100;

    private final Set<RaftServer.Division> timed = ConcurrentHashMap.newKeySet();
    private final Function<RaftServer.Division, FollowerAppends> appendsOf;

    ElectionTimers(Function<RaftServer.Division, FollowerAppends> appendsOf) {
        this.appendsOf = appendsOf;
    }

    /** Called for each message of a leader. */
    void heardLeader(RaftServer.Division member) {
        if (!timed.contains(member) && timed.add(member)) {
            checkAfter(member, member.properties().minRpcTimeoutMs());
        }
    }

    /**
     * The first turn is a little after the shortest timeout, because the other followers refuse their votes until then.
     *
     * @param turn of a follower, from 0
     */
    static long timeoutMillis(long shortest, long longest, int turn, int followers) {
        long first = shortest + (longest - shortest) / 5;
        return first + (longest - first) * turn / Math.max(1, followers - 1);
    }

    private void checkAfter(RaftServer.Division member, long millis) {
        Timestamp since = Timestamp.currentTime();
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> check(member, since.elapsedTimeMs() - millis > PAUSE_MILLIS));
    }

    private void check(RaftServer.Division member, boolean paused) {
        Optional<?> follower = followerState(member);
        List<String> voters = member.getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .sorted()
                .toList();
        int self = voters.indexOf(member.getId().toString());
        int leader = voters.indexOf(String.valueOf(member.getInfo().getLeaderId()));
        if (follower.isEmpty() || self < 0 || leader < 0) {
            timed.remove(member);
            return;
        }
        long timeout = timeoutMillis(
                member.properties().minRpcTimeoutMs(),
                member.properties().maxRpcTimeoutMs(),
                Math.floorMod(self - leader - 1, voters.size()),
                voters.size() - 1);
        long left = timeout - silenceMillis(follower.get());
        if (paused || left > 0) {
            checkAfter(member, paused ? Math.max(left, timeout / 2) : left);
            return;
        }
        timed.remove(member);
        // The member's lock can be held during a sync, and the timer's thread serves the whole process.
        Thread thread = new Thread(() -> stand(member, timeout), member.getMemberId() + "-election-timer");
        thread.setDaemon(true);
        thread.start();
    }

    private void stand(RaftServer.Division member, long timeoutMillis) {
        TimeDuration timeout = TimeDuration.valueOf(timeoutMillis, TimeUnit.MILLISECONDS);
        FollowerAppends appends = appendsOf.apply(member);
        synchronized (appends) {
            synchronized (member) {
                Optional<?> follower = followerState(member);
                if (follower.isEmpty() || silenceMillis(follower.get()) < timeoutMillis) {
                    return;
                }
                if (appends.isWritten()) {
                    // Ratis counts a request that has thrown as running, and would never let this member stand.
                    ((AtomicInteger) RatisInternals.read(RUNNING_REQUESTS, follower.get())).set(0);
                }
                if ((Boolean) RatisInternals.call(MAY_STAND, follower.get(), timeout)) {
                    RatisInternals.call(STAND, member, false);
                }
            }
        }
    }

    private static long silenceMillis(Object follower) {
        return ((Timestamp) RatisInternals.call(LAST_MESSAGE, follower)).elapsedTimeMs();
    }

    private static Optional<?> followerState(RaftServer.Division member) {
        return (Optional<?>) RatisInternals.call(FOLLOWER, RatisInternals.call(ROLE, member));
    }
}
