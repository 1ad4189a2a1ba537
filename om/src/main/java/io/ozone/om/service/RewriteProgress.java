package io.ozone.om.service;

import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** What the leader has seen of the rewriter and of the clients beside it. Thread-safe. */
@NullMarked
final class RewriteProgress {
    private static final long RATE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

    private record Sample(long nanos, long value) {}

    private final Clock clock;
    private final LongSupplier clientCalls;

    /** Of the rewritten bytes, at most one for each second, since the rewriter last had no work. */
    private final Deque<Sample> rewritten = new ArrayDeque<>();

    private Sample calls;
    private boolean hasClients;
    private long failures;
    private String lastFailure = "";
    private String obstacle = "";

    /** @param clientCalls the number of reads and writes of keys so far */
    RewriteProgress(Clock clock, LongSupplier clientCalls) {
        this.clock = clock;
        this.clientCalls = clientCalls;
        this.calls = new Sample(clock.nanos(), 0);
    }

    /** Whether clients have made more than one call a second since this was last asked. */
    synchronized boolean hasClients() {
        Sample now = new Sample(clock.nanos(), clientCalls.getAsLong());
        if (now.nanos - calls.nanos >= SECOND_NANOS) {
            hasClients = now.value - calls.value > (now.nanos - calls.nanos) / SECOND_NANOS;
            calls = now;
        }
        return hasClients;
    }

    /** Samples the total of the rewritten bytes, and returns the bytes a second. */
    synchronized long rate(long total, boolean hasWork) {
        long now = clock.nanos();
        while (!rewritten.isEmpty() && (!hasWork || now - rewritten.getFirst().nanos > RATE_NANOS)) {
            rewritten.removeFirst();
        }
        if (hasWork && (rewritten.isEmpty() || now - rewritten.getLast().nanos >= SECOND_NANOS)) {
            rewritten.add(new Sample(now, total));
        }
        Sample first = rewritten.peekFirst();
        return first == null || now - first.nanos < SECOND_NANOS
                ? 0
                : (long) ((double) (total - first.value) * SECOND_NANOS / (now - first.nanos));
    }

    synchronized void failed(String reason) {
        failures++;
        lastFailure = reason;
    }

    synchronized long failures() {
        return failures;
    }

    synchronized String lastFailure() {
        return lastFailure;
    }

    /** @param reason why the last batch could not be prepared; empty = it could */
    synchronized void noteObstacle(String reason) {
        obstacle = reason;
    }

    synchronized String obstacle() {
        return obstacle;
    }
}
