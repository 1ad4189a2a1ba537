package io.ozone.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a leader's log for followers that get a snapshot, until they have caught up. Otherwise a busy leader purges the
 * entries after the snapshot during its transfer, and the follower needs the next snapshot.
 *
 * <p>A pin has no effect when its follower is silent, or when the log takes too much of the disk or of the heap.
 */
public final class LogPins {
    private static final Logger LOG = LoggerFactory.getLogger(LogPins.class);
    private static final Field KEPT = RatisInternals.field("server.raftlog.RaftLogBase", "purgePreservation");
    private static final long SILENCE_MILLIS = 60_000;
    /** Ratis keeps 150 bytes of heap for each entry on disk. */
    private static final long MOST_ENTRIES = Runtime.getRuntime().maxMemory() / 4 / 150;

    private final BooleanSupplier hasSpace;
    private final Map<RaftPeerId, Pin> pins = new ConcurrentHashMap<>();

    private record Pin(FollowerInfo follower, long snapshotIndex) {}

    public LogPins(BooleanSupplier hasSpace) {
        this.hasSpace = hasSpace;
    }

    /** Whether the disk has more free space than the log takes. */
    public static boolean leavesSpace(Path logDirectory) {
        try (Stream<Path> files = Files.walk(logDirectory)) {
            return files.mapToLong(file -> file.toFile().length()).sum()
                    < logDirectory.toFile().getUsableSpace();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} can't be measured now", logDirectory, e);
            // A segment was renamed meanwhile. The next snapshot measures again.
            return e.getCause() instanceof NoSuchFileException;
        }
    }

    public void pin(FollowerInfo follower, long snapshotIndex) {
        pins.put(follower.getId(), new Pin(follower, snapshotIndex));
    }

    /**
     * Called by Ratis' updater at a snapshot. The same thread then purges the log.
     *
     * @param keptEntries what the log keeps without pins
     */
    public void beforePurge(RaftLog log, long keptEntries) {
        long next = log.getNextIndex();
        long kept = keptEntries;
        for (Pin pin : List.copyOf(pins.values())) {
            FollowerInfo follower = pin.follower();
            long lag = next - Math.max(pin.snapshotIndex(), follower.getMatchIndex());
            if (follower.getLastRpcResponseTime().elapsedTimeMs() > SILENCE_MILLIS) {
                continue;
            }
            if (follower.getMatchIndex() > pin.snapshotIndex() && lag <= keptEntries / 2 + 1) {
                pins.remove(follower.getId(), pin);
            } else if (lag < MOST_ENTRIES && hasSpace.getAsBoolean()) {
                // Twice, because Ratis counts from the end of the log, which moves.
                kept = Math.max(kept, Math.min(MOST_ENTRIES, 2 * lag));
            } else {
                LOG.warn(
                        "Peer {} lags by {} entries, which this leader can't keep, and will need another snapshot. If this"
                                + " repeats, give the leader more heap and disk space, or reduce the writes",
                        follower.getId(),
                        lag);
            }
        }
        RatisInternals.write(KEPT, log, kept);
    }
}
