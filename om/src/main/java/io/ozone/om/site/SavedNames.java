package io.ozone.om.site;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * The names of the rows that were saved between two snapshots, in order and each once. Rows pass from a deleted
 * snapshot to an older one, so a walk by names misses none, however long it pauses.
 */
final class SavedNames implements AutoCloseable {
    private static final class Range {
        private final Cursor<String, String> index;
        private final int start;
        private String name = "";

        Range(Cursor<String, String> index, int start) {
            this.index = index;
            this.start = start;
        }
    }

    private final List<Cursor<String, String>> cursors = new ArrayList<>();
    private final PriorityQueue<Range> ranges =
            new PriorityQueue<>(Comparator.comparing(range -> range.name, Rows::compare));

    /**
     * @param stems of the rows, in each table that counts; names are what follows them
     * @param floor the first possible name
     */
    SavedNames(Reader stored, List<Long> snapshots, List<RowName> stems, String floor) {
        for (long snapshot : snapshots) {
            for (RowName stem : stems) {
                String prefix = new Indexed(stem, snapshot, false).row();
                Cursor<String, String> index = stored.scan(OmTables.CHANGED_ROWS, prefix, null);
                cursors.add(index);
                index.seek(prefix + floor);
                advance(new Range(index, prefix.length()));
            }
        }
    }

    /** The snapshots from one to before another that have saved rows, also deleted ones. */
    static List<Long> between(Reader stored, String bucketRow, long since, long until) {
        List<Long> numbers = new ArrayList<>();
        try (Cursor<String, String> index = stored.scan(OmTables.CHANGED_ROWS, bucketRow + "/", null)) {
            for (long last = until; ; numbers.add(last)) {
                index.seek(Snapshots.row(bucketRow, last - 1));
                last = index.next() ? Indexed.parse(index.key()).snapshot() : 0;
                if (last < since) {
                    return numbers;
                }
            }
        }
    }

    private void advance(Range range) {
        if (range.index.next()) {
            String row = range.index.key();
            int version = row.indexOf('\0', range.start);
            range.name = row.substring(range.start, version < 0 ? row.length() : version);
            ranges.add(range);
        }
    }

    Optional<String> next() {
        Optional<String> first = Optional.ofNullable(ranges.peek()).map(range -> range.name);
        while (!ranges.isEmpty() && ranges.element().name.equals(first.orElseThrow())) {
            advance(ranges.remove());
        }
        return first;
    }

    @Override
    public void close() {
        cursors.forEach(Cursor::close);
    }
}
