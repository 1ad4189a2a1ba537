package io.ozone.common.token;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.wire.security.AccessGrant;
import io.ozone.wire.security.SecretKey;
import io.ozone.wire.security.Token;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The cluster's secret keys, as this process has them. SCM makes a new one each day, and the members ask for them at
 * one interval. A new key first verifies, and signs once all members have it.
 */
public final class SecretKeys {
    private static final String ALGORITHM = "HmacSHA256";

    /** How often members ask for keys until all have a new one. */
    private static final int SETTLED = 3;

    private volatile Generation generation = new Generation(new TreeMap<>(), 0, 0);

    /**
     * @param keys by id
     * @param signing id of the key that signs
     * @param seen how often the newest key has come
     */
    private record Generation(NavigableMap<Long, Map<Purpose, SecretKeySpec>> keys, long signing, int seen) {}

    /** When keys expire, by id. */
    private volatile Map<Long, Long> expiryMillis = Map.of();

    /** Takes these keys instead of those it had. */
    public synchronized void replace(Collection<SecretKey> current) {
        NavigableMap<Long, Map<Purpose, SecretKeySpec>> changed = new TreeMap<>();
        for (SecretKey key : current) {
            Map<Purpose, SecretKeySpec> derived = new EnumMap<>(Purpose.class);
            for (Purpose purpose : Purpose.values()) {
                if (key.getPurpose().isEmpty()) {
                    derived.put(purpose, derive(key, purpose));
                } else if (key.getPurpose().equals(purpose.label())) {
                    derived.put(purpose, new SecretKeySpec(key.getKey().toByteArray(), ALGORITHM));
                }
            }
            changed.put(key.getId(), derived);
        }
        expiryMillis = current.stream().collect(Collectors.toMap(SecretKey::getId, SecretKey::getExpiresMillis));
        generation = next(generation, changed, firstToSign(current));
    }

    /**
     * The key before the newest is older than all intervals, so all members have it. But a forced rotation has cut its
     * life short, and tokens would outlive it.
     */
    private static long firstToSign(Collection<SecretKey> current) {
        List<SecretKey> newestFirst = current.stream()
                .sorted(Comparator.comparingLong(SecretKey::getId).reversed())
                .toList();
        if (newestFirst.size() < 2) {
            return 0;
        }
        SecretKey newest = newestFirst.get(0);
        SecretKey former = newestFirst.get(1);
        return (lifeMillis(former) < lifeMillis(newest) ? newest : former).getId();
    }

    private static long lifeMillis(SecretKey key) {
        return key.getExpiresMillis() - key.getCreatedMillis();
    }

    /** @param first signs when no key that has signed before is left */
    private static Generation next(
            Generation before, NavigableMap<Long, Map<Purpose, SecretKeySpec>> keys, long first) {
        if (keys.isEmpty()) {
            return new Generation(keys, 0, 0);
        }
        long newest = keys.lastKey();
        boolean known = !before.keys.isEmpty() && before.keys.lastKey() == newest;
        int seen = known ? Math.min(before.seen + 1, SETTLED) : 1;
        if (seen == SETTLED || keys.size() == 1) {
            return new Generation(keys, newest, seen);
        }
        long signing = keys.containsKey(before.signing) ? before.signing : first;
        return new Generation(keys, signing, seen);
    }

    /** The keys for one purpose alone. Who has them can't make tokens for another. */
    public static List<SecretKey> only(Purpose purpose, Collection<SecretKey> all) {
        return all.stream()
                .map(key -> key.toBuilder()
                        .setKey(ByteString.copyFrom(derive(key, purpose).getEncoded()))
                        .setPurpose(purpose.label())
                        .build())
                .toList();
    }

    /** Until when a token that is signed now can be verified; 0 while there is no key. */
    public long expiresMillis() {
        return expiryMillis.getOrDefault(generation.signing, 0L);
    }

