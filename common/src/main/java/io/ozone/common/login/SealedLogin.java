package io.ozone.common.login;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.OzoneException;
import io.ozone.common.token.SealingKeys;
import io.ozone.wire.security.KeyLoginReply;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A gateway's answer to a sign-in, encrypted with the secret that signed the request. So the client need not know the
 * gateway's certificate: a server in between can neither read the access token nor name another cluster.
 */
@NullMarked
public final class SealedLogin {
    /** The operation of STS. */
    public static final String ACTION = "GetOzoneToken";
    /** Its parameter with a random text, which keeps a server from repeating an earlier answer. */
    public static final String NONCE = "Nonce";
    /** The element of its response. */
    public static final String ELEMENT = "SealedToken";

    private SealedLogin() {}

    public static String seal(KeyLoginReply reply, String secret, String nonce) {
        return Base64.getEncoder()
                .encodeToString(
                        keys(secret, nonce).seal(ACTION, reply.toByteString()).toByteArray());
    }

    /** Empty = the sender does not know the secret, or has answered another request. */
    public static Optional<KeyLoginReply> open(String sealed, String secret, String nonce) {
        try {
            ByteString bytes = ByteString.copyFrom(Base64.getDecoder().decode(sealed));
            return Optional.of(KeyLoginReply.parseFrom(keys(secret, nonce).open(ACTION, bytes)));
        } catch (IllegalArgumentException | OzoneException | InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /** The keys of signatures begin with other letters, so no signature reveals this key. */
    private static SealingKeys keys(String secret, String nonce) {
        SealingKeys keys = new SealingKeys();
        keys.replace(Hashing.hmacSha256((ACTION + secret).getBytes(StandardCharsets.UTF_8))
                .hashString(nonce, StandardCharsets.UTF_8)
                .asBytes());
        return keys;
    }
}
