package io.ozone.datanode.pipeline;

import io.ozone.common.lane.SharedBuffer;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The bytes of a leader's latest large chunks by their log index, so that followers get them from memory. Thread-safe.
 */
final class RecentChunks {
    private final long limit;
    private final NavigableMap<Long, SharedBuffer> chunks = new TreeMap<>();
    private long bytes;

    /** @param limit bytes beyond which no chunk is kept for a follower that lags */
    RecentChunks(long limit) {
        this.limit = limit;
    }

    /** @param chunk is released here */
    synchronized void add(long index, SharedBuffer chunk) {
        chunks.put(index, chunk);
        bytes += chunk.length();
    }

    /** The caller becomes one of its holders. */
    synchronized Optional<SharedBuffer> find(long index) {
        return Optional.ofNullable(chunks.get(index)).filter(SharedBuffer::retain);
    }

    synchronized boolean isEmpty() {
        return chunks.isEmpty();
    }

    /**
     * @param applied chunks up to this one are in the container files
     * @param sent all followers have been sent the chunks up to this one
     */
    synchronized void forget(long applied, long sent) {
        while (!chunks.isEmpty() && chunks.firstKey() <= applied && (chunks.firstKey() <= sent || bytes > limit)) {
            drop(chunks.pollFirstEntry().getValue());
        }
    }

    /** The log has lost its entries from this index on. */
    synchronized void truncate(long index) {
        while (!chunks.isEmpty() && chunks.lastKey() >= index) {
            drop(chunks.pollLastEntry().getValue());
        }
    }

    private void drop(SharedBuffer chunk) {
        bytes -= chunk.length();
        chunk.release();
    }
}
