package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Cursor;
import io.ozone.wire.Block;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The rows of one block's segments in a replica. A missing segment fails only the reads that need it. */
public final class SegmentRows {
    private final Container container;
    private final Block block;

    /** A segment with its offset in the block, or in the shard. */
    public record Segment(int number, long start, BlockRow row) {
        public long end() {
            return start + row.getLength();
        }
    }

    /** @param block as its key names it. Further segments in the replica are ignored */
    public SegmentRows(Container container, Block block) {
        this.container = container;
        this.block = block;
        if (!Segments.isValid(block.getId().getLocalId(), block.getLaterSegments())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Block %s can't have %d later segments", this, block.getLaterSegments());
        }
    }

    /** The segment that has this byte; the last segment when the block ends before it. */
    public Segment at(long offset) {
        int low = 0;
        int high = offset == 0 ? 0 : block.getLaterSegments();
        while (low < high) {
            int middle = (low + high + 1) / 2;
            Optional<Segment> probe = findFirst(middle, high).filter(found -> found.start() <= offset);
            if (probe.isPresent()) {
                low = probe.get().number();
            } else {
                high = middle - 1;
            }
        }
        Segment found = require(low);
        while (offset >= found.end() && !isLast(found)) {
            found = after(found);
        }
        return found;
    }

    Block block() {
        return block;
    }

    public boolean isLast(Segment segment) {
        return segment.number() == block.getLaterSegments();
    }

    public Segment after(Segment segment) {
        Segment next = require(segment.number() + 1);
        if (next.start() != segment.end()) {
            throw ErrorCode.CORRUPT.failure(
                    "Segment %d of block %s begins at %d instead of %d",
                    next.number(), this, next.start(), segment.end());
        }
        return next;
    }

    /** The block with all further segments that follow without a gap. */
    public Block grown() {
        Block.Builder grown = block.toBuilder();
        forEachAfter(require(block.getLaterSegments()), Segments.MAX - 1, next -> {
            grown.setLaterSegments(next.number())
                    .setLength(next.end())
                    .setBcsid(Math.max(grown.getBcsid(), next.row().getBcsid()));
            return true;
        });
        // A deletion may have taken the later rows meanwhile.
        require(block.getLaterSegments());
        return grown.build();
    }

    /** Shows the block's next segments, up to a gap or until the visitor returns false. */
    public void forEachAfter(Segment segment, Predicate<Segment> visitor) {
        forEachAfter(segment, block.getLaterSegments(), visitor);
    }

    private void forEachAfter(Segment segment, int lastNumber, Predicate<Segment> visitor) {
        if (segment.number() == lastNumber) {
            return;
        }
        long blockId = block.getId().getLocalId();
        try (Cursor<RowKey, BlockRow> rows =
                scan(container, Segments.id(blockId, segment.number() + 1), Segments.id(blockId, lastNumber) + 1)) {
            Segment last = segment;
            while (rows.next() && Segments.numberOf(rows.key().part(1)) == last.number() + 1) {
                Segment next = segment(last.number() + 1, rows.value());
                if (next.start() != last.end() || !visitor.test(next)) {
                    break;
                }
                last = next;
            }
        }
        container.requirePresent();
    }

    /** One row with the chunks of all segments. */
    public BlockRow joined() {
        Segment segment = require(0);
        BlockRow.Builder all = segment.row().toBuilder();
        while (!isLast(segment)) {
            segment = after(segment);
            for (ChunkRow chunk : segment.row().getChunksList()) {
                all.addChunks(chunk.toBuilder().setOffset(segment.start() + chunk.getOffset()));
            }
            all.setLength(segment.end())
                    .setBcsid(Math.max(all.getBcsid(), segment.row().getBcsid()))
                    .clearStripes();
        }
        return all.build();
    }

    Optional<Segment> findFirst(int from, int to) {
        for (int number = from; number <= to; number++) {
            Optional<BlockRow> row = container.row(Segments.id(block.getId().getLocalId(), number));
            if (row.isPresent()) {
                return Optional.of(segment(number, row.get()));
            }
        }
        return Optional.empty();
    }

    private Segment require(int number) {
        return segment(number, row(number));
    }