    /** @throws io.ozone.common.error.OzoneException NOT_READY while there is no key */
    public ByteString sign(Purpose purpose, MessageLite content) {
        Generation current = generation;
        Map<Purpose, SecretKeySpec> key = current.keys.get(current.signing);
        if (key == null) {
            throw noKeys();
        }
        if (!key.containsKey(purpose)) {
            throw ErrorCode.PERMISSION_DENIED.failure("This process may not sign %s tokens", purpose.label());
        }
        ByteString bytes = content.toByteString();
        return Token.newBuilder()
                .setContent(bytes)
                .setKeyId(current.signing)
                .setSignature(ByteString.copyFrom(mac(key.get(purpose), bytes)))
                .build()
                .toByteString();
    }

    /**
     * The content of a token with a valid signature. The caller checks its time.
     *
     * @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when the cluster has not signed it for this
     *     purpose; BLOCK_TOKEN_EXPIRED when the key of a block token is gone; NOT_READY while there is no key
     */
    public <T> T verify(Purpose purpose, ByteString encoded, Parser<T> parser) {
        Token token = parse(purpose, encoded, Token.parser());
        requireSigned(purpose, token);
        return parse(purpose, token.getContent(), parser);
    }

    /** As {@link #verify}, for an access token, whose content decides for which purpose it must be signed. */
    public AccessGrant verifyAccess(ByteString encoded) {
        Token token = parse(Purpose.ACCESS, encoded, Token.parser());
        AccessGrant grant = parse(Purpose.ACCESS, token.getContent(), AccessGrant.parser());
        requireSigned(Purpose.ofAccess(grant), token);
        return grant;
    }

    private void requireSigned(Purpose purpose, Token token) {
        NavigableMap<Long, Map<Purpose, SecretKeySpec>> current = generation.keys;
        if (current.isEmpty()) {
            throw noKeys();
        }
        SecretKeySpec key = current.getOrDefault(token.getKeyId(), Map.of()).get(purpose);
        if (key == null && token.getKeyId() > current.lastKey()) {
            throw ErrorCode.NOT_READY.failure(
                    "This server has not got the key of the %s token from SCM yet", purpose.label());
        }
        if (key == null) {
            // After a forced rotation, clients get a new block token by themselves, as for one that has expired.
            ErrorCode code = purpose == Purpose.BLOCK ? ErrorCode.BLOCK_TOKEN_EXPIRED : ErrorCode.PERMISSION_DENIED;
            throw code.failure(
                    "The %s token is signed with key %d, which this cluster no longer has or never had: get a new one",
                    purpose.label(), token.getKeyId());
        }
        if (!MessageDigest.isEqual(
                mac(key, token.getContent()), token.getSignature().toByteArray())) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The signature of the %s token is wrong: it was changed, or another cluster signed it",
                    purpose.label());
        }
    }

    /** The id of the key that a token names. */
    public static long keyId(Purpose purpose, ByteString encoded) {
        return parse(purpose, encoded, Token.parser()).getKeyId();
    }

    /** @throws io.ozone.common.error.OzoneException PERMISSION_DENIED when a token's time is over */
    public static void requireCurrent(String token, long expiresMillis, Clock clock) {
        long now = clock.millis();
        if (now >= expiresMillis) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The %s has expired at %s; the clock here says %s",
                    token, Instant.ofEpochMilli(expiresMillis), Instant.ofEpochMilli(now));
        }
    }

    private static <T> T parse(Purpose purpose, ByteString bytes, Parser<T> parser) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The %s token can't be read: %s", purpose.label(), e.getMessage());
        }
    }

    private static RuntimeException noKeys() {
        return ErrorCode.NOT_READY.failure("This server has not got the cluster's secret keys from SCM yet");
    }

    private static SecretKeySpec derive(SecretKey key, Purpose purpose) {
        SecretKeySpec root = new SecretKeySpec(key.getKey().toByteArray(), ALGORITHM);
        byte[] label = purpose.label().getBytes(StandardCharsets.US_ASCII);
        return new SecretKeySpec(mac(root, ByteString.copyFrom(label)), ALGORITHM);
    }

    private static byte[] mac(SecretKeySpec key, ByteString content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(content.asReadOnlyByteBuffer());
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + ALGORITHM, e);
        }
    }
}
