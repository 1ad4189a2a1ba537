package io.ozone.kv.rocks;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.kv.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * One open RocksDB. Only this class calls native code, so only this class can crash the process. Two rules prevent
 * that. Every call passes the {@link Gate}; {@link #close} shuts it first, and then frees open cursors and snapshots,
 * column families, and the database, in that order. And any later use of a cursor or snapshot fails with NOT_READY.
 *
 * <p>RocksDB's write-ahead log is off, because the Raft log serves as one. All column families are flushed together
 * (atomic flush), so the disk always holds the state as of one batch. Closing does not flush; callers that need it
 * call {@link #flush}.
 */
public final class Rocks {
    private static final ThreadLocal<PerfContext> COUNTERS = new ThreadLocal<>();

    private final Path directory;
    private final RocksDB database;
    private final Map<String, Family> families;
    private final List<AutoCloseable> natives;
    private final Gate gate = new Gate();
    private final Set<RocksSource> sources = ConcurrentHashMap.newKeySet();
    private final Set<Pin> pins = ConcurrentHashMap.newKeySet();
    private final ReadOptions latest = new ReadOptions();
    private final ReadOptions flushed = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER);
    private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
    private final boolean hasWriteAheadLog = !writing.disableWAL();

    /** Without force, a file of tombstones that overlaps no other file is only moved to the last level. */
    private final CompactRangeOptions compacting = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);

    private final TombstoneCompaction tombstones = new TombstoneCompaction(this);
    private final boolean readOnly;
    private volatile boolean closing;

    Rocks(
            Path directory,
            RocksDB database,
            Map<String, Family> families,
            List<AutoCloseable> natives,
            boolean readOnly) {
        this.readOnly = readOnly;
        // A compaction sees a later cancellation only if the flag exists when it begins.
        compacting.setCanceled(false);
        this.directory = directory;
        this.database = database;
        this.families = families;
        this.natives = natives;
    }

    public Path directory() {
        return directory;
    }

    public Map<String, Family> families() {
        return families;
    }

    public Family family(Table<?, ?> table) {
        Family family = families.get(table.name());
        if (family == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure("the store in %s has no table %s", directory, table.name());
        }
        return family;
    }

    /** @param pin null = latest */
    public byte[] get(Family family, byte[] key, Pin pin) {
        return read(family, key, pin == null ? latest : pin.options());
    }

    /** Finds nothing with a write-ahead log, as in simulations: RocksDB then takes unflushed rows for persisted. */
    byte[] getFlushed(Family family, byte[] key) {
        return hasWriteAheadLog ? null : read(family, key, flushed);
    }

    private byte[] read(Family family, byte[] key, ReadOptions options) {
        int slot = enter();
        try {
            return database.get(family.handle(), options, key);
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "reading table " + family.name(), e);
        } finally {
            leave(slot);
        }
    }

    /** @param pin null = as of now */
    public RocksSource scan(Family family, KeyRange range, Pin pin) {
        int slot = enter();
        try {
            ReadOptions options = pin == null ? new ReadOptions() : new ReadOptions(pin.options());
            List<AutoCloseable> held = new ArrayList<>(3);
            Slice bound = null;
            if (range.upper() != null) {
                bound = new Slice(range.upper());
                options.setIterateUpperBound(bound);
            }
            RocksIterator iterator = database.newIterator(family.handle(), options);
            held.add(iterator);
            held.add(options);
            if (bound != null) {
                held.add(bound);
            }
            RocksSource source = new RocksSource(this, family, range.upper(), iterator, held);
            sources.add(source);
            return source;
        } finally {
            leave(slot);
        }
    }

    void release(RocksSource source) {
        int slot = gate.enter();
        if (slot < 0) {
            return;
        }
        try {
            if (sources.remove(source)) {
                source.closeNatives();
            }
        } finally {
            leave(slot);
        }
    }

    public Pin pin() {
        int slot = enter();
        try {
            org.rocksdb.Snapshot snapshot = database.getSnapshot();
            Pin pin = new Pin(snapshot, new ReadOptions().setSnapshot(snapshot));
            pins.add(pin);
            return pin;
        } finally {
            leave(slot);
        }
    }

    /** Later reads with this pin add no blocks to the cache. */
    public void stopCaching(Pin pin) {
        int slot = enter();
        try {
            if (pins.contains(pin)) {
                pin.options().setFillCache(false);
            }
        } finally {
            leave(slot);
        }
    }

    /** A view of the open snapshots. */
    Set<Pin> pins() {
        return Collections.unmodifiableSet(pins);
    }

    public void release(Pin pin) {
        int slot = gate.enter();
        if (slot < 0) {
            return;
        }
        try {
            if (pins.remove(pin)) {
                free(pin);
            }
        } finally {
            leave(slot);
        }
    }

    private void free(Pin pin) {
        pin.options().close();
        database.releaseSnapshot(pin.snapshot());
        pin.snapshot().close();
    }

    public void write(Batch batch) throws RocksDBException {
        int slot = enter();
        try (WriteBatch copy = new WriteBatch(batch.serialized())) {
            database.write(writing, copy);
        } finally {
            leave(slot);
        }
    }

    /**
     * Brings everything written before the call to stable storage.
     *
     * <p>RocksDB 11.8 mixes up the tables for which an atomic flush waits. While an earlier flush is running, the call
     * can therefore return when that earlier flush is done. Each call outlasts at least the oldest running flush, so
     * one more call for each remaining write buffer is enough, however many rows arrive meanwhile.
     */
    public void flush() throws RocksDBException {
        int slot = enter();
        try (FlushOptions options = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            database.flush(options, handles());
            for (long left = buffersInFlush(); left > 0; left = Math.min(left - 1, buffersInFlush())) {
                database.flush(options, handles());
            }
        } catch (RocksDBException e) {
            if (closing) {
                throw closed();
            }
            throw e;
        } finally {
            leave(slot);
        }
    }

    private long buffersInFlush() throws RocksDBException {
        return database.getAggregatedLongProperty("rocksdb.num-immutable-mem-table");
    }

    private List<ColumnFamilyHandle> handles() {
        return families.values().stream().map(Family::handle).toList();
    }

    public void checkpoint(Path target) {
        if (!readOnly) {
            try {
                flush();
            } catch (RocksDBException e) {
                throw RocksErrors.of(directory, "making a checkpoint at " + target, e);
            }
        }
        copyFlushed(target);
    }

    /**
     * Makes a checkpoint with all tables as of one batch. It may lack batches after the last {@link #flush}, because
     * RocksDB's own flush may return too early.
     */
    public void copyFlushed(Path target) {
        int slot = enter();
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            if (Files.exists(target)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("the target %s of a checkpoint must not exist", target);
            }
            PrivateDirectories.createMissing(target.toAbsolutePath().getParent());
            checkpoint.createCheckpoint(target.toString());
            PrivateDirectories.tighten(target);
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "making a checkpoint at " + target, e);
        } catch (IOException e) {
            throw new OzoneException(ErrorCode.IO_ERROR, "cannot make a checkpoint at " + target + ": " + e, e);
        } finally {
            leave(slot);
        }
    }

    /** How many deleted rows the calling thread's scans have passed. Always 0 on a virtual thread. */
    long skippedTombstones() {
        return Thread.currentThread().isVirtual() ? 0 : counters().getInternalDeleteSkippedCount();
    }

    /**
     * RocksDB's counters of the calling thread, for all stores. They live as long as the native thread, so the caller
     * must not be a virtual thread. It must be inside the gate.
     */
    PerfContext counters() {
        PerfContext counters = COUNTERS.get();
        if (counters == null) {
            database.setPerfLevel(PerfLevel.ENABLE_COUNT);
            counters = database.getPerfContext();
            COUNTERS.set(counters);
        }
        return counters;
    }

    /** Called by a scan that has found mostly deleted rows in a range. */
    void foundTombstones(Family family, byte[] first, byte[] last) {
        if (!readOnly) {
            tombstones.request(family, first, last);
        }
    }

    /** Compacts the files of a range, which removes its deleted rows. May take long. A null key is no bound. */
    public void compact(Family family, byte[] first, byte[] last) {
        int slot = enter();
        try {
            database.compactRange(family.handle(), first, last, compacting);
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "compacting table " + family.name(), e);
        } finally {
            leave(slot);
        }
    }

    /** An estimate of the bytes that the table's files have between two keys. */
    long bytesBetween(Family family, byte[] from, byte[] to) {
        int slot = enter();
        try (Slice start = new Slice(from);
                Slice limit = new Slice(to)) {
            return database.getApproximateSizes(
                            family.handle(), List.of(new Range(start, limit)), SizeApproximationFlag.INCLUDE_FILES)[0];
        } finally {
            leave(slot);
        }
    }

    /** Sum of a numeric property of RocksDB over all tables. */
    public long property(String name) {
        int slot = enter();
        try {
            return database.getAggregatedLongProperty(name);
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "reading property " + name, e);
        } finally {
            leave(slot);
        }
    }

    public long property(Family family, String name) {
        int slot = enter();
        try {
            return database.getLongProperty(family.handle(), name);
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "reading property " + name, e);
        } finally {
            leave(slot);
        }
    }

    public boolean isOpen() {
        return gate.isOpen();
    }

    boolean isClosing() {
        return closing;
    }

    public void requireOpen() {
        if (!gate.isOpen()) {
            throw closed();
        }
    }

    int enter() {
        int slot = gate.enter();
        if (slot < 0) {
            throw closed();
        }
        return slot;
    }

    private OzoneException closed() {
        return ErrorCode.NOT_READY.failure("the store in %s is closed", directory);
    }

    void leave(int slot) {
        gate.leave(slot);
    }

    /**
     * Checks an iterator that has ended: it reports an error only in its status. The caller must be inside the gate.
     */
    void check(RocksIterator iterator) {
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "scanning", e);
        }
    }

    /** Frees all native memory. Unflushed rows are lost. Closing again does nothing. */
    public void close() {
        cancelCompactions();
        if (!gate.shut()) {
            return;
        }
        sources.forEach(RocksSource::closeNatives);
        pins.forEach(this::free);
        database.cancelAllBackgroundWork(true);
        families.values().forEach(family -> family.handle().close());
        database.close();
        latest.close();
        flushed.close();
        writing.close();
        compacting.close();
        closeAll(natives);
    }

    /** A compaction is a call inside the gate, which would wait for it. */
    private void cancelCompactions() {
        closing = true;
        int slot = gate.enter();
        if (slot >= 0) {
            compacting.setCanceled(true);
            if (tombstones.isRunning()) {
                // It may be waiting for one of RocksDB's own compactions.
                database.cancelAllBackgroundWork(false);
            }
            leave(slot);
        }
    }

    static void closeAll(List<AutoCloseable> natives) {
        for (AutoCloseable each : natives) {
            try {
                each.close();
            } catch (Exception e) {
                throw new IllegalStateException("native memory cannot be freed", e);
            }
        }
    }
}
