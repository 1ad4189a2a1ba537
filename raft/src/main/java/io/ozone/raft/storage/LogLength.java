package io.ozone.raft.storage;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the thresholds for snapshots and purges count commands. Ratis counts entries, so batches would make the log up
 * to 64 times as long. Only the thread that applies entries uses this class.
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

    public record Position(long index, long number) {}

    /** @param snapshot takes one, which needs the thread that applies entries */
    public LogLength(long threshold, long keptCommands, Position start, Runnable snapshot, Executor thread) {
        this.threshold = threshold;
        this.keptCommands = keptCommands;
        this.snapshot = snapshot;
        this.thread = thread;
        this.last = start;
        this.atSnapshot = start;
        indexByNumber.put(start.number(), start.index());
    }

    public void applied(Position now) {
        last = now;
        if (now.number() - indexByNumber.lastKey() > keptCommands / MARKS) {
            indexByNumber.put(now.number(), now.index());
            Long first = indexByNumber.floorKey(now.number() - keptCommands);
            if (first != null) {
                indexByNumber.headMap(first).clear();
            }
        }
        if (now.number() - atSnapshot.number() >= threshold && now.index() - atSnapshot.index() < threshold) {
            atSnapshot = now;
            thread.execute(this::takeSnapshot);
        }
    }

    /** Called at each snapshot. Returns the number of entries to keep. */
    public long snapshotTaken() {
        atSnapshot = last;
        Map.Entry<Long, Long> first = indexByNumber.floorEntry(last.number() - keptCommands);
        return first == null ? keptCommands : Math.min(keptCommands, last.index() - first.getValue());
    }

    private void takeSnapshot() {
        try {
            snapshot.run();
        } catch (RuntimeException e) {
            LOG.warn("No snapshot was taken, so the log grows until the next one: {}", e.getMessage());
        }
    }
}
