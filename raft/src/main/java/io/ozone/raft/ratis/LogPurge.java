package io.ozone.raft.ratis;

import io.ozone.common.raftlog.LogFileName;
import io.ozone.common.raftlog.RaftLogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/**
 * Purges the log of an OM or SCM after a snapshot.
 *
 * <p>A member, Recon or backup that misses an entry must fetch the whole store. So the log may grow to a tenth of the
 * store's size, also on followers, because any of them may lead next. This reserve takes at most {@link
 * #MOST_RESERVE_BYTES}, as much as the disk has free, and an eighth of the heap.
 */
@NullMarked
public final class LogPurge {
    private static final int STORE_SHARE = 10;
    /** The reserve is a multiple of this size, so a small store has none, whatever its compactions have done. */
    private static final long RESERVE_STEP_BYTES = 1 << 20;
    /** Each start reads the whole log twice. With small entries, this much takes 8 of the 30 seconds that it has. */
    private static final long MOST_RESERVE_BYTES = 512 << 20;

    private static final long MOST_RESERVE_ENTRIES = LogPins.MOST_ENTRIES / 2;
    /** Ratis drops a queued purge when it installs a snapshot. The next start deletes that file. */
    private static final TimeDuration SEGMENT_TIMEOUT = TimeDuration.valueOf(10, TimeUnit.SECONDS);

    private final Path directory;
    private final LogPins pins;

    private record Segment(long first, long last, long bytes) {}

    /** @param directory Ratis' directory of the group */
    public LogPurge(Path directory, LogPins pins) {
        this.directory = directory;
        this.pins = pins;
    }

    /**
     * @param snapshotIndex the last entry that the store has on stable storage
     * @param keptEntries the fewest entries that stay
     * @param storeBytes the size of the store; 0 = keep no reserve
     */
    public void run(RaftLog log, long snapshotIndex, long keptEntries, long storeBytes) throws IOException {
        long next = log.getNextIndex();
        long limit = Math.min(snapshotIndex, Math.min(next - keptEntries, pins.firstNeeded(next, keptEntries)) - 1);
        long reserveBytes = Math.min(reserveOf(storeBytes), directory.toFile().getUsableSpace());
        List<Segment> segments = closedSegments(log.getStartIndex());
        long bytes = segments.stream().mapToLong(Segment::bytes).sum();
        for (Segment segment : segments) {
            if (segment.last() > limit || (bytes <= reserveBytes && next - segment.first() <= MOST_RESERVE_ENTRIES)) {
                return;
            }
            // One at a time, because the thread that deletes them also writes the new entries.
            IOUtils.getFromFuture(log.purge(segment.last()), () -> "the purge of " + segment, SEGMENT_TIMEOUT);
            bytes -= segment.bytes();
        }
    }

    static long reserveOf(long storeBytes) {
        return Math.min(storeBytes / STORE_SHARE / RESERVE_STEP_BYTES * RESERVE_STEP_BYTES, MOST_RESERVE_BYTES);
    }

    private List<Segment> closedSegments(long start) throws IOException {
        return RaftLogFiles.of(directory).stream()
                .map(file -> {
                    LogFileName name = LogFileName.of(file);
                    return new Segment(
                            name.first(), name.last().orElse(-1), file.toFile().length());
                })
                .filter(segment -> segment.last() >= Math.max(start, 0))
                .toList();
    }
}
