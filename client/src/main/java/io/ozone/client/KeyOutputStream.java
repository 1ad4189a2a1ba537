package io.ozone.client;

import io.ozone.client.datanode.Datanodes;
import io.ozone.client.datanode.StripeLoans;
import io.ozone.client.datanode.WriteMemory;
import io.ozone.client.datanode.WriteOptions;
import io.ozone.client.write.Segment;
import io.ozone.client.write.SegmentWriter;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Writes one key, or one part of a multipart upload. Several threads may use the stream.
 *
 * <p>{@link OzoneBucket#write(String, PutOptions, KeyWriter)} passes a stream to a function and commits when the
 * function returns. {@link OzoneBucket#put(String, PutOptions)} returns a stream, and {@link #close} commits the key,
 * <b>also when an exception leaves a try-with-resources</b>. Callers whose data is incomplete must call {@link #abort}
 * first. After a write or sync has thrown any exception, the stream takes no more bytes, and close throws instead of
 * committing.
 *
 * <p>The stream collects bytes in a buffer and sends each full buffer as one chunk. It keeps the last full buffer until
 * more bytes or close arrive, because the last chunk of a segment also commits the segment. A key that fits into one
 * chunk takes one call to a datanode. A segment ends at its length limit, at a sync, or when memory is short. Its block
 * continues with the next segment ({@link KeyBlocks}).
 *
 * <p><b>Threads.</b> Calls run one after another, in the order of their arrival. Only {@link #sync} releases the lock
 * while it waits for the cluster, so that a writer can fill the next buffer meanwhile. During that time the session and
 * the blocks belong to the sync, and every other call waits for the sync before it uses them.
 */
public final class KeyOutputStream extends OutputStream {
    /** Bytes. Small at first, so that thousands of streams with small keys fit into memory. */
    private static final int FIRST_BUFFER = 16 << 10;
    /** Bytes of a chunk while memory is short. */
    private static final int SHORT_CHUNK = 128 << 10;
    /**
     * Bytes of a key after which the stream uses chunks of the full size. Shorter chunks start the datanodes earlier,
     * which gains little for a key that is known to be twice as long, and costs more log entries and pooled buffers.
     */
    private static final long LONG_KEY = 16 << 20;

    private final KeySession session;
    private final KeyBlocks blocks;
    private final StripeLoans loans;
    private final WriteOptions options;
    private final WriteMemory memory;

    /** Fair, because a thread that syncs in a loop would otherwise starve the writer. */
    private final Lock lock = new ReentrantLock(true);
    /** Syncs wait for each other here, before they take {@link #lock}, so that they don't block the writer. */
    private final Lock syncs = new ReentrantLock(true);
    /** Completes when the latest sync no longer uses the session and the blocks. */
    private CompletableFuture<Void> runningSync = CompletableFuture.completedFuture(null);

    private SharedBuffer buffer;
    private int filled;
    /** Bytes to which the buffer may grow. */
    private int chunkLength;

    private long length;
    /** Bytes that the last sync has covered; -1 = there was none. */
    private long syncedLength = -1;
    /** Bytes reserved in {@link #memory} for the buffer. */
    private long bufferMemory;
    /** What the stream owes to {@link #loans}. Like the blocks, it belongs to a running sync. */
    private int loan;

    private volatile String etag;
    private volatile Map<String, String> metadata;
    /** The first exception of a write, sync or commit. Bytes may be missing since then. */
    private volatile Throwable failure;

    private boolean closed;
    private boolean released;
    /** A {@link KeyWriter} is running. If it closes the stream, the key is not committed yet. */
    private volatile boolean inWriter;
    /** The {@link KeyWriter} has closed the stream. */
    private volatile boolean closedByWriter;

    private volatile KeyInfo info;

    /** The bytes of a chunk that is not sent yet, and the memory reserved for them. */
    private record Filled(SharedBuffer data, long kept) {}

    private interface Step {
        void run() throws IOException;
    }

    KeyOutputStream(KeySession session, Datanodes datanodes) {
        this.session = session;
        this.blocks = new KeyBlocks(session, datanodes);
        this.loans = datanodes.loans();
        this.options = datanodes.writeOptions();
        this.memory = datanodes.memory();
    }

    /**
     * Writes a value that is in memory. A value of up to one chunk needs no stream.
     *
     * @param data stays with the caller, who may release it afterwards
     */
    static KeyInfo writeWhole(KeySession session, Datanodes datanodes, SharedBuffer data, Supplier<String> etag) {
        WriteOptions options = datanodes.writeOptions();
        if (data.length() == 0) {
            return session.commit(List.of(), etag.get(), null);
        }
        if (data.length() > longestChunk(session, options)) {
            return writeLong(session, datanodes, data, etag);
        }

        SegmentWriter writer = null;
        try {
            writer = new SegmentWriter(session, datanodes, Segment.firstOf(session.nextBlock()));
            data.retain();
            writer.add(data, true);
            // The datanodes store the chunk meanwhile.
            String computed = etag.get();
            return session.commit(List.of(writer.commit()), computed, null);
        } catch (RuntimeException | Error e) {
            if (writer != null) {
                writer.abandon();
            }
            session.abort();
            throw e;
        }
    }

    /**
     * Runs the writer. Commits the key when the writer returns, and aborts the session when it throws.
     *
     * @throws OzoneException when the cluster refused the write
     * @throws IOException when the writer threw it
     */
    KeyInfo writeWith(KeyWriter writer) throws IOException {
        try {
            inWriter = true;
            writer.write(this);
            inWriter = false;
            closedByWriter = false;
            checkLength();
            close();
            return info;
        } catch (IOException e) {
            if (failure instanceof OzoneException refusal) {
                throw refusal;
            }
            throw e;
        } finally {
            abort();
        }
    }

    private void checkLength() {
        long expected = session.expectedLength();
        if (failure == null && expected > 0 && length != expected) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%d bytes were written of key '%s', where %d were announced; it was not stored",
                    length, session.key(), expected);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int count) throws IOException {
        attempt(() -> append(ByteBuffer.wrap(data, offset, count)));
    }

    /** Writes the buffer's remaining bytes. The stream copies them, so the caller may reuse the buffer. */
    public void write(ByteBuffer data) throws IOException {
        attempt(() -> append(data));
    }

    /** Overridden so that a null array fails the stream like other wrong arguments. */
    @Override
    public void write(byte[] data) throws IOException {
        attempt(() -> append(ByteBuffer.wrap(data)));
    }

    /** Replaces the ETag of the options. Call it before {@link #close}. */
    public void setEtag(String value) {
        etag = value;
    }

    /** Replaces the metadata of the options. Call it before {@link #close}. */
    public void setMetadata(Map<String, String> value) {
        metadata = Map.copyOf(value);
    }

    /**
     * Sets the checksum of a part, which listings of parts show and the completion of the upload compares. Call it
     * before {@link #close}.
     */
    public void setChecksum(String value) {
        lock.lock();
        try {
            session.setChecksum(value);
        } finally {
            lock.unlock();
        }
    }

    /** Bytes written so far. */
    public long length() {
        lock.lock();
        try {
            return length;
        } finally {
            lock.unlock();
        }
    }

    /** Whether OM knows the file from its creation on, so that OM ends the writer when the file is deleted. */
    public boolean hasLease() {
        return session.hasLease();
    }

    /** Bytes that the file had when it was opened for appending; else 0. */
    public long start() {
        return session.start();
    }

    /** Runs an action with {@link KeySession#claim}, while no sync can make the file visible. */
    void withClaim(LongConsumer action) {
        lock.lock();
        try {
            runningSync.join();
            action.accept(closed ? 0 : session.claim());
        } finally {
            lock.unlock();
        }
    }

    /** Bytes of memory that the stream holds. */
    public long kept() {
        lock.lock();
        try {
            runningSync.join();
            return bufferMemory + blocks.kept();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until the bytes written so far are on stable storage, and frees their memory. For writers that pause for
     * long. With an erasure code, each call within a stripe ends a block, and a key of many small blocks is slow to
     * read.
     */
    public void sealBlock() throws IOException {
        attempt(() -> {
            awaitSync();
            seal(takeBuffer());
        });
    }

    /**
     * Makes the bytes written so far durable, and readable as the file's content. Only for files that {@link
     * BucketFiles} returns. Calls that wait for the same sync share the next one.
     * With an erasure code, a call ends a block as {@link #sealBlock} does.
     */
    public void sync() throws IOException {
        sync(false);
    }

    /** As {@link #sync}, but fails the stream with KEY_ALREADY_EXISTS instead of replacing another writer's file. */
    public void syncWithoutReplacing() throws IOException {
        sync(true);
    }

    private void sync(boolean createOnly) throws IOException {
        long wanted = length();
        syncs.lock();
        try {
            attempt(() -> {
                if (wanted <= syncedLength) {
                    return;
                }
                long covered = length;
                Filled last = takeBuffer();
                whileOthersWrite(() -> {
                    seal(last);
                    blocks.sync(createOnly);
                });
                syncedLength = covered;
            });
        } finally {
            syncs.unlock();
        }
    }

    /**
     * As {@link #sealBlock}.
     *
     * @deprecated its name says less than that of {@link #sealBlock}
     */
    @Deprecated
    public void settle() throws IOException {
        sealBlock();
    }

    /** Commits the bytes written as the key's value. Throws when the commit failed. Closing again does nothing. */
    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            if (inWriter) {
                closedByWriter = true;
            } else if (!closed) {
                attempt(this::commit);
            }
        } finally {
            lock.unlock();
        }
    }

    private void commit() throws IOException {
        awaitSync();
        if (length > 0 && length == filled) {
            session.knowLength(length);
        }
        seal(takeBuffer());
        info = session.commit(blocks.toCommit(), etag, metadata);
        closed = true;
        release();
    }

    /**
     * Discards the bytes written; the key keeps its value. What {@link #sync} has made readable stays. Does nothing
     * after {@link #close}.
     */
    public void abort() {
        lock.lock();
        try {
            closed = true;
            release();
        } finally {
            lock.unlock();
        }
    }

    /** The committed key; for a part, a key of that part alone. Only after {@link #close}. */
    public KeyInfo info() {
        if (info == null) {
            throw new IllegalStateException("key '" + session.key() + "' is not committed");
        }
        return info;
    }

    // ------------------------------------------------------------ buffers and chunks

    private void append(ByteBuffer data) throws IOException {
        while (data.hasRemaining()) {
            if (buffer == null || filled == chunkLength) {
                nextBuffer();
            }
            fill(data);
        }
    }

    private void fill(ByteBuffer data) {
        int wanted = Math.min(chunkLength, filled + data.remaining());
        if (wanted > buffer.length()) {
            int larger = Math.min(chunkLength, Math.max(wanted, 2 * buffer.length()));
            if (memory.tryReserve(larger - buffer.length())) {
                bufferMemory += larger - buffer.length();
                SharedBuffer shorter = buffer;
                buffer = SharedBuffer.allocate(larger);
                buffer.bytes().put(shorter.bytes().limit(filled));
                shorter.release();
            } else {
                chunkLength = buffer.length();
                wanted = chunkLength;
            }
        }
        int count = wanted - filled;
        buffer.bytes().put(filled, data, data.position(), count);
        data.position(data.position() + count);
        filled += count;
        length += count;
    }

    /** Sends the full buffer, if there is one, and allocates the next. */
    private void nextBuffer() throws IOException {
        int next = nextChunkLength();
        boolean first = buffer == null;
        if (!first) {
            awaitSync();
            next = blocks.fitAfter(filled, next);
        }
        int size = first ? Math.min(next, FIRST_BUFFER) : next;
        boolean granted = (first || loan == 0) && memory.tryReserve(size);
        if (!granted && !first && loan == 0) {
            // The previous segment's memory may be enough.
            blocks.awaitCommit();
            next = blocks.fitAfter(filled, next);
            size = next;
            granted = memory.tryReserve(size);
        }
        if (!granted && !first && mayCompleteStripe()) {
            next = Math.min(next, blocks.restOfStripeAfter(filled));
            size = next;
            memory.reserve(size);
            granted = true;
        }
        bufferMemory += granted ? size : 0;
        if (granted && !first) {
            boolean last = blocks.roomAfter(filled) == 0;
            Filled chunk = takeBuffer();
            blocks.add(chunk.data(), chunk.kept(), last);
        } else if (!granted) {
            awaitSync();
            seal(takeBuffer());
            // The stream now holds no other memory, so it may exceed the limit by one buffer.
            next = Math.min(next, SHORT_CHUNK);
            size = Math.min(size, next);
            memory.reserve(size);
            bufferMemory += size;
        }
        chunkLength = next;
        buffer = SharedBuffer.allocate(size);
        filled = 0;
    }

    /** Whether the full buffer ends within a stripe, and the stream has or gets a loan for the rest. */
    private boolean mayCompleteStripe() throws IOException {
        int rest = (int) Math.min(blocks.restOfStripeAfter(filled), blocks.roomAfter(filled));
        if (rest > 0 && loan == 0 && session.blocksGrow()) {
            loan = loans.borrow(rest);
        }
        return rest > 0 && loan > 0;
    }

    private int nextChunkLength() {
        long rest = session.expectedLength() - length;
        long chunk;
        if (rest > 0 && rest <= options.chunkSize()) {
            chunk = rest;
        } else if (isOfLongKey() && (length == 0 || memory.isPlentiful())) {
            // The first buffer grows only as far as the memory allows.
            chunk = options.chunkSize();
        } else {
            chunk = options.streamChunkSize();
        }
        return (int) Math.min(chunk, longestChunk(session, options));
    }

    /** The parts of an upload are written side by side, so the datanodes are busy without an early chunk. */
    private boolean isOfLongKey() {
        return length >= LONG_KEY || session.expectedLength() >= 2 * LONG_KEY || session.isPart();
    }

    /** Takes the buffer away from writers; null when there is none. */
    private Filled takeBuffer() {
        if (filled == 0) {
            return null;
        }
        Filled taken = new Filled(buffer.first(filled), buffer.length());
        bufferMemory -= taken.kept();
        buffer = null;
        filled = 0;
        return taken;
    }

    /** Ends the segment with these bytes, if there are any, and waits until all segments are committed. */
    private void seal(Filled last) {
        if (last != null) {
            blocks.add(last.data(), last.kept(), true);
        }
        blocks.awaitCommit();
        repay();
    }

    private void repay() {
        loans.repay(loan);
        loan = 0;
    }

    // ------------------------------------------------------------ failure and release

    /** Runs a step of an open stream under the lock. Whatever the step throws, the stream never commits afterwards. */
    private void attempt(Step step) throws IOException {
        lock.lock();
        try {
            checkFailure();
            if (closed || closedByWriter) {
                throw new IOException("Key '" + session.key() + "' is closed");
            }
            try {
                step.run();
            } catch (IOException | RuntimeException | Error e) {
                fail(e);
                release();
                if (e instanceof OzoneException) {
                    throw new IOException(e.getMessage(), e);
                }
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Releases the lock while a sync waits for the cluster. */
    private void whileOthersWrite(Runnable sync) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        runningSync = done;
        lock.unlock();
        try {
            sync.run();
        } catch (RuntimeException | Error e) {
            // The calls that wait for this sync must see its failure.
            fail(e);
            throw e;
        } finally {
            done.complete(null);
            lock.lock();
        }
    }

    /** Afterwards the holder of the lock may use the session and the blocks. */
    private void awaitSync() throws IOException {
        runningSync.join();
        checkFailure();
    }

    private void checkFailure() throws IOException {
        if (failure instanceof OzoneException) {
            throw new IOException(failure.getMessage(), failure);
        }
        if (failure != null) {
            throw new IOException(
                    "Key '" + session.key() + "' is not stored, since a write failed: " + failure, failure);
        }
    }

    private void fail(Throwable e) {
        if (failure == null) {
            failure = e;
        }
    }

    /** Frees the memory, and aborts the session unless the key is committed. */
    private void release() {
        runningSync.join();
        if (released) {
            return;
        }
        released = true;
        blocks.abandon();
        repay();
        if (buffer != null) {
            buffer.release();
        }
        buffer = null;
        filled = 0;
        memory.release(bufferMemory);
        bufferMemory = 0;
        if (info == null) {
            session.abort();
        }
    }

    private static KeyInfo writeLong(
            KeySession session, Datanodes datanodes, SharedBuffer data, Supplier<String> etag) {
        KeyOutputStream stream = new KeyOutputStream(session, datanodes);
        try {
            stream.write(data.bytes());
            stream.setEtag(etag.get());
            stream.close();
        } catch (IOException e) {
            throw stream.failure instanceof OzoneException refusal
                    ? refusal
                    : new OzoneException(ErrorCode.IO_ERROR, e.getMessage(), e);
        } finally {
            stream.abort();
        }
        return stream.info();
    }

    private static long longestChunk(KeySession session, WriteOptions options) {
        return session.limitToBlock(Math.min(options.chunkSize(), options.segmentLimit()));
    }
}
