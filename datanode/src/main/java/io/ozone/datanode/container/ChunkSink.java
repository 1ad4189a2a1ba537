package io.ozone.datanode.container;

import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.ChunkRow;
import java.nio.ByteBuffer;
import java.util.List;

/** Takes the chunks of a computed shard in order. */
public interface ChunkSink {
    /** Stores a chunk, and returns its row. */
    ChunkRow addChunk(long offset, Checksum checksum, ByteBuffer data);

    /** Takes back the latest chunks, because a source has failed. A sink may instead free chunks without rows later. */
    default void dropChunks(List<ChunkRow> chunks) {}
}
