package io.ozone.kv.buffer;

import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Family;
import io.ozone.kv.rocks.KeyRange;
import io.ozone.kv.rocks.MergeCursor;
import io.ozone.kv.rocks.Pin;
import io.ozone.kv.rocks.Rocks;
import io.ozone.kv.rocks.RowSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The store as of one applied entry: a view of the buffers, an index, and the RocksDB snapshot that belongs to them.
 */
final class BufferedSnapshot implements Snapshot {
    private final Rocks rocks;
    private final DecodedRows stored;
    private final View view;
    private final Applied applied;
    private final Pin pin;
    private final Runnable afterClose;
    private final AtomicBoolean closed = new AtomicBoolean();

    BufferedSnapshot(Rocks rocks, DecodedRows stored, View view, Applied applied, Pin pin, Runnable afterClose) {
        this.rocks = rocks;
        this.stored = stored;
        this.view = view;
        this.applied = applied;
        this.pin = pin;
        this.afterClose = afterClose;
    }

    @Override
    public Applied applied() {
        return applied;
    }

    @Override
    public Snapshot withoutCaching() {
        rocks.stopCaching(pin);
        return this;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        Family family = rocks.family(table);
        byte[] encoded = table.keys().encode(key);
        Object value = view.current().at(family.number(), encoded, applied.index());
        if (value == null && view.flushing() != null) {
            value = view.flushing().at(family.number(), encoded, applied.index());
        }
        if (value != null) {
            return value == Cell.DELETED ? Optional.empty() : Optional.of((V) value);
        }
        return stored.get(family, table, encoded, pin, applied.index());
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
        KeyRange range = KeyRange.of(table.keys(), prefix, startAfter);
        return new MergeCursor<>(table, range, sources(rocks.family(table), range), () -> {});
    }

    /** The layers, newest first, without buffers that have no rows of the table. */
    List<RowSource> sources(Family family, KeyRange range) {
        List<RowSource> sources = new ArrayList<>(3);
        addBuffer(sources, view.current(), family, range);
        addBuffer(sources, view.flushing(), family, range);
        sources.add(rocks.scan(family, range, pin));
        return sources;
    }

    private void addBuffer(List<RowSource> sources, RowBuffer buffer, Family family, KeyRange range) {
        if (buffer != null && !buffer.table(family.number()).isEmpty()) {
            sources.add(new BufferSource(buffer.table(family.number()), range.upper(), applied.index()));
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            rocks.release(pin);
            afterClose.run();
        }
    }
}
