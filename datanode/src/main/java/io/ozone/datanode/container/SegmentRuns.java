package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.SegmentRows.Segment;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.SegmentRunRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes each full run of {@link ShortSegments} in one row, because decoding a row costs more than sending 1 KB.
 * These rows only save time. They are not copied or compared, and readers do without them.
 */
@NullMarked
public final class SegmentRuns {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRuns.class);
    private static final int SEGMENTS = 256;
    private static final int MOST_BYTES = 1 << 20;

    /** @param last the run's last segment */
    public record Run(SegmentRunRow row, Segment last) {
        public int length() {
            return (int) (last.end() - row.getStart());
        }
    }

    private SegmentRuns() {}

    static boolean isFirst(int number) {
        return number % SEGMENTS == 0;
    }

    /** The run that begins with this segment, if the block has all of it. */
    public static Optional<Run> find(Container container, SegmentRows rows, Segment first) {
        int last = first.number() + SEGMENTS - 1;
        if (!isFirst(first.number()) || last > rows.block().getLaterSegments()) {
            return Optional.empty();
        }
        long lastId = Segments.id(rows.block().getId().getLocalId(), last);
        Optional<Run> run = container
                .volume()
                .store()
                .get(VolumeTables.RUNS, RowKey.of(container.id(), lastId))
                .flatMap(row -> rows.findFirst(last, last).map(segment -> new Run(row, segment)));
        container.requirePresent();
        return run;
    }

    /** Fills the target, and leaves its position unchanged. */
    public static void read(Container container, List<Extent> extents, ByteBuffer target) throws IOException {
        int filled = 0;
        for (Extent extent : extents) {
            container.data().read(extent.getPosition(), target.slice(filled, (int) extent.getLength()));
            filled += (int) extent.getLength();
        }
    }

    /** Adds the run that this committed segment completes, if there is one. The caller holds the replica's lock. */
    static void add(Container container, BlockId segmentId) {
        int last = Segments.numberOf(segmentId.getLocalId());
        if (!isFirst(last + 1) || container.replicaIndex() > 0) {
            return;
        }
        SegmentRows rows = new SegmentRows(
                container,
                Block.newBuilder()
                        .setId(Segments.blockOf(segmentId))
                        .setLaterSegments(last)
                        .build());
        int first = last + 1 - SEGMENTS;
        try {
            Optional<ShortSegments> run = rows.findFirst(first, first)
                    .filter(ShortSegments::isShort)
                    .map(segment -> new ShortSegments(rows, segment, segment.start() + MOST_BYTES))
                    .filter(found -> found.last().number() == last);
            if (run.isPresent()) {
                Batch batch = container.volume().store().batch();
                batch.put(
                        VolumeTables.RUNS,
                        RowKey.of(container.id(), segmentId.getLocalId()),
                        run.get().read(container, ByteBuffer.allocate(run.get().length())));
                container.volume().store().write(batch);
            }
        } catch (IOException | OzoneException e) {
            LOG.debug("Block {} is read segment by segment", rows, e);
        }
    }

    /** Deletes the run of a segment that loses its row. */
    static void remove(Container container, long localId, Batch batch) {
        int number = Segments.numberOf(localId);
        int last = number - number % SEGMENTS + SEGMENTS - 1;
        if (Segments.isValid(Segments.blockOf(localId), last)) {
            long lastId = Segments.id(Segments.blockOf(localId), last);
            batch.delete(VolumeTables.RUNS, RowKey.of(container.id(), lastId));
        }
    }
}
