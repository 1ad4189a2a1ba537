package io.ozone.datanode.container;

import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ContainerStats;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Finds lost block rows before the next scan does, by comparing a replica's rows with its count of blocks. */
public final class RowCounts {
    private static final int CHECKSUM_ATTEMPTS = 5;

    /** A peer may give up during a longer count. Its next attempt must not wait for another one. */
    private static final long SLOW_NANOS = 10_000_000_000L;

    private static final long SLOW_COUNT_HOLDS_SECONDS = 2 * 3_600;

    private final Clock clock;
    private final Consumer<Container> updateChecksum;
    private final Map<Container, Long> slowCountNanos = new ConcurrentHashMap<>();

    RowCounts(Clock clock, Consumer<Container> updateChecksum) {
        this.clock = clock;
        this.updateChecksum = updateChecksum;
    }

    /** Marks a replica that has lost rows as damaged. */
    void check(Container replica) {
        long start = clock.nanos();
        slowCountNanos
                .values()
                .removeIf(counted -> start - counted
                        > Duration.ofSeconds(SLOW_COUNT_HOLDS_SECONDS).toNanos());
        if (replica.isOpen() || replica.isUnhealthy() || slowCountNanos.containsKey(replica)) {
            return;
        }

        if (lacksRows(replica)) {
            // A deletion under way looks the same, and the lock shuts it out.
            synchronized (replica) {
                updateChecksum.accept(replica);
            }
        }
        if (clock.nanos() - start > SLOW_NANOS) {
            slowCountNanos.put(replica, start);
        }
    }

    /** Drops a slow count if the replica lacks a block that a peer expects. It may have lost the row since. */
    void expect(Container replica, long localId) {
        if (slowCountNanos.containsKey(replica) && !replica.hasOrDeleted(localId)) {
            slowCountNanos.remove(replica);
        }
    }

    /**
     * Computes the {@link ContentChecksum} from the block rows. When blocks are deleted meanwhile, it begins again, and
     * after some attempts leaves that to the next scan. A replica that has lost rows is marked as damaged.
     *
     * @return whether the checksum has changed
     */
    public static boolean recount(Container replica) {
        for (int i = 0; i < CHECKSUM_ATTEMPTS; i++) {
            ContainerStats before = replica.stats();
            ContainerStats.Builder rows = ContentChecksum.ofRows(replica.volume(), replica.id());
            synchronized (replica) {
                if (replica.isGone()) {
                    return false;
                }
                if (replica.stats().equals(before)) {
                    return correct(replica, before, rows);
                }
            }
        }
        return false;
    }

    private static boolean correct(Container replica, ContainerStats before, ContainerStats.Builder rows) {
        RowChange change = replica.begin();
        if (rows.getBlockCount() < before.getBlockCount()) {
            if (!replica.isUnhealthy()) {
                replica.damage(
                        "it has the rows of " + rows.getBlockCount() + " of its " + before.getBlockCount() + " blocks");
            }
            replica.noticeRowLoss();
            // The state comes first: the corrected count hides the loss.
            DamagedFile.requireRecordedDamage(replica);
            // It claims no commit until an intact replica has given it all blocks.
            change.stats().clearBcsid();
        }
        change.stats()
                .setDataChecksum(rows.getDataChecksum())
                .setChecksumOfStripes(rows.getChecksumOfStripes())
                .setBlockCount(rows.getBlockCount())
                .setUsedBytes(rows.getUsedBytes());
        if (change.stats().build().equals(before)) {
            return false;
        }
        replica.commit(change);
        return true;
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
