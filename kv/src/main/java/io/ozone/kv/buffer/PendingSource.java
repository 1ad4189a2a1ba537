package io.ozone.kv.buffer;

import io.ozone.kv.Codec;
import io.ozone.kv.rocks.RowSource;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Reads the rows that a transaction has written to one table. Each step searches for the next row, because a command
 * may write while it scans. The scan then also returns writes after its current position.
 */
final class PendingSource implements RowSource {
    private final NavigableMap<byte[], Object> rows;
    private final byte[] upper;
    private Map.Entry<byte[], Object> row;

    PendingSource(NavigableMap<byte[], Object> rows, byte[] upper) {
        this.rows = rows;
        this.upper = upper;
    }

    @Override
    public void seek(byte[] target) {
        moveTo(rows.ceilingEntry(target));
    }

    @Override
    public void next() {
        moveTo(rows.higherEntry(row.getKey()));
    }

    private void moveTo(Map.Entry<byte[], Object> found) {
        boolean inside = found != null && (upper == null || Arrays.compareUnsigned(found.getKey(), upper) < 0);
        row = inside ? found : null;
    }

    @Override
    public byte[] key() {
        return row == null ? null : row.getKey();
    }

    @Override
    public boolean deleted() {
        return row.getValue() == Cell.DELETED;
    }

    @Override
    public Object value(Codec<?> codec) {
        return row.getValue();
    }

    @Override
    public void close() {
        row = null;
    }
}
