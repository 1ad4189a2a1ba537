package io.ozone.datanode.container;

import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.kv.Batch;
import io.ozone.kv.Codec;
import io.ozone.kv.Table;

/** Rows whose reads fail as in a damaged file of the store. */
public final class DamagedRows {
    private DamagedRows() {}

    public static void put(Volume volume, Table<RowKey, ?> table, long... key) {
        Batch batch = volume.store().batch();
        batch.put(new Table<>(table.name(), table.keys(), Codec.TEXT), RowKey.of(key), "no row");
        volume.store().write(batch);
    }
}
