package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {
    private static final long WANTED = Instant.parse("2026-05-01T13:00:00Z").toEpochMilli();
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Clock CLOCK = new Clock() {
        @Override
        public long millis() {
            return WANTED + Duration.ofHours(1).toMillis();
        }

        @Override
        public long nanos() {
            return 0;
        }
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-05-01T13:00:00Z",
                "2026-05-01 15:00",
                "2026-05-01 15:00:00.000",
                "2026-05-01 13:00 UTC",
                "2026-05-01T08:00-05:00",
                "1h",
                " 60m ago "
            })
    void timesAreReadAsPeopleWriteThem(String text) {
        assertThat(PointInTime.parse(text, CLOCK, BERLIN)).isEqualTo(WANTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3600", "yesterday", "2026-05-01", "2026-13-01 10:00", "-1h", "99999999999999999999d"})
    void whatCouldMeanSeveralTimesIsRefused(String text) {
        assertThatThrownBy(() -> PointInTime.parse(text, CLOCK, BERLIN)).hasMessageContaining("is no time");
    }
}
