package io.ozone.kv.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedFlushTest {
    private static final int THREADS = 8;
    private static final int CALLS = 2000;

    @Test
    void everyCallIsServedByAFlushThatBeganAfterIt() {
        AtomicLong written = new AtomicLong();
        AtomicLong flushed = new AtomicLong();
        AtomicInteger flushes = new AtomicInteger();
        AtomicInteger atOnce = new AtomicInteger();
        SharedFlush flush = new SharedFlush(() -> {
            assertThat(atOnce.incrementAndGet()).isEqualTo(1);
            long contained = written.get();
            Thread.yield();
            flushed.set(contained);
            flushes.incrementAndGet();
            atOnce.decrementAndGet();
        });
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            threads.add(CompletableFuture.runAsync(() -> {
                for (int call = 0; call < CALLS; call++) {
                    long mine = written.incrementAndGet();
                    flush.run();
                    assertThat(flushed.get()).isGreaterThanOrEqualTo(mine);
                }
            }));
        }
        threads.forEach(CompletableFuture::join);
        assertThat(flushes.get()).isLessThanOrEqualTo(THREADS * CALLS);
    }

    @Test
    void aFailureReachesTheCallerAndTheNextFlushRuns() {
        AtomicInteger flushes = new AtomicInteger();
        SharedFlush flush = new SharedFlush(() -> {
            if (flushes.incrementAndGet() == 1) {
                throw new IllegalStateException("the disk is gone");
            }
        });
        assertThatThrownBy(flush::run).isInstanceOf(IllegalStateException.class).hasMessage("the disk is gone");
        flush.run();
        assertThat(flushes.get()).isEqualTo(2);
    }
}
