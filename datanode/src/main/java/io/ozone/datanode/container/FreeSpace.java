package io.ozone.datanode.container;

import com.google.common.base.Suppliers;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Punches the holes into data files.
 *
 * <p>A file system frees only whole blocks, and small chunks share them. So the freed bytes of a block are remembered
 * as a <i>fragment</i>, until its other bytes are freed as well. Aligned writes leave padding at the end of a block,
 * which no row names. So a block is also freed when only zeros follow a fragment at its start. These zeros may be live
 * data, but a hole reads the same.
 *
 * <p>The next replica of a container has the same path and row keys, and another layout. So rows are checked and holes
 * are punched under the lock of one replica, which keeps that replica from being deleted.
 */
public final class FreeSpace {
    private static final Logger LOG = LoggerFactory.getLogger(FreeSpace.class);
    private static final long BYTES_AT_A_TIME = 16 << 20;

    private FreeSpace() {}

    /**
     * Frees extents, and deletes their rows. The deletion of their blocks must be on stable storage.
     *
     * @param adjacent in order, and without gaps
     * @return whether the rows were deleted; false when they are not this replica's, or the store refuses writes
     */
    public static boolean reclaim(Container replica, List<ReclaimRow> adjacent) throws IOException {
        Store store = replica.volume().store();
        synchronized (replica) {
            if (replica.isGone() || !areQueued(replica, adjacent)) {
                return false;
            }
            long from = adjacent.getFirst().getExtent().getPosition();
            long to = end(adjacent.getLast().getExtent());
            Batch batch = store.batch();
            free(replica, from, to, batch);
            adjacent.forEach(row -> batch.delete(VolumeTables.RECLAIM, key(replica, row)));
            return tryWrite(store, batch);
        }
    }

    /** One scan costs much less than a lookup of each row. */
    private static boolean areQueued(Container replica, List<ReclaimRow> adjacent) {
        RowKey end = RowKey.of(replica.id(), adjacent.getLast().getExtent().getPosition() + 1);
        int found = 0;
        try (Cursor<RowKey, ReclaimRow> rows =
                replica.volume().store().scanRange(VolumeTables.RECLAIM, key(replica, adjacent.getFirst()), end)) {
            while (found < adjacent.size() && rows.next()) {
                if (rows.value().equals(adjacent.get(found))) {
                    found++;
                }
            }
        }
        return found == adjacent.size();
    }

    /** Whether the deletion that has queued this extent is on stable storage. One batch writes both. */
    public static boolean isDurable(Container replica, ReclaimRow row) {
        return replica.volume()
                .store()
                .getFlushed(VolumeTables.RECLAIM, key(replica, row))
                .equals(Optional.of(row));
    }

    /** The store of a full disk refuses writes until enough extents are freed. A later run finds the rows again. */
    private static boolean tryWrite(Store store, Batch batch) {
        try {
            store.write(batch);
            return true;
        } catch (OzoneException e) {
            LOG.debug("{} keeps the rows of freed extents", store, e);
            return false;
        }
    }

    private static RowKey key(Container replica, ReclaimRow row) {
        return RowKey.of(replica.id(), row.getExtent().getPosition());
    }

    /** Deletes a row whose file is gone. A replica that is on the volume and not in use keeps its rows for later. */
    public static void forgetOrphan(Volume volume, RowKey key) {
        if (Files.notExists(ReplicaFiles.directory(volume, key.part(0)))) {
            Batch batch = volume.store().batch();
            batch.delete(VolumeTables.RECLAIM, key);
            tryWrite(volume.store(), batch);
        }
    }

    /** Frees the padded blocks that releases before 0.4 have kept. It reads the file, so only scans call it. */
    public static void reclaimPadding(Container replica) {
        // The same releases could leave the fragments of a replaced replica in its successor.
        Supplier<BitSet> used = Suppliers.memoize(() -> usedBlocks(replica));
        try {
            for (long from = 0; from < replica.stats().getEnd(); from += BYTES_AT_A_TIME) {
                for (Extent fragment : in(replica.volume().store(), replica.id(), from, from + BYTES_AT_A_TIME)) {
                    boolean unused = fragment.getPosition() == DataFile.blockStart(end(fragment))
                            && !used.get().get(blockOf(fragment.getPosition()));
                    synchronized (replica) {
                        if (unused && !replica.isGone()) {
                            replica.data().punchIfPadded(end(fragment));
                        }
                    }
                }
            }
        } catch (IOException | OzoneException e) {
            LOG.warn("Container {} keeps the space of deleted blocks: {}", replica.id(), e.getMessage());
        }
    }

    private static BitSet usedBlocks(Container replica) {
        BitSet used = new BitSet();
        try (Cursor<RowKey, BlockRow> rows =
                replica.volume().store().scan(VolumeTables.BLOCKS, RowKey.of(replica.id()), null)) {
            while (rows.next()) {
                for (ChunkRow chunk : rows.value().getChunksList()) {
                    used.set(blockOf(ChunkRun.position(chunk)), blockOf(DataFile.blockEnd(ChunkRun.end(chunk))));
                }
            }
        }
        return used;
    }

    private static int blockOf(long position) {
        return Math.toIntExact(position / DataFile.BLOCK_BYTES);
    }

    /** Frees a range together with the fragments beside it. */
    private static void free(Container container, long from, long to, Batch batch) throws IOException {
        Store store = container.volume().store();
        long start = from;
        long end = to;
        List<Extent> before = in(store, container.id(), DataFile.blockStart(from), from);
        for (int i = before.size() - 1; i >= 0 && end(before.get(i)) == start; i--) {
            start = before.get(i).getPosition();
            batch.delete(VolumeTables.FRAGMENTS, RowKey.of(container.id(), start));
        }
        for (Extent next : in(store, container.id(), to, DataFile.blockEnd(to))) {
            if (next.getPosition() != end) {
                break;
            }
            end = end(next);
            batch.delete(VolumeTables.FRAGMENTS, RowKey.of(container.id(), next.getPosition()));
        }
        long firstWhole = DataFile.blockEnd(start);
        long lastWhole = DataFile.blockStart(end);
        if (firstWhole > lastWhole) {
            keep(container.id(), start, end, batch);
            return;
        }
        container.data().punch(firstWhole, lastWhole - firstWhole);
        container.data().punchIfPadded(end);
        keep(container.id(), start, firstWhole, batch);
        // Also for a block that is freed: a chunk may use its rest, now or later.
        keep(container.id(), lastWhole, end, batch);
    }

    private static void keep(long container, long from, long to, Batch batch) {
        if (from < to) {
            batch.put(
                    VolumeTables.FRAGMENTS,
                    RowKey.of(container, from),
                    Extent.newBuilder().setPosition(from).setLength(to - from).build());
        }
    }

    /** Fragments that begin in this range, in order. */
    private static List<Extent> in(Store store, long container, long from, long to) {
        List<Extent> found = new ArrayList<>();
        if (from == to) {
            return found;
        }
        try (Cursor<RowKey, Extent> rows =
                store.scanRange(VolumeTables.FRAGMENTS, RowKey.of(container, from), RowKey.of(container, to))) {
            while (rows.next()) {
                found.add(rows.value());
            }
        }
        return found;
    }

    private static long end(Extent extent) {
        return extent.getPosition() + extent.getLength();
    }
}
