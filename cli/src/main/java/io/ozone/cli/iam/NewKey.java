package io.ozone.cli.iam;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Rows;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of every command that creates an access key. */
final class NewKey {
    @Option(
            names = "--expires",
            paramLabel = "WHEN",
            description = "When the new key expires: after a duration such as 90d, or at a time such as"
                    + " 2030-01-31T12:00:00Z (default: never).")
    private Optional<String> expires = Optional.empty();

    @Option(
            names = {"-e", "--export"},
            description = "Print shell commands that export AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
    private boolean export;

    AccessKeys.Created create(Rows rows, String user) {
        return AccessKeys.create(
                rows, user, expires.map(when -> millis(when, rows.nowMillis())).orElse(0L));
    }

    boolean exports() {
        return export;
    }

    private static long millis(String when, long nowMillis) {
        try {
            return when.contains(":")
                    ? Math.max(1, OffsetDateTime.parse(when).toInstant().toEpochMilli())
                    : Math.addExact(nowMillis, duration("--expires", when).toMillis());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "--expires is '%s'; write a duration such as 90d, or a time such as 2030-01-31T12:00:00Z", when);
        }
    }

    /** A bare number is refused: settings take it for milliseconds, and people mean days. */
    static Duration duration(String option, String text) {
        if (!text.matches("\\d{1,9}[A-Za-z]+")) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is '%s'; write a number and a unit, as in 12h or 90d", option, text);
        }
        try {
            return Units.parseDuration(text);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s: %s", option, e.getMessage());
        }
    }
}
