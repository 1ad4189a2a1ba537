package io.ozone.s3.body;

import io.ozone.s3.body.ContentChecksum.Kind;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.RequestBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;

/** The content of a new object or part, decoded and verified in one pass. */
public abstract class ObjectBody {
    /** Bytes; -1 = unknown before the end. */
    public abstract long length();

    /** Upper limit in bytes; -1 = unknown before the end. */
    public abstract long mostBytes();

    /**
     * Passes bytes on as they arrive. Returns true only when the body is complete and every check has passed.
     *
     * @param timeout for more bytes to arrive
     * @return false after the timeout, or for the pause of a rate limit; the caller must call
     *     {@link #resumeWhenReadable}, and then this method again
     */
    public abstract boolean transferTo(ByteSink sink, Duration timeout) throws IOException;

    /** Runs the step in another thread once more bytes have arrived. */
    public void resumeWhenReadable(Exchange.Step next) {
        throw new IllegalStateException("This body is never waited for");
    }

    /**
     * Asks, before the first byte, that the body does not compute its MD5.
     *
     * @return false if it computes the MD5 all the same
     */
    public boolean skipMd5() {
        return false;
    }

    /** After {@link #transferTo}, unless the MD5 was skipped. */
    public abstract String md5Hex();

    /** Kind of the checksum in {@link #checksums}; null = none. */
    public abstract Kind checksumKind();

    /** The verified checksum that the client sent, by header name. */
    public abstract Map<String, String> checksums();

    /**
     * All the bytes at once.
     *
     * @param limit bytes; more is EntityTooLarge
     */
    public final ByteBuffer readWhole(long limit) throws IOException {
        if (length() > limit) {
            throw S3Error.ENTITY_TOO_LARGE.failure("The body has %d bytes; at most %d are read here", length(), limit);
        }
        WholeBody whole = WholeBody.onHeap(length(), limit);
        transferTo(whole, RequestBody.FOREVER);
        return whole.bytes();
    }
}
