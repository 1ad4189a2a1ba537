package io.ozone.kv.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.ozone.kv.Applied;
import io.ozone.kv.Snapshot;
import io.ozone.kv.TestTables;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.rocksdb.RocksDBException;

class StoreOptionsTest {
    @ParameterizedTest
    @CsvSource({"0, 0, 128, 1024", "1, 4096, 128, 1024", "4, 1048576, 256, 16384", "256, 1073741816, 16384, 65536"})
    void theDefaultsFollowTheMachine(long gigabytes, long descriptors, long cacheMegabytes, int files) {
        StoreOptions options = StoreOptions.forMachine(gigabytes << 30, descriptors, 64)
                .withBlockCacheBytes(0)
                .withMaxOpenFiles(0);

        assertThat(options.blockCacheBytes()).isEqualTo(cacheMegabytes << 20);
        assertThat(options.maxOpenFiles()).isEqualTo(files);
    }

    @Test
    void aLargeStoreGetsAnEighthOfTheFileDescriptors() {
        long limit =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount();

        assertThat(StoreOptions.forLargeStore().maxOpenFiles()).isEqualTo(Math.max(1024, Math.min(65_536, limit / 8)));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "8, 4", "128, 6"})
    void theCompactionsOfALargeStoreFollowTheCores(int cores, int compactions) {
        assertThat(StoreOptions.defaults().withCompactionsFor(cores).compactions())
                .isEqualTo(compactions);
        assertThat(StoreOptions.forLargeStore().compactions()).isGreaterThan(1);
    }

    @Test
    void aStoreGetsItsCacheAndAFlushThreadForEachDisk(@TempDir Path directory) {
        StoreOptions options =
                StoreOptions.defaults().withBlockCacheBytes(5 << 20).withDisks(6);
        Rocks rocks = RocksOpening.open(directory, TestTables.SCHEMA.tables(), options, true);
        try {
            assertThat(rocks.property(rocks.family(TestTables.NAMES), "rocksdb.block-cache-capacity"))
                    .isEqualTo(5 << 20);
            assertThat(Env.getDefault().getBackgroundThreads(Priority.HIGH)).isEqualTo(6);
        } finally {
            rocks.close();
        }
    }

    @Test
    void aScanOfMoreRowsThanTheCacheHoldsDoesNotEvictTheFilters(@TempDir Path directory) throws RocksDBException {
        StoreOptions options = StoreOptions.defaults().withBlockCacheBytes(1 << 20);
        Rocks rocks = RocksOpening.open(directory, TestTables.SCHEMA.tables(), options, true);
        try {
            Batch batch = new Batch(rocks);
            IntStream.range(0, 30_000).forEach(row -> batch.put(TestTables.NAMES, "row" + row, "x".repeat(200)));
            rocks.write(batch);
            rocks.compact(rocks.family(TestTables.NAMES), null, null);
            try (Snapshot rows = new StoreSnapshot(rocks, rocks.pin(), Applied.NONE)) {
                filterReadsOfLookups(rocks, rows);
                assertThat(TestTables.keys(rows, null, null)).hasSize(30_000);

                assertThat(filterReadsOfLookups(rocks, rows)).isZero();
            }
        } finally {
            rocks.close();
        }
    }

    private static long filterReadsOfLookups(Rocks rocks, Snapshot rows) {
        long before = rocks.counters().getFilterBlockReadCount();
        for (int row = 0; row < 30_000; row += 100) {
            assertThat(rows.get(TestTables.NAMES, "row" + row + "absent")).isEmpty();
        }
        return rocks.counters().getFilterBlockReadCount() - before;
    }
}
