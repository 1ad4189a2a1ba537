package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.Extent;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes blocks from the rows of a replica, and repairs the rows. Each call is one atomic change. */
public final class BlockChanges {
    private static final Logger LOG = LoggerFactory.getLogger(BlockChanges.class);

    static final int MAX_LOST_BLOCKS = 10_000;

    private BlockChanges() {}

    /**
     * Deletes blocks and skips missing ones. Their extents are queued in {@link VolumeTables#RECLAIM}.
     *
     * @param index the entry for which the chunks of uncommitted blocks wait
     * @param applied null when the deletion does not come from the pipeline's log
     * @return false when an earlier deletion is missing here, or the replica is gone or awaits its log; nothing is
     *     deleted then
     */
    public static boolean delete(
            Container container, BlockDeletion deletion, String pipelineId, long index, AppliedIndex applied) {
        synchronized (container) {
            if (container.isGone() || container.state() == ReplicaState.AWAITING_LOG) {
                return false;
            }
            RowChange change = container.begin(pipelineId);
            if (applied != null) {
                change.batch().put(VolumeTables.APPLIED, pipelineId, applied);
            }
            ContainerStats.Builder stats = change.stats();
            boolean inOrder = stats.getDeletedTransaction() >= deletion.previous();
            List<Long> localIds = inOrder ? deletion.localIds() : List.of();
            if (inOrder) {
                stats.setDeletedTransaction(Math.max(stats.getDeletedTransaction(), deletion.transaction()));
            }
            // Only a transaction of SCM proves that no other member needs the block.
            boolean ordered = deletion.transaction() > 0;
            remove(container, localIds, ordered, index, change);
            container.commit(change);
            return inOrder;
        }
    }

    /** Whether the deletion of this block or segment would change nothing. */
    public static boolean isDeleted(Container container, long localId) {
        return container.deletedBlocks().contains(localId)
                && SegmentRows.laterIds(container, localId).isEmpty();
    }

    /** Deletes blocks that a peer has deleted. No pipeline's log concerns the replica any more. */
    public static void deleteAsPeer(Container container, List<Long> localIds) {
        synchronized (container) {
            container.requirePresent();
            RowChange change = container.begin();
            remove(container, localIds, true, 0, change);
            container.commit(change);
        }
    }

    /** Frees extents that the caller has allocated in a detached replica, and that no row has ever named. */
    public static void discard(Container container, Collection<Extent> extents) {
        synchronized (container) {
            if (!extents.isEmpty() && !container.isGone()) {
                RowChange change = container.begin();
                extents.forEach(extent -> change.free(extent, 0));
                container.commit(change);
            }
        }
    }

    /** Records that the replica has all deletions up to this transaction, and all blocks up to this commit. */
    public static void caughtUp(Container container, long deletedTransaction, long bcsid) {
        synchronized (container) {
            container.requirePresent();
            RowChange change = container.begin();
            ContainerStats.Builder stats = change.stats();
            stats.setDeletedTransaction(Math.max(stats.getDeletedTransaction(), deletedTransaction))
                    .setBcsid(Math.max(stats.getBcsid(), bcsid));
            container.commit(change);
        }
    }

    private static void remove(
            Container container, List<Long> localIds, boolean remember, long index, RowChange change) {
        Batch batch = change.batch();
        ContainerStats.Builder stats = change.stats();
        // Without a transaction of SCM, a key may still need the later segments.
        Set<Long> distinct =
                remember ? SegmentRows.withLaterSegments(container, localIds) : new LinkedHashSet<>(localIds);
        for (long localId : distinct) {
            container.nextSegments().forget(localId);
            RowKey key = RowKey.of(container.id(), localId);
            Optional<BlockRow> block = container.row(localId);
            if (block.isPresent() && block.get().getContested()) {
                LOG.warn(
                        "Block {}/{} is not deleted: two writers were given its id, and a key may still need it",
                        container.id(),
                        localId);
                continue;
            }
            if (block.isPresent()) {
                batch.delete(VolumeTables.BLOCKS, key);
                // Most blocks have only one segment, and need no second tombstone.
                if (Segments.isLater(localId)) {
                    SegmentRuns.remove(container, localId, batch);
                }
                ContentChecksum.remove(stats, localId, block.get());
                long bcsid = block.get().getBcsid();
                change.free(block.get().getChunksList(), bcsid > 0 ? bcsid : index);
            } else {
                change.free(container.openBlocks().remove(batch, localId), index);
            }
            if (remember) {
                container.deletedBlocks().add(batch, localId);
            }
        }
        forgetLost(stats, distinct);
    }

