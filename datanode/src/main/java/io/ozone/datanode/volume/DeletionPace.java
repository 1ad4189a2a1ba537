package io.ozone.datanode.volume;

import io.ozone.common.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Spreads one batch of deletions while clients use the disk. Thread-safe.
 *
 * <p>Deletions arrive once a minute, and at full speed they take the processors from clients for seconds. The rests
 * end some time after the batch has arrived, so that batches do not pile up.
 */
@NullMarked
public final class DeletionPace {
    private static final int REST_FOR_WORK = 4;
    /** Each rest costs a wake-up, so shorter work gets none. */
    private static final long SHORTEST_WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** A step that took very long has waited for something, and has not used the processor. */
    private static final long LONGEST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Well below the minute after which SCM sends a deletion again by default. */
    private static final long SPREAD_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final BooleanSupplier yields;
    private final Clock clock;
    private final long arrivedNanos;
    /** The work since the last rest. Guarded by this. */
    private long workNanos;

    DeletionPace(BooleanSupplier yields, Clock clock) {
        this.yields = yields;
        this.clock = clock;
        this.arrivedNanos = clock.nanos();
    }

    /** For a batch that arrives now. The clients of a disk that is nearly full need the space more than the rests. */
    public static DeletionPace on(Volume volume, Clock clock) {
        return new DeletionPace(() -> volume.servesClients() && !volume.nearlyFull(), clock);
    }

    /** Call it after each step, with no lock held. */
    public void restAfterStep(long startNanos) {
        LockSupport.parkNanos(this, restNanos(startNanos));
    }

    synchronized long restNanos(long startNanos) {
        long now = clock.nanos();
        workNanos += now - startNanos;
        if (workNanos < SHORTEST_WORK_NANOS) {
            return 0;
        }
        long rest = Math.min(REST_FOR_WORK * workNanos, LONGEST_REST_NANOS);
        workNanos = 0;
        return now - arrivedNanos < SPREAD_NANOS && yields.getAsBoolean() ? rest : 0;
    }
}
