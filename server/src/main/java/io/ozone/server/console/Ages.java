package io.ozone.server.console;

import java.time.Duration;

/** Formats durations for people: the largest unit, and the next one while the number is below ten. */
public final class Ages {
    private static final long[] SECONDS = {86_400, 3_600, 60, 1};
    private static final String[] UNITS = {"d", "h", "min", "s"};

    private Ages() {}

    /** Such as {@code 2 s}, {@code 5 min 10 s}, {@code 3 d 4 h}. */
    public static String of(Duration age) {
        long seconds = Math.max(0, age.toSeconds());
        for (int unit = 0; unit < UNITS.length - 1; unit++) {
            long whole = seconds / SECONDS[unit];
            if (whole > 0) {
                long rest = seconds % SECONDS[unit] / SECONDS[unit + 1];
                return whole + " " + UNITS[unit] + (rest > 0 && whole < 10 ? " " + rest + " " + UNITS[unit + 1] : "");
            }
        }
        return seconds + " s";
    }
}
