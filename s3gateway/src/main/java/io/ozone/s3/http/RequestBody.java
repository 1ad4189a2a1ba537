package io.ozone.s3.http;

import io.ozone.s3.S3Settings;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.limit.Throttle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;

/**
 * The body of a request, as it was sent.
 *
 * <p>The first read makes Jetty answer {@code Expect: 100-continue}, so the body is read only after authentication. Two
 * kinds of body are needed for authentication itself: the fields of upload forms, and STS requests, which are small.
 */
public final class RequestBody {
    /** Waits until the connection's idle timeout. Such reads keep their thread, so together they have a deadline. */
    public static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private static final ByteBuffer NONE_YET = ByteBuffer.allocate(0);

    private final Request request;
    private final RequestContext context;
    private final Throttle throttle;
    private final Duration documentTimeout;
    private Content.Chunk chunk;
    /** Completes when more of the body has arrived, or its end or a failure. */
    private CompletableFuture<Void> arrival = CompletableFuture.completedFuture(null);

    private boolean ended;
    private boolean touched;
    private boolean broken;
    private long received;

    /** When the first read without a timeout began; null = none has. */
    private Long documentStartNanos;

    private boolean deadlineLifted;

    RequestBody(Request request, RequestContext context, Throttle throttle, Duration documentTimeout) {
        this.request = request;
        this.context = context;
        this.throttle = throttle;
        this.documentTimeout = documentTimeout;
    }

    /** Content-Length; -1 = not sent. */
    public long length() {
        return request.getHeaders().getLongField(HttpHeader.CONTENT_LENGTH);
    }

    public boolean isChunkedTransfer() {
        return request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    }

    /**
     * The next bytes; null at the end. The buffer is valid until the next call.
     *
     * @throws IOException when the connection closed or timed out before the end
     */
    public ByteBuffer read() throws IOException {
        return read(FOREVER);
    }

    /**
     * The next bytes, like {@link #read()}; empty after the timeout, or while a rate limit demands a pause. The caller
     * must then call {@link Exchange#resumeWhenReadable}.
     */
    public ByteBuffer read(Duration timeout) throws IOException {
        release();
        touched = true;
        while (!ended && !broken) {
            if (timeout.equals(FOREVER)) {
                checkDeadline();
            } else if (throttle.mustPause() && received != length()) {
                return NONE_YET;
            }
            // The demand of a read that timed out is still open, and Jetty allows only one.
            Content.Chunk next = arrival.isDone() ? request.read() : null;
            if (next == null) {
                if (!arrivesWithin(timeout)) {
                    return NONE_YET;
                }
            } else if (Content.Chunk.isFailure(next)) {
                broken = true;
                throw new IOException("The body was cut off", next.getFailure());
            } else {
                ended = next.isLast();
                if (ended) {
                    context.received();
                }
                received += next.remaining();
                throttle.moved(next.remaining());
                if (next.hasRemaining()) {
                    chunk = next;
                    return next.getByteBuffer();
                }
                next.release();
            }
        }
        return null;
    }

    private void checkDeadline() {
        long now = context.nanos();
        if (documentStartNanos == null) {
            documentStartNanos = now;
        }
        if (!deadlineLifted && now - documentStartNanos > documentTimeout.toNanos()) {
            broken = true;
            throw S3Error.REQUEST_TIMEOUT.failure(
                    "The body did not arrive within %d seconds (%s); nothing was done",
                    documentTimeout.toSeconds(), S3Settings.DOCUMENT_TIMEOUT.name());
        }
    }

    /** The rest of the body is an object's content, which may take any time. */
    void liftDeadline() {
        deadlineLifted = true;
    }

    private boolean arrivesWithin(Duration timeout) throws IOException {
        if (arrival.isDone()) {
            CompletableFuture<Void> next = new CompletableFuture<>();
            arrival = next;
            request.demand(Invocable.from(Invocable.InvocationType.NON_BLOCKING, () -> next.complete(null)));
        }
        return Moments.isDone(arrival, timeout);
    }

    CompletableFuture<Void> arrival() {
        return arrival;
    }

    /** Releases the buffer of the last read. */
    void release() {
        if (chunk != null) {
            chunk.release();
            chunk = null;
        }
    }

    public boolean isEnded() {
        return ended || (length() <= 0 && !isChunkedTransfer());
    }

    /** Whether reading has begun. */
    public boolean isTouched() {
        return touched;
    }

    /** Whether reading failed before the end. */
    public boolean isBroken() {
        return broken;
    }

    /** Whether the client still waits for {@code 100 Continue} before it sends the body. */
    public boolean isHeldBack() {
        return !touched && request.getHeaders().contains(HttpHeader.EXPECT);
    }

    /** Bytes read so far. */
    public long received() {
        return received;
    }
}
