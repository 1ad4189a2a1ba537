package io.ozone.server.rpc;

import io.ozone.common.settings.Setting;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts connections or calls up to a limit, and logs refusals at most once a minute. */
final class Slots {
    private static final Logger LOG = LoggerFactory.getLogger(Slots.class);
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int limit;
    private final Semaphore free;
    private final String refusal;
    private final AtomicLong reportedNanos = new AtomicLong(System.nanoTime() - REPORT_NANOS);

    /** @param what the plural of what is counted */
    Slots(String server, int limit, String what, Setting<Integer> setting) {
        this.limit = limit;
        this.free = new Semaphore(limit);
        this.refusal = "The %s has %d %s, which is its limit (%s)".formatted(server, limit, what, setting.name());
    }

    boolean tryTake() {
        if (free.tryAcquire()) {
            return true;
        }
        long now = System.nanoTime();
        long reported = reportedNanos.get();
        if (now - reported >= REPORT_NANOS && reportedNanos.compareAndSet(reported, now)) {
            LOG.warn("{}; it refuses further ones", refusal);
        }
        return false;
    }

    /** Takes only from the first quarter, because HTTP/2's limit for one connection counts a batch as one call. */
    boolean tryTakeSpare(int count) {
        return limit - free.availablePermits() + count <= limit / 4 && free.tryAcquire(count);
    }

    void release(int count) {
        free.release(count);
    }

    void release() {
        free.release();
    }

    String refusal() {
        return refusal;
    }
}
