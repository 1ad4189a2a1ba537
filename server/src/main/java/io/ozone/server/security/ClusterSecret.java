package io.ozone.server.security;

import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.token.SealingKeys;
import io.ozone.wire.security.SignReply;
import io.ozone.wire.security.SignRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret that the operator gives to all hosts of a cluster. It is never sent: a new daemon and SCM each show an HMAC
 * of their message. So a server in the middle learns nothing that it could use, and can change nothing.
 */
public final class ClusterSecret {
    public static final String VARIABLE = "OZONE_CLUSTER_SECRET";

    private static final String HOW_TO_CREATE = "Create one with 'openssl rand -hex 32', and give it to every host";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SHORTEST = 32;
    private static final int FEWEST_DIFFERENT = 8;
    private static final String ROOT = "root key";

    private final SecretKeySpec key;

    private ClusterSecret(String text) {
        key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /**
     * The secret that the settings or the environment give.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when it can't be read or is weak
     */
    public static Optional<ClusterSecret> find(Settings settings) {
        String setting = SecuritySettings.CLUSTER_SECRET_FILE.name();
        return settings.get(SecuritySettings.CLUSTER_SECRET_FILE).stream()
                .findFirst()
                .map(file -> of(file.toString(), Environment.readSecret(setting, file)))
                .or(() -> Environment.ofProcess().secret(VARIABLE).map(text -> of(VARIABLE, text)));
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION also when there is none */
    public static ClusterSecret require(Settings settings) {
        return find(settings)
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure("%s is not set. %s", VARIABLE, HOW_TO_CREATE));
    }

    /**
     * Whoever sees one HMAC can test guesses at any speed, so the secret must be random. No check can prove that; this
     * one refuses what is obviously not.
     *
     * @param source for the message, which does not repeat the text
     */
    public static ClusterSecret of(String source, String text) {
        if (text.length() < SHORTEST) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The cluster secret in %s has %d characters, and needs at least %d. %s",
                    source, text.length(), SHORTEST, HOW_TO_CREATE);
        }
        if (text.chars().distinct().count() < FEWEST_DIFFERENT
                || text.indexOf(text.substring(0, SHORTEST / 4), 1) > 0) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The cluster secret in %s repeats itself, so it can be guessed. %s", source, HOW_TO_CREATE);
        }
        return new ClusterSecret(text);
    }

    /** @param purpose keeps the proof of one kind of message from passing for another */
    public ByteString prove(String purpose, ByteString... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            add(mac, ByteString.copyFromUtf8(purpose));
            for (ByteString part : parts) {
                add(mac, part);
            }
            return ByteString.copyFrom(mac.doFinal());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + ALGORITHM, e);
        }
    }

    private static void add(Mac mac, ByteString part) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.size()).array());
        mac.update(part.toByteArray());
    }

    /** Adds the proof to a request for a certificate. */
    public SignRequest proved(SignRequest request) {
        SignRequest.Builder bare = request.toBuilder().clearSecretProof();
        return bare.setSecretProof(prove("sign request", bare.build().toByteString()))
                .build();
    }

    /** Adds the proof to the reply, which is then valid only for this request. */
    public SignReply proved(SignRequest request, SignReply reply) {
        SignReply.Builder bare = reply.toBuilder().clearSecretProof();
        return bare.setSecretProof(prove(
                        "sign reply", request.getSecretProof(), bare.build().toByteString()))
                .build();
    }

    public boolean confirms(SignRequest request) {
        return MessageDigest.isEqual(
                request.getSecretProof().toByteArray(),
                proved(request).getSecretProof().toByteArray());
    }

    boolean confirms(SignRequest request, SignReply reply) {
        return MessageDigest.isEqual(
                reply.getSecretProof().toByteArray(),
                proved(request, reply).getSecretProof().toByteArray());
    }

    /** Encrypts the root's PEM file for the SCM that has sent the request. */
    public ByteString sealRoot(SignRequest request, String pem) {
        return keyFor(request).seal(ROOT, ByteString.copyFromUtf8(pem));
    }

    String openRoot(SignRequest request, ByteString sealed) {
        return keyFor(request).open(ROOT, sealed).toStringUtf8();
    }

    private SealingKeys keyFor(SignRequest request) {
        SealingKeys keys = new SealingKeys();
        keys.replace(prove(ROOT, request.getSecretProof()).toByteArray());
        return keys;
    }
}
