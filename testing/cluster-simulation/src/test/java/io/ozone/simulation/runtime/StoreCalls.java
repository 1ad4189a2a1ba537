package io.ozone.simulation.runtime;

import io.ozone.kv.Schema;
import io.ozone.kv.Store;
import io.ozone.kv.StoreOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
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

/**
 * RocksDB is real. The daemons use it without a write-ahead log, so closing it without a flush loses what a crash
 * loses. Its flushes take virtual time, and fail with their disk.
 */
public final class StoreCalls {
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
        options.setAllowFAllocate(false)
                .setMaxFileOpeningThreads(1)
                .setSkipStatsUpdateOnDbOpen(true)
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

    /** Gets each result of {@code RocksOpening.open}. */
    public static void opened(Object rocks) {
        SimulatedProcess.current().atDeath(() -> {
            try {
                Method close = rocks.getClass().getDeclaredMethod("close");
                close.setAccessible(true);
                close.invoke(rocks);
                // The process may have died in the middle of its own close.
                ((RocksDB) Fields.read(rocks, "database")).close();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Replaces
    public static void flush(RocksDB database, FlushOptions options, List<ColumnFamilyHandle> tables)
            throws RocksDBException {
        SimulatedDisk disk = SimulatedProcess.current().machine.diskOf(Path.of(database.getName()));
        disk.awaitSync();
        try {
            disk.mayFail();
            disk.requireSpace();
        } catch (IOException e) {
            throw new RocksDBException(e.getMessage(), new Status(Status.Code.IOError, Status.SubCode.None, null));
        }
        database.flush(options, tables);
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
