package io.ozone.raft.storage;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins snapshots, and says how many entries a purge keeps. Both limits count commands, because batches would make a
 * log that counts entries up to 64 times as long. Thread-safe.
 */
@NullMarked
public final class LogLength {
    private static final Logger LOG = LoggerFactory.getLogger(LogLength.class);
    private static final int MARKS = 16;

    private final long threshold;
    private final long keptCommands;
    private final Runnable snapshot;
    private final Executor thread;

    /** Some entries, of which the first is the newest that is followed by all commands to keep. */
    private final NavigableMap<Long, Long> indexByNumber = new TreeMap<>();

    private Position last;
    private Position atSnapshot;
    private boolean isSnapshotBegun;

    public record Position(long index, long number) {}

    /** @param snapshot takes one, on the given thread */
    public LogLength(long threshold, long keptCommands, Position start, Runnable snapshot, Executor thread) {
        this.threshold = threshold;
        this.keptCommands = keptCommands;
        this.snapshot = snapshot;
        this.thread = thread;
        this.last = start;
        this.atSnapshot = start;
        indexByNumber.put(start.number(), start.index());
    }

    public synchronized void applied(Position now) {
        last = now;
        if (now.number() - indexByNumber.lastKey() > keptCommands / MARKS) {
            indexByNumber.put(now.number(), now.index());
            Long first = indexByNumber.floorKey(now.number() - keptCommands);
            if (first != null) {
                indexByNumber.headMap(first).clear();
            }
        }
        if (now.number() - atSnapshot.number() >= threshold && !isSnapshotBegun) {
            atSnapshot = now;
            isSnapshotBegun = true;
            thread.execute(this::takeSnapshot);
        }
    }

    /** Called at each purge, and begins the count for the next snapshot. Returns the number of entries to keep. */
    public synchronized long snapshotTaken() {
        atSnapshot = last;
        Map.Entry<Long, Long> first = indexByNumber.floorEntry(last.number() - keptCommands);
        return first == null ? keptCommands : Math.min(keptCommands, last.index() - first.getValue());
    }

    private void takeSnapshot() {
        try {
            snapshot.run();
        } catch (RuntimeException e) {
            LOG.warn("No snapshot was taken, so the log grows until the next one: {}", e.getMessage());
        } finally {
            synchronized (this) {
                isSnapshotBegun = false;
            }
        }
    }
}
