package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Lets a state machine alone decide what its log purges. Ratis purges the last entry of the slowest member, although a
 * leader must name that entry to send the next one. It also disregards members whose progress it does not know.
 */
public final class ManualPurge {
    private static final Field KEPT = RatisInternals.field("server.raftlog.RaftLogBase", "purgePreservation");
    /** More entries than any log has, and few enough that Ratis' subtractions don't overflow. */
    private static final long ALL = Long.MAX_VALUE / 2;

    private ManualPurge() {}

    public static void enable(RaftProperties properties) {
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, ALL);
    }

    /** Purges the files that end at or before the index. Only the thread that takes snapshots may call this. */
    public static void purge(RaftLog log, long index) {
        RatisInternals.write(KEPT, log, 0L);
        try {
            // Ratis logs a failure.
            var unused = log.purge(index);
        } finally {
            RatisInternals.write(KEPT, log, ALL);
        }
    }
}
