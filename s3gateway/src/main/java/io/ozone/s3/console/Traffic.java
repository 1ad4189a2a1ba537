package io.ozone.s3.console;

import io.ozone.common.time.Clock;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.Exchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Response;

/** The S3 requests of the last ten minutes, for the console's charts. A request is counted when it finishes. */
public final class Traffic implements RequestLog {
    static final Duration STEP = Duration.ofSeconds(5);

    private static final int STEPS = 120;

    /** The recorded steps, the current one, and one that a late writer may still replace. */
    private static final int SLOTS = STEPS + 2;

    private static final int REQUESTS = 0;
    private static final int CLIENT_ERRORS = 1;
    private static final int SERVER_ERRORS = 2;
    private static final int RECEIVED = 3;
    private static final int SENT = 4;
    private static final int FIRST_BIN = 5;

    /** Latencies are counted in four bins for each power of two microseconds, so a percentile is within 10 %. */
    private static final int BINS_PER_DOUBLING = 4;

    private static final int BINS = 28 * BINS_PER_DOUBLING;

    /**
     * The sums of one step.
     *
     * @param medianMillis from the last byte of a request to the first of its response
     */
    record Point(
            long time,
            long requests,
            long clientErrors,
            long serverErrors,
            long received,
            long sent,
            double medianMillis,
            double p99Millis) {}

    private record Slot(long step, AtomicLongArray counts) {
        Slot(long step) {
            this(step, new AtomicLongArray(FIRST_BIN + BINS));
        }
    }

    private final Clock clock;
    private final AtomicReferenceArray<Slot> slots = new AtomicReferenceArray<>(SLOTS);

    public Traffic(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void log(Request request, Response response) {
        Exchange exchange = Exchange.of(request);
        if (exchange == null || exchange.api() != Api.S3) {
            return;
        }
        AtomicLongArray counts = current().counts();
        counts.incrementAndGet(REQUESTS);
        if (response.getStatus() >= 400) {
            counts.incrementAndGet(response.getStatus() >= 500 ? SERVER_ERRORS : CLIENT_ERRORS);
        }
        counts.addAndGet(RECEIVED, exchange.body().received());
        counts.addAndGet(SENT, Response.getContentBytesWritten(response));
        long micros = exchange.context().turnAroundNanos() / 1000;
        if (micros > 0) {
            int bin = (int) (Math.log((double) micros) / Math.log(2) * BINS_PER_DOUBLING);
            counts.incrementAndGet(FIRST_BIN + Math.min(BINS - 1, bin));
        }
    }

    private Slot current() {
        long step = clock.millis() / STEP.toMillis();
        Slot slot = slots.get(index(step));
        return slot != null && slot.step() == step
                ? slot
                : slots.updateAndGet(index(step), old -> old != null && old.step() == step ? old : new Slot(step));
    }

    /** The finished steps, the oldest first. */
    List<Point> points() {
        long now = clock.millis() / STEP.toMillis();
        List<Point> points = new ArrayList<>(STEPS);
        for (long step = now - STEPS; step < now; step++) {
            Slot slot = slots.get(index(step));
            AtomicLongArray counts = (slot != null && slot.step() == step ? slot : new Slot(step)).counts();
            points.add(new Point(
                    (step + 1) * STEP.toMillis(),
                    counts.get(REQUESTS),
                    counts.get(CLIENT_ERRORS),
                    counts.get(SERVER_ERRORS),
                    counts.get(RECEIVED),
                    counts.get(SENT),
                    percentileMillis(counts, 0.5),
                    percentileMillis(counts, 0.99)));
        }
        return points;
    }

    private static int index(long step) {
        return Math.floorMod(step, SLOTS);
    }

    /** 0 = there was no request. */
    private static double percentileMillis(AtomicLongArray counts, double share) {
        long total = 0;
        for (int bin = 0; bin < BINS; bin++) {
            total += counts.get(FIRST_BIN + bin);
        }
        long seen = 0;
        for (int bin = 0; bin < BINS; bin++) {
            seen += counts.get(FIRST_BIN + bin);
            if (seen > 0 && seen >= share * total) {
                return Math.pow(2, (bin + 0.5) / BINS_PER_DOUBLING) / 1000;
            }
        }
        return 0;
    }
}
