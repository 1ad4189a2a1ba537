package io.ozone.kv.rocks;

import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the ranges in which scans skip many deleted rows. RocksDB keeps a tombstone for each deleted row until a
 * compaction happens to reach it, and every scan steps over the tombstones one by one.
 *
 * <p>One compaction runs at a time, and is followed by a pause of the same length. The next compaction extends to the
 * nearby ranges that were requested in the pause: one by one, they would rewrite the same files again and again. Other
 * requests are dropped, because a range that is still read is requested again.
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

    /** Also limits a compaction to about as many table files. */
    private static final int MOST_REQUESTS = 64;

    private record Request(Family family, KeyRange range) {}

    private final Rocks rocks;
    private final BlockingQueue<Request> requestsInPause = new ArrayBlockingQueue<>(MOST_REQUESTS);
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long finishedNanos;
    private volatile long pauseNanos;
    private volatile List<Pin> earlierPins = List.of();

    TombstoneCompaction(Rocks rocks) {
        this.rocks = rocks;
    }

    /** @param last null = the end of the table */
    void request(Family family, byte[] first, byte @Nullable [] last) {
        if (running.get()) {
            return;
        }
        KeyRange range = new KeyRange(first, last);
        if (pauses()) {
            requestsInPause.offer(new Request(family, range));
        } else if (running.compareAndSet(false, true)) {
            Thread thread = new Thread(() -> compact(family, range), "tombstone-compaction");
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

    private void compact(Family family, KeyRange wanted) {
        long startNanos = System.nanoTime();
        earlierPins = List.copyOf(rocks.pins());
        try {
            List<Request> requests = new ArrayList<>();
            requestsInPause.drainTo(requests);
            List<KeyRange> others = requests.stream()
                    .filter(request -> request.family().equals(family))
                    .map(Request::range)
                    .toList();
            KeyRange range = widen(
                    wanted, others, (from, to) -> rocks.bytesBetween(family, from, to) < RocksConfig.TABLE_FILE_BYTES);
            rocks.compact(family, range.lower(), range.upper());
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

    /** Extends a range in both directions from start to start of other ranges, up to the first large gap. */
    static KeyRange widen(KeyRange range, List<KeyRange> others, BiPredicate<byte[], byte[]> near) {
        NavigableSet<byte[]> starts = new TreeSet<>(Arrays::compareUnsigned);
        others.forEach(other -> starts.add(other.lower()));
        byte[] first = range.lower();
        while (starts.lower(first) != null && near.test(starts.lower(first), first)) {
            first = starts.lower(first);
        }
        byte[] last = range.upper();
        while (last != null && starts.higher(last) != null && near.test(last, starts.higher(last))) {
            last = starts.higher(last);
        }
        return new KeyRange(first, last);
    }
}
