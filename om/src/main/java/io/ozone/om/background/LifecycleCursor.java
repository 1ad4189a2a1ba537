package io.ozone.om.background;

import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the lifecycle of one bucket is carried out. The stored cursor has the row of the lifecycle, and within the
 * bucket also a table and the last row that is done.
 */
final class LifecycleCursor {
    /** In the order in which they are read. */
    private static final List<String> TABLES =
            List.of(OmTables.KEYS.name(), OmTables.VERSIONS.name(), OmTables.UPLOADS.name());

    private final TaskRuns runs;
    private final String lifecycle;
    private final String table;
    private final String row;

    LifecycleCursor(TaskRuns runs, String lifecycle) {
        this.runs = runs;
        this.lifecycle = lifecycle;
        List<String> stored = runs.cursor();
        boolean within = stored.size() == 3 && stored.get(0).equals(lifecycle);
        table = within ? stored.get(1) : "";
        row = within ? stored.get(2) : "";
    }

    /** The prefixes of key names that are not done in this table. All, if the rules have changed around the cursor. */
    List<String> remaining(Table<String, ?> read, List<String> prefixes) {
        if (TABLES.indexOf(read.name()) < TABLES.indexOf(table)) {
            return List.of();
        }
        List<String> rest = prefixes.stream()
                .dropWhile(prefix -> after(read, prefix) == null)
                .toList();
        return rest.isEmpty() ? prefixes : rest;
    }

    /** The row after which to continue below a prefix; null = at the beginning. */
    @Nullable
    String after(Table<String, ?> read, String prefix) {
        return read.name().equals(table) && row.startsWith(Rows.bucketOf(lifecycle) + "/" + prefix) ? row : null;
    }

    /** @param last null after the last page of a prefix, which is cheap to read again */
    void advance(Table<String, ?> read, @Nullable String last) throws InterruptedException {
        if (last != null) {
            runs.advance(List.of(lifecycle, read.name(), last));
        }
    }
}
