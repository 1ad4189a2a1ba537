package io.ozone.om.snapshot;

import io.ozone.common.block.Origins;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.Key;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows the stored rows of one bucket's keys and versions as they were at a snapshot. Nobody writes those files, and no
 * lifecycle expires them. All other rows are the present ones.
 */
public final class SnapshotReader implements Reader {
    private final Reader stored;
    private final long snapshot;

    /** @param stored of one moment, since a value moves from the live to the saved rows */
    public SnapshotReader(Reader stored, long snapshot) {
        this.stored = stored;
        this.snapshot = snapshot;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        if (RowName.isSaved(table)) {
            return (Optional<V>) SavedRows.valueAt(stored, RowName.of(table, (String) key), snapshot)
                    .map(SnapshotReader::closed);
        }
        if (OmTables.VERSION_IDS.equals(table)) {
            return (Optional<V>) findNumber((String) key);
        }
        return OmTables.FILE_CLAIMS.equals(table) || OmTables.BUCKET_CONFIGURATIONS.equals(table)
                ? Optional.empty()
                : stored.get(table, key);
    }

    /** The index has only the live versions. */
    private Optional<Long> findNumber(String entry) {
        String keyRow = Rows.keyOfVersion(entry);
        try (Cursor<String, Key> versions = scan(OmTables.VERSIONS, Rows.versionsOf(keyRow), null)) {
            while (versions.next()) {
                if (Rows.versionId(keyRow, versions.value().getVersionId()).equals(entry)) {
                    return Optional.of(versions.value().getVersion());
                }
            }
        }
        return Optional.empty();
    }

    /** @param prefix of keys and versions: begins with the bucket's */
    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        if (!RowName.isSaved(table)) {
            return stored.scan(table, prefix, startAfter);
        }
        SnapshotCursor rows =
                new SnapshotCursor(stored, RowName.of(table, (String) Objects.requireNonNull(prefix)), snapshot);
        if (startAfter != null) {
            rows.seek(startAfter + "\0");
        }
        return (Cursor<K, V>) rows;
    }

    /** The row without what a conversion or the rewriter changes, for comparisons. */
    public static Key.Builder asWritten(Key key) {
        return key.toBuilder()
                .clearReplication()
                .clearBlocks()
                .addAllBlocks(key.getBlocksList().stream().map(Origins::content).toList());
    }

    public static Key closed(Key file) {
        return file.getWriter() == 0
                ? file
                : file.toBuilder()
                        .clearWriter()
                        .clearOtherName()
                        .clearLease()
                        .clearGrowing()
                        .build();
    }
}
