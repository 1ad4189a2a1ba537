package io.ozone.client;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.wire.Block;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Writes one key, or one part of a multipart upload. Used by one thread at a time.
 *
 * <p>{@link OzoneBucket#write(String, PutOptions, KeyWriter)} passes a stream to a function and commits when the
 * function returns. {@link OzoneBucket#put(String, PutOptions)} returns a stream, and {@link #close} commits the key,
 * <b>also when an exception leaves a try-with-resources</b>. Callers whose data is incomplete must call {@link #abort}
 * first. After a failed write the stream takes no more bytes, and close throws instead of committing.
 *
 * <p>The stream collects bytes in a buffer and sends each full buffer as one chunk. It keeps the last full buffer until
 * more bytes or close arrive, because the last chunk of a block also commits the block. A key that fits into one chunk
 * takes one call to a datanode. A block ends at its length limit, or earlier when memory is short. The stream then
 * begins the next block while the previous one commits; at most one block of a key commits in the background.
 */
public final class KeyOutputStream extends OutputStream {
    /** Bytes. Small at first, so that thousands of streams with small keys fit into memory. */
    private static final int FIRST_BUFFER = 16 << 10;
    /** Bytes of a chunk while memory is short. */
    private static final int SHORT_CHUNK = 128 << 10;
    /** Bytes of a key after which the stream uses chunks of the full size. */
    private static final long LONG_KEY = 16 << 20;

    private final KeySession session;
    private final Datanodes datanodes;
    private final WriteOptions options;
    private final WriteMemory memory;

    private final List<Block> committed = new ArrayList<>();
    /** How many of them {@link #sync} has made readable. */
    private int synced;

    private final Deque<Finishing> finishing = new ArrayDeque<>();
    private BlockWriter block;
    private SharedBuffer buffer;
    private int filled;
    /** Bytes to which the buffer may grow. */
    private int chunkLength;

    private long length;
    /** Bytes reserved in {@link #memory} for the buffer. */
    private long bufferMemory;
    /** Bytes reserved there for the chunks of the current block. */
    private long blockMemory;

    private String etag;
    private Map<String, String> metadata;
    private OzoneException failure;
    private boolean closed;
    /** A {@link KeyWriter} is running. If it closes the stream, the key is not committed yet. */
    private boolean inWriter;
    /** The {@link KeyWriter} has closed the stream. */
    private boolean closedByWriter;

    private KeyInfo info;

    /** A block whose last chunk was sent and is not acknowledged. */
    private record Finishing(BlockWriter block, long kept) {}

    KeyOutputStream(KeySession session, Datanodes datanodes) {
        this.session = session;
        this.datanodes = datanodes;
        this.options = datanodes.writeOptions();
        this.memory = datanodes.memory();
    }

    /** Writes a value that is in memory. A value of up to one chunk needs no stream. */
    static KeyInfo writeWhole(KeySession session, Datanodes datanodes, ByteString data) {
        WriteOptions options = datanodes.writeOptions();
        if (data.isEmpty()) {
            return session.commit(List.of(), null, null);
        }
        if (data.size() > Math.min(options.chunkSize(), blockLimit(session, options))) {
            return writeLong(session, datanodes, data);
        }

        BlockWriter writer = null;
        try {
            writer = new BlockWriter(session, datanodes);
            writer.add(SharedBuffer.wrap(data), true);
            return session.commit(List.of(writer.commit()), null, null);
        } catch (OzoneException e) {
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
            if (failure != null) {
                throw failure;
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
        write(ByteBuffer.wrap(data, offset, count));
    }

    /** Writes the buffer's remaining bytes. The stream copies them, so the caller may reuse the buffer. */
    public void write(ByteBuffer data) throws IOException {
        check();
        try {
            while (data.hasRemaining()) {
                if (buffer == null || filled == chunkLength) {
                    nextBuffer();
                }
                fill(data);
            }
        } catch (OzoneException e) {
            throw fail(e);
        }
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
        session.setChecksum(value);
    }

    /** Bytes written so far. */
    public long length() {
        return length;
    }

    /** Bytes of memory that the stream holds. */
    public long kept() {
        return bufferMemory
                + blockMemory
                + finishing.stream().mapToLong(Finishing::kept).sum();
    }

    /**
     * Ends the current block, waits until it is on stable storage, and frees its memory. For writers that pause for
     * long. Each call makes one more block, and a key of many small blocks is slow to read.
     */
    public void sealBlock() throws IOException {
        check();
        try {
            if (filled > 0) {
                sendBuffer(true);
            }
            finishBlocks(0);
        } catch (OzoneException e) {
            throw fail(e);
        }
    }

    /**
     * Makes the bytes written so far durable, and readable as the file's content. Only for files that {@link
     * BucketFiles#create} returns. Each call ends a block, so a file of very many short syncs is slow to read.
     */
    public void sync() throws IOException {
        sealBlock();
        try {
            session.sync(committed.subList(synced, committed.size()));
            synced = committed.size();
        } catch (OzoneException e) {
            throw fail(e);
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
        if (inWriter) {
            closedByWriter = true;
            return;
        }
        if (closed) {
            return;
        }
        if (failure == null && length > 0 && length == filled) {
            session.knowLength(length);
        }
        sealBlock();
        try {
            info = session.commit(committed, etag, metadata);
            closed = true;
        } catch (OzoneException e) {
            throw fail(e);
        } finally {
            release();
        }
    }

    /**
     * Discards the bytes written; the key keeps its value. What {@link #sync} has made readable stays. Does nothing
     * after {@link #close}.
     */
    public void abort() {
        if (closed) {
            return;
        }
        closed = true;
        release();
        if (failure == null) {
            session.abort();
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
    private void nextBuffer() {
        int next = nextChunkLength();
        boolean first = buffer == null;
        int size = first ? Math.min(next, FIRST_BUFFER) : next;
        boolean granted = memory.tryReserve(size);
        bufferMemory += granted ? size : 0;
        if (!first) {
            long blockLength = filled + (block == null ? 0 : block.length());
            sendBuffer(!granted || blockLength + next > blockLimit(session, options));
        }
        if (!granted) {
            // The stream now holds no other memory, so it may exceed the limit by one buffer.
            finishBlocks(0);
            next = Math.min(next, SHORT_CHUNK);
            size = Math.min(size, next);
            memory.reserve(size);
            bufferMemory += size;
        }
        chunkLength = next;
        buffer = SharedBuffer.allocate(size);
        filled = 0;
    }

    private int nextChunkLength() {
        long rest = session.expectedLength() - length;
        long chunk;
        if (rest > 0 && rest <= options.chunkSize()) {
            chunk = rest;
        } else if (length >= LONG_KEY && memory.isPlentiful()) {
            chunk = options.chunkSize();
        } else {
            chunk = options.streamChunkSize();
        }
        return (int) Math.min(chunk, blockLimit(session, options));
    }

    private void sendBuffer(boolean last) {
        if (block == null) {
            block = new BlockWriter(session, datanodes);
        }
        SharedBuffer chunk = buffer.first(filled);
        blockMemory += buffer.length();
        bufferMemory -= buffer.length();
        buffer = null;
        filled = 0;
        block.add(chunk, last);
        if (last) {
            finishing.add(new Finishing(block, blockMemory));
            block = null;
            blockMemory = 0;
            finishBlocks(1);
        }
    }

    /** Waits until at most {@code most} complete blocks are uncommitted. */
    private void finishBlocks(int most) {
        while (finishing.size() > most) {
            Finishing oldest = finishing.element();
            committed.add(oldest.block().commit());
            memory.release(oldest.kept());
            finishing.remove();
        }
    }

    // ------------------------------------------------------------ failure and release

    private void check() throws IOException {
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        if (closed || closedByWriter) {
            throw new IOException("Key '" + session.key() + "' is closed");
        }
    }

    private IOException fail(OzoneException e) {
        failure = e;
        release();
        session.abort();
        return new IOException(e.getMessage(), e);
    }

    private void release() {
        if (block != null) {
            block.abandon();
            block = null;
        }
        for (Finishing left : finishing) {
            left.block().abandon();
            memory.release(left.kept());
        }
        finishing.clear();
        if (buffer != null) {
            buffer.release();
        }
        buffer = null;
        filled = 0;
        memory.release(bufferMemory + blockMemory);
        bufferMemory = 0;
        blockMemory = 0;
    }

    private static KeyInfo writeLong(KeySession session, Datanodes datanodes, ByteString data) {
        KeyOutputStream stream = new KeyOutputStream(session, datanodes);
        try {
            stream.write(data.asReadOnlyByteBuffer());
            stream.close();
        } catch (IOException e) {
            throw stream.failure;
        }
        return stream.info();
    }

    /** The server's part of it is known once the session is open. */
    private static long blockLimit(KeySession session, WriteOptions options) {
        return session.blockSize() > 0 ? Math.min(session.blockSize(), options.blockLimit()) : options.blockLimit();
    }
}