    private BlockRow row(int number) {
        // The block's BCSID is the highest of its segments, so only the replica as a whole must have reached it.
        boolean reached = block.getLaterSegments() > 0 && container.stats().getBcsid() >= block.getBcsid();
        BlockRow row = container.block(Segments.id(block.getId(), number), reached ? 0 : block.getBcsid());
        if (number > 0) {
            // The row may be that of a new copy, with other extents.
            container.requirePresent();
        }
        return row;
    }

    /**
     * A member that was dead while the cluster was finalized can apply entries with its old release, without starts.
     */
    private Segment segment(int number, BlockRow row) {
        long start = row.getStart() > 0
                ? row.getStart()
                : IntStream.range(0, number)
                        .mapToLong(earlier -> row(earlier).getLength())
                        .sum();
        return new Segment(number, start, row);
    }

    /**
     * Whether a new segment lies after the committed segments with lower numbers, and before the others. Otherwise a
     * writer could give a byte of its committed key a second value. Segments may be committed in any order.
     */
    static boolean fits(Container container, long localId, long start, long length) {
        if (Segments.isLater(localId) && start == 0) {
            // A release before 0.3 has stored it, and it begins wherever its predecessor ends.
            return true;
        }
        long blockId = Segments.blockOf(localId);
        Optional<BlockRow> before = IntStream.iterate(
                        Segments.numberOf(localId) - 1, number -> number >= 0, number -> number - 1)
                .mapToObj(number -> container.row(Segments.id(blockId, number)))
                .flatMap(Optional::stream)
                .findFirst();
        Optional<BlockRow> after = laterIds(container, localId).stream()
                .flatMap(id -> container.row(id).stream())
                .filter(row -> row.getStart() > 0)
                .findFirst();
        // Sums could overflow.
        return before.filter(row -> start - row.getStart() < row.getLength()).isEmpty()
                && after.filter(row -> row.getStart() - start < length).isEmpty();
    }

    /** Whether this block, or one with a higher id, has a committed segment after its first. */
    static boolean hasLaterFrom(Container container, long blockId) {
        try (Cursor<RowKey, BlockRow> rows = scan(container, Segments.id(blockId, 1), Long.MAX_VALUE)) {
            return rows.next();
        }
    }

    /** The ids of the segments after this one that the replica has begun, committed or marked as lost. */
    static Set<Long> laterIds(Container container, long localId) {
        return laterIds(container, localId, true);
    }

    private static Set<Long> laterIds(Container container, long localId, boolean mayHaveRows) {
        long blockId = Segments.blockOf(localId);
        int next = Segments.numberOf(localId) + 1;
        if (!Segments.isValid(blockId, next)) {
            return Set.of();
        }
        long first = Segments.id(blockId, next);
        long last = Segments.id(blockId, Segments.MAX - 1);
        Set<Long> ids = new TreeSet<>(container.openBlocks().between(first, last));
        container.stats().getLostBlocksList().stream()
                .filter(id -> first <= id && id <= last)
                .forEach(ids::add);
        if (mayHaveRows) {
            try (Cursor<RowKey, BlockRow> rows = scan(container, first, last + 1)) {
                while (rows.next()) {
                    ids.add(rows.key().part(1));
                }
            }
        }
        return ids;
    }

    private static Cursor<RowKey, BlockRow> scan(Container container, long fromId, long endId) {
        RowKey from = RowKey.of(container.id(), fromId);
        return container.volume().store().scanRange(VolumeTables.BLOCKS, from, RowKey.of(container.id(), endId));
    }

    /** The caller holds the replica's lock. */
    static Set<Long> withLaterSegments(Container container, List<Long> localIds) {
        // A seek for each block would double the cost of a deletion, and small blocks have no later segments.
        boolean mayHaveRows = localIds.stream()
                .map(Segments::blockOf)
                .filter(Segments::canGrow)
                .min(Long::compare)
                .filter(lowest -> hasLaterFrom(container, lowest))
                .isPresent();
        Set<Long> all = new LinkedHashSet<>();
        for (long localId : localIds) {
            if (all.add(localId)) {
                all.addAll(laterIds(container, localId, mayHaveRows));
            }
        }
        return all;
    }

    @Override
    public String toString() {
        return container.id() + "/" + block.getId().getLocalId();
    }
}
