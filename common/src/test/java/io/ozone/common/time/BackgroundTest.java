package io.ozone.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BackgroundTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Background background = Background.shared();

    @Test
    void aLongDelayEndsOnTheNearestBeatAndAShortOneIsKept() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            long now = random.nextLong(1000 * SECOND);
            long delay = random.nextLong(SECOND, 100 * SECOND);
            long changed = Background.onBeat(delay, now);
            assertThat((now + changed) % SECOND).isZero();
            assertThat(changed).isBetween(delay - SECOND / 2, delay + SECOND / 2);
            assertThat(Background.onBeat(delay % SECOND, now)).isEqualTo(delay % SECOND);
        }
    }

    @Test
    void tasksThatBlockDoNotHoldUpTheOthersOfTheirBeat() throws Exception {
        int tasks = 5;
        Phaser all = new Phaser(tasks + 1);
        for (int i = 0; i < tasks; i++) {
            Future<?> unused = background.after(background.onBeat(SECOND), all::arriveAndAwaitAdvance);
        }
        assertThat(all.awaitAdvanceInterruptibly(all.arrive())).isEqualTo(1);
    }

    @Test
    void aTaskDoesNotInheritTheInterruptOfTheOneBefore() throws Exception {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Future<?> unused = background.after(0, () -> {
            Future<?> next = background.after(
                    0, () -> interrupted.complete(Thread.currentThread().isInterrupted()));
            // Mostly the next task is due by now, and so runs on this thread.
            while (!next.isDone()) {
                Thread.onSpinWait();
            }
            Thread.currentThread().interrupt();
        });
        assertThat(interrupted.get()).isFalse();
    }

    @Test
    void aRepetitionGoesOnAfterAFailure() throws Exception {
        CountDownLatch runs = new CountDownLatch(3);
        try (Background.Repetition repetition = background.repetition(Duration.ofMillis(1), () -> {
            runs.countDown();
            throw new IllegalStateException("full moon");
        })) {
            repetition.start(Duration.ZERO);
            runs.await();
            assertThat(repetition.isClosed()).isFalse();
        }
    }
}
