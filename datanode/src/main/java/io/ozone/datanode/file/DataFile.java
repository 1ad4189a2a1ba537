package io.ozone.datanode.file;

import com.sun.nio.file.ExtendedOpenOption;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.server.DurableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data file of a container, opened on first use. {@link OpenFiles} closes the files opened longest ago when there
 * are too many; the next use opens them again. Thread-safe.
 */
public final class DataFile {
    private static final Logger LOG = LoggerFactory.getLogger(DataFile.class);
    /** The JDK copies heap buffers through a direct buffer of the same size, which each thread keeps. */
    private static final int SLICE_BYTES = 256 << 10;
    /** {@link #writeDirect} writes multiples of this, aligned in the file and in memory. */
    public static final int BLOCK_BYTES = 4096;

    private static final byte[] ZEROS = new byte[BLOCK_BYTES];
    private static final int DIRECT_BYTES = 1 << 20;
    private static final ThreadLocal<ByteBuffer> DIRECT_BUFFER = ThreadLocal.withInitial(
            () -> ByteBuffer.allocateDirect(DIRECT_BYTES + BLOCK_BYTES).alignedSlice(BLOCK_BYTES));

    private final Path path;
    private final OpenFiles openFiles;
    private final HolePunch holePunch;
    /** Read lock: while a channel is used. Write lock: while one is opened or closed. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private FileChannel channel;
    /** Opened with O_DIRECT; null until it is needed. */
    private FileChannel direct;

    private volatile boolean directRefused;
    private volatile boolean hadDamagedChunk;
    private final FileSync sync;
    private boolean closed;

    private interface Use<T> {
        T of(FileChannel channel) throws IOException;
    }

