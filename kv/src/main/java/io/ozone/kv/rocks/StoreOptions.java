package io.ozone.kv.rocks;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Options of RocksDB.
 *
 * @param writeBufferBytes memory for unflushed rows of one table; when it is full, RocksDB flushes the store in the
 *     background
 * @param blockCacheBytes cache for blocks, indexes and filters; the stores of a process that ask for the same size
 *     share one cache
 * @param maxOpenFiles table files kept open; -1 = all
 * @param disks number of disks on which the process has stores; it gets as many threads for flushes and for compactions
 * @param compactions most compactions of this store at a time; RocksDB runs more than one only when they fall behind
 */
public record StoreOptions(long writeBufferBytes, long blockCacheBytes, int maxOpenFiles, int disks, int compactions) {
    private static final StoreOptions DEFAULTS = forThisMachine(64);
    private static final StoreOptions LARGE =
            forThisMachine(8).withCompactionsFor(Runtime.getRuntime().availableProcessors());

    public static StoreOptions defaults() {
        return DEFAULTS;
    }

    /** For the one large store of a process. A read of a file that is not open must first load its index again. */
    public static StoreOptions forLargeStore() {
        return LARGE;
    }

    private static StoreOptions forThisMachine(int descriptorShares) {
        Object system = ManagementFactory.getOperatingSystemMXBean();
        // The JVM reports the limit of its cgroup as the total memory.
        return forMachine(
                system instanceof OperatingSystemMXBean known ? known.getTotalMemorySize() : 0,
                system instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : 0,
                descriptorShares);
    }

    /** The shares leave room for one daemon of each kind on the machine, and for dozens of stores in a datanode. */
    static StoreOptions forMachine(long memoryBytes, long fileDescriptors, int descriptorShares) {
        int files = (int) Math.max(1024, Math.min(65_536, fileDescriptors / descriptorShares));
        return new StoreOptions(16L << 20, Math.max(128L << 20, memoryBytes / 16), files, 1, 1);
    }

    /** @param bytes 0 = no change */
    public StoreOptions withBlockCacheBytes(long bytes) {
        return bytes == 0 ? this : new StoreOptions(writeBufferBytes, bytes, maxOpenFiles, disks, compactions);
    }

    /** @param files 0 = no change */
    public StoreOptions withMaxOpenFiles(int files) {
        return files == 0 ? this : new StoreOptions(writeBufferBytes, blockCacheBytes, files, disks, compactions);
    }

    public StoreOptions withDisks(int count) {
        return new StoreOptions(writeBufferBytes, blockCacheBytes, maxOpenFiles, count, compactions);
    }

    /** At least two, or new files would wait behind a long compaction of old files until RocksDB stops the writes. */
    StoreOptions withCompactionsFor(int cores) {
        int count = Math.max(2, Math.min(6, cores / 2));
        return new StoreOptions(writeBufferBytes, blockCacheBytes, maxOpenFiles, disks, count);
    }
}
