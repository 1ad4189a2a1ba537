package io.ozone.om.state;

import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.wire.om.Key;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows each change of a noncurrent version with {@link OmTables#VERSION_IDS}. So commands need not know of it. */
@NullMarked
public record VersionIndex(Tx tx) implements Tx {
    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return tx.get(table, key);
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return tx.scan(table, prefix, startAfter);
    }

    @Override
    public <K, V> void put(Table<K, V> table, K key, V value) {
        if (OmTables.VERSIONS.equals(table) && value instanceof Key version && isIndexed(version)) {
            tx.put(OmTables.VERSION_IDS, entry((String) key, version), version.getVersion());
        }
        tx.put(table, key, value);
    }

    @Override
    public <K, V> void delete(Table<K, V> table, K key) {
        if (OmTables.VERSIONS.equals(table) && key instanceof String row && storesIds(row)) {
            tx.get(OmTables.VERSIONS, row)
                    .filter(VersionIndex::isIndexed)
                    // The restore of a snapshot may have brought back an earlier copy of the same version.
                    .filter(version ->
                            tx.get(OmTables.VERSION_IDS, entry(row, version)).equals(Optional.of(version.getVersion())))
                    .ifPresent(version -> tx.delete(OmTables.VERSION_IDS, entry(row, version)));
        }
        tx.delete(table, key);
    }

    private boolean storesIds(String row) {
        return tx.get(OmTables.BUCKETS, Rows.bucketOf(row))
                .filter(Versions::storesIds)
                .isPresent();
    }

    private static boolean isIndexed(Key version) {
        return !version.getVersionId().isEmpty();
    }

    private static String entry(String row, Key version) {
        return Rows.versionId(Rows.keyOfVersion(row), version.getVersionId());
    }
}