    /** Rounds {@code position} up to one at which {@link #writeDirect} can write. */
    public static long aligned(long position) {
        return (position + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** Start of the file system's block that holds this position. */
    public static long blockStart(long position) {
        return position / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** End of the file system's block that ends at or after this position. */
    public static long blockEnd(long position) {
        return aligned(position);
    }

    public DataFile(Path path, OpenFiles openFiles, HolePunch holePunch) {
        this.holePunch = holePunch;
        this.path = path;
        this.openFiles = openFiles;
        this.sync = new FileSync(path, openFiles.force());
    }

    public static Path pathIn(Path directory, long containerId) {
        return directory.resolve(containerId + ".data");
    }

    public Path path() {
        return path;
    }

    /** Writes the buffer's remaining bytes; its position does not move. Durable after {@link #sync}. */
    public void write(long position, ByteBuffer data) throws IOException {
        use(file -> {
            ByteBuffer rest = data.duplicate();
            int end = rest.limit();
            long at = position;
            while (rest.position() < end) {
                rest.limit(Math.min(end, rest.position() + SLICE_BYTES));
                at += file.write(rest, at);
            }
            return null;
        });
        sync.written();
    }

    /**
     * As {@link #write}, but with O_DIRECT, past the page cache: that takes a fraction of the processor time and
     * evicts nothing that is read. The position must be a multiple of {@link #BLOCK_BYTES}. Zeros fill the last
     * block, so nothing else may lie in it. Where the file system does not support O_DIRECT, the data goes through
     * the page cache.
     */
    public void writeDirect(long position, ByteBuffer data) throws IOException {
        if (!directRefused) {
            try {
                useDirect(file -> {
                    writeBlocks(file, position, data.duplicate());
                    return null;
                });
                sync.written();
                return;
            } catch (IOException | UnsupportedOperationException e) {
                // Write all of it again through the cache; a full or broken disk reports its error there.
                LOG.info("{} is written through the page cache: {}", path, e.toString());
                directRefused = true;
            }
        }
        write(position, data);
    }

    private static void writeBlocks(FileChannel file, long position, ByteBuffer rest) throws IOException {
        int end = rest.limit();
        long at = position;
        if (rest.isDirect()
                && rest.alignmentOffset(rest.position(), BLOCK_BYTES) == 0
                && rest.remaining() % BLOCK_BYTES == 0) {
            while (rest.hasRemaining()) {
                at += file.write(rest, at);
            }
            return;
        }
        ByteBuffer blocks = DIRECT_BUFFER.get();
        while (rest.position() < end) {
            rest.limit(Math.min(end, rest.position() + DIRECT_BYTES));
            blocks.clear().put(rest);
            while (blocks.position() % BLOCK_BYTES != 0) {
                blocks.put((byte) 0);
            }
            blocks.flip();
            while (blocks.hasRemaining()) {
                at += file.write(blocks, at);
            }
        }
    }

    /** @throws EOFException when the file ends before so many bytes */
    public ByteBuffer read(long position, int length) throws IOException {
        ByteBuffer data = ByteBuffer.allocate(length);
        read(position, data);
        return data;
    }

    /** Fills the buffer's remaining bytes, as the other method would; its position does not move. */
    public void read(long position, ByteBuffer into) throws IOException {
        ByteBuffer data = into.slice();
        int length = data.remaining();
        use(file -> {
            while (data.position() < length) {
                data.limit(data.isDirect() ? length : Math.min(length, data.position() + SLICE_BYTES));
                if (file.read(data, position + data.position()) < 0) {
                    throw endsBefore(file, position + length);
                }
            }
            return null;
        });
    }

    /** Has the kernel send as much of a range as the socket takes without waiting, and returns how much that was. */
    public long sendTo(WritableByteChannel socket, long position, long length) throws IOException {
        return use(file -> {
            long sent = file.transferTo(position, length, socket);
            if (sent == 0 && file.size() < position + length) {
                throw endsBefore(file, position + length);
            }
            return sent;
        });
    }

    private EOFException endsBefore(FileChannel file, long end) throws IOException {
        return new EOFException(path + " ends at " + file.size() + ", before " + end);
    }

    /**
     * Whether a failed read proves that the data is damaged. Otherwise it could not take place, such as without a free
     * file handle or after {@link #close}, and says nothing about the data.
     */
    public static boolean showsDamage(Exception failure) {
        if (failure instanceof OzoneException known) {
            return known.code() == ErrorCode.CHECKSUM_MISMATCH;
        }
        // The JDK has no class of its own for a disk's I/O error (EIO), but one for each of the other failures.
        return failure instanceof EOFException || failure.getClass() == IOException.class;
    }

    /**
     * Brings everything written before the call to stable storage.
     *
     * @throws IOException also when an earlier call failed: bytes written since the last successful one may be lost
     */
    public void sync() throws IOException {
        sync.sync();
    }

    /** Leaves less for the next {@link #sync}, which also reports a failure of this one. Skips a closed file. */
    public void syncAhead() throws IOException {
        sync.syncAhead();
    }

    /** Notes a chunk that does not match its log entry. Its replica is marked as damaged only when it closes. */
    public void noticeDamagedChunk() {
        hadDamagedChunk = true;
    }

    public boolean hadDamagedChunk() {
        return hadDamagedChunk;
    }

    /** Whether a {@link #sync} has failed. */
    public boolean isSuspect() {
        return sync.hasFailed();
    }

    /** Clears a failed {@link #sync}. The caller has written everything since the last successful one again. */
    public void resetSync() throws IOException {
        sync.reset();
    }

    /** Puts an empty file in the place of a missing one, unless this process can still read that one. */
    public void createIfMissing() throws IOException {
        lock.writeLock().lock();
        try {
            if (!closed && (channel == null || !channel.isOpen()) && Files.notExists(path)) {
                closeChannels();
                Files.createFile(path);
                sync.reset();
                try {
                    DurableFiles.syncDirectory(path.getParent());
                } catch (IOException e) {
                    // The next attempt must not take the file's name for durable.
                    Files.delete(path);
                    throw e;
                }
                LOG.warn("{} was missing, and is written again from other replicas", path);
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Frees the space of a range, which reads as zeros afterwards. */
    public void punch(long position, long length) throws IOException {
        holePunch.punch(path, position, length);
    }

    /** Frees the file system's block that is unused up to this position, if the rest of the block is zeros. */
    public void punchIfPadded(long position) throws IOException {
        if (position == blockEnd(position)) {
            return;
        }
        // The hole goes into the file that has the path now, which may not be the one that is open.
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            // The first look waits for the disk, and holds up nobody. The second one excludes writes.
            if (isPadding(file, position)) {
                lock.writeLock().lock();
                try {
                    if (isPadding(file, position)) {
                        punch(blockStart(position), BLOCK_BYTES);
                    }
                } finally {
                    lock.writeLock().unlock();
                }
            }
        }
    }

    private static boolean isPadding(FileChannel file, long position) throws IOException {
        ByteBuffer rest = ByteBuffer.allocate((int) (blockEnd(position) - position));
        int read = 0;
        while (rest.hasRemaining() && read >= 0) {
            read = file.read(rest, position + rest.position());
        }
        return isZeros(rest.flip());
    }

    /** Whether bytes that were read from the start of a file system's block may include a freed block. */
    public static boolean mayHaveHole(ByteBuffer bytes) {
        for (int at = bytes.position(); at < bytes.limit(); at += BLOCK_BYTES) {
            if (isZeros(bytes.slice(at, Math.min(BLOCK_BYTES, bytes.limit() - at)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isZeros(ByteBuffer bytes) {
        return bytes.equals(ByteBuffer.wrap(ZEROS, 0, bytes.remaining()));
    }

    /** Cuts off what lies behind this position. */
    public void truncate(long length) throws IOException {
        use(file -> file.truncate(length));
        sync.written();
    }

    public long size() throws IOException {
        return Files.size(path);
    }

    private <T> T use(Use<T> use) throws IOException {
        while (true) {
            lock.readLock().lock();
            try {
                // An interrupted thread closes the channel it is in; the next use opens it again.
                if (channel != null && channel.isOpen()) {
                    return use.of(channel);
                }
            } finally {
                lock.readLock().unlock();
            }
            open(false);
        }
    }

    private <T> T useDirect(Use<T> use) throws IOException {
        while (true) {
            lock.readLock().lock();
            try {
                if (direct != null && direct.isOpen()) {
                    return use.of(direct);
                }
            } finally {
                lock.readLock().unlock();
            }
            open(true);
        }
    }

    private void open(boolean directIo) throws IOException {
        lock.writeLock().lock();
        try {
            if (closed) {
                throw ErrorCode.NOT_READY.failure("%s is closed", path);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new java.nio.channels.ClosedByInterruptException();
            }
            if (directIo && (direct == null || !direct.isOpen())) {
                direct = FileChannel.open(path, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT);
            } else if (!directIo && (channel == null || !channel.isOpen())) {
                channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            }
        } finally {
            lock.writeLock().unlock();
        }
        openFiles.opened(this);
    }

    /** Closes the file; the next use opens it again. */
    public void suspend() throws IOException {
        closeChannels();
        sync.suspend();
    }

    private void closeChannels() throws IOException {
        lock.writeLock().lock();
        try {
            if (direct != null) {
                direct.close();
                direct = null;
            }
            if (channel != null) {
                channel.close();
                channel = null;
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Closes the file; later uses fail. */
    public void close() throws IOException {
        lock.writeLock().lock();
        try {
            closed = true;
            closeChannels();
        } finally {
            lock.writeLock().unlock();
        }
        sync.close();
        openFiles.forget(this);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
