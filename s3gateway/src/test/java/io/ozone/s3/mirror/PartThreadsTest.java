package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PartThreadsTest {
    private static final int AT_ONCE = PartThreads.MOST + 1;
    private static final List<Integer> NUMBERS =
            IntStream.rangeClosed(1, 5 * AT_ONCE).boxed().toList();

    private final PartThreads threads = new PartThreads(PartThreads.MOST);
    private final Phaser together = new Phaser(AT_ONCE);
    private final AtomicInteger underWay = new AtomicInteger();

    @Test
    void aFailureWaitsForTheOtherPartsAndReleasesTheThreads() throws IOException {
        assertThatThrownBy(() -> threads.copyAll(NUMBERS, number -> {
                    meetOthers();
                    throw new IOException("broken");
                }))
                .hasMessage("broken");
        assertThat(underWay).hasValue(0);

        Queue<Integer> copied = new ConcurrentLinkedQueue<>();
        threads.copyAll(NUMBERS, number -> {
            meetOthers();
            copied.add(number);
        });
        assertThat(copied).containsExactlyInAnyOrderElementsOf(NUMBERS);
    }

    private void meetOthers() {
        assertThat(underWay.incrementAndGet()).isLessThanOrEqualTo(AT_ONCE);
        together.arriveAndAwaitAdvance();
        underWay.decrementAndGet();
    }
}
