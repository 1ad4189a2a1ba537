package io.ozone.kv.buffer;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Applied;
import io.ozone.kv.AppliedStore;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Schema;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.kv.rocks.Batch;
import io.ozone.kv.rocks.Family;
import io.ozone.kv.rocks.KeyRange;
import io.ozone.kv.rocks.MergeCursor;
import io.ozone.kv.rocks.Pin;
import io.ozone.kv.rocks.Rocks;
import io.ozone.kv.rocks.RocksOpening;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;

/**
 * The state of a Raft group: tables in RocksDB behind a double buffer. The Raft log is the write-ahead log.
 *
 * <p><b>Path of an entry's rows.</b> A {@link Tx} collects them while the command runs, and is discarded when the
 * command fails. {@link #commit} adds them to the current buffer. From then on readers see them, and the client can
 * get its reply, because the log holds the entry. The flusher thread writes the buffer to RocksDB's memtables as one
 * batch, with the position in the log. The memtable flusher brings the memtables to stable storage, all tables as of
 * the same batch. After a crash, the log replays the entries after {@link #durable}.
 *
 * <p><b>Threads.</b> One writer; any number of readers, without locks (see {@link DoubleBuffer}); one flusher and one
 * memtable flusher. In write-through mode the writer writes each commit to RocksDB itself, and there is no flusher.
 *
 * <p><b>Limits and failures.</b> {@link #commit} waits while both buffers are full. When rows can't be written (full
 * disk, damaged file, a bug in a codec), the store keeps them in memory, still serves reads, and rejects everything
 * else with that first failure.
 */
public final class ReplicatedStore implements AppliedStore, AutoCloseable {
    private final ReplicatedStoreOptions options;
    private final Rocks rocks;
    private final DecodedRows stored;
    private final Family[] families;
    private final AppliedRocks disk;
    private final Failure failure;
    private final DoubleBuffer buffer;
    private final MemtableFlusher memtableFlusher;
    private final List<Thread> threads = new ArrayList<>();
    private final Reader latest = new LatestReader();
    private final LongSupplier appliedIndex = () -> applied().index();
    private boolean closed;

    private ReplicatedStore(Rocks rocks, Schema schema, ReplicatedStoreOptions options) {
        this.options = options;
        this.rocks = rocks;
        this.stored = new DecodedRows(rocks);
        this.families = rocks.families().values().toArray(Family[]::new);
        this.disk = new AppliedRocks(rocks, options.steps());
        this.failure = new Failure(rocks.directory(), options.failureListener());
        this.buffer = new DoubleBuffer(families.length, options, disk.written(), failure);
        this.memtableFlusher = new MemtableFlusher(disk, failure, options, buffer::wake);
        threads.add(new Thread(memtableFlusher, "store-memtable-flusher-" + schema.name()));
        if (options.buffered()) {
            Flusher flusher = new Flusher(buffer, disk, rocks, failure, options.steps(), memtableFlusher::flushIfLarge);
            threads.add(new Thread(flusher, "store-flusher-" + schema.name()));
        }
        threads.forEach(thread -> thread.setDaemon(true));
    }

    /**
     * Opens a store, or creates it when the directory is empty.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when another process or store has the directory
     *     open; CORRUPT when files are damaged or missing
     */
    public static ReplicatedStore open(Path directory, Schema schema, ReplicatedStoreOptions options) {
        List<Table<?, ?>> tables = new ArrayList<>(schema.tables());
        if (tables.stream().noneMatch(table -> table.name().equals(AppliedRocks.POSITION.name()))) {
            tables.add(AppliedRocks.POSITION);
        }
        Rocks rocks = RocksOpening.open(directory, tables, options.store(), false);
        try {
            ReplicatedStore store = new ReplicatedStore(rocks, schema, options);
            store.threads.forEach(Thread::start);
            return store;
        } catch (RuntimeException e) {
            rocks.close();
            throw e;
        }
    }

    @Override
    public Applied applied() {
        return options.buffered() ? buffer.applied() : disk.written();
    }

    /** The last entry whose effects are on stable storage. After a crash the log is replayed from the next one. */
    public Applied durable() {
        return disk.durable();
    }

    @Override
    public Tx begin() {
        return new PendingTx(this, families);
    }

    /**
     * Waits while both buffers are full.
     *
     * @throws io.ozone.common.error.OzoneException when earlier rows could not be written; the store then accepts no
     *     more commits
     */
    @Override
    public void commit(Tx tx, Applied at) {
        PendingTx pending = (PendingTx) tx;
        if (!pending.isOf(this)) {
            throw ErrorCode.INTERNAL_ERROR.failure("the transaction is committed already, or of another store");
        }
        put(pending, at);
    }

    @Override
    public void advance(Applied at) {
        put(null, at);
    }

    private void put(PendingTx tx, Applied at) {
        if (at.index() <= applied().index()) {
            throw ErrorCode.INTERNAL_ERROR.failure("entry %s comes after %s", at, applied());
        }
        if (tx != null) {
            tx.forEach((family, key, value) -> stored.writing(family, key, at.index()));
        }
        if (options.buffered()) {
            buffer.install(tx, at);
        } else {
            writeThrough(tx, at);
        }
    }

