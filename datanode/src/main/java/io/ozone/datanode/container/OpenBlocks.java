package io.ozone.datanode.container;

import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.datanode.ChunkRow;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The uncommitted blocks of a container. Their chunks are kept in memory, and each also as a row of its own, so that
 * writing a block costs time linear in its chunks. Only one thread at a time may change it.
 *
 * <p>Memory changes only when the batch is written. Otherwise an entry that is applied again after an error of the
 * store would find its own chunk, and take it for a client's retry.
 */
final class OpenBlocks {
    private final long containerId;
    /** Chunks by local id, then offset. */
    private final NavigableMap<Long, TreeMap<Long, ChunkRow>> blocks = new ConcurrentSkipListMap<>();

    OpenBlocks(long containerId) {
        this.containerId = containerId;
    }

    void load(Reader rows) {
        try (Cursor<RowKey, ChunkRow> cursor = rows.scan(VolumeTables.OPEN_CHUNKS, RowKey.of(containerId), null)) {
            while (cursor.next()) {
                blocks.computeIfAbsent(cursor.key().part(1), local -> new TreeMap<>())
                        .put(cursor.key().part(2), cursor.value());
            }
        }
    }

    boolean contains(long localId) {
        return blocks.containsKey(localId);
    }

    /** Length of the block so far; 0 for an unknown block. */
    long length(long localId) {
        TreeMap<Long, ChunkRow> chunks = blocks.get(localId);
        return chunks == null
                ? 0
                : chunks.lastKey() + chunks.lastEntry().getValue().getExtent().getLength();
    }

    /** The chunk at this offset, or null. */
    ChunkRow at(long localId, long offset) {
        TreeMap<Long, ChunkRow> chunks = blocks.get(localId);
        return chunks == null ? null : chunks.get(offset);
    }

    void add(Batch batch, long localId, ChunkRow chunk) {
        batch.put(VolumeTables.OPEN_CHUNKS, RowKey.of(containerId, localId, chunk.getOffset()), chunk);
        batch.afterWrite(
                () -> blocks.computeIfAbsent(localId, key -> new TreeMap<>()).put(chunk.getOffset(), chunk));
    }

    /** Removes a block and returns its chunks in order. */
    Collection<ChunkRow> remove(Batch batch, long localId) {
        TreeMap<Long, ChunkRow> chunks = blocks.get(localId);
        if (chunks == null) {
            return List.of();
        }
        chunks.keySet()
                .forEach(offset -> batch.delete(VolumeTables.OPEN_CHUNKS, RowKey.of(containerId, localId, offset)));
        batch.afterWrite(() -> blocks.remove(localId));
        return chunks.values();
    }

    Set<Long> between(long firstId, long lastId) {
        return blocks.subMap(firstId, true, lastId, true).keySet();
    }

    List<Long> localIds() {
        return List.copyOf(blocks.keySet());
    }
}
