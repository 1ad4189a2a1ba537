package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Store;
import io.ozone.wire.datanode.DeletedBlockRow;
import java.util.ArrayList;
import java.util.List;

/**
 * The ids of the blocks that Storage Container Manager has had deleted from a replica. They tell a deleted block from
 * one that the replica has lost or never got, so replicas that differ can be merged. They are kept as long as the
 * replica, and its copies get them.
 */
public final class DeletedBlocks {
    private final Volume volume;
    private final long containerId;

    DeletedBlocks(Volume volume, long containerId) {
        this.volume = volume;
        this.containerId = containerId;
    }

    /** A segment is also deleted by the deletion of an earlier segment, even if the replica did not have it then. */
    public boolean contains(long localId) {
        Store store = volume.store();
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

    /** Up to {@code limit} local ids in order, beginning at {@code fromLocalId}. */
    public List<Long> list(long fromLocalId, int limit) {
        List<Long> ids = new ArrayList<>();
        RowKey after = fromLocalId == 0 ? null : RowKey.of(containerId, fromLocalId - 1);
        try (Cursor<RowKey, DeletedBlockRow> rows =
                volume.store().scan(VolumeTables.DELETED, RowKey.of(containerId), after)) {
            while (ids.size() < limit && rows.next()) {
                ids.add(rows.key().part(1));
            }
        }
        return ids;
    }

    void add(Batch batch, long localId) {
        batch.put(VolumeTables.DELETED, RowKey.of(containerId, localId), DeletedBlockRow.getDefaultInstance());
    }
}
