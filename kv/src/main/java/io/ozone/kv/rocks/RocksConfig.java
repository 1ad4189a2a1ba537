package io.ozone.kv.rocks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionPriority;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;

/**
 * RocksDB's options, chosen for a billion rows in little memory. Indexes and filters are partitioned and kept in the
 * block cache, so memory does not grow with the data. Level sizes are dynamic, which keeps space amplification near
 * 1.1. The background threads belong to RocksDB's default environment, which all stores of a process share.
 */
final class RocksConfig {
    static final long TABLE_FILE_BYTES = 64L << 20;

    /** By size. A cache lives as long as the process. */
    private static final Map<Long, Cache> CACHES = new ConcurrentHashMap<>();

    private static final int AUTOMATIC_SHARDS = -1;
    private static final double HIGH_PRIORITY_SHARE = 0.8;
    private static final long LOG_FILE_BYTES = 10L << 20;
    /** Each checkpoint copies the manifest, which grows with each flush. By default it is rewritten at a gigabyte. */
    private static final long MANIFEST_BYTES = 8L << 20;

    /** A newer RocksDB has a newer default, which a daemon that is rolled back could not read. */
    private static final int TABLE_FORMAT = 7;

    /** Native objects that are closed after the store, in this order. */
    final List<AutoCloseable> natives = new ArrayList<>();

    final DBOptions database = new DBOptions();
    final ColumnFamilyOptions family = new ColumnFamilyOptions();

    static {
        RocksLibrary.load();
    }

    /** @param concurrentWriters false makes the single writer cheaper */
    RocksConfig(StoreOptions options, boolean concurrentWriters) {
        natives.add(database);
        natives.add(family);
        configureDatabase(options, concurrentWriters);
        configureFamily(options);
        // Otherwise the flushes of all disks would wait for the slowest disk.
        Env.getDefault()
                .incBackgroundThreadsIfNeeded(options.disks(), Priority.HIGH)
                .incBackgroundThreadsIfNeeded(options.disks(), Priority.LOW);
    }

    /** RocksJava's default share is 0, with which random reads of rows evict the filters and indexes. */
    private static Cache newCache(long bytes) {
        return new LRUCache(bytes, AUTOMATIC_SHARDS, false, HIGH_PRIORITY_SHARE);
    }

    private void configureDatabase(StoreOptions options, boolean concurrentWriters) {
        database.setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setAtomicFlush(true)
                .setAvoidFlushDuringShutdown(true)
                .setAllowConcurrentMemtableWrite(concurrentWriters)
                .setDbWriteBufferSize(4 * options.writeBufferBytes())
                .setMaxBackgroundJobs(1 + options.compactions())
                .setMaxManifestFileSize(MANIFEST_BYTES)
                .setMaxOpenFiles(options.maxOpenFiles())
                .setBytesPerSync(1L << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_FILE_BYTES)
                .setKeepLogFileNum(3)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        if (options.maxOpenFiles() >= 0) {
            // With a limit, RocksDB opens at most 16 files at the start, but would begin 15 threads for each table.
            database.setMaxFileOpeningThreads(1);
        }
    }

    private void configureFamily(StoreOptions options) {
        BloomFilter filter = new BloomFilter(10, false);
        natives.add(filter);
        BlockBasedTableConfig tables = new BlockBasedTableConfig()
                .setBlockCache(CACHES.computeIfAbsent(options.blockCacheBytes(), RocksConfig::newCache))
                .setFormatVersion(TABLE_FORMAT)
                .setBlockSize(16L << 10)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setPinTopLevelIndexAndFilter(true);
        // Most lookups of a write are for rows that are not there. A filter spares them the search of the write buffer.
        family.setMemtablePrefixBloomSizeRatio(0.01).setMemtableWholeKeyFiltering(true);
        family.setTableFormatConfig(tables)
                .setWriteBufferSize(options.writeBufferBytes())
                .setMaxWriteBufferNumber(4)
                .setArenaBlockSize(Math.max(64L << 10, options.writeBufferBytes() / 64))
                .setLevelCompactionDynamicLevelBytes(true)
                .setTargetFileSizeBase(TABLE_FILE_BYTES)
                .setMaxBytesForLevelBase(256L << 20)
                .setCompactionPriority(CompactionPriority.MinOverlappingRatio)
                .setCompressionType(CompressionType.LZ4_COMPRESSION);
    }
}
