package io.ozone.s3.operation.transfer;

import io.ozone.client.KeyInfo;
import io.ozone.s3.body.ByteSink;
import io.ozone.s3.body.ObjectBody;
import io.ozone.s3.body.WholeBody;
import io.ozone.s3.encryption.Encryptor;
import io.ozone.s3.store.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Stores the body of a request at the pace of its client. A small body is received whole and stored in one step; a
 * large one streams through. Either is committed after the last byte was received and every check has passed.
 * {@link UploadMemory} decides which bodies are received whole; when its memory is used up, small ones stream as well.
 *
 * <p>A client that sends nothing for 100 ms loses its thread; another thread resumes when there is more, and
 * {@link Next} is what follows the last byte. Received bytes stay in memory while all paused uploads together keep
 * little (a sixty-fourth of the heap). Beyond that, an upload that keeps more than 16 KB, or 128 KB if it is long, ends
 * its block there and commits it: an uncommitted block must be kept whole in memory. So memory does not grow with the
 * number of slow clients. A client on a bad line makes blocks as long as any other; only where thousands pause at once
 * are blocks short.
 *
 * <p>Documents and forms are small or sent by a person, and keep their thread.
 *
 * <p>Used by one thread at a time.
 *
 * @param <S> what the store takes it with when it streams
 */
public abstract class Upload<S extends ObjectStore.Sink> {
    /** Longer than the gaps of a slow but steady connection, which should not get many short blocks. */
    private static final Duration TIMEOUT = Duration.ofMillis(100);

    private static final long MIN_BLOCK_BYTES = 16 << 10;
    private static final long MAX_PAUSED_BYTES = 128 << 10;
    private static final int MANY_BLOCKS = 256;

    private final ObjectBody body;
    private final Encryptor encryptor;
    private final UploadMemory memory;
    private final WholeBody whole;
    private final UploadEtag etag;
    private final Next next;

    /** Null unless it streams. */
    private S sink;
    /** Null unless it streams; after a pause, null until more data arrives. */
    private ByteSink encrypted;

    private boolean wholeBegun;
    private long bufferedInPause;
    private long received;

    /** Runs after the commit. */
    public interface Next {
        /** @param stored metadata of the committed key */
        void run(KeyInfo stored) throws IOException;
    }

    public Upload(ObjectBody body, Encryptor encryptor, UploadMemory memory, Next next) {
        this.body = body;
        this.encryptor = encryptor;
        this.memory = memory;
        this.next = next;
        this.etag = new UploadEtag(body, encryptor);
        this.whole = WholeBody.pooled(body.length(), body.mostBytes());
    }

    /** Stores the whole content in one call. The data and the ETag are valid only until it returns. */
    protected abstract KeyInfo storeWhole(ByteBuffer data, Supplier<String> etag) throws IOException;

    protected abstract S open();

    protected abstract KeyInfo commit(S opened, String etag) throws IOException;

    /** Receives all bytes in order, before encryption. */
    protected void pass(ByteBuffer data) {}

    /** Stores the body and runs the next step; for slow senders it continues in other threads. */
    public final void run() throws IOException {
        KeyInfo stored = null;
        boolean ended = false;
        boolean failed = true;
        try {
            resume();
            ended = body.transferTo(this::take, TIMEOUT);
            if (ended) {
                stored = store();
            } else {
                pause();
            }
            failed = false;
        } finally {
            if (ended || failed) {
                end(failed);
            }
        }
        if (ended) {
            next.run(stored);
        } else {
            body.resumeWhenReadable(this::run);
        }
    }

    private void resume() throws IOException {
        memory.goesOn(bufferedInPause);
        bufferedInPause = 0;
        if (sink == null) {
            wholeBegun = memory.begin(body);
            if (!wholeBegun) {
                stream();
            }
        }
    }

    /** Switches to streaming, beginning with the buffered bytes. */
    private void stream() throws IOException {
        sink = open();
        write(whole.bytes());
        whole.clear();
    }

    private void write(ByteBuffer data) throws IOException {
        if (encrypted == null) {
            encrypted = encryptor.before(sink::write);
        }
        etag.add(data);
        encrypted.accept(data);
    }

    private void take(ByteBuffer data) throws IOException {
        received += data.remaining();
        pass(data.duplicate());
        if (sink == null) {
            whole.accept(data);
        } else {
            write(data);
        }
    }

    private void pause() throws IOException {
        long bufferedBytes = sink == null ? whole.bufferedBytes() : sink.bufferedBytes();
        if (memory.pause(bufferedBytes)) {
            bufferedInPause = bufferedBytes;
        } else if (bufferedBytes > leastBlockBytes()) {
            if (sink == null) {
                stream();
            }
            sink.sealBlock();
        }
        encrypted = null;
        endWhole();
    }

    /**
     * Each pause can end a block, and a key with too many blocks can't be looked up. So the least block size grows with
     * the upload.
     */
    private long leastBlockBytes() {
        return Math.min(MAX_PAUSED_BYTES, Math.max(MIN_BLOCK_BYTES, received / MANY_BLOCKS));
    }

    private KeyInfo store() throws IOException {
        if (sink != null) {
            return commit(sink, etag.finish());
        }
        ByteBuffer data = whole.bytes();
        encryptor.encrypt(data);
        return storeWhole(data, etag.ofWhole(data));
    }

    private void end(boolean failed) {
        whole.clear();
        endWhole();
        if (failed && sink != null) {
            sink.abort();
        }
    }

    private void endWhole() {
        if (wholeBegun) {
            wholeBegun = false;
            memory.ended(body);
        }
    }
}
