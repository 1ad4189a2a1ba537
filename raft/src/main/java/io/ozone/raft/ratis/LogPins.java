package io.ozone.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    private static final long SILENCE_MILLIS = 60_000;
    /** Ratis keeps 150 bytes of heap for each entry on disk. */
    static final long MOST_ENTRIES = Runtime.getRuntime().maxMemory() / 4 / 150;

    private final BooleanSupplier hasSpace;
    private final Map<RaftPeerId, Pin> pins = new ConcurrentHashMap<>();

    private record Pin(FollowerInfo follower, long index) {}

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

    /** @param index the last entry that the follower has, or will have with its snapshot */
    public void pin(FollowerInfo follower, long index) {
        pins.put(follower.getId(), new Pin(follower, index));
    }

    /**
     * The first entry that a pinned follower needs; {@code next} if none needs any.
     *
     * @param next the index after the log's end
     * @param keptEntries what the log keeps without pins
     */
    long firstNeeded(long next, long keptEntries) {
        long first = next;
        for (Pin pin : List.copyOf(pins.values())) {
            FollowerInfo follower = pin.follower();
            // The leader must name the follower's last entry to send the next one.
            long last = Math.max(pin.index(), follower.getMatchIndex());
            long lag = next - last;
            if (follower.getLastRpcResponseTime().elapsedTimeMs() > SILENCE_MILLIS) {
                continue;
            }
            if (follower.getMatchIndex() > pin.index() && lag <= keptEntries / 2 + 1) {
                pins.remove(follower.getId(), pin);
            } else if (lag < MOST_ENTRIES && hasSpace.getAsBoolean()) {
                first = Math.min(first, last);
            } else {
                LOG.warn(
                        "Peer {} lags by {} entries, which this leader can't keep, and will need another snapshot. If this"
                                + " repeats, give the leader more heap and disk space, or reduce the writes",
                        follower.getId(),
                        lag);
            }
        }
        return first;
    }
}
