package io.ozone.recon.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.storage.Space;
import io.ozone.common.time.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapacityHistoryTest {
    private final VirtualClock clock = new VirtualClock();

    @TempDir
    Path directory;

    @Test
    void theDayOfFullDisksFollowsTheTrendThroughARestartAndTheAbsenceOfARack() {
        try (CapacityHistory history = new CapacityHistory(directory, clock)) {
            for (int hour = 0; hour < 48; hour++) {
                assertThat(history.forecast(used(0)).isPresent()).isEqualTo(hour >= 6);
                history.record(used(hour < 44 ? 5000 + 10 * hour : 3000));
                clock.advance(Duration.ofHours(1));
            }
        }
        try (CapacityHistory history = new CapacityHistory(directory, clock)) {
            assertThat(history.forecast(used(7600)))
                    .contains(new CapacityHistory.Forecast(
                            240,
                            Optional.of(clock.millis() + Duration.ofDays(10).toMillis())));
        }
    }

    @Test
    void aClusterThatShrinksIsNeverFull() {
        try (CapacityHistory history = new CapacityHistory(directory, clock)) {
            for (int hour = 0; hour < 6; hour++) {
                history.record(used(5000 - hour));
                clock.advance(Duration.ofHours(1));
            }
            assertThat(history.forecast(used(4000))).contains(new CapacityHistory.Forecast(-24, Optional.empty()));
        }
    }

    /** Other files take half of the bytes. */
    private static Space used(long bytes) {
        return new Space(10_000 - bytes / 2, bytes - bytes / 2, 10_000 - bytes, bytes / 2);
    }
}