    private void writeThrough(PendingTx tx, Applied at) {
        failure.check();
        Batch batch = new Batch(rocks);
        if (tx != null) {
            tx.drainTo((family, key, value) -> Flusher.append(batch, family, key, value));
        }
        disk.addPosition(batch, at);
        try {
            disk.write(batch, at);
        } catch (RocksDBException e) {
            failure.remember("writing an applied entry", e);
            failure.check();
        }
        memtableFlusher.flushIfLarge();
    }

    @Override
    public Reader reader() {
        return latest;
    }

    @Override
    public Snapshot snapshot() {
        return openSnapshot();
    }

    BufferedSnapshot openSnapshot() {
        buffer.openSnapshot();
        boolean opened = false;
        try {
            BufferedSnapshot snapshot = options.buffered() ? pinBuffered() : pinWritten();
            opened = true;
            return snapshot;
        } finally {
            if (!opened) {
                buffer.closeSnapshot();
            }
        }
    }

    /**
     * The RocksDB snapshot must not be newer than the view, so this retries when the buffers have changed meanwhile.
     */
    @SuppressWarnings("ReferenceEquality")
    private BufferedSnapshot pinBuffered() {
        while (true) {
            View view = buffer.view();
            Applied applied = buffer.applied();
            Pin pin = rocks.pin();
            if (buffer.view() == view) {
                return new BufferedSnapshot(rocks, stored, view, applied, pin, buffer::closeSnapshot);
            }
            rocks.release(pin);
        }
    }

    private BufferedSnapshot pinWritten() {
        Pin pin = rocks.pin();
        return new BufferedSnapshot(rocks, stored, buffer.view(), disk.position(pin), pin, buffer::closeSnapshot);
    }

    /**
     * Brings everything applied before the call to stable storage.
     *
     * @return the durable position, at or after the one applied at the call
     */
    public Applied flush() {
        rocks.requireOpen();
        if (options.buffered()) {
            buffer.awaitRetired();
        }
        failure.check();
        try {
            return disk.flush();
        } catch (RocksDBException e) {
            failure.remember("flushing", e);
            buffer.wake();
            failure.check();
            throw new IllegalStateException("a failure was remembered but not found", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("interrupted while flushing the store in %s", rocks.directory());
        }
    }

    /**
     * Makes a copy that can be opened as a store, with hard links where the file system supports them. Commits
     * continue meanwhile.
     *
     * @param target must not exist
     * @return the position of the copy, at or after the one applied at the call
     */
    public Applied checkpoint(Path target) {
        flush();
        return disk.checkpoint(target, options.store());
    }

    /** A cheap estimate of a table's number of rows, without buffered ones. */
    public long estimateRows(Table<?, ?> table) {
        return rocks.property(family(table), "rocksdb.estimate-num-keys");
    }

    /** Whether the files are larger than the cache, so that reads may wait for the disk. */
    public boolean exceedsCache() {
        return rocks.property("rocksdb.live-sst-files-size") > options.store().blockCacheBytes();
    }

    /** Number of applied rows that are not in RocksDB yet, for metrics. */
    public long bufferedRows() {
        return buffer.bufferedRows();
    }

    /**
     * Flushes and closes the store. Open cursors and snapshots become invalid. After a write failure, the same as
     * {@link #abandon}.
     */
    @Override
    public void close() {
        if (failure.happened()) {
            abandon();
            return;
        }
        try {
            if (rocks.isOpen()) {
                flush();
            }
        } finally {
            end(false);
        }
    }

    /** Closes the store as if the process was killed: nothing more is written. */
    public void abandon() {
        end(true);
    }

    private synchronized void end(boolean abandon) {
        if (closed) {
            return;
        }
        closed = true;
        buffer.end(abandon);
        memtableFlusher.close();
        threads.forEach(thread -> awaitEnd(thread, abandon));
        rocks.close();
    }

    /** The failure listener may close the store on the thread that failed, which must not wait for itself. */
    private static void awaitEnd(Thread thread, boolean interrupt) {
        if (thread == Thread.currentThread()) {
            return;
        }
        if (interrupt) {
            thread.interrupt();
        }
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    Family family(Table<?, ?> table) {
        Family family = rocks.family(table);
        if (family.table() == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("table %s is not in the schema of this store", table.name());
        }
        return family;
    }

    @SuppressWarnings("unchecked")
    <K, V> Optional<V> latest(Family family, Table<K, V> table, byte[] key) {
        long index = applied().index();
        View view = buffer.view();
        Object value = view.current().published(family.number(), key, appliedIndex);
        if (value == null && view.flushing() != null) {
            value = view.flushing().published(family.number(), key, appliedIndex);
        }
        if (value != null) {
            return value == Cell.DELETED ? Optional.empty() : Optional.of((V) value);
        }
        return stored.get(family, table, key, null, index);
    }

    private final class LatestReader implements Reader {
        @Override
        public <K, V> Optional<V> get(Table<K, V> table, K key) {
            return latest(family(table), table, table.keys().encode(key));
        }

        @Override
        public <K, V> Cursor<K, V> scan(Table<K, V> table, K prefix, K startAfter) {
            Family family = family(table);
            KeyRange range = KeyRange.of(table.keys(), prefix, startAfter);
            BufferedSnapshot snapshot = openSnapshot();
            return new MergeCursor<>(table, range, snapshot.sources(family, range), snapshot::close);
        }
    }
}
