package io.ozone.datanode.container;

import io.ozone.common.block.Segments;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.wire.datanode.AppliedIndex;
import org.jspecify.annotations.NullMarked;

/**
 * Takes growing blocks from their writers. A fence changes only the replies to later segments, and not what is stored.
 * So a member that has applied an uncommitted fence has the same blocks as the others.
 */
@NullMarked
public final class Fences {
    private Fences() {}

    /** The pipeline's log keeps the fence until the next snapshot. */
    public static void add(Container container, long blockId, AppliedIndex at) {
        Batch batch = container.volume().store().batch();
        batch.put(VolumeTables.FENCES, RowKey.of(container.id(), blockId), at);
        synchronized (container) {
            container.nextSegments().forget(blockId);
            container.volume().store().write(batch);
        }
    }

    public static boolean stop(Container container, long segmentId) {
        return Segments.isLater(segmentId)
                && !container.nextSegments().lists(segmentId)
                && container
                        .volume()
                        .store()
                        .contains(VolumeTables.FENCES, RowKey.of(container.id(), Segments.blockOf(segmentId)));
    }
}
