package io.ozone.datanode.container;

import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/**
 * One atomic change of a replica's rows and statistics. The replica's lock is held from its beginning to its commit.
 *
 * @param pipelineId whose log may still need the extents that this change frees; empty = no log does
 */
@NullMarked
record RowChange(long containerId, String pipelineId, Batch batch, ContainerStats.Builder stats) {
    /** Queues chunks that count as used bytes to be freed. */
    void free(Collection<ChunkRow> chunks, long writtenAt) {
        for (ChunkRow chunk : chunks) {
            free(chunk.getExtent(), writtenAt);
            stats.setUsedBytes(stats.getUsedBytes() - chunk.getExtent().getLength());
        }
    }

    /**
     * Queues an extent to be freed. This change removes the last row that names it.
     *
     * @param writtenAt the extent is kept while the pipeline needs the entry with this index
     */
    void free(Extent extent, long writtenAt) {
        if (extent.getLength() > 0) {
            batch.put(
                    VolumeTables.RECLAIM,
                    RowKey.of(containerId, extent.getPosition()),
                    ReclaimRow.newBuilder()
                            .setExtent(extent)
                            .setPipelineId(pipelineId)
                            .setIndex(writtenAt)
                            .build());
            stats.setDeletedBytes(stats.getDeletedBytes() + extent.getLength());
        }
    }
}