    private static void forgetLost(ContainerStats.Builder stats, Set<Long> localIds) {
        if (stats.getLostBlocksCount() > 0) {
            List<Long> left = stats.getLostBlocksList().stream()
                    .filter(localId -> !localIds.contains(localId))
                    .toList();
            stats.clearLostBlocks().addAllLostBlocks(left);
        }
    }

    /**
     * Takes back the commit of a block in a replica that is no longer open. Its bytes are not freed.
     *
     * @param bcsid the replica's BCSID before that commit
     */
    public static void leaveOut(Container container, long localId, long bcsid) {
        synchronized (container) {
            container.row(localId).ifPresent(row -> {
                RowChange change = container.begin();
                ContainerStats.Builder stats = change.stats();
                ContentChecksum.remove(stats, localId, row);
                stats.setUsedBytes(stats.getUsedBytes() - row.getLength()).setBcsid(Math.min(stats.getBcsid(), bcsid));
                change.batch().delete(VolumeTables.BLOCKS, RowKey.of(container.id(), localId));
                SegmentRuns.remove(container, localId, change.batch());
                container.commit(change);
            });
        }
    }

    /** The replica may lack blocks of any commit. Only a merge with intact replicas gives it a BCSID again. */
    public static void forgetBcsid(Container container) {
        synchronized (container) {
            RowChange change = container.begin();
            change.stats().clearBcsid();
            container.commit(change);
        }
    }

    /**
     * Records that a block which this replica lacks can't be computed. Without the mark, the replica would pass for a
     * witness that the block was never acknowledged.
     *
     * @return false when the replica has too many such marks
     */
    public static boolean markLost(Container container, long localId) {
        synchronized (container) {
            ContainerStats stats = container.stats();
            if (container.isGone()
                    || stats.getLostBlocksList().contains(localId)
                    || container.deletedBlocks().contains(localId)) {
                return true;
            }
            if (stats.getLostBlocksCount() >= MAX_LOST_BLOCKS) {
                return false;
            }
            RowChange change = container.begin();
            change.stats().addLostBlocks(localId);
            container.commit(change);
            return true;
        }
    }

    /**
     * Adds a block that another replica has. Its data is on stable storage.
     *
     * @return false when the block is deleted or overlaps a segment, or the replica has it or takes no blocks
     */
    public static boolean restore(Container container, long localId, BlockRow block) {
        synchronized (container) {
            RowKey key = RowKey.of(container.id(), localId);
            if (container.isOpen()
                    || container.isLeaving()
                    || (container.deletedBlocks().contains(localId) && !block.getContested())
                    || container.row(localId).isPresent()
                    || !SegmentRows.fits(container, localId, block.getStart(), block.getLength())) {
                return false;
            }
            RowChange change = container.begin();
            ContainerStats.Builder next = change.stats();
            ContentChecksum.add(next, localId, block);
            forgetLost(next, Set.of(localId));
            for (ChunkRow chunk : block.getChunksList()) {
                next.setUsedBytes(next.getUsedBytes() + chunk.getExtent().getLength());
                next.setEnd(Math.max(next.getEnd(), ChunkRun.end(chunk)));
            }

            Batch batch = change.batch();
            batch.put(VolumeTables.BLOCKS, key, block);
            batch.delete(VolumeTables.DELETED, key);
            SegmentRuns.remove(container, localId, batch);

            container.commit(change);
            return true;
        }
    }
}
