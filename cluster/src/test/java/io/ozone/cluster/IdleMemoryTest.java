package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class IdleMemoryTest {
    private long processorNanos;
    private int collections;
    private final IdleMemory memory = new IdleMemory(() -> processorNanos, () -> {
        collections++;
        processorNanos += Duration.ofSeconds(3).toNanos();
    });

    @Test
    void anIdleProcessCollectsTwiceAndThenEverySixMinutesAndABusyOneNever() {
        for (int day = 1; day <= 2; day++) {
            runForAnHour(50);
            assertThat(collections).isEqualTo(12 * (day - 1));
            runForAnHour(3);
            assertThat(collections).isEqualTo(12 * day);
        }
    }

    private void runForAnHour(int percentOfACore) {
        for (int i = 0; i < Duration.ofHours(1).dividedBy(IdleMemory.INTERVAL); i++) {
            processorNanos += IdleMemory.INTERVAL.toNanos() * percentOfACore / 100;
            memory.check();
        }
    }
}
