package io.ozone.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Rocks;
import io.ozone.kv.rocks.RocksOpening;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class OverlappingFlushTest {
    private static final String UNFLUSHED = "rocksdb.num-immutable-mem-table";
    private static final List<Table<byte[], byte[]>> TABLES = List.of(Store.raw("a"), Store.raw("b"));

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true", "1, true"})
    void aFlushDoesNotEndWithAnEarlierFlushOfAnotherTable(int busyTable, boolean byCheckpoint, @TempDir Path directory)
            throws Exception {
        Table<byte[], byte[]> busy = TABLES.get(busyTable);
        Rocks rocks = RocksOpening.open(directory.resolve("db"), List.copyOf(TABLES), StoreOptions.defaults(), true);
        try {
            // The write buffers of the busy table get higher numbers.
            for (int i = 0; i < 8; i++) {
                rocks.write(rows(rocks, busy, 1, 1));
                rocks.flush();
            }
            for (int round = 0; round < 3; round++) {
                Batch later = rows(rocks, busy, 8 + round, 1 << 20);
                rocks.write(rows(rocks, TABLES.get(1 - busyTable), 200_000, 1));
                FutureTask<Void> earlier = new FutureTask<>(() -> {
                    rocks.flush();
                    return null;
                });
                new Thread(earlier).start();
                while (!earlier.isDone() && rocks.property(UNFLUSHED) == 0) {
                    Thread.onSpinWait();
                }

                rocks.write(later);
                if (byCheckpoint) {
                    Path copy = directory.resolve("copy" + round);
                    rocks.checkpoint(copy);
                    try (Store store = Store.openReadOnly(copy)) {
                        assertThat(store.get(busy, Codec.LONG.encode(7L + round))
                                        .isPresent())
                                .as("the last row")
                                .isTrue();
                    }
                } else {
                    rocks.flush();
                    assertThat(rocks.property(rocks.family(busy), UNFLUSHED)).isZero();
                }
                earlier.get();
            }
        } finally {
            rocks.close();
        }
    }

    private static Batch rows(Rocks rocks, Table<byte[], byte[]> table, int count, int bytes) {
        Batch batch = new Batch(rocks);
        for (long row = 0; row < count; row++) {
            batch.put(table, Codec.LONG.encode(row), new byte[bytes]);
        }
        return batch;
    }
}
