package io.ozone.om.openfile;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Which writers of files are alive, in the leader's memory. A new leader gives each writer a whole period. An expired
 * lease only permits others to fence the writer, so no synced byte depends on a clock.
 */
@NullMarked
public final class FileLeases {
    private static final int MAX_LEASES = 1_000_000;

    private final Duration period;
    private final LongSupplier nanos;
    private final LongSupplier terms;
    /** The time of each last renewal, the oldest first. */
    private final Map<Long, Long> renewed = new LinkedHashMap<>();

    private long term = -1;
    /** Renewals up to this time may be unknown. */
    private long knownSince;

    public FileLeases(Duration period, LongSupplier nanos, LongSupplier terms) {
        this.period = period;
        this.nanos = nanos;
        this.terms = terms;
    }

    /** Returns how long the leases last. */
    public synchronized Duration renew(List<Long> leases) {
        long now = nanos.getAsLong();
        if (term != terms.getAsLong() || renewed.size() + leases.size() > MAX_LEASES) {
            term = terms.getAsLong();
            knownSince = now;
            renewed.clear();
        }
        for (Iterator<Long> times = renewed.values().iterator();
                times.hasNext() && now - times.next() > period.toNanos(); ) {
            times.remove();
        }
        for (long lease : leases.subList(0, Math.min(leases.size(), MAX_LEASES))) {
            renewed.remove(lease);
            renewed.put(lease, now);
        }
        return period;
    }

    /** Gives each writer a whole period from now on. Those of a bucket that arrives may not know this group yet. */
    public synchronized void renewAll() {
        renew(List.of());
        knownSince = nanos.getAsLong();
    }

    synchronized boolean isExpired(long lease) {
        renew(List.of());
        return nanos.getAsLong() - renewed.getOrDefault(lease, knownSince) > period.toNanos();
    }
}
