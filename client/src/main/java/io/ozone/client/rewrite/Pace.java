package io.ozone.client.rewrite;

import io.ozone.common.error.ErrorCode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows the rewriter down, in steps of about a chunk. It keeps to a bandwidth. While clients are active, that
 * follows the number of cores, and it also rests several times as long as it works, for slow disks and busy machines.
 * Thread-safe.
 */
final class Pace {
    private static final int REST_TO_WORK = 4;

    /** A copy costs CPU time in the gateway and in several datanodes, and clients' slowest calls wait for it. */
    private static final long YIELDING_BYTES_PER_CORE = 1 << 20;

    /** A step that has waited for a timeout has loaded nobody. */
    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long bytesPerSecond;
    private long freeNanos = System.nanoTime();
    private volatile boolean yields;
    private volatile long rested = System.nanoTime();

    Pace(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    long bytesPerSecond(boolean yielding) {
        return yielding
                ? Math.min(
                        bytesPerSecond,
                        YIELDING_BYTES_PER_CORE * Runtime.getRuntime().availableProcessors())
                : bytesPerSecond;
    }

    /** @param toClients only for a batch that one thread copies */
    void beginBatch(boolean toClients) {
        yields = toClients;
        rested = System.nanoTime();
    }

    /** After a step that has copied so many bytes. Fails when the thread is interrupted. */
    void after(long bytes) {
        long now = System.nanoTime();
        double nanosPerByte = 1e9 / bytesPerSecond(yields);
        long until;
        synchronized (this) {
            freeNanos = (freeNanos - now > 0 ? freeNanos : now) + (long) (bytes * nanosPerByte);
            // The next step may run during the time that this one has reserved.
            until = freeNanos - (long) (bytes * nanosPerByte);
        }
        long rest = Math.max(until - now, yields ? Math.min(LONGEST_REST_NANOS, REST_TO_WORK * (now - rested)) : 0);
        rest(rest);
        rested = System.nanoTime();
    }

    static void rest(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !Thread.currentThread().isInterrupted(); left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw ErrorCode.NOT_READY.failure("The gateway is stopping");
        }
    }
}
