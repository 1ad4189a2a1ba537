package io.ozone.cli.freon;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Runs a workload on many threads and measures its latencies. The threads take the number of their next operation from
 * one counter. Operations that end during the warm-up are not measured.
 */
final class LoadRun {
    private static final int LATENCY_DIGITS = 3;
    private static final long PROGRESS_MILLIS = 1_000;

    private final Workload workload;
    private final LoadPlan plan;
    private final LongSupplier nanos;
    private final AtomicLong next = new AtomicLong();
    private final LongAdder failures = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
    private final Recorder recorder = new Recorder(LATENCY_DIGITS);
    private final Histogram latencies = new Histogram(LATENCY_DIGITS);
    private long measuredFromNanos;
    private long endNanos;

    LoadRun(Workload workload, LoadPlan plan, LongSupplier nanos) {
        this.nanos = nanos;
        this.workload = workload;
        this.plan = plan;
    }

    /** @param progress receives the result so far once a second */
    LoadResult run(Consumer<LoadResult> progress) throws InterruptedException {
        long start = nanos.getAsLong();
        measuredFromNanos = start + plan.warmUp().toNanos();
        endNanos = plan.duration() == null
                ? Long.MAX_VALUE
                : measuredFromNanos + plan.duration().toNanos();
        CountDownLatch running = new CountDownLatch(plan.threads());
        for (int i = 0; i < plan.threads(); i++) {
            int thread = i;
            Thread worker = new Thread(
                    () -> {
                        try {
                            work(thread);
                        } finally {
                            running.countDown();
                        }
                    },
                    "freon-" + thread);
            worker.setDaemon(true);
            worker.start();
        }
        while (!running.await(PROGRESS_MILLIS, TimeUnit.MILLISECONDS)) {
            progress.accept(result(nanos.getAsLong()));
        }
        return result(nanos.getAsLong());
    }

    private void work(int thread) {
        while (true) {
            long started = nanos.getAsLong();
            if (plan.duration() != null && started - endNanos >= 0) {
                return;
            }
            long number = next.getAndIncrement();
            if (number >= plan.count()) {
                return;
            }
            try {
                long moved = workload.run(thread, number);
                long ended = nanos.getAsLong();
                if (ended - measuredFromNanos >= 0) {
                    recorder.recordValue(ended - started);
                    bytes.add(moved);
                }
            } catch (Exception | Error e) {
                failures.increment();
                firstFailure.compareAndSet(null, e);
                if (e instanceof Error) {
                    // After an error such as a full heap, the thread ends. The failure shows in the result.
                    return;
                }
            }
        }
    }

    private LoadResult result(long now) {
        latencies.add(recorder.getIntervalHistogram());
        double seconds = Math.max(0, now - measuredFromNanos) / 1e9;
        return new LoadResult(
                latencies.getTotalCount(), failures.sum(), bytes.sum(), seconds, latencies.copy(), firstFailure.get());
    }
}
