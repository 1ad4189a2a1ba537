package io.ozone.om.home;

import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import java.util.Optional;

/** Skips the rows of the buckets that this group does not serve. */
record ServedCursor<K, V>(Homes homes, Table<K, V> table, Cursor<K, V> rows) implements Cursor<K, V> {
    @Override
    @SuppressWarnings("unchecked")
    public boolean next() {
        while (rows.next()) {
            Optional<String> foreign = BucketTables.bucketOf(table, rows.key()).filter(row -> !homes.hasRows(row));
            if (foreign.isEmpty()) {
                return true;
            }
            if (BucketTables.isBelowBucket(table)) {
                rows.seek((K) (foreign.get() + (char) ('/' + 1)));
            }
        }
        return false;
    }

    @Override
    public K key() {
        return rows.key();
    }

    @Override
    public V value() {
        return rows.value();
    }

    @Override
    public void seek(K key) {
        rows.seek(key);
    }

    @Override
    public void close() {
        rows.close();
    }
}
