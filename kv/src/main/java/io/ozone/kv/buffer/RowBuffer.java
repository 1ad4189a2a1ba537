package io.ozone.kv.buffer;

import com.google.protobuf.MessageLite;
import io.ozone.kv.Applied;
import java.util.Arrays;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * Rows that RocksDB does not have yet, decoded. One thread writes, under the lock of {@link DoubleBuffer}; any thread
 * reads.
 */
final class RowBuffer {
    /** Approximate memory of a row besides its bytes. */
    private static final int ROW_OVERHEAD_BYTES = 120;

    private final ConcurrentSkipListMap<byte[], Cell>[] tables;
    private int writes;
    private long bytes;
    private Applied applied = Applied.NONE;

    @SuppressWarnings({"unchecked", "rawtypes"})
    RowBuffer(int tableCount) {
        tables = new ConcurrentSkipListMap[tableCount];
        Arrays.setAll(tables, table -> new ConcurrentSkipListMap<byte[], Cell>(Arrays::compareUnsigned));
    }

    /** @param value {@link Cell#DELETED} or the decoded value */
    void put(int table, byte[] key, Object value, long index, boolean keepAll) {
        Cell there = tables[table].putIfAbsent(key, new Cell(index, value));
        if (there != null) {
            there.add(index, value, keepAll);
        }
        writes++;
        bytes += ROW_OVERHEAD_BYTES + key.length + sizeOf(value);
    }

    /** Messages cache their serialized size, so the flusher does not compute it again. */
    private static int sizeOf(Object value) {
        if (value instanceof MessageLite message) {
            return message.getSerializedSize();
        }
        if (value instanceof byte[] bytes) {
            return bytes.length;
        }
        return value instanceof CharSequence text ? text.length() : Long.BYTES;
    }

    ConcurrentSkipListMap<byte[], Cell> table(int table) {
        return tables[table];
    }

    /** The decoded value or {@link Cell#DELETED}; null when the buffer does not have the row. */
    Object published(int table, byte[] key, LongSupplier appliedIndex) {
        Cell cell = tables[table].get(key);
        return cell == null ? null : cell.published(appliedIndex);
    }

    Object at(int table, byte[] key, long index) {
        Cell cell = tables[table].get(key);
        return cell == null ? null : cell.at(index);
    }

    void advance(Applied at) {
        applied = at;
    }

    /** The last applied entry; {@link Applied#NONE} when there was none since the buffer became current. */
    Applied applied() {
        return applied;
    }

    boolean isClean() {
        return applied.equals(Applied.NONE);
    }

    int writes() {
        return writes;
    }

    long bytes() {
        return bytes;
    }
}
