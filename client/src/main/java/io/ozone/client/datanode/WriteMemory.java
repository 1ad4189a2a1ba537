package io.ozone.client.datanode;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that all of a client's open streams hold in memory. It never blocks, so streams can't deadlock
 * on it. A stream whose reservation fails commits its segment, which frees the stream's own memory. A stream that
 * holds no memory may exceed the limit.
 */
public final class WriteMemory {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /** @param limit bytes */
    public WriteMemory(long limit) {
        this.limit = limit;
    }

    public boolean tryReserve(long bytes) {
        if (used.addAndGet(bytes) <= limit) {
            return true;
        }
        used.addAndGet(-bytes);
        return false;
    }

    /** Reserves also beyond the limit; for a stream that holds no other memory. */
    public void reserve(long bytes) {
        used.addAndGet(bytes);
    }

    public void release(long bytes) {
        used.addAndGet(-bytes);
    }

    /** More than half is free, so streams may use chunks of the full size. */
    public boolean isPlentiful() {
        return used.get() < limit / 2;
    }

    public long used() {
        return used.get();
    }
}
