package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Batch;
import io.ozone.kv.Store;
import io.ozone.wire.BlockId;
import io.ozone.wire.ContainerState;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import io.ozone.wire.datanode.WriteChunk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies chunks and deletions to the rows of a container. Each change is one batch, which also records the log entry
 * that the volume's rows contain.
 *
 * <p>Callers must not apply an entry again that the rows already contain. A chunk that a client sends again is
 * recognised here and changes nothing.
 */
public final class BlockChanges {
    private static final Logger LOG = LoggerFactory.getLogger(BlockChanges.class);

    private BlockChanges() {}

    /**
     * Adds a chunk to its block, and commits the block with its last chunk.
     *
     * @return index of the entry that stores the chunk: this one, or for the repeated last chunk of a committed block
     *     the entry that committed it
     * @throws OzoneException when the chunk does not fit; the rows then only record that the entry was applied
     */
    public static long addChunk(Container container, WriteChunk chunk, String pipelineId, AppliedIndex at) {
        return addChunks(container, List.of(chunk), pipelineId, at.getIndex(), at)
                .get(0)
                .indexOrThrow();
    }

    /**
     * Adds the chunks of one entry in one batch, so the rows have all or none. A refusal affects only its chunk.
     *
     * @param chunks of distinct blocks, because no chunk sees the rows of the others
     * @param applied what the volume records as applied; later than {@code index} when this entry had been skipped
     */
    public static List<ChunkResult> addChunks(
            Container container, List<WriteChunk> chunks, String pipelineId, long index, AppliedIndex applied) {
        // A chunk that comes after the close meets deletions that are not in the log.
        synchronized (container) {
            Batch batch = container.volume().store().batch();
            batch.put(VolumeTables.APPLIED, pipelineId, applied);
            if (container.isOpen()) {
                batch.put(
                        VolumeTables.APPLIED,
                        VolumeTables.lastChunkOf(container.id()),
                        AppliedIndex.newBuilder().setIndex(index).build());
            }
            ContainerStats.Builder stats = container.stats().toBuilder();
            List<ChunkResult> results = new ArrayList<>(chunks.size());
            for (WriteChunk chunk : chunks) {
                results.add(addOrRefuse(container, chunk, pipelineId, index, batch, stats));
            }
            container.commit(batch, stats.build());

            for (int i = 0; i < chunks.size(); i++) {
                if (results.get(i).refusal() == null && chunks.get(i).getEndOfBlock()) {
                    SegmentRuns.add(container, chunks.get(i).getBlock());
                }
            }
            return results;
        }
    }

    private static ChunkResult addOrRefuse(
            Container container,
            WriteChunk chunk,
            String pipelineId,
            long index,
            Batch batch,
            ContainerStats.Builder stats) {
        long end = chunk.getExtent().getPosition() + chunk.getExtent().getLength();
        container.reserveUpTo(end);
        // The file of a closed container need not have these bytes, so its expected length stays.
        boolean open = container.isOpen();
        if (open) {
            stats.setEnd(Math.max(stats.getEnd(), end));
        }
        try {
            container.requireOpen(pipelineId);
            return ChunkResult.storedAt(add(container, chunk, pipelineId, index, batch, stats));
        } catch (OzoneException e) {
            // After an error of the store the entry is applied again, and the other members have accepted the chunk.
            if (!isRefusal(e)) {
                throw e;
            }
            if (open || isWrittenAfterClose(container, chunk, pipelineId, index)) {
                free(container, chunk.getExtent(), pipelineId, index, batch, stats);
            }
            return ChunkResult.refused(e);
        }
    }

    /** A large chunk is written before its entry is applied, also when an earlier entry closes the container. */
    private static boolean isWrittenAfterClose(Container container, WriteChunk chunk, String pipelineId, long index) {
        long closedAt = container.provenance().logIndex();
        return chunk.getData().isEmpty()
                && container.isWrittenBy(pipelineId)
                && container.state() == ContainerState.CONTAINER_CLOSED
                && !container.provenance().incomplete()
                && closedAt > 0
                && index > closedAt
                && chunk.getExtent().getPosition() >= container.stats().getEnd();
    }

    /** Whether a failure is about the chunk, so that all members of the pipeline have it. */
    private static boolean isRefusal(OzoneException failure) {
        return switch (failure.code()) {
            case CONTAINER_NOT_OPEN, INVALID_STATE, BLOCK_ALREADY_COMMITTED -> true;
            default -> false;
        };
    }

