package io.ozone.raft.ratis;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The thread with which Ratis evicts a log's segments from memory. Ratis closes a log by waiting for that thread under
 * the log's write lock. If an eviction has just begun and needs that lock, the close never returns.
 */
public final class CacheEviction {
    private static final Field EVICTION =
            RatisInternals.field("server.raftlog.segmented.SegmentedRaftLog", "cacheEviction");
    private static final Field THREAD = RatisInternals.field("util.AwaitToRun", "daemon");

    private volatile RaftServer.@Nullable Division division;

    /** For a state machine's {@code initialize}. At its {@code close}, the server no longer knows a removed group. */
    public void attach(RaftServer server, RaftGroupId group) throws IOException {
        if (Iterables.contains(server.getGroupIds(), group)) {
            division = server.getDivision(group);
        }
    }

    /**
     * Tells the thread to end, and keeps Ratis from waiting for it. Every state machine calls this in {@code close},
     * which Ratis awaits before it closes the log. A late eviction touches no file.
     */
    public void stop() {
        RaftServer.Division attached = division;
        if (attached == null) {
            return;
        }
        Object eviction = RatisInternals.read(EVICTION, attached.getRaftLog());
        if (((AtomicReference<?>) RatisInternals.read(THREAD, eviction)).getAndSet(null) instanceof Thread thread) {
            thread.interrupt();
        }
    }
}
