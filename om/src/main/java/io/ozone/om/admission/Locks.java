package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.DefaultRetention;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.time.Instant;

/**
 * Admission of object locks: checks that modes and times are valid. {@code apply} decides whether a lock may be
 * changed.
 */
final class Locks {
    private static final int MAX_YEARS = 100;
    private static final int MAX_DAYS = 36_500;
    /** The last moment of a year with four digits. */
    private static final long LAST_MILLIS =
            Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

    private Locks() {}

    /** Checks the lock of a new version. */
    static void check(KeyLock lock) {
        if (lock.hasRetention()) {
            check(lock.getRetention());
        }
    }

    /** Checks a change of an existing version's lock. A retention without a mode removes the retention. */
    static void checkChange(KeyLock lock) {
        if (!lock.hasRetention() && !lock.hasLegalHold()) {
            throw invalid("The change of a lock changes neither the retention nor the legal hold");
        }
        if (!lock.getRetention().equals(Retention.getDefaultInstance())) {
            check(lock.getRetention());
        }
    }

    static void check(DefaultRetention rule) {
        checkMode(rule.getMode());
        boolean days = rule.getDays() != 0;
        if (days == (rule.getYears() != 0)) {
            throw invalid("A default retention has days or years; it has " + rule.getDays() + " days and "
                    + rule.getYears() + " years");
        }
        if (days && (rule.getDays() < 0 || rule.getDays() > MAX_DAYS)) {
            throw invalid("A default retention has 1 to " + MAX_DAYS + " days, not " + rule.getDays());
        }
        if (!days && (rule.getYears() < 0 || rule.getYears() > MAX_YEARS)) {
            throw invalid("A default retention has 1 to " + MAX_YEARS + " years, not " + rule.getYears());
        }
    }

    private static void check(Retention retention) {
        checkMode(retention.getMode());
        if (retention.getUntilMillis() <= 0 || retention.getUntilMillis() > LAST_MILLIS) {
            throw invalid("A version can't be retained until " + retention.getUntilMillis() + " ms since 1970");
        }
    }

    private static void checkMode(RetentionMode mode) {
        if (mode != RetentionMode.GOVERNANCE && mode != RetentionMode.COMPLIANCE) {
            throw invalid("A retention has the mode GOVERNANCE or COMPLIANCE, not " + mode);
        }
    }

    private static Refusal invalid(String message) {
        return new Refusal(ErrorCode.INVALID_ARGUMENT, message);
    }
}
