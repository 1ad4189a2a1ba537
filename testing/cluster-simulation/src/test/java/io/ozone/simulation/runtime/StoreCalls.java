package io.ozone.simulation.runtime;

import io.ozone.kv.Schema;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * RocksDB is real. Its flushes take virtual time, and fail with their disk.
 *
 * <p>The daemons use no write-ahead log, so a crash loses all writes since the last flush. Writing table files for each
 * flush would take a quarter of a run. So here RocksDB collects a write-ahead log in memory, a flush only writes that
 * log, and a crash drops what is not written.
 */
public final class StoreCalls {
    /** After a failed flush, RocksDB refuses writes: until the disk has space, and after other errors for good. */
    record Stopped(RocksDB database, SimulatedDisk disk, boolean forSpace, String error) {}

    private StoreCalls() {}

    @Replaces(Store.class)
    public static Store open(Path directory, Schema schema, StoreOptions options) {
        Store store = Store.open(directory, schema, options);
        SimulatedProcess.current().stores.put(directory, store);
        return store;
    }

    /** The daemons tune RocksDB for billions of rows. With a few rows, these options would only cost time. */
    @Replaces(RocksDB.class)
    public static RocksDB open(
            DBOptions options, String path, List<ColumnFamilyDescriptor> tables, List<ColumnFamilyHandle> handles)
            throws RocksDBException {
        options.setManualWalFlush(true)
                .setAllowFAllocate(false)
                .setMaxFileOpeningThreads(1)
                .setSkipStatsUpdateOnDbOpen(true)
                .setMaxLogFileSize(0)
                .setInfoLogLevel(InfoLogLevel.HEADER_LEVEL);
        tables.get(0)
                .getOptions()
                .setMemtablePrefixBloomSizeRatio(0)
                .setArenaBlockSize(8 << 10)
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setLevel0FileNumCompactionTrigger(8)
                .setTableFormatConfig(new BlockBasedTableConfig().setNoBlockCache(true));
        return RocksDB.open(options, path, tables, handles);
    }

    @Replaces(RocksDB.class)
    public static RocksDB openReadOnly(
            DBOptions options, String path, List<ColumnFamilyDescriptor> tables, List<ColumnFamilyHandle> handles)
            throws RocksDBException {
        return RocksDB.openReadOnly(options.setMaxFileOpeningThreads(1), path, tables, handles);
    }

    @Replaces
    public static WriteOptions setDisableWAL(WriteOptions options, boolean disable) {
        return options;
    }

    /** Gets each result of {@code RocksOpening.open}. */
    public static void opened(Object rocks) {
        SimulatedProcess.current().atDeath(() -> {
            try {
                Method closeAll = rocks.getClass().getDeclaredMethod("close");
                closeAll.setAccessible(true);
                closeAll.invoke(rocks);
                // The process may have died in the middle of its own close.
                close((RocksDB) Fields.read(rocks, "database"));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** RocksDB writes the rest of its log when it closes, which the daemons must not count on. */
    @Replaces
    public static void close(RocksDB database) {
        if (!database.isOwningHandle()) {
            return;
        }
        Map<File, Long> flushed = new TreeMap<>();
        File[] logs = new File(database.getName()).listFiles((any, name) -> name.endsWith(".log"));
        for (File log : logs == null ? new File[0] : logs) {
            flushed.put(log, log.length());
        }
        database.close();
        flushed.forEach((log, length) -> {
            if (log.length() > length) {
                try (RandomAccessFile file = new RandomAccessFile(log, "rw")) {
                    file.setLength(length);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    @Replaces
    public static void flush(RocksDB database, FlushOptions options, List<ColumnFamilyHandle> tables)
            throws RocksDBException {
        SimulatedProcess process = SimulatedProcess.current();
        SimulatedDisk disk = process.machine.diskOf(Path.of(database.getName()));
        disk.awaitSync();
        requireResumed(database);
        boolean forSpace = false;
        try {
            disk.mayFail();
            forSpace = true;
            disk.requireSpace();
        } catch (IOException e) {
            process.stoppedStores.add(new Stopped(database, disk, forSpace, e.getMessage()));
            requireResumed(database);
        }
        database.flushWal(false);
    }

    @Replaces
    public static void write(RocksDB database, WriteOptions options, WriteBatch batch) throws RocksDBException {
        requireResumed(database);
        database.write(options, batch);
    }

    private static void requireResumed(RocksDB database) throws RocksDBException {
        List<Stopped> stopped = SimulatedProcess.current().stoppedStores;
        stopped.removeIf(store -> store.forSpace && !store.disk.isFull());
        for (Stopped store : stopped) {
            if (store.database == database) {
                throw new RocksDBException(store.error, new Status(Status.Code.IOError, Status.SubCode.None, null));
            }
        }
    }

    /** Compacts first. Otherwise RocksDB's background threads would decide how many files a follower gets. */
    @Replaces(Checkpoint.class)
    public static Checkpoint create(RocksDB database) throws RocksDBException {
        FileCalls.requireAlive();
        // Without force, files that don't overlap are only moved.
        try (CompactRangeOptions all =
                new CompactRangeOptions().setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
            for (Object table : (List<?>) Fields.read(database, "ownedColumnFamilyHandles")) {
                database.compactRange((ColumnFamilyHandle) table, null, null, all);
            }
        }
        return Checkpoint.create(database);
    }
}
