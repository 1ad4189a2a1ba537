package io.ozone.datanode.container;

import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Allocates the extents of a replica's data file, and keeps the writes to them in order.
 *
 * <p>The pipeline's leader allocates an extent when it admits an entry. The log carries the extent, so the file has the
 * same layout on every replica. Extents of committed entries never overlap: a leader serves only after it has applied
 * all entries of earlier terms, and {@link #reserveUpTo} has moved its next position behind them. A discarded entry
 * leaves a gap, or bytes that a later entry overwrites.
 */
@NullMarked
public final class DataWrites {
    private final Volume volume;
    private final DataFile data;
    private final AtomicLong nextPosition;

    /** Completes when all writes queued so far have ended. Guarded by this. */
    private CompletableFuture<Void> lastWrite = CompletableFuture.completedFuture(null);

    DataWrites(Volume volume, DataFile data, long end) {
        this.volume = volume;
        this.data = data;
        this.nextPosition = new AtomicLong(end);
    }

    /** On the leader: allocates the position of a chunk that {@link #write} writes. */
    public long allocate(long length) {
        return nextPosition.getAndAdd(length);
    }

    /** On the leader: allocates whole file-system blocks for a chunk that {@link #writeInOrder} writes. */
    public long allocateBlocks(long length) {
        long end = nextPosition.updateAndGet(next -> DataFile.aligned(DataFile.aligned(next) + length));
        return end - DataFile.aligned(length);
    }

    /** Reserves the file up to {@code end}, where an extent in the log ends. */
    public void reserveUpTo(long end) {
        nextPosition.accumulateAndGet(end, Math::max);
    }

    /** Writes a large chunk in a thread of the volume, after all writes queued earlier. */
    public synchronized CompletableFuture<Void> writeInOrder(long position, ByteBuffer bytes) {
        volume.noticeClient();
        lastWrite = lastWrite
                .exceptionally(failure -> null)
                .thenRunAsync(
                        () -> {
                            try {
                                data.writeDirect(position, bytes);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        volume.threads());
        return lastWrite;
    }

    /** Writes data in the calling thread, after all writes queued earlier. */
    public void write(long position, ByteBuffer bytes) throws IOException {
        volume.noticeClient();
        writesDone().join();
        data.write(position, bytes);
    }

    /** Completes when all writes queued earlier have ended, also when they failed. */
    public synchronized CompletableFuture<Void> writesDone() {
        // The future that the write returned reports its failure.
        return lastWrite.exceptionally(failure -> null);
    }
}
