package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the thread that watches for pauses of the process wake once a second. By default it wakes three times as often,
 * which costs a twelfth of an idle node's processor time.
 *
 * <p>It then sees a pause as up to a second shorter than it was. No lease or election depends on that: it logs the
 * pause, and lets a leader step down before the followers' answers would.
 */
@NullMarked
public final class PauseMonitor {
    private static final Field MONITOR = RatisInternals.field("server.impl.RaftServerProxy", "pauseMonitor");
    private static final Field SLEEP = RatisInternals.field("util.JvmPauseMonitor", "sleepTime");

    private PauseMonitor() {}

    /** Call it before the server starts. */
    public static void slowDown(RaftServer server) {
        RatisInternals.write(SLEEP, RatisInternals.read(MONITOR, server), TimeDuration.ONE_SECOND);
    }
}
