package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.WriteChunk;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers where blocks continue, so that a sync needs no lookups. A block is listed only while it is not deleted,
 * fenced or contested, and has nothing behind its latest segment. It changes only under the replica's lock.
 */
@NullMarked
final class NextSegments {
    private static final int MOST_BLOCKS = 1_000;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private record Next(int number, long start) {}

    private final Map<Long, Next> byBlock = new ConcurrentHashMap<>();

    /** No block from this id on has a later segment in the open replica. */
    private long singleFrom = UNKNOWN;

    /** Whether the chunk is the expected one. Any chunk changes its block, so the block is forgotten. */
    boolean take(WriteChunk chunk) {
        long localId = chunk.getBlock().getLocalId();
        if (Segments.isLater(localId)) {
            singleFrom = Math.max(singleFrom, Segments.blockOf(localId) + 1);
        }
        Next next = byBlock.remove(Segments.blockOf(localId));
        return chunk.getOffset() == 0 && new Next(Segments.numberOf(localId), chunk.getSegmentStart()).equals(next);
    }

    /**
     * Spares most new blocks a scan for their later segments. False = not known.
     *
     * @param hasLaterFrom whether a block from the given id on has a committed segment after its first
     */
    boolean isOnlySegment(long localId, LongPredicate hasLaterFrom) {
        if (!Segments.canGrow(localId)) {
            return false;
        }
        if (singleFrom == UNKNOWN && !hasLaterFrom.test(localId)) {
            singleFrom = localId;
        }
        return localId >= singleFrom;
    }

    void expectAfter(long localId, BlockRow segment) {
        if (byBlock.size() >= MOST_BLOCKS) {
            byBlock.clear();
        }
        long end = segment.getStart() + segment.getLength();
        // A release before 0.3 stores no starts, and the sum may have overflowed.
        if (segment.getStart() > 0 && end > 0) {
            byBlock.put(Segments.blockOf(localId), new Next(Segments.numberOf(localId) + 1, end));
        }
    }

    boolean lists(long localId) {
        return byBlock.containsKey(Segments.blockOf(localId));
    }

    void forget(long localId) {
        byBlock.remove(Segments.blockOf(localId));
    }

    void clear() {
        singleFrom = UNKNOWN;
        byBlock.clear();
    }
}
