package io.ozone.datanode.background;

import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.DataFile;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Batch;
import io.ozone.kv.Cursor;
import io.ozone.kv.Store;
import io.ozone.wire.datanode.Extent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Frees whole blocks of the file system. A file system frees no part of one, and small chunks share them. So the freed
 * bytes of a block that is still in use are remembered, until its other bytes are freed as well.
 */
final class Fragments {
    private Fragments() {}

    /**
     * Frees a range of the container's file, together with the fragments beside it.
     *
     * @param batch gets the changes of {@link VolumeTables#FRAGMENTS}, and must be written before the next call
     */
    static void free(Container container, long from, long to, Batch batch) throws IOException {
        Store store = container.volume().store();
        long start = from;
        long end = to;
        List<Extent> before = in(store, container.id(), DataFile.blockStart(from), from);
        for (int i = before.size() - 1; i >= 0 && end(before.get(i)) == start; i--) {
            start = before.get(i).getPosition();
            batch.delete(VolumeTables.FRAGMENTS, RowKey.of(container.id(), start));
        }
        for (Extent next : in(store, container.id(), to, DataFile.blockEnd(to))) {
            if (next.getPosition() != end) {
                break;
            }
            end = end(next);
            batch.delete(VolumeTables.FRAGMENTS, RowKey.of(container.id(), next.getPosition()));
        }
        long firstWhole = DataFile.blockEnd(start);
        long lastWhole = DataFile.blockStart(end);
        if (firstWhole > lastWhole) {
            keep(container.id(), start, end, batch);
            return;
        }
        container.data().punch(firstWhole, lastWhole - firstWhole);
        keep(container.id(), start, firstWhole, batch);
        keep(container.id(), lastWhole, end, batch);
    }

    private static void keep(long container, long from, long to, Batch batch) {
        if (from < to) {
            batch.put(
                    VolumeTables.FRAGMENTS,
                    RowKey.of(container, from),
                    Extent.newBuilder().setPosition(from).setLength(to - from).build());
        }
    }

    /** Fragments that begin in this range, in order. */
    private static List<Extent> in(Store store, long container, long from, long to) {
        List<Extent> found = new ArrayList<>();
        if (from == to) {
            return found;
        }
        try (Cursor<RowKey, Extent> rows =
                store.scanRange(VolumeTables.FRAGMENTS, RowKey.of(container, from), RowKey.of(container, to))) {
            while (rows.next()) {
                found.add(rows.value());
            }
        }
        return found;
    }

    private static long end(Extent extent) {
        return extent.getPosition() + extent.getLength();
    }
}
