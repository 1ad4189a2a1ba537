package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.WriteChunk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the chunks of one log entry to the rows of a replica, and records that the rows contain the entry.
 *
 * <p>Callers must not apply an entry again that the rows already contain. A chunk that a client sends again is
 * recognised here and changes nothing.
 */
public final class ChunkChanges {
    private final Container container;
    private final RowChange change;
    private final long index;

    private ChunkChanges(Container container, RowChange change, long index) {
        this.container = container;
        this.change = change;
        this.index = index;
    }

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
            RowChange change = container.begin(pipelineId);
            Batch batch = change.batch();
            batch.put(VolumeTables.APPLIED, pipelineId, applied);
            if (container.isOpen()) {
                batch.put(
                        VolumeTables.APPLIED,
                        VolumeTables.lastChunkOf(container.id()),
                        AppliedIndex.newBuilder().setIndex(index).build());
            }
            ChunkChanges entry = new ChunkChanges(container, change, index);
            List<ChunkResult> results = new ArrayList<>(chunks.size());
            for (WriteChunk chunk : chunks) {
                results.add(entry.addOrRefuse(chunk));
            }
            container.commit(change);

            for (int i = 0; i < chunks.size(); i++) {
                if (results.get(i).refusal() == null && chunks.get(i).getEndOfBlock()) {
                    SegmentRuns.add(container, chunks.get(i).getBlock());
                }
            }
            return results;
        }
    }

    private ChunkResult addOrRefuse(WriteChunk chunk) {
        long end = chunk.getExtent().getPosition() + chunk.getExtent().getLength();
        container.writes().reserveUpTo(end);
        // The file of a closed container need not have these bytes, so its expected length stays.
        boolean open = container.isOpen();
        if (open) {
            change.stats().setEnd(Math.max(change.stats().getEnd(), end));
        }
        try {
            container.requireOpen(change.pipelineId());
            return ChunkResult.storedAt(add(chunk));
        } catch (OzoneException e) {
            // After an error of the store the entry is applied again, and the other members have accepted the chunk.
            if (!isRefusal(e)) {
                throw e;
            }
            if (open || isWrittenAfterClose(chunk)) {
                change.free(chunk.getExtent(), index);
            }
            return ChunkResult.refused(e);
        }
    }

    /** A large chunk is written before its entry is applied, also when an earlier entry closes the container. */
    private boolean isWrittenAfterClose(WriteChunk chunk) {
        long closedAt = container.provenance().logIndex();
        return chunk.getData().isEmpty()
                && container.isWrittenBy(change.pipelineId())
                && container.state() == ReplicaState.CLOSED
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

    /** For a block's first chunk. A late repetition would store the block again, and no deletion would follow. */
    public static void requireNotDeleted(Container container, long blockId) {
        if (container.stats().getDeletedTransaction() > 0
                && container.deletedBlocks().contains(blockId)
                && container.row(blockId).isEmpty()) {
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "Block %d/%d is deleted: write another block", container.id(), blockId);
        }
    }

    private long add(WriteChunk chunk) {
        long localId = chunk.getBlock().getLocalId();
        if (chunk.getUnlessDeleted()) {
            requireNotDeleted(container, localId);
        }
        long length = container.openBlocks().length(localId);
        boolean expected = container.nextSegments().take(chunk);
        if (Segments.isLater(localId)
                && !expected
                && length == 0
                && container.deletedBlocks().contains(localId)) {
            // No later deletion would name this segment.
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "Block %d/%d is deleted or ended, and can't grow", container.id(), Segments.blockOf(localId));
        }
        if (!expected && (chunk.getOffset() != length || length == 0)) {
            Optional<Long> repeated = findRepeated(RowKey.of(container.id(), localId), chunk);
            if (repeated.isPresent()) {
                change.free(chunk.getExtent(), index);
                return repeated.get() > 0 ? repeated.get() : index;
            }
        }
        if (chunk.getOffset() != length) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Block %d/%d has %d bytes, so its next chunk can't start at %d: send chunks in order",
                    container.id(), localId, length, chunk.getOffset());
        }
        if (chunk.getEndOfBlock() && !expected) {
            requireFit(chunk);
        }
        change.stats()
                .setUsedBytes(change.stats().getUsedBytes() + chunk.getExtent().getLength());
        ChunkRow row = ChunkRow.newBuilder()
                .setOffset(chunk.getOffset())
                .setExtent(chunk.getExtent())
                .setChecksum(chunk.getChecksum())
                .build();
        if (chunk.getEndOfBlock()) {
            commitBlock(chunk, row, expected);
        } else {
            container.openBlocks().add(change.batch(), localId, row);
        }
        return index;
    }

    private void requireFit(WriteChunk last) {
        long localId = last.getBlock().getLocalId();
        long length = last.getOffset() + last.getExtent().getLength();
        if (!container.nextSegments().isOnlySegment(localId, from -> SegmentRows.hasLaterFrom(container, from))
                && !SegmentRows.fits(container, localId, last.getSegmentStart(), length)) {
            long blockId = Segments.blockOf(localId);
            contest(blockId);
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "A segment at %d would overlap committed bytes of block %d/%d: write another block",
                    last.getSegmentStart(), container.id(), blockId);
        }
    }

    /** @param expected whether {@link NextSegments} has vouched for this segment */
    private void commitBlock(WriteChunk last, ChunkRow row, boolean expected) {
        long localId = last.getBlock().getLocalId();
        boolean continues = Segments.isLater(localId);
        BlockRow.Builder committed = BlockRow.newBuilder()
                .setLength(last.getOffset() + last.getExtent().getLength())
                .setBcsid(index)
                .setStart(last.getSegmentStart())
                .setContested(continues
                        && !expected
                        && container
                                .row(Segments.blockOf(localId))
                                .filter(BlockRow::getContested)
                                .isPresent());
        if (last.hasStripes()) {
            committed.setStripes(last.getStripes());
        }
        committed.addAllChunks(container.openBlocks().remove(change.batch(), localId));
        // A client may end a block with an empty chunk, when it learns of the end after the last data.
        if (last.getExtent().getLength() > 0) {
            committed.addChunks(row);
        }
        BlockRow done = committed.build();
        change.batch().put(VolumeTables.BLOCKS, RowKey.of(container.id(), localId), done);
        if (expected || (continues && !done.getContested() && isClearBehind(localId))) {
            change.batch().afterWrite(() -> container.nextSegments().expectAfter(localId, done));
        }
        ContentChecksum.add(change.stats().setBcsid(index), localId, done);
    }

    /** A deletion can name a segment that has not arrived yet. */
    private boolean isClearBehind(long localId) {
        return SegmentRows.laterIds(container, localId).isEmpty()
                && !Fences.stop(container, localId)
                && !container.deletedBlocks().contains(Segments.id(Segments.blockOf(localId), Segments.MAX - 1));
    }

    /** The block's commit index when the chunk is in its committed row, 0 when it is in the open block. */
    private Optional<Long> findRepeated(RowKey key, WriteChunk chunk) {
        Optional<BlockRow> committed = container.volume().store().get(VolumeTables.BLOCKS, key);
        if (committed.isPresent()) {
            boolean same = committed.get().getChunksList().stream().anyMatch(row -> isSame(row, chunk))
                    || chunk.getExtent().getLength() == 0
                            && chunk.getOffset() == committed.get().getLength();
            if (!same || committed.get().getStart() != chunk.getSegmentStart()) {
                // A chunk without checksums is refused, but is most likely its own writer's retry.
                if (!chunk.getChecksum().getValues().isEmpty()) {
                    contest(Segments.blockOf(key.part(1)));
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
    private void contest(long blockId) {
        for (long localId : SegmentRows.withLaterSegments(container, List.of(blockId))) {
            container
                    .row(localId)
                    .ifPresent(row -> change.batch()
                            .put(
                                    VolumeTables.BLOCKS,
                                    RowKey.of(container.id(), localId),
                                    row.toBuilder().setContested(true).build()));
        }
    }

    /** Without checksums nothing shows that the bytes are the same. */
    private static boolean isSame(ChunkRow row, WriteChunk chunk) {
        return !chunk.getChecksum().getValues().isEmpty()
                && row.getOffset() == chunk.getOffset()
                && row.getExtent().getLength() == chunk.getExtent().getLength()
                && row.getChecksum().equals(chunk.getChecksum());
    }
}
