package io.ozone.datanode.volume;

import io.ozone.common.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Limits the bandwidth of one kind of background work, such as copies.
 *
 * <p>While clients use the disk, the work begins with a tenth of its limit. Then it gets more as long as clients are
 * not delayed, and less when they are, but never below a twentieth: repair that stands still endangers data. Work that
 * is slow anyway, such as scans, keeps up to a quarter.
 */
public final class DiskPace {
    static final double FIRST_SHARE = 0.1;
    static final double LEAST_SHARE = 0.05;
    /** So much a second hardly delays anybody. */
    private static final double HARMLESS_BYTES = 1 << 20;

    private static final double MOST_HARMLESS_SHARE = 0.25;
    /** Delay above which clients are given way. Tail latencies grow faster than this mean. */
    static final double MOST_DELAY = 1.1;

    private static final double GROWTH = 1.25;
    private static final double DECLINE = 0.7;
    /** After a pause so long the work begins anew. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * ClientDelay.CYCLE_MILLIS);

    private static final long LIMIT_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private volatile long bytesPerSecond;
    private final ClientDelay delay;
    private final Clock clock;
    private long freeNanos;
    /** When the share beside clients is free again. Urgent work does not wait for that. */
    private long shareFreeNanos;

    private double leastShare;
    private double share;
    private double neededRate;
    /** Number of the last measurement that is contained in {@link #share}. */
    private long measured;

    /** @param bytesPerSecond 0 = no limit */
    public DiskPace(long bytesPerSecond, ClientDelay delay, Clock clock) {
        this.delay = delay;
        this.clock = clock;
        begin(bytesPerSecond);
    }

    /** Forgets the turns that the old limit has given out, because those of a low limit may be hours ahead. */
    synchronized void changeLimit(long newBytesPerSecond) {
        if (newBytesPerSecond != bytesPerSecond) {
            begin(newBytesPerSecond);
        }
    }

    private void begin(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
        this.freeNanos = clock.nanos();
        this.shareFreeNanos = freeNanos;
        this.leastShare =
                Math.max(LEAST_SHARE, Math.min(MOST_HARMLESS_SHARE, HARMLESS_BYTES / Math.max(1, bytesPerSecond)));
        this.share = Math.max(FIRST_SHARE, leastShare);
    }

    /** Beside clients, copies get the rate that moves a full disk in a week, up to half of the limit. */
    static DiskPace forCopies(long capacityBytes, long bytesPerSecond, ClientDelay delay, Clock clock) {
        DiskPace pace = new DiskPace(bytesPerSecond, delay, clock);
        pace.needToMove(capacityBytes);
        return pace;
    }

    void needToMove(long capacityBytes) {
        need(Math.min(bytesPerSecond / 2.0, (double) capacityBytes / TimeUnit.DAYS.toSeconds(7)));
    }

    /**
     * Sets the bytes per second that work with a deadline gets in any case, also above the limit and beside clients.
     */
    public synchronized void need(double rate) {
        neededRate = rate;
    }

    /**
     * Waits until so many bytes may pass. Returns early when the thread is interrupted, or the limit changes.
     *
     * @param besideClients whether clients use the disk and are given way
     * @return whether the bytes had to wait
     */
    public boolean await(long bytes, boolean besideClients) {
        long limit = bytesPerSecond;
        if (limit == 0) {
            return false;
        }
        long until = reserve(bytes, besideClients);
        boolean waits = until - clock.nanos() > 0;
        for (long left;
                (left = until - clock.nanos()) > 0
                        && limit == bytesPerSecond
                        && !Thread.currentThread().isInterrupted(); ) {
            LockSupport.parkNanos(this, Math.min(left, LIMIT_CHECK_NANOS));
        }
        return waits;
    }

    /** @return when the bytes may pass */
    synchronized long reserve(long bytes, boolean besideClients) {
        long now = clock.nanos();
        if (bytesPerSecond == 0) {
            // The limit was lifted after the caller had read it.
            return now;
        }
        if (now - Math.max(freeNanos, shareFreeNanos) > PAUSE_NANOS) {
            share = Math.max(FIRST_SHARE, leastShare);
            measured = delay.last().number();
        }
        long start = Math.max(freeNanos, now);
        freeNanos = start + nanosFor(bytes, 1);
        if (besideClients) {
            adapt();
            start = Math.max(start, shareFreeNanos);
            start += delay.restNanos(start - now);
            shareFreeNanos = start + nanosFor(bytes, share);
        }
        return start;
    }

    private long nanosFor(long bytes, double shareOfLimit) {
        return (long)
                (bytes * (double) TimeUnit.SECONDS.toNanos(1) / Math.max(bytesPerSecond * shareOfLimit, neededRate));
    }

    private void adapt() {
        ClientDelay.Measured last = delay.last();
        if (last.number() != measured) {
            measured = last.number();
            share = last.delay() > MOST_DELAY ? Math.max(leastShare, share * DECLINE) : Math.min(1, share * GROWTH);
        }
    }
}
