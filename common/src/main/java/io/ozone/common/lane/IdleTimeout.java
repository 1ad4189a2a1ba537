package io.ozone.common.lane;

import io.ozone.common.rpc.WaitNotices;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * How long a peer may make no progress.
 *
 * @param waiting is told after each interval for how long it has made none; it may throw, which ends the wait
 */
public record IdleTimeout(Duration limit, Duration interval, Consumer<Duration> waiting) {
    public static final IdleTimeout NONE = of(Duration.ZERO);

    /** TCP's keep-alive still finds a peer that has vanished. */
    public static final IdleTimeout ENDLESS = of(Duration.ofNanos(Long.MAX_VALUE));

    /** One part of a wait. */
    interface Step<E extends Exception> {
        /** Returns whether there was progress. It may return early. */
        boolean await(long nanos) throws E;
    }

    public IdleTimeout(Duration limit, Consumer<Duration> waiting) {
        this(limit, WaitNotices.QUIET, waiting);
    }

    public static IdleTimeout of(Duration limit) {
        return new IdleTimeout(limit, waited -> {});
    }

    /** Repeats the step until it makes progress. Returns false at the limit. */
    <E extends Exception> boolean await(Step<E> step) throws E {
        long start = System.nanoTime();
        long waited = 0;
        while (!step.await(Math.min(limit.toNanos() - waited, interval.toNanos()))) {
            waited = System.nanoTime() - start;
            if (waited >= limit.toNanos()) {
                return false;
            }
            waiting.accept(Duration.ofNanos(waited));
        }
        return true;
    }
}
