package io.ozone.datanode;

import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Moves only when a test moves it. */
public final class ManualClock implements Clock {
    public long nanos;
    /** Passes with each reading of {@link #nanos()}. */
    public Duration step = Duration.ZERO;

    public void advance(Duration time) {
        nanos += time.toNanos();
    }

    @Override
    public long millis() {
        return 1_700_000_000_000L + TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    @Override
    public long nanos() {
        if (!step.isZero()) {
            advance(step);
        }
        return nanos;
    }
}
