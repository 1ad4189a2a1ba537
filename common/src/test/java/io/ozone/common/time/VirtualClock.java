package io.ozone.common.time;

import java.time.Duration;

/** Stands still until it is advanced. */
public final class VirtualClock implements Clock {
    private Duration now = Duration.ofDays(20_000);

    public void advance(Duration time) {
        now = now.plus(time);
    }

    @Override
    public long millis() {
        return now.toMillis();
    }

    @Override
    public long nanos() {
        return now.toNanos();
    }
}
