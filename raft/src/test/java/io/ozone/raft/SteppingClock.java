package io.ozone.raft;

import io.ozone.common.time.Clock;

/** A clock that tests set. */
public final class SteppingClock implements Clock {
    public volatile long millis;
    public volatile long nanos;

    @Override
    public long millis() {
        return millis;
    }

    @Override
    public long nanos() {
        return nanos;
    }
}
