package io.ozone.om.rewrite;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The three tables whose rows own committed blocks, as one sequence of rows. */
public final class KeyRows {
    /** In the order of {@link KeyRow.Table}. */
    private static final List<Table<String, Key>> TABLES =
            List.of(OmTables.KEYS, OmTables.VERSIONS, OmTables.SAVED_ROWS);

    private KeyRows() {}

    public static KeyRow of(Table<?, ?> table, String row) {
        return KeyRow.newBuilder()
                .setTableValue(TABLES.indexOf(table))
                .setRow(row)
                .build();
    }

    static boolean includes(Table<?, ?> table) {
        return TABLES.contains(table);
    }

    public static Table<String, Key> table(KeyRow name) {
        return TABLES.get(name.getTableValue());
    }

    public static boolean isLive(KeyRow name) {
        return name.getTable() != KeyRow.Table.SAVED;
    }

    public static Optional<Key> get(Reader stored, KeyRow name) {
        return name.getTable() == KeyRow.Table.UNRECOGNIZED ? Optional.empty() : stored.get(table(name), name.getRow());
    }

    /** Empty for what is left of a deleted bucket. */
    public static Optional<Bucket> bucket(Reader stored, KeyRow name) {
        // A release before 0.3 could store a row without a name.
        return name.getRow().isEmpty() ? Optional.empty() : stored.get(OmTables.BUCKETS, Rows.bucketOf(name.getRow()));
    }

    /** Whether a writer or the restore of a snapshot relies on the row as it is. */
    public static boolean isInUse(Bucket bucket, KeyRow name, Key row) {
        return (isLive(name) && row.getWriter() != 0) || bucket.getSnapshots().getBeforeRestore() != 0;
    }

    /**
     * Visits rows until the visitor answers false.
     *
     * @param prefix null = the rows of all buckets
     * @param after the default instance = from the first row
     * @return the last visited row; empty = the walk has reached the end
     */
    public static Optional<KeyRow> walk(
            Reader stored, @Nullable String prefix, KeyRow after, BiPredicate<KeyRow, Key> visitor) {
        for (int i = Math.max(0, after.getTableValue()); i < TABLES.size(); i++) {
            String startAfter = i == after.getTableValue() && !after.getRow().isEmpty() ? after.getRow() : null;
            try (Cursor<String, Key> rows = stored.scan(TABLES.get(i), prefix, startAfter)) {
                while (rows.next()) {
                    KeyRow name = of(TABLES.get(i), rows.key());
                    if (!visitor.test(name, rows.value())) {
                        return Optional.of(name);
                    }
                }
            }
        }
        return Optional.empty();
    }
}
