package io.ozone.datanode.volume;

import io.ozone.kv.Codec;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.DeletedBlockRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import io.ozone.wire.datanode.SegmentRunRow;
import java.util.List;

/** All tables of a volume's store. Keys begin with the container id, so that a container's rows are adjacent. */
public final class VolumeTables {
    /** Committed blocks, by container and local id. */
    public static final Table<RowKey, BlockRow> BLOCKS =
            new Table<>("block_data", RowKey.CODEC, Codec.message(BlockRow.parser()));

    /** Blocks that Storage Container Manager has had deleted, by container and local id. */
    public static final Table<RowKey, DeletedBlockRow> DELETED =
            new Table<>("deleted_blocks", RowKey.CODEC, Codec.message(DeletedBlockRow.parser()));
    /** Chunks of blocks that are not committed yet, by container, local id and offset. */
    public static final Table<RowKey, ChunkRow> OPEN_CHUNKS =
            new Table<>("open_chunks", RowKey.CODEC, Codec.message(ChunkRow.parser()));

    /** By container id. */
    public static final Table<Long, ContainerStats> STATS =
            new Table<>("metadata", Codec.LONG, Codec.message(ContainerStats.parser()));

    /** Last log entry that this volume's rows contain, by pipeline id, and by {@link #lastChunkOf} a container. */
    public static final Table<String, AppliedIndex> APPLIED =
            new Table<>("applied", Codec.TEXT, Codec.message(AppliedIndex.parser()));

    /** Extents whose space is to be freed, by container and position. */
    public static final Table<RowKey, ReclaimRow> RECLAIM =
            new Table<>("delete_txns", RowKey.CODEC, Codec.message(ReclaimRow.parser()));

    /** Free bytes in blocks of the file system that are partly in use, by container and position. */
    public static final Table<RowKey, Extent> FRAGMENTS =
            new Table<>("fragments", RowKey.CODEC, Codec.message(Extent.parser()));

    /** Blocks whose writers get no more acknowledgements, by container and local id. */
    public static final Table<RowKey, AppliedIndex> FENCES =
            new Table<>("fences", RowKey.CODEC, Codec.message(AppliedIndex.parser()));

    /** By container and the local id of the run's last segment. */
    public static final Table<RowKey, SegmentRunRow> RUNS =
            new Table<>("segment_runs", RowKey.CODEC, Codec.message(SegmentRunRow.parser()));

    public static final Schema SCHEMA = new Schema(
            "datanode volume", List.of(BLOCKS, OPEN_CHUNKS, STATS, APPLIED, RECLAIM, FRAGMENTS, DELETED, FENCES, RUNS));

    private VolumeTables() {}

    /** The key in {@link #APPLIED} for the last chunk that was applied to a replica while it was open. */
    public static String lastChunkOf(long containerId) {
        return "container-" + containerId;
    }
}
