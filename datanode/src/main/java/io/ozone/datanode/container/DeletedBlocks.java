package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Batch;
import io.ozone.kv.Cursor;
import io.ozone.kv.Store;
import io.ozone.wire.datanode.DeletedBlockRow;
import java.util.ArrayList;
import java.util.List;

/**
 * The ids of the blocks that Storage Container Manager has had deleted from a replica. They tell a deleted block from
 * one that the replica has lost or never got, so replicas that differ can be merged. They are kept as long as the
 * replica, and its copies get them.
 */
public final class DeletedBlocks {
    private DeletedBlocks() {}

    /** A segment is also deleted by the deletion of an earlier segment, even if the replica did not have it then. */
    public static boolean contains(Container container, long localId) {
        return contains(container.volume().store(), container.id(), localId);
    }

    static boolean contains(Store store, long containerId, long localId) {
        long blockId = Segments.blockOf(localId);
        if (store.contains(VolumeTables.DELETED, RowKey.of(containerId, blockId))) {
            return true;
        }
        if (blockId == localId) {
            return false;
        }
        try (Cursor<RowKey, DeletedBlockRow> rows = store.scanRange(
                VolumeTables.DELETED,
                RowKey.of(containerId, localId - Segments.numberOf(localId)),
                RowKey.of(containerId, localId + 1))) {
            return rows.next();
        }
    }

    /** For a block's first chunk. A late repetition would store the block again, and no deletion would follow. */
    public static void requireNotDeleted(Container container, long blockId) {
        if (container.stats().getDeletedTransaction() > 0
                && contains(container, blockId)
                && container.row(blockId).isEmpty()) {
            throw ErrorCode.BLOCK_ALREADY_COMMITTED.failure(
                    "Block %d/%d is deleted: write another block", container.id(), blockId);
        }
    }

    /** Whether the deletion of this block or segment would change nothing. */
    public static boolean isApplied(Container container, long localId) {
        return contains(container, localId)
                && SegmentRows.laterIds(container, localId).isEmpty();
    }

    /** Up to {@code limit} local ids in order, beginning at {@code fromLocalId}. */
    public static List<Long> list(Container container, long fromLocalId, int limit) {
        List<Long> ids = new ArrayList<>();
        RowKey after = fromLocalId == 0 ? null : RowKey.of(container.id(), fromLocalId - 1);
        try (Cursor<RowKey, DeletedBlockRow> rows =
                container.volume().store().scan(VolumeTables.DELETED, RowKey.of(container.id()), after)) {
            while (ids.size() < limit && rows.next()) {
                ids.add(rows.key().part(1));
            }
        }
        return ids;
    }

    static void add(Batch batch, long containerId, long localId) {
        batch.put(VolumeTables.DELETED, RowKey.of(containerId, localId), DeletedBlockRow.getDefaultInstance());
    }
}
