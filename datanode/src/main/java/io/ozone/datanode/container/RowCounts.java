package io.ozone.datanode.container;

import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.wire.datanode.BlockRow;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds lost block rows before the next scan does, by comparing a replica's rows with its count of blocks. */
final class RowCounts {
    /** A peer may give up during a longer count. Its next attempt must not wait for another one. */
    private static final long SLOW_NANOS = 10_000_000_000L;

    private static final long SLOW_COUNT_HOLDS_SECONDS = 2 * 3_600;

    private final Clock clock;
    private final Map<Container, Long> slowCountNanos = new ConcurrentHashMap<>();

    RowCounts(Clock clock) {
        this.clock = clock;
    }

    /** Marks a replica that has lost rows as damaged, and returns whether its report has changed. */
    boolean check(Container replica) {
        long start = clock.nanos();
        slowCountNanos
                .values()
                .removeIf(counted -> start - counted
                        > Duration.ofSeconds(SLOW_COUNT_HOLDS_SECONDS).toNanos());
        if (replica.isOpen() || replica.isDamaged() || slowCountNanos.containsKey(replica)) {
            return false;
        }

        boolean changed = false;
        if (lacksRows(replica)) {
            // A deletion under way looks the same, and the lock shuts it out.
            synchronized (replica) {
                changed = replica.updateChecksum();
            }
        }
        if (clock.nanos() - start > SLOW_NANOS) {
            slowCountNanos.put(replica, start);
        }
        return changed;
    }

    /** Drops a slow count if the replica lacks a block that a peer expects. It may have lost the row since. */
    void expect(Container replica, long localId) {
        if (slowCountNanos.containsKey(replica) && !replica.hasOrDeleted(localId)) {
            slowCountNanos.remove(replica);
        }
    }

    private static boolean lacksRows(Container replica) {
        long missing = replica.stats().getBlockCount();
        try (Cursor<RowKey, BlockRow> rows =
                replica.volume().store().scan(VolumeTables.BLOCKS, RowKey.of(replica.id()), null)) {
            while (rows.next()) {
                missing--;
            }
        }
        return missing > 0;
    }
}
