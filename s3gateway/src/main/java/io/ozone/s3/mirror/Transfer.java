package io.ozone.s3.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.s3.body.ByteSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.IntConsumer;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** The body of one response of the source. Closing it reads no further byte. */
final class Transfer implements AutoCloseable {
    private static final int PIECE_BYTES = 256 << 10;

    private final ResponseInputStream<GetObjectResponse> body;
    private final IntConsumer pace;
    private boolean ended;

    /** @param pace waits for the bandwidth of so many bytes */
    Transfer(ResponseInputStream<GetObjectResponse> body, IntConsumer pace) {
        this.body = body;
        this.pace = pace;
    }

    GetObjectResponse response() {
        return body.response();
    }

    /**
     * Fails unless the body has this length.
     *
     * @return the digest of the bytes, in hex
     */
    String passTo(ByteSink sink, long length, MessageDigest digest) throws IOException {
        byte[] piece = new byte[Math.clamp(length, 1, PIECE_BYTES)];
        long total = 0;
        for (int count; (count = body.readNBytes(piece, 0, piece.length)) > 0; ) {
            total += count;
            if (total > length) {
                break;
            }
            digest.update(piece, 0, count);
            sink.accept(ByteBuffer.wrap(piece, 0, count));
            pace.accept(count);
        }
        if (total != length) {
            throw ErrorCode.IO_ERROR.failure(
                    "The source has sent %s bytes than the %d that it has named",
                    total > length ? "more" : "fewer", length);
        }
        ended = true;
        return HexFormat.of().formatHex(digest.digest());
    }

    static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has " + algorithm, e);
        }
    }

    @Override
    public void close() throws IOException {
        if (ended) {
            body.close();
        } else {
            body.abort();
        }
    }
}
