package io.ozone.kv.buffer;

import io.ozone.kv.Table;
import io.ozone.kv.rocks.Family;
import io.ozone.kv.rocks.Pin;
import io.ozone.kv.rocks.Rocks;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Reads rows from RocksDB, and keeps the large ones and the latest others decoded. The row of a key of 5 TB has half a
 * megabyte, and each ranged read of that key needs it. Each call for a key needs the row of its bucket.
 *
 * <p>Keys share slots by their hashes. Before an entry becomes visible, the writer notes its index in the slots of its
 * rows. A kept row is used only if its slot was last written before both its own read and the reader's view. So readers
 * need no lock, and a late reader can't bring an old row back.
 */
final class DecodedRows {
    private static final int LEAST_BYTES = 16 << 10;
    private static final int SLOTS = 1 << 14;
    private static final int RECENT_SLOTS = 1 << 10;
    private static final int MOST_RECENT_BYTES = 2 << 10;
    /** Encoded bytes. A decoded row takes about five times as many. */
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 64;

    private final Rocks rocks;
    private final AtomicLongArray writtenAt = new AtomicLongArray(SLOTS);
    private final AtomicReferenceArray<Row> rows = new AtomicReferenceArray<>(SLOTS);

    /** Small and absent rows. Each replaces the one in its slot, so they need no accounting. */
    private final AtomicReferenceArray<Row> recent = new AtomicReferenceArray<>(RECENT_SLOTS);
    /** The encoded bytes of each used slot, the oldest first. Guarded by this, as is their sum. */
    private final Map<Integer, Integer> sizes = new LinkedHashMap<>();

    private long bytes;

    private record Row(int family, ByteBuffer key, Optional<?> value, long index) {}

    DecodedRows(Rocks rocks) {
        this.rocks = rocks;
    }

    void writing(Family family, byte[] key, long index) {
        writtenAt.set(slot(family, key), index);
    }

    /**
     * For a row that is in no buffer.
     *
     * @param index applied before the reader looked into the buffers; for a snapshot, its index
     */
    @SuppressWarnings("unchecked")
    <V> Optional<V> get(Family family, Table<?, V> table, byte[] key, @Nullable Pin pin, long index) {
        if (!table.equals(family.table())) {
            return Optional.ofNullable(rocks.get(family, key, pin)).map(table.values()::decode);
        }
        int slot = slot(family, key);
        for (Row row : new Row[] {recent.get(slot % RECENT_SLOTS), rows.get(slot)}) {
            if (row != null
                    && writtenAt.get(slot) <= Math.min(index, row.index())
                    && row.family() == family.number()
                    && row.key().equals(ByteBuffer.wrap(key))) {
                rocks.requireOpen();
                return (Optional<V>) row.value();
            }
        }

        byte[] encoded = rocks.get(family, key, pin);
        Optional<V> value = Optional.ofNullable(encoded).map(table.values()::decode);
        Row row = new Row(family.number(), ByteBuffer.wrap(key.clone()), value, index);
        int size = encoded == null ? 0 : encoded.length;
        if (size >= LEAST_BYTES) {
            keep(slot, row, size);
        } else if (key.length + size <= MOST_RECENT_BYTES) {
            recent.set(slot % RECENT_SLOTS, row);
        }
        return value;
    }

    private synchronized void keep(int slot, Row row, int size) {
        drop(slot);
        rows.set(slot, row);
        sizes.put(slot, size);
        bytes += size;
        while (bytes > MOST_BYTES) {
            drop(sizes.keySet().iterator().next());
        }
    }

    private void drop(int slot) {
        rows.set(slot, null);
        bytes -= Objects.requireNonNullElse(sizes.remove(slot), 0);
    }

    private static int slot(Family family, byte[] key) {
        return Math.floorMod(31 * Arrays.hashCode(key) + family.number(), SLOTS);
    }
}
