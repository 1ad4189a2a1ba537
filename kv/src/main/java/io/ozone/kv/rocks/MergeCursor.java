package io.ozone.kv.rocks;

import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;

/** Merges several layers. For each key the row of the first layer counts; a deleted row there hides those below. */
public final class MergeCursor<K, V> implements Cursor<K, V> {
    private final Table<K, V> table;
    private final List<RowSource> sources;
    private final Runnable afterClose;
    private final byte[] upper;
    /** Lower bound of the next row's key. */
    private byte[] floor;
    /** Whether the sources must be moved to the floor before they are read. */
    private boolean moved = true;

    private RowSource here;
    private boolean ended;
    private boolean closed;

    /**
     * @param sources newest layer first; closed with the cursor
     * @param afterClose runs once, after the close
     */
    public MergeCursor(Table<K, V> table, KeyRange range, List<RowSource> sources, Runnable afterClose) {
        this.table = table;
        this.sources = sources;
        this.afterClose = afterClose;
        this.upper = range.upper();
        this.floor = range.lower();
    }

    @Override
    public boolean next() {
        if (ended) {
            return false;
        }
        if (moved && !moveToFloor()) {
            ended = true;
            return false;
        }
        if (here != null) {
            skip(here.key());
        }
        here = first();
        while (here != null && here.deleted()) {
            skip(here.key());
            here = first();
        }
        ended = here == null;
        return !ended;
    }

    private boolean moveToFloor() {
        moved = false;
        if (upper != null && Arrays.compareUnsigned(floor, upper) >= 0) {
            return false;
        }
        for (RowSource source : sources) {
            source.seek(floor);
        }
        return true;
    }

    private RowSource first() {
        RowSource first = null;
        for (RowSource source : sources) {
            byte[] key = source.key();
            if (key != null && (first == null || Arrays.compareUnsigned(key, first.key()) < 0)) {
                first = source;
            }
        }
        return first;
    }

    /** Advances every layer that is at this key. */
    private void skip(byte[] key) {
        for (RowSource source : sources) {
            byte[] other = source.key();
            if (other != null && (other == key || Arrays.equals(other, key))) {
                source.next();
            }
        }
    }

    @Override
    public K key() {
        return table.keys().decode(row().key());
    }

    @Override
    @SuppressWarnings("unchecked")
    public V value() {
        return (V) row().value(table.values());
    }

    private RowSource row() {
        if (here == null || here.key() == null) {
            throw new NoSuchElementException("the cursor is not at a row of " + table.name());
        }
        return here;
    }

    @Override
    public void seek(K key) {
        if (here != null) {
            floor = KeyRange.successor(here.key());
            here = null;
        }
        floor = KeyRange.max(floor, table.keys().encode(key));
        moved = true;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            ended = true;
            here = null;
            sources.forEach(RowSource::close);
            afterClose.run();
        }
    }
}
