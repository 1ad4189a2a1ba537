package io.ozone.s3.encryption;

import io.ozone.s3.auth.Crypto;
import io.ozone.s3.body.ByteSink;
import io.ozone.s3.body.ObjectBody;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.SecretKey;

/** Encrypts the content of one object or part before it is stored, or passes it on unencrypted. */
public final class Encryptor {
    private static final int PIECE_BYTES = 64 << 10;

    private static final int ETAG_BYTES = 16;

    static final Encryptor NONE = new Encryptor(null, null);

    private final Keystream stream;
    private final SecretKey etagKey;

    /**
     * @param stream null = no encryption
     * @param etagKey null = the ETag is the MD5 of the content
     */
    Encryptor(Keystream stream, SecretKey etagKey) {
        this.stream = stream;
        this.etagKey = etagKey;
    }

    public boolean encrypts() {
        return stream != null;
    }

    /** Encrypts a buffer's remaining bytes in place. */
    public void encrypt(ByteBuffer data) {
        // For a direct buffer, the JDK allocates an array of its whole length.
        for (int at = data.position(); stream != null && at < data.limit(); at += PIECE_BYTES) {
            ByteBuffer piece = data.slice(at, Math.min(PIECE_BYTES, data.limit() - at));
            stream.apply(piece, piece.duplicate());
        }
    }

    /** Returns a sink for plain bytes that passes encrypted ones on, in small steps. */
    public ByteSink before(ByteSink sink) {
        if (stream == null) {
            return sink;
        }
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        return data -> {
            while (data.hasRemaining()) {
                int count = Math.min(PIECE_BYTES, data.remaining());
                ByteBuffer plain = data.slice(data.position(), count);
                data.position(data.position() + count);
                stream.apply(plain, piece.clear());
                sink.accept(piece.flip());
            }
        };
    }

    /**
     * The ETag in hex, once all bytes have passed. For SSE-C and SSE-KMS it is keyed, so that it does not help to guess
     * the content. A part that is sent again gets the same ETag, so that the client can complete the upload with either
     * response.
     */
    public String etag(ObjectBody body) {
        return etag(body.md5Hex());
    }

    /** The ETag of content with this MD5. */
    public String etag(String md5Hex) {
        if (etagKey == null) {
            return md5Hex;
        }
        byte[] hmac = Crypto.hmac(Crypto.key(etagKey.getEncoded()), "ETag of " + md5Hex);
        return Crypto.hex(Arrays.copyOf(hmac, ETAG_BYTES));
    }
}
