package io.ozone.om.service;

import io.grpc.Context;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Chooses the thread on which a call reads its rows. While the store fits into its cache, that is the network thread,
 * which saves a switch. In a larger store a read can wait for the disk, and would stall the thread's other connections.
 */
public final class CallThreads implements Executor {
    private final BooleanSupplier readsMayWait;
    private final Executor pool;
    private volatile boolean pooled;

    public CallThreads(BooleanSupplier readsMayWait, Executor pool) {
        this.readsMayWait = readsMayWait;
        this.pool = Context.currentContextExecutor(pool);
    }

    /** Looks at the store again, which is too expensive for each call. */
    public void update() {
        pooled = readsMayWait.getAsBoolean();
    }

    @Override
    public void execute(Runnable call) {
        if (pooled) {
            pool.execute(call);
        } else {
            call.run();
        }
    }
}
