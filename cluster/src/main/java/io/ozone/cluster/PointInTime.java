package io.ozone.cluster;

import io.ozone.backup.Replay;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** The value of {@code --until}. */
final class PointInTime {
    static final String HELP =
            "Use the state of this time: 2026-05-01T13:00:00Z, '2026-05-01 15:00' in the local time zone,"
                    + " or an age such as 90m (default: the newest state).";

    private PointInTime() {}

    /** @param text null = the newest state */
    static long parse(String text, Clock clock, ZoneId zone) {
        if (text == null) {
            return Replay.NEWEST;
        }
        String value = text.strip();
        try {
            if (value.matches("(?i)\\d+ ?[a-z]+( ago)?")) {
                return clock.millis()
                        - Units.parseDuration(value.replaceFirst("(?i) ago$", ""))
                                .toMillis();
            }
            String iso = value.replaceFirst(" ", "T")
                    .replace(" ", "")
                    .toUpperCase(Locale.ROOT)
                    .replace("UTC", "Z");
            return (iso.matches(".*T.*[Z+-].*")
                            ? OffsetDateTime.parse(iso).toInstant()
                            : LocalDateTime.parse(iso).atZone(zone).toInstant())
                    .toEpochMilli();
        } catch (DateTimeParseException | IllegalArgumentException | ArithmeticException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--until: '%s' is no time; write 2026-05-01T13:00:00Z, '2026-05-01 15:00', or an age such as 90m",
                    text);
        }
    }

    static long parse(String text) {
        return parse(text, Clock.SYSTEM, ZoneId.systemDefault());
    }
}
