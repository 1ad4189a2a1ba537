package io.ozone.om.home;

import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What background tasks see: only the buckets that this group serves. They would otherwise propose work that {@link
 * HomeTx} refuses, and never get past it.
 */
public record ServedRows(Snapshot stored, Homes homes) implements Snapshot {
    /** The result is for one thread. */
    public static Snapshot of(Snapshot stored) {
        try {
            return Homes.find(stored)
                    .<Snapshot>map(homes -> new ServedRows(stored, homes))
                    .orElse(stored);
        } catch (RuntimeException e) {
            stored.close();
            throw e;
        }
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        return BucketTables.bucketOf(table, key).map(homes::hasRows).orElse(true)
                ? stored.get(table, key)
                : Optional.empty();
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, @Nullable K prefix, @Nullable K startAfter) {
        return new ServedCursor<>(homes, table, stored.scan(table, prefix, startAfter));
    }

    @Override
    public Snapshot withoutCaching() {
        var _ = stored.withoutCaching();
        return this;
    }

    @Override
    public Applied applied() {
        return stored.applied();
    }

    @Override
    public void close() {
        stored.close();
    }
}
