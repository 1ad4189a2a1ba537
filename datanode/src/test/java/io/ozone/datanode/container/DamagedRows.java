package io.ozone.datanode.container;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.error.OzoneException;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.Codec;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Batch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Rows whose reads fail as in a damaged file of the store. */
public final class DamagedRows {
    private DamagedRows() {}

    public static void put(Volume volume, Table<RowKey, ?> table, long... key) {
        put(volume, table, RowKey.of(key));
    }

    public static <K> void put(Volume volume, Table<K, ?> table, K key) {
        Batch batch = volume.store().batch();
        batch.put(new Table<>(table.name(), table.keys(), Codec.TEXT), key, "no row");
        volume.store().write(batch);
    }

    /** Lets a compaction meet a damaged file. RocksDB then refuses writes until the store is opened again. */
    public static void refuseWrites(Volume volume) throws IOException {
        volume.store().flush();
        Path newest = null;
        for (int i = 0; i < 2; i++) {
            put(volume, VolumeTables.FRAGMENTS, Long.MAX_VALUE, 0);
            volume.store().flush();
            try (Stream<Path> files = Files.walk(volume.current().resolveSibling(volume.storageId()))) {
                newest = files.filter(file -> file.toString().endsWith(".sst"))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
            }
        }
        Files.write(newest, "damage".getBytes(StandardCharsets.US_ASCII), StandardOpenOption.WRITE);
        assertThatThrownBy(() -> volume.store().compact(VolumeTables.FRAGMENTS)).isInstanceOf(OzoneException.class);
    }
}
