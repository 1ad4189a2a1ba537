package io.ozone.cli.freon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoadRunTest {
    private static final class Counting implements Workload {
        final Set<Long> numbers = ConcurrentHashMap.newKeySet();
        /** An operation takes as many milliseconds as its number. */
        final AtomicLong nanos = new AtomicLong();

        @Override
        public void setUp() {}

        @Override
        public long run(int thread, long number) {
            nanos.addAndGet(number * 1_000_000);
            if (!numbers.add(number) || number % 10 == 3) {
                throw new IllegalStateException("number " + number);
            }
            return 7;
        }

        @Override
        public void close() {}
    }

    @Test
    void everyNumberIsRunOnceAndFailuresAreCounted() throws Exception {
        Counting workload = new Counting();
        LoadResult result =
                new LoadRun(workload, new LoadPlan(4, 1000, null, Duration.ZERO), () -> 0).run(progress -> {});
        assertThat(workload.numbers).hasSize(1000);
        assertThat(result.operations()).isEqualTo(900);
        assertThat(result.failures()).isEqualTo(100);
        assertThat(result.bytes()).isEqualTo(6300);
        assertThat(result.firstFailure()).hasMessageEndingWith("3");
    }

    /** Keys that it never wrote would look lost when they are read back. */
    @Test
    void aThreadThatDiesIsAFailure() throws Exception {
        Workload full = new Workload() {
            @Override
            public void setUp() {}

            @Override
            public long run(int thread, long number) {
                throw new OutOfMemoryError("no heap for number " + number);
            }

            @Override
            public void close() {}
        };
        LoadResult result = new LoadRun(full, new LoadPlan(3, 100, null, Duration.ZERO), () -> 0).run(progress -> {});
        assertThat(result.failures()).isEqualTo(3);
        assertThat(result.firstFailure()).isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void theTimeEndsARunAndTheWarmUpIsNotMeasured() throws Exception {
        Counting workload = new Counting();
        // Number 10 ends after 55 ms, and number 30 after 465 ms.
        LoadPlan plan = new LoadPlan(1, Long.MAX_VALUE, Duration.ofMillis(400), Duration.ofMillis(50));
        LoadResult result = new LoadRun(workload, plan, workload.nanos::get).run(progress -> {});
        assertThat(workload.numbers).hasSize(31);
        assertThat(result.operations()).as("10 to 30, without 13 and 23").isEqualTo(19);
        assertThat(result.seconds()).isEqualTo(0.415);
        assertThat((double) result.fields().get("p50Millis")).isCloseTo(20, within(0.1));
        assertThat((double) result.fields().get("p90Millis")).isCloseTo(29, within(0.1));
        assertThat((double) result.fields().get("maxMillis")).isCloseTo(30, within(0.1));
    }
}
