package io.ozone.kv.rocks;

import static io.ozone.kv.TestTables.NAMES;
import static io.ozone.kv.TestTables.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Snapshot;
import io.ozone.kv.TestTables;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class UncachedSnapshotTest {
    private static final int VALUE_BYTES = 1_000;

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void readsWithoutCachingAddNothingToTheBlockCache(int rows, @TempDir Path directory) {
        // Stores share a cache with all stores that ask for the same size, so this size is used nowhere else.
        StoreOptions options = StoreOptions.defaults().withBlockCacheBytes((64L << 20) + rows);
        Rocks probe = RocksOpening.open(directory.resolve("probe"), SCHEMA.tables(), options, true);
        try (ReplicatedStore store = ReplicatedStore.open(
                directory.resolve("rows"),
                SCHEMA,
                ReplicatedStoreOptions.defaults().withStore(options))) {
            for (int i = 1; i <= rows; i++) {
                TestTables.put(store, i, "key" + i, "x".repeat(VALUE_BYTES));
            }
            store.flush();
            long before = cachedBytes(probe);

            try (Snapshot snapshot = store.snapshot().withoutCaching()) {
                assertThat(TestTables.all(snapshot, NAMES)).hasSize(rows);
                assertThat(snapshot.get(NAMES, "key1")).isPresent();
            }
            assertThat(cachedBytes(probe)).isEqualTo(before);

            try (Snapshot snapshot = store.snapshot()) {
                assertThat(TestTables.all(snapshot, NAMES)).hasSize(rows);
            }
            assertThat(cachedBytes(probe) - before).isGreaterThan((long) rows * VALUE_BYTES);
        } finally {
            probe.close();
        }
    }

    private static long cachedBytes(Rocks rocks) {
        return rocks.property(rocks.family(NAMES), "rocksdb.block-cache-usage");
    }
}
