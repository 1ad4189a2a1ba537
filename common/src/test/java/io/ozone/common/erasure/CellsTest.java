package io.ozone.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class CellsTest {
    @Test
    void takersWaitWhenThePoolIsUsedUp() throws InterruptedException {
        Queue<Cells> taken = new ConcurrentLinkedQueue<>();
        Thread greedy = new Thread(() -> IntStream.range(0, 65).forEach(i -> taken.add(Cells.take(4, 1 << 20))));
        greedy.start();

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> greedy.getState() == Thread.State.WAITING);
        assertThat(taken.size()).isBetween(1, 64);

        while (greedy.isAlive() || !taken.isEmpty()) {
            Optional.ofNullable(taken.poll()).ifPresent(Cells::close);
            greedy.join(1);
        }
    }
}
