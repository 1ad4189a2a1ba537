package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.ContainerStatsOrBuilder;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * One number for all committed blocks of a replica: the sum of a hash of each. Replicas with the same blocks have the
 * same number, wherever the data lies in their files.
 *
 * <p>A hash covers the block's id, its length and the checksums of its chunks, so no data is read. A shard's hash
 * covers the writer's checksums of all shards, so all indexes agree. A write adds its block to the sum, and a deletion
 * subtracts it. Rejected: a tree of hashes, in which each deletion reads the rows of other blocks.
 */
public final class ContentChecksum {
    /** Of a replica without blocks: 0 says that the checksum is not known. */
    public static final long EMPTY = 1;

    private ContentChecksum() {}

    public static long ofBlock(long localId, BlockRow block) {
        MessageDigest digest = sha256();
        if (block.hasStripes()) {
            digest.update(longs(localId, block.getStripes().getLength()));
            block.getStripes().getShardChecksumsList().forEach(checksum -> digest.update(longs(checksum)));
            return ByteBuffer.wrap(digest.digest()).getLong();
        }
        digest.update(longs(localId, block.getLength()));
        for (ChunkRow chunk : block.getChunksList()) {
            digest.update(longs(
                    chunk.getOffset(),
                    chunk.getExtent().getLength(),
                    chunk.getChecksum().getTypeValue(),
                    chunk.getChecksum().getBytesPerChecksum()));
            digest.update(chunk.getChecksum().getValues().asReadOnlyByteBuffer());
        }
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    /** Adds a committed block to the statistics. A checksum that is not known stays so. */
    static void add(ContainerStats.Builder stats, long localId, BlockRow block) {
        long before = of(stats);
        stats.setDataChecksum(before == 0 ? 0 : before + ofBlock(localId, block))
                .setChecksumOfStripes(block.hasStripes())
                .setBlockCount(stats.getBlockCount() + 1)
                .setHighestLocalId(Math.max(stats.getHighestLocalId(), Segments.blockOf(localId)));
    }

    static void remove(ContainerStats.Builder stats, long localId, BlockRow block) {
        stats.setBlockCount(stats.getBlockCount() - 1);
        if (stats.getDataChecksum() != 0) {
            stats.setDataChecksum(stats.getDataChecksum() - ofBlock(localId, block));
        }
    }

    /** 0 = not known. */
    static long of(ContainerStatsOrBuilder stats) {
        return stats.getBlockCount() == 0 ? EMPTY : stats.getDataChecksum();
    }

    /** Reads the rows of all blocks, and returns their number, bytes, checksum and highest id. */
    static ContainerStats.Builder ofRows(Volume volume, long containerId) {
        ContainerStats.Builder stats = ContainerStats.newBuilder().setDataChecksum(EMPTY);
        try (Cursor<RowKey, BlockRow> rows = volume.store().scan(VolumeTables.BLOCKS, RowKey.of(containerId), null)) {
            while (rows.next()) {
                BlockRow block = rows.value();
                add(stats, rows.key().part(1), block);
                stats.setUsedBytes(stats.getUsedBytes() + block.getLength());
            }
        }
        return stats;
    }

    private static ByteBuffer longs(long... values) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * values.length);
        bytes.asLongBuffer().put(values);
        return bytes;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
