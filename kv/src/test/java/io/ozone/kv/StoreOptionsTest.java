package io.ozone.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.Env;
import org.rocksdb.Priority;

class StoreOptionsTest {
    @ParameterizedTest
    @CsvSource({"0, 0, 128, 1024", "1, 4096, 128, 1024", "4, 1048576, 256, 16384", "256, 1073741816, 16384, 65536"})
    void theDefaultsFollowTheMachine(long gigabytes, long descriptors, long cacheMegabytes, int files) {
        StoreOptions options = StoreOptions.forMachine(gigabytes << 30, descriptors)
                .withBlockCacheBytes(0)
                .withMaxOpenFiles(0);

        assertThat(options.blockCacheBytes()).isEqualTo(cacheMegabytes << 20);
        assertThat(options.maxOpenFiles()).isEqualTo(files);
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
}
