package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.MemoizedSupplier;

/**
 * Lets the close of groups end although entries can't be applied. Ratis waits until its updater has applied all
 * committed entries. An updater that fails meanwhile, such as on a segment that it can't read, applies no more and
 * never stops. The entries stay in the log.
 */
public final class ClosingWatch implements AutoCloseable {
    private static final Field SERVER_STATE = RatisInternals.field("server.impl.RaftServerImpl", "state");
    private static final Field UPDATER = RatisInternals.field("server.impl.ServerState", "stateMachineUpdater");
    private static final Field STATE = RatisInternals.field("server.impl.StateMachineUpdater", "state");
    private static final Field STOP_INDEX = RatisInternals.field("server.impl.StateMachineUpdater", "stopIndex");

    private final List<RaftServer.Division> groups;
    private volatile boolean closed;

    /** Watches until it is closed. */
    public ClosingWatch(List<RaftServer.Division> groups) {
        this.groups = groups;
        check();
    }

    private void check() {
        if (!closed) {
            groups.forEach(ClosingWatch::releaseIfFailed);
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(this::check);
        }
    }

    @SuppressWarnings("unchecked")
    private static void releaseIfFailed(RaftServer.Division group) {
        MemoizedSupplier<?> updater = updaterOf(group);
        if (updater.isInitialized()
                && RatisInternals.read(STATE, updater.get()).toString().equals("EXCEPTION")) {
            // Without a stop index nobody waits, and the closing thread stops the updater.
            ((AtomicReference<Long>) RatisInternals.read(STOP_INDEX, updater.get()))
                    .updateAndGet(awaited -> awaited == null ? null : Long.MIN_VALUE);
        }
    }

    public static MemoizedSupplier<?> updaterOf(RaftServer.Division group) {
        return (MemoizedSupplier<?>) RatisInternals.read(UPDATER, RatisInternals.read(SERVER_STATE, group));
    }

    @Override
    public void close() {
        closed = true;
    }
}
