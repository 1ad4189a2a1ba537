package io.ozone.simulation.runtime;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A real directory, with the faults of a disk. It records how to undo each write until the file is synced, so that a
 * power cut can drop or tear the write. Changes of directories are durable at once.
 */
public final class SimulatedDisk {
    private static final int SECTOR_BYTES = 512;
    private static final long USAGE_AGE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Path root;
    private final long capacity;
    private final SplittableRandom random = Scheduler.get().random;
    /** By inode, so that a file may be renamed. */
    private final Map<Object, Unsynced> unsynced = new LinkedHashMap<>();

    private double errorShare;
    private boolean full;
    private long slowestSyncNanos = TimeUnit.MILLISECONDS.toNanos(5);
    private long otherBytes;
    private long usedBytes;
    private long countedNanos = -USAGE_AGE_NANOS;

    private record Write(long position, int length, ByteBuffer before, long sizeBefore) {}

    private record Unsynced(FileChannel file, List<Write> writes) {}

    SimulatedDisk(Path root, long capacity) {
        this.root = root;
        this.capacity = capacity;
    }

    public Path root() {
        return root;
    }

    /** The share of reads, writes and syncs that fail with EIO. */
    public void setErrorShare(double share) {
        errorShare = share;
    }

    public void setFull(boolean value) {
        full = value;
    }

    boolean isFull() {
        return full;
    }

    public void setSlowestSync(long millis) {
        slowestSyncNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Space that other programs use. */
    public void setOtherBytes(long bytes) {
        otherBytes = bytes;
    }

    long capacity() {
        return capacity;
    }

    /** Counts only data files, because the sizes of RocksDB's files depend on its background threads. */
    long usableBytes() {
        if (Scheduler.get().now() - countedNanos >= USAGE_AGE_NANOS) {
            countedNanos = Scheduler.get().now();
            usedBytes = dataBytes(root.toFile());
        }
        return full ? 0 : Math.max(0, capacity - otherBytes - usedBytes);
    }

    private static long dataBytes(File directory) {
        // A container's directory needs no listing.
        String id = directory.getName();
        long bytes = Character.isDigit(id.charAt(0)) ? new File(directory, id + ".data").length() : 0;
        if (bytes > 0) {
            return bytes;
        }
        File[] files = directory.listFiles();
        for (File file : files == null ? new File[0] : files) {
            String name = file.getName();
            bytes += name.endsWith(".data") ? file.length() : name.contains(".") ? 0 : dataBytes(file);
        }
        return bytes;
    }

    void mayFail() throws IOException {
        if (errorShare > 0 && random.nextDouble() < errorShare) {
            throw new IOException("Input/output error");
        }
    }

    void requireSpace() throws IOException {
        if (full) {
            throw new IOException("No space left on device");
        }
    }

    void awaitSync() {
        SimulatedThread self = Scheduler.current();
        self.delay(random.nextLong(slowestSyncNanos / 20, slowestSyncNanos));
        self.process.machine.beforeSync();
    }

    /** @param file open for reading */
    void beforeWrite(Object inode, Path path, FileChannel file, long position, int length) throws IOException {
        long size = file.size();
        if (position + length > size) {
            requireSpace();
        }
        Unsynced known = unsynced.get(inode);
        if (known == null) {
            try {
                known = new Unsynced(
                        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE), new ArrayList<>());
            } catch (NoSuchFileException e) {
                return; // renamed or deleted while open; such writes are durable at once
            }
            unsynced.put(inode, known);
        }
        ByteBuffer before = ByteBuffer.allocate((int) Math.max(0, Math.min(length, size - position)));
        known.file.read(before, position);
        known.writes.add(new Write(position, length, before.flip(), size));
    }

    /** The file's unsynced writes so far. A sync covers those that were made before it began. */
    List<?> unsyncedWrites(Object inode) {
        Unsynced known = unsynced.get(inode);
        return known == null ? List.of() : List.copyOf(known.writes);
    }

    void synced(Object inode, List<?> covered) throws IOException {
        Unsynced known = unsynced.get(inode);
        if (known == null || covered.isEmpty()) {
            return;
        }
        Object last = covered.get(covered.size() - 1);
        for (int i = known.writes.size() - 1; i >= 0; i--) {
            if (known.writes.get(i) == last) {
                known.writes.subList(0, i + 1).clear();
                break;
            }
        }
        if (known.writes.isEmpty()) {
            unsynced.remove(inode).file.close();
        }
    }

    void keepUnsynced() {
        settle(false);
    }

    void loseUnsynced() {
        settle(true);
    }

    private void settle(boolean lose) {
        for (Unsynced one : unsynced.values()) {
            try (FileChannel file = one.file) {
                if (lose) {
                    undo(file, one.writes);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        unsynced.clear();
    }

    /** A file loses all unsynced writes, the later ones, or single sectors of them. */
    private void undo(FileChannel file, List<Write> writes) throws IOException {
        int way = random.nextInt(3);
        int kept = way == 1 ? random.nextInt(writes.size() + 1) : 0;
        for (int i = writes.size() - 1; i >= kept; i--) {
            Write write = writes.get(i);
            ByteBuffer old = ByteBuffer.allocate(write.length).put(write.before).clear();
            for (int from = 0; from < write.length; ) {
                int count = (int) Math.min(write.length - from, SECTOR_BYTES - (write.position + from) % SECTOR_BYTES);
                if ((way != 2 || random.nextBoolean()) && write.position + from < file.size()) {
                    file.write(old.slice(from, count), write.position + from);
                }
                from += count;
            }
            if (way != 2) {
                file.truncate(write.sizeBefore);
            }
        }
    }
}
