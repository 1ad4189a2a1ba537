package io.ozone.datanode.file;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the writes of one file to stable storage. Thread-safe; threads that wait for the same bytes share one
 * fdatasync.
 *
 * <p>Linux reports a failed write-back to a descriptor once and then marks the lost pages clean (fsync(2), "EIO").
 * After a failure a second fdatasync would succeed and prove nothing. So a failure fails every later call, until
 * {@link #reset} confirms that all bytes since the last success have been written again.
 *
 * <p>The descriptor is an {@link AsynchronousFileChannel}, because its {@code force} runs in the calling thread and
 * ignores interrupts. An interrupted {@code FileChannel} would lose the error that Linux reports only once.
 */
public final class FileSync {
    private static final Logger LOG = LoggerFactory.getLogger(FileSync.class);

    /** The system call. */
    public interface Force {
        Force DISK = file -> file.force(false);

        void force(AsynchronousFileChannel file) throws IOException;
    }

    private final Path path;
    private final Force force;
    /**
     * Number of writes. It starts at 1 for the writes of an earlier process, which may have ended before it synced
     * them.
     */
    private final AtomicLong written = new AtomicLong(1);

    // Guarded by this.
    private long synced;
    private boolean closed;
    private IOException failure;
    private AsynchronousFileChannel file;

    FileSync(Path path, Force force) {
        this.path = path;
        this.force = force;
    }

    /** Counts a write. Callers call it after the write: a sync that runs meanwhile may miss the bytes. */
    void written() {
        written.incrementAndGet();
    }

    /** Returns when all writes that ended before the call are on stable storage. */
    void sync() throws IOException {
        long wanted = written.get();
        synchronized (this) {
            if (failure != null) {
                throw new IOException(path + " can't be trusted since a sync of it failed: " + failure, failure);
            }
            if (synced >= wanted) {
                return;
            }
            long covered = written.get();
            try {
                open();
                force.force(file);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            synced = covered;
        }
    }

    /** A file that can't be opened now has lost nothing, so that is not remembered as a failure. */
    synchronized void syncAhead() throws IOException {
        if (!closed && failure == null) {
            open();
            sync();
        }
    }

    private void open() throws IOException {
        if (file == null) {
            file = AsynchronousFileChannel.open(path, StandardOpenOption.WRITE);
        }
    }

    synchronized void close() throws IOException {
        closed = true;
        closeFile();
    }

    /** Whether a sync has failed, so that bytes written since the last successful one may be lost. */
    synchronized boolean hasFailed() {
        return failure != null;
    }

    /**
     * Clears a failure. The caller has written all bytes since the last successful sync again; the next sync covers
     * them.
     */
    synchronized void reset() throws IOException {
        closeFile();
        failure = null;
        written.incrementAndGet();
    }

    /**
     * Closes the descriptor until the next sync. Syncs this process's writes first, because the kernel may drop the
     * write error of a file that no process has open.
     */
    synchronized void suspend() throws IOException {
        if (failure == null && written.get() > Math.max(1, synced)) {
            try {
                sync();
            } catch (IOException e) {
                LOG.error("{} could not be synced before it was closed", path, e);
            }
        }
        closeFile();
    }

    /** Closes the descriptor without a sync. */
    private void closeFile() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