    private static long add(
            Container container,
            WriteChunk chunk,
            String pipelineId,
            long index,
            Batch batch,
            ContainerStats.Builder stats) {
        BlockId block = chunk.getBlock();
        if (chunk.getUnlessDeleted()) {
            DeletedBlocks.requireNotDeleted(container, block.getLocalId());
        }
        RowKey key = RowKey.of(container.id(), block.getLocalId());
        OpenBlocks open = container.openBlocks();
        ChunkRow row = ChunkRow.newBuilder()
                .setOffset(chunk.getOffset())
                .setExtent(chunk.getExtent())
                .setChecksum(chunk.getChecksum())
                .build();
        long length = open.length(block.getLocalId());
        boolean continues = Segments.isLater(block.getLocalId());
        boolean expected = container.nextSegments().take(chunk);
        if (continues && !expected && length == 0 && DeletedBlocks.contains(container, block.getLocalId())) {
            // No later deletion would name this segment.
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "Block %d/%d is deleted or ended, and can't grow",
                    container.id(), Segments.blockOf(block.getLocalId()));
        }
        if (!expected && (chunk.getOffset() != length || length == 0)) {
            Optional<Long> repeated = findRepeated(container, key, chunk, batch);
            if (repeated.isPresent()) {
                free(container, chunk.getExtent(), pipelineId, index, batch, stats);
                return repeated.get() > 0 ? repeated.get() : index;
            }
        }
        if (chunk.getOffset() != length) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Block %d/%d has %d bytes, so its next chunk can't start at %d: send chunks in order",
                    container.id(), block.getLocalId(), length, chunk.getOffset());
        }
        long added = chunk.getExtent().getLength();
        if (chunk.getEndOfBlock()
                && !expected
                && !container.nextSegments().isOnlySegment(container, block.getLocalId())
                && !SegmentRows.fits(container, block.getLocalId(), chunk.getSegmentStart(), length + added)) {
            long blockId = Segments.blockOf(block.getLocalId());
            contest(container, blockId, batch);
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "A segment at %d would overlap committed bytes of block %d/%d: write another block",
                    chunk.getSegmentStart(), container.id(), blockId);
        }
        stats.setUsedBytes(stats.getUsedBytes() + added);
        if (!chunk.getEndOfBlock()) {
            open.add(batch, block.getLocalId(), row);
            return index;
        }
        BlockRow.Builder committed = BlockRow.newBuilder()
                .setLength(length + added)
                .setBcsid(index)
                .setStart(chunk.getSegmentStart())
                .setContested(continues
                        && !expected
                        && container
                                .row(Segments.blockOf(block.getLocalId()))
                                .filter(BlockRow::getContested)
                                .isPresent());
        if (chunk.hasStripes()) {
            committed.setStripes(chunk.getStripes());
        }
        committed.addAllChunks(open.remove(batch, block.getLocalId()));
        // A client may end a block with an empty chunk, when it learns of the end after the last data.
        if (added > 0) {
            committed.addChunks(row);
        }
        BlockRow done = committed.build();
        batch.put(VolumeTables.BLOCKS, key, done);
        if (expected || (continues && !done.getContested() && isClearBehind(container, block.getLocalId()))) {
            batch.afterWrite(() -> container.nextSegments().expectAfter(block.getLocalId(), done));
        }
        ContentChecksum.add(stats.setBcsid(index), block.getLocalId(), done);
        return index;
    }

    /** A deletion can name a segment that has not arrived yet. */
    private static boolean isClearBehind(Container container, long localId) {
        return SegmentRows.laterIds(container, localId).isEmpty()
                && !Fences.stop(container, localId)
                && !DeletedBlocks.contains(container, Segments.id(Segments.blockOf(localId), Segments.MAX - 1));
    }

    /** The block's commit index when the chunk is in its committed row, 0 when it is in the open block. */
    private static Optional<Long> findRepeated(Container container, RowKey key, WriteChunk chunk, Batch batch) {
        Optional<BlockRow> committed = container.volume().store().get(VolumeTables.BLOCKS, key);
        if (committed.isPresent()) {
            boolean same = committed.get().getChunksList().stream().anyMatch(row -> isSame(row, chunk))
                    || chunk.getExtent().getLength() == 0
                            && chunk.getOffset() == committed.get().getLength();
            if (!same || committed.get().getStart() != chunk.getSegmentStart()) {
                // A chunk without checksums is refused, but is most likely its own writer's retry.
                if (!chunk.getChecksum().getValues().isEmpty()) {
                    contest(container, Segments.blockOf(key.part(1)), batch);
                }
                throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                        "Block %d/%d is committed with %d other bytes: write another block",
                        key.part(0), key.part(1), committed.get().getLength());
            }
            return Optional.of(committed.get().getBcsid());
        }
        ChunkRow open = container.openBlocks().at(key.part(1), chunk.getOffset());
        return open != null && isSame(open, chunk) && !chunk.getEndOfBlock() ? Optional.of(0L) : Optional.empty();
    }

    /** Marks all segments, because the second writer's deletion would take all. */
    private static void contest(Container container, long blockId, Batch batch) {
        for (long localId : withLaterSegments(container, List.of(blockId))) {
            container
                    .row(localId)
                    .ifPresent(row -> batch.put(
                            VolumeTables.BLOCKS,
                            RowKey.of(container.id(), localId),
                            row.toBuilder().setContested(true).build()));
        }
    }

    private static Set<Long> withLaterSegments(Container container, List<Long> localIds) {
        Set<Long> all = new LinkedHashSet<>();
        for (long localId : localIds) {
            if (all.add(localId)) {
                all.addAll(SegmentRows.laterIds(container, localId));
            }
        }
        return all;
    }

    /** Without checksums nothing shows that the bytes are the same. */
    private static boolean isSame(ChunkRow row, WriteChunk chunk) {
        return !chunk.getChecksum().getValues().isEmpty()
                && row.getOffset() == chunk.getOffset()
                && row.getExtent().getLength() == chunk.getExtent().getLength()
                && row.getChecksum().equals(chunk.getChecksum());
    }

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
            if (container.isDeleted() || container.awaitsLog()) {
                return false;
            }
            Batch batch = container.volume().store().batch();
            if (applied != null) {
                batch.put(VolumeTables.APPLIED, pipelineId, applied);
            }
            ContainerStats.Builder stats = container.stats().toBuilder();
            boolean inOrder = stats.getDeletedTransaction() >= deletion.previous();
            List<Long> localIds = inOrder ? deletion.localIds() : List.of();
            if (inOrder) {
                stats.setDeletedTransaction(Math.max(stats.getDeletedTransaction(), deletion.transaction()));
            }
            // Only a transaction of SCM proves that no other member needs the block.
            boolean ordered = deletion.transaction() > 0;
            remove(container, localIds, ordered, pipelineId, index, batch, stats);
            container.commit(batch, stats.build());
            return inOrder;
        }
    }

    /**
     * Frees the chunks of uncommitted blocks in a replica that closes. Committed rows and marks of lost blocks stay:
     * a merge may have fetched the same block from a member that has committed it.
     */
    static void dropUncommitted(Container container) {
        List<Long> localIds = container.openBlocks().localIds();
        if (localIds.isEmpty()) {
            return;
        }
        String pipelineId = container.pipelineId();
        Store store = container.volume().store();
        long applied = store.get(VolumeTables.APPLIED, pipelineId)
                .map(AppliedIndex::getIndex)
                .orElse(0L);
        Batch batch = store.batch();
        ContainerStats.Builder stats = container.stats().toBuilder();
        for (long localId : localIds) {
            free(container, container.openBlocks().remove(batch, localId), pipelineId, applied, batch, stats);
        }
        container.commit(batch, stats.build());
    }

    /** Deletes blocks that a peer has deleted. No pipeline's log concerns the replica any more. */
    public static void deleteAsPeer(Container container, List<Long> localIds) {
        synchronized (container) {
            container.requirePresent();
            Batch batch = container.volume().store().batch();
            ContainerStats.Builder stats = container.stats().toBuilder();
            remove(container, localIds, true, "", 0, batch, stats);
            container.commit(batch, stats.build());
        }
    }

    /** Frees extents that the caller has allocated in a detached replica, and that no row has ever named. */
    public static void discard(Container container, Collection<Extent> extents) {
        synchronized (container) {
            if (!extents.isEmpty() && !container.isDeleted()) {
                Batch batch = container.volume().store().batch();
                ContainerStats.Builder stats = container.stats().toBuilder();
                extents.forEach(extent -> free(container, extent, "", 0, batch, stats));
                container.commit(batch, stats.build());
            }
        }
    }

    /** Records that the replica has all deletions up to this transaction, and all blocks up to this commit. */
    public static void caughtUp(Container container, long deletedTransaction, long bcsid) {
        synchronized (container) {
            container.requirePresent();
            ContainerStats stats = container.stats();
            container.commit(
                    container.volume().store().batch(),
                    stats.toBuilder()
                            .setDeletedTransaction(Math.max(stats.getDeletedTransaction(), deletedTransaction))
                            .setBcsid(Math.max(stats.getBcsid(), bcsid))
                            .build());
        }
    }

    private static void remove(
            Container container,
            List<Long> localIds,
            boolean remember,
            String pipelineId,
            long index,
            Batch batch,
            ContainerStats.Builder stats) {
        // Without a transaction of SCM, a key may still need the later segments.
        Set<Long> distinct = remember ? withLaterSegments(container, localIds) : new LinkedHashSet<>(localIds);
        for (long localId : distinct) {
            container.nextSegments().forget(localId);
            RowKey key = RowKey.of(container.id(), localId);
            Optional<BlockRow> block = container.volume().store().get(VolumeTables.BLOCKS, key);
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
                long written = bcsid > 0 ? bcsid : index;
                free(container, block.get().getChunksList(), pipelineId, written, batch, stats);
            } else {
                free(container, container.openBlocks().remove(batch, localId), pipelineId, index, batch, stats);
            }
            if (remember) {
                DeletedBlocks.add(batch, container.id(), localId);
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
                ContainerStats.Builder stats = container.stats().toBuilder();
                ContentChecksum.remove(stats, localId, row);
                stats.setUsedBytes(stats.getUsedBytes() - row.getLength()).setBcsid(Math.min(stats.getBcsid(), bcsid));
                Batch batch = container.volume().store().batch();
                batch.delete(VolumeTables.BLOCKS, RowKey.of(container.id(), localId));
                SegmentRuns.remove(container, localId, batch);
                container.commit(batch, stats.build());
            });
        }
    }

    /** The replica may lack blocks of any commit. Only a merge with intact replicas gives it a BCSID again. */
    public static void forgetBcsid(Container container) {
        synchronized (container) {
            container.commit(
                    container.volume().store().batch(),
                    container.stats().toBuilder().clearBcsid().build());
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
            if (container.isDeleted()
                    || stats.getLostBlocksList().contains(localId)
                    || DeletedBlocks.contains(container, localId)) {
                return true;
            }
            if (stats.getLostBlocksCount() >= IncomingReplica.MAX_LOST_BLOCKS) {
                return false;
            }
            container.commit(
                    container.volume().store().batch(),
                    stats.toBuilder().addLostBlocks(localId).build());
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
            ContainerStats stats = container.stats();
            if (container.isOpen()
                    || container.isDeleted()
                    || container.isLeaving()
                    || (DeletedBlocks.contains(container, localId) && !block.getContested())
                    || container.volume().store().get(VolumeTables.BLOCKS, key).isPresent()
                    || !SegmentRows.fits(container, localId, block.getStart(), block.getLength())) {
                return false;
            }
            ContainerStats.Builder next = stats.toBuilder();
            ContentChecksum.add(next, localId, block);
            forgetLost(next, Set.of(localId));
            for (ChunkRow chunk : block.getChunksList()) {
                next.setUsedBytes(next.getUsedBytes() + chunk.getExtent().getLength());
                next.setEnd(Math.max(next.getEnd(), ChunkRun.end(chunk)));
            }

            Batch batch = container.volume().store().batch();
            batch.put(VolumeTables.BLOCKS, key, block);
            batch.delete(VolumeTables.DELETED, key);
            SegmentRuns.remove(container, localId, batch);

            container.commit(batch, next.build());
            return true;
        }
    }

    private static void free(
            Container container,
            Collection<ChunkRow> chunks,
            String pipelineId,
            long index,
            Batch batch,
            ContainerStats.Builder stats) {
        for (ChunkRow chunk : chunks) {
            free(container, chunk.getExtent(), pipelineId, index, batch, stats);
            stats.setUsedBytes(stats.getUsedBytes() - chunk.getExtent().getLength());
        }
    }

    /** Queues an extent to be freed. This batch removes the last row that names it. */
    private static void free(
            Container container,
            Extent extent,
            String pipelineId,
            long index,
            Batch batch,
            ContainerStats.Builder stats) {
        if (extent.getLength() > 0) {
            batch.put(
                    VolumeTables.RECLAIM,
                    RowKey.of(container.id(), extent.getPosition()),
                    ReclaimRow.newBuilder()
                            .setExtent(extent)
                            .setPipelineId(pipelineId)
                            .setIndex(index)
                            .build());
            stats.setDeletedBytes(stats.getDeletedBytes() + extent.getLength());
        }
    }
}
