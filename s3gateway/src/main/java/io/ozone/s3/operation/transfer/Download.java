package io.ozone.s3.operation.transfer;

import io.ozone.client.KeyInfo;
import io.ozone.s3.encryption.ContentKey;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.HeapShare;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.Replication;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Sends a range of an object at the pace of the client, in memory that does not grow with the number of slow clients.
 *
 * <p>A fast client gets one stream from the datanodes with read-ahead, while memory lasts. A slow client gets short
 * reads, each started after it has taken the one before. While it takes nothing, the gateway keeps only the buffer
 * being sent and the position. After a few reads without a pause the client may get a stream again.
 */
public final class Download {
    /** Most memory that the Ozone client uses for one reader. */
    private static final long AHEAD_BYTES = 5 << 20;

    private static final int RUN_BYTES = 128 << 10;
    private static final int RUNS_BEFORE_STREAM = 16;
    private static final Duration TIMEOUT = Duration.ofMillis(100);
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Exchange exchange;
    private final ObjectStore store;
    private final KeyInfo key;
    private final ContentKey contentKey;
    private final HeapShare readAhead;
    private final long end;
    private long position;

    /** Null between two reads. */
    private ObjectStore.Reader reader;
    /** End of the reader's range. */
    private long readerEnd;
    /** Bytes read and not yet sent. */
    private ByteBuffer data = NOTHING;

    private boolean ahead;
    private int quickRuns = RUNS_BEFORE_STREAM;

    public Download(
            Exchange exchange,
            ObjectStore store,
            KeyInfo key,
            ContentKey contentKey,
            ByteRange range,
            HeapShare readAhead) {
        this.exchange = exchange;
        this.store = store;
        this.key = key;
        this.contentKey = contentKey;
        this.readAhead = readAhead;
        this.position = range.offset();
        this.end = range.offset() + range.length();
    }

    /**
     * Sends the range and ends the exchange; for slow clients it continues in other threads. The response begins after
     * the first read, so that an unreadable object gets an error response.
     */
    public void run() throws IOException {
        if (sendAll()) {
            exchange.complete();
        } else {
            exchange.resumeWhenWritable(this::run);
        }
    }

    /** @return false when the client does not keep up, or a rate limit demands a pause */
    private boolean sendAll() throws IOException {
        try {
            while (position < end) {
                if (!data.hasRemaining()) {
                    data = read();
                }
                ByteBuffer piece = exchange.piece(end - position);
                int count = Math.min(piece.remaining(), data.remaining());
                piece.put(data.slice(data.position(), count));
                data.position(data.position() + count);
                position += count;
                exchange.throttle().moved(count);
                if (!exchange.send(position == end, TIMEOUT)
                        || (position < end && exchange.throttle().mustPause())) {
                    quickRuns = 0;
                    return false;
                }
            }
            return true;
        } finally {
            forget();
        }
    }

    private ByteBuffer read() throws IOException {
        if (reader != null && position == readerEnd) {
            quickRuns++;
            forget();
        }
        if (reader == null) {
            open();
        }
        ByteBuffer next = reader.next();
        if (next == null || next.remaining() > readerEnd - position) {
            throw new EOFException("The object's data does not end where its length says: " + (readerEnd - position)
                    + " bytes are left");
        }
        return next;
    }

    private void open() {
        long left = end - position;
        ahead = left > RUN_BYTES && quickRuns >= RUNS_BEFORE_STREAM && readAhead.tryTake(aheadBytes());
        readerEnd = ahead ? end : position + Math.min(left, RUN_BYTES);
        reader = contentKey.read(store, key, position, readerEnd - position);
    }

    /** A degraded read also holds a stripe. */
    private long aheadBytes() {
        Replication replication = key.replication();
        return AHEAD_BYTES
                + (replication == null
                        ? 0
                        : Math.min(
                                2 * key.length(),
                                (long) replication.getFactor()
                                        * replication.getCode().getCellBytes()));
    }

    private void forget() {
        data = NOTHING;
        if (reader != null) {
            reader.close();
            reader = null;
        }
        if (ahead) {
            ahead = false;
            readAhead.giveBack(aheadBytes());
        }
    }
}
