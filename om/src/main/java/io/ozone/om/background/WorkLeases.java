package io.ozone.om.background;

import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Which pieces of background work the leader has given to which gateway, and which have failed. It only prevents double
 * work: each result is checked when it is applied. So it is kept in memory, and a new leader begins with none.
 *
 * <p>Not thread-safe.
 *
 * @param <W> names a piece of work
 */
@NullMarked
final class WorkLeases<W> {
    private static final long FIRST_DELAY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long LONGEST_DELAY_NANOS = Duration.ofMinutes(10).toNanos();
    private static final long PRESENT_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MOST_FAILURES = 100_000;

    private record Lease<W>(Set<W> work, long sinceNanos) {}

    private record Failure(long nanos, long delayNanos) {}

    private final Clock clock;
    private final long lifetimeNanos;
    private final Map<Long, Lease<W>> byWorker = new HashMap<>();

    /** The oldest first. */
    private final Map<W, Failure> failures = new LinkedHashMap<>();

    /** @param lifetime after which the work of a silent gateway goes to others */
    WorkLeases(Clock clock, Duration lifetime) {
        this.clock = clock;
        this.lifetimeNanos = lifetime.toNanos();
    }

    /** The worker has this work from now on, and no other. */
    void assign(long worker, Set<W> work) {
        byWorker.put(worker, new Lease<>(work, clock.nanos()));
    }

    /** The number of workers that have work, or have just asked for some. Forgets the others. */
    int expire() {
        long now = clock.nanos();
        byWorker.values()
                .removeIf(lease -> now - lease.sinceNanos > (lease.work.isEmpty() ? PRESENT_NANOS : lifetimeNanos));
        return byWorker.size();
    }

    boolean isTaken(W work) {
        return byWorker.values().stream().anyMatch(lease -> lease.work.contains(work));
    }

    /** Each failure doubles the time until the next attempt. */
    void fail(W work) {
        Failure last = failures.remove(work);
        failures.put(
                work,
                new Failure(
                        clock.nanos(),
                        last == null ? FIRST_DELAY_NANOS : Math.min(LONGEST_DELAY_NANOS, 2 * last.delayNanos)));
        if (failures.size() > MOST_FAILURES) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    boolean hasFailed(W work) {
        return failures.containsKey(work);
    }

    boolean isPostponed(W work) {
        Failure last = failures.get(work);
        return last != null && clock.nanos() - last.nanos < last.delayNanos;
    }
}
