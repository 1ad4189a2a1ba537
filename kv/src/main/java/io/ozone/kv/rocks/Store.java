package io.ozone.kv.rocks;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Codec;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Tables in RocksDB without a buffer, for datanodes and tools. There is no write-ahead log: writes survive a crash of
 * the process or the machine only after {@link #flush}. Thread-safe.
 */
public final class Store implements Reader, AutoCloseable {
    private final Rocks rocks;
    private final boolean readOnly;
    private final SharedFlush flushes = new SharedFlush(this::flushRocks);

    private Store(Rocks rocks, boolean readOnly) {
        this.rocks = rocks;
        this.readOnly = readOnly;
    }

    /**
     * Opens a store, or creates it when the directory is empty.
     *
     * @throws OzoneException CONFIGURATION when another process or store has the directory
     *     open; CORRUPT when files are damaged or missing
     */
    public static Store open(Path directory, Schema schema, StoreOptions options) {
        return new Store(RocksOpening.open(directory, schema.tables(), options, true), false);
    }

    /**
     * Opens all tables of a copied store, or of one that a daemon has open. The latter shows the state of the
     * daemon's last flush.
     */
    public static Store openReadOnly(Path directory) {
        return new Store(RocksOpening.openReadOnly(directory), true);
    }

    @Override
    public <K, V> Optional<V> get(Table<K, V> table, K key) {
        byte[] value = rocks.get(rocks.family(table), table.keys().encode(key), null);
        return value == null ? Optional.empty() : Optional.of(table.values().decode(value));
    }

    /** The row as it is on stable storage, without the writes since the last successful flush. */
    public <K, V> Optional<V> getFlushed(Table<K, V> table, K key) {
        byte[] value = rocks.getFlushed(rocks.family(table), table.keys().encode(key));
        return value == null ? Optional.empty() : Optional.of(table.values().decode(value));
    }

    @Override
    public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
        return scan(table, KeyRange.of(table.keys(), prefix, startAfter));
    }

    /** The rows from one key up to, but without, another. Deleted rows behind the range cost nothing. */
    public <K, V> Cursor<K, V> scanRange(Table<K, V> table, K from, K to) {
        return scan(table, new KeyRange(table.keys().encode(from), table.keys().encode(to)));
    }

    private <K, V> Cursor<K, V> scan(Table<K, V> table, KeyRange range) {
        RowSource rows = rocks.scan(rocks.family(table), range, null);
        return new MergeCursor<>(table, range, List.of(rows), () -> {});
    }

    /** Names of all tables on disk, sorted. */
    public List<String> families() {
        return rocks.families().keySet().stream().sorted().toList();
    }

    /** A table on disk with undecoded keys and values, independent of any schema. */
    public static Table<byte[], byte[]> raw(String family) {
        return new Table<>(family, Codec.BYTES, Codec.BYTES);
    }

    public Batch batch() {
        return new Batch(rocks);
    }

    /** All writes of the batch become visible together. */
    public void write(Batch batch) {
        try {
            rocks.write(batch);
        } catch (RocksDBException e) {
            throw RocksErrors.of(rocks.directory(), "writing", e);
        }
        batch.written();
    }

    /**
     * Fails as a write would. RocksDB refuses all writes after one of its own flushes or compactions has failed: until
     * the disk has space again, or after other errors until the store is opened again.
     */
    public void requireWritable() {
        write(batch());
    }

    /** Whether an error says that stored bytes are wrong or unreadable, and not that a file could not be opened. */
    public static boolean showsDamage(OzoneException failure) {
        return failure.code() == ErrorCode.CORRUPT || RocksErrors.isFailedRead(failure);
    }

    @Override
    public String toString() {
        return "Store(" + rocks.directory() + ")";
    }

    /**
     * Brings everything written before the call to stable storage, all tables as of the same moment. Calls that come
     * together share the work.
     */
    public void flush() {
        flushes.run();
    }

    private void flushRocks() {
        try {
            rocks.flush();
        } catch (RocksDBException e) {
            throw RocksErrors.of(rocks.directory(), "flushing", e);
        }
    }

    /**
     * Makes a copy that can be opened as a store, with hard links where the file system supports them. {@code target}
     * must not exist.
     */
    public void checkpoint(Path target) {
        rocks.checkpoint(target);
    }

    /** Compacts a table's files, which frees the space of deleted rows. May take long. */
    public void compact(Table<?, ?> table) {
        rocks.compact(rocks.family(table), null, null);
    }

    /** Flushes and closes the store. Open cursors become invalid. Closing again does nothing. */
    @Override
    public void close() {
        try {
            if (rocks.isOpen() && !readOnly) {
                flush();
            }
        } finally {
            rocks.close();
        }
    }

    /** Closes the store as if the process was killed: nothing more is written. */
    public void abandon() {
        rocks.close();
    }
}
