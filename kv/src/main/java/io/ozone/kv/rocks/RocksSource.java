package io.ozone.kv.rocks;

import io.ozone.kv.Codec;
import java.util.List;
import org.rocksdb.RocksIterator;

/**
 * Reads RocksDB's rows in a range. The upper bound is set in RocksDB, so that it does not scan tombstones after the
 * range. Stretches with mostly tombstones are reported for a {@link TombstoneCompaction}.
 */
public final class RocksSource implements RowSource {
    /** A stretch of at most {@link #STRETCH_ROWS} live rows is worth a compaction with this many tombstones. */
    private static final int DENSE_TOMBSTONES = 2_000;

    private static final int STRETCH_ROWS = 1_000;

    private final Rocks rocks;
    private final Family family;
    private final byte[] upper;
    private final RocksIterator iterator;
    private final List<AutoCloseable> natives;
    private byte[] key;
    private byte[] stretchStart;
    private int stretchRows;
    private long stretchTombstones;

    /** @param natives native objects to close with the iterator, in this order; the iterator is the first */
    RocksSource(Rocks rocks, Family family, byte[] upper, RocksIterator iterator, List<AutoCloseable> natives) {
        this.rocks = rocks;
        this.family = family;
        this.upper = upper;
        this.iterator = iterator;
        this.natives = natives;
    }

    @Override
    public void seek(byte[] target) {
        beginStretch(target);
        move(target);
    }

    @Override
    public void next() {
        move(null);
    }

    /** @param target null = the next row */
    private void move(byte[] target) {
        int slot = rocks.enter();
        try {
            long skipped = rocks.skippedTombstones();
            if (target == null) {
                iterator.next();
            } else {
                iterator.seek(target);
            }
            stretchTombstones += rocks.skippedTombstones() - skipped;
            readKey();
        } finally {
            rocks.leave(slot);
        }
        if (stretchTombstones >= DENSE_TOMBSTONES) {
            rocks.foundTombstones(family, stretchStart, key == null ? upper : key);
            beginStretch(key);
        } else if (++stretchRows == STRETCH_ROWS) {
            beginStretch(key);
        }
    }

    private void beginStretch(byte[] start) {
        stretchStart = start;
        stretchRows = 0;
        stretchTombstones = 0;
    }

    private void readKey() {
        if (iterator.isValid()) {
            key = iterator.key();
        } else {
            key = null;
            rocks.check(iterator);
        }
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public boolean deleted() {
        return false;
    }

    @Override
    public Object value(Codec<?> codec) {
        int slot = rocks.enter();
        byte[] bytes;
        try {
            bytes = iterator.value();
        } finally {
            rocks.leave(slot);
        }
        return codec.decode(bytes);
    }

    @Override
    public void close() {
        key = null;
        rocks.release(this);
    }

    void closeNatives() {
        Rocks.closeAll(natives);
    }
}
