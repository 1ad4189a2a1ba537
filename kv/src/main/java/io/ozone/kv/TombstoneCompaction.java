package io.ozone.kv;

import io.ozone.common.error.OzoneException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the ranges in which scans skip many deleted rows. RocksDB keeps a tombstone for each deleted row until a
 * compaction happens to reach it, and every scan steps over the tombstones one by one.
 *
 * <p>One compaction runs at a time, and is followed by a pause of the same length. Requests in that time are dropped: a
 * range that is still read is requested again.
 *
 * <p>RocksDB's own trigger counts the deletions within a file. A small file with deletions all over a large table would
 * have that whole table rewritten.
 */
final class TombstoneCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(TombstoneCompaction.class);

    /** A compaction may flush all tables. */
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** While a snapshot from before the last compaction is open. It keeps tombstones, so the next may be in vain. */
    private static final long PINNED_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Rocks rocks;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long finishedNanos;
    private volatile long pauseNanos;
    private volatile List<Pin> earlierPins = List.of();

    TombstoneCompaction(Rocks rocks) {
        this.rocks = rocks;
    }

    /** @param last null = the end of the table */
    void request(Family family, byte[] first, byte @Nullable [] last) {
        if (!pauses() && running.compareAndSet(false, true)) {
            Thread thread = new Thread(() -> compact(family, first, last), "tombstone-compaction");
            thread.setDaemon(true);
            thread.start();
        }
    }

    boolean isRunning() {
        return running.get();
    }

    private boolean pauses() {
        long pinnedNanos = earlierPins.stream().anyMatch(rocks.pins()::contains) ? PINNED_PAUSE_NANOS : 0;
        return pauseNanos > 0 && System.nanoTime() - finishedNanos < pauseNanos + pinnedNanos;
    }

    private void compact(Family family, byte[] first, byte @Nullable [] last) {
        long startNanos = System.nanoTime();
        earlierPins = List.copyOf(rocks.pins());
        try {
            rocks.compact(family, first, last);
        } catch (OzoneException e) {
            if (!rocks.isClosing()) {
                LOG.warn("Deleted rows stay in the store for now, and slow down scans: {}", e.getMessage());
            }
        } finally {
            finishedNanos = System.nanoTime();
            pauseNanos = Math.max(SHORTEST_PAUSE_NANOS, finishedNanos - startNanos);
            running.set(false);
        }
    }
}
