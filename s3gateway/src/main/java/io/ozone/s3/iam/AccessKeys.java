package io.ozone.s3.iam;

import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.keys.Sealed;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IdentityRow;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The access keys of users. */
public final class AccessKeys {
    private static final int SECRET_BYTES = 20;
    private static final int SHORTEST_SECRET = 8;
    private static final int LONGEST_SECRET = 256;
    private static final Pattern ACCESS_ID = Pattern.compile("[\\w+.@-]{3,128}");
    private static final int LONGEST_FOREIGN_SECRET = 4096;
    private static final Pattern FOREIGN_ID = Pattern.compile("[^,=\\p{Cc}]{1,1024}");

    /** A new key. Nothing shows its secret again. */
    public record Created(IdentityRow key, String secret) {
        @Override
        public String toString() {
            return key.getName();
        }
    }

    private AccessKeys() {}

    /** @param expiresMillis 0 = never */
    public static Created create(Rows rows, String user, long expiresMillis) {
        return create(
                rows,
                user,
                expiresMillis,
                Kind.randomId("AKIA"),
                HexFormat.of().formatHex(Sealed.random(SECRET_BYTES)));
    }

    /** A key whose id and secret the caller has chosen. OM refuses an id that is taken. */
    public static Created create(Rows rows, String user, long expiresMillis, String accessId, String secret) {
        check(accessId, secret);
        return add(rows, user, expiresMillis, accessId, secret);
    }

    /** A key pair that another store has issued. MinIO allows longer secrets, and nearly any character in an id. */
    public static Created adopt(Rows rows, String user, long expiresMillis, String accessId, String secret) {
        if (!FOREIGN_ID.matcher(accessId).matches() || accessId.startsWith(IdentityNames.MARK)) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The access id must have 1 to 1,024 characters, without commas, equals signs and control characters");
        }
        int bytes = secret.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < SHORTEST_SECRET || bytes > LONGEST_FOREIGN_SECRET) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The secret must have %d to %d bytes", SHORTEST_SECRET, LONGEST_FOREIGN_SECRET);
        }
        return add(rows, user, expiresMillis, accessId, secret);
    }

    /** Limits a key to what the document also allows. @param document empty = no limit */
    public static void setPolicy(Rows rows, String user, String accessId, String document) {
        if (!document.isEmpty()) {
            rows.requireProvisioning("A policy for one access key");
            Policies.check(document);
        }
        update(rows, user, accessId, key -> key.setPolicy(document));
    }

    private static Created add(Rows rows, String user, long expiresMillis, String accessId, String secret) {
        if (!accessId.equals(user) && rows.find(Kind.USER, accessId).isPresent()) {
            throw S3Error.ENTITY_ALREADY_EXISTS.failure("The access id %s is the name of another user", accessId);
        }
        if (of(rows, user).size() >= IdentityNames.MAX_KEYS) {
            throw S3Error.LIMIT_EXCEEDED.failure(
                    "User %s has %d access keys, which is the limit; delete one first", user, IdentityNames.MAX_KEYS);
        }
        if (expiresMillis != 0 && expiresMillis <= rows.nowMillis()) {
            throw S3Error.VALIDATION_ERROR.failure("The expiry %s has passed", Instant.ofEpochMilli(expiresMillis));
        }
        rows.addSecret(accessId, secret);
        IdentityRow key = IdentityRow.newBuilder()
                .setName(accessId)
                .setId(accessId)
                .setCreatedMillis(rows.nowMillis())
                .setKey(IamAccessKey.newBuilder().setUser(user).setExpiresMillis(expiresMillis))
                .build();
        return new Created(rows.put(IdentityNames.key(user, accessId), key), secret);
    }

    /** Ends the sessions of the former secret. The key keeps its status and expiry. */
    public static void replaceSecret(Rows rows, String user, String accessId, String secret) {
        check(accessId, secret);
        IdentityRow key = get(rows, user, accessId);
        // Replacing such a secret must also delete the keys that a thief has created with it.
        if (key.getId().isEmpty()) {
            throw S3Error.UNMODIFIABLE_ENTITY.failure(
                    "The secret of '%s' was set with 'ozone s3', and only that can replace it", accessId);
        }
        rows.replaceKey(IdentityNames.key(user, accessId), key);
        rows.addSecret(accessId, secret);
    }

    /** @throws io.ozone.s3.error.S3Exception ValidationError */
    public static void check(String accessId, String secret) {
        if (!ACCESS_ID.matcher(accessId).matches() || accessId.startsWith(IdentityNames.MARK)) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The access id '%s' must have 3 to 128 characters: letters, digits and +.@_-", accessId);
        }
        if (secret.length() < SHORTEST_SECRET || secret.length() > LONGEST_SECRET) {
            throw S3Error.VALIDATION_ERROR.failure(
                    "The secret of '%s' must have %d to %d characters", accessId, SHORTEST_SECRET, LONGEST_SECRET);
        }
    }

    /** Of all users. */
    public static List<IdentityRow> all(Rows rows) {
        return rows.all(IdentityNames.KEYS);
    }

    /** Sorted by access id. */
    public static List<IdentityRow> of(Rows rows, String user) {
        rows.get(Kind.USER, user);
        return rows.all(IdentityNames.key(user, "")).stream()
                .filter(key -> key.getKey().getUser().equals(user))
                .toList();
    }

    public static IdentityRow get(Rows rows, String user, String accessId) {
        return rows.find(IdentityNames.key(user, accessId))
                .filter(key -> key.getKey().getUser().equals(user))
                .orElseThrow(
                        () -> S3Error.NO_SUCH_ENTITY.failure("User %s has no access key with id %s.", user, accessId));
    }

    public static void update(Rows rows, String user, String accessId, Consumer<IamAccessKey.Builder> change) {
        updateRow(rows, user, accessId, row -> change.accept(row.getKeyBuilder()));
    }

    public static void updateRow(Rows rows, String user, String accessId, Consumer<IdentityRow.Builder> change) {
        IdentityRow.Builder key = get(rows, user, accessId).toBuilder();
        change.accept(key);
        rows.put(IdentityNames.key(user, accessId), key.build());
    }

    /** Records that a key has signed the creation, or a new secret, of another key of its user. */
    public static void setParent(Rows rows, String accessId, IdentityRow parent) {
        String user = parent.getKey().getUser();
        List<String> all = parent.getKey().getAncestorsList();
        // The oldest may be a secret of 'ozone s3', whose id can come back after its deletion.
        List<String> earlier = all.stream()
                .filter(id -> id.equals(all.get(all.size() - 1))
                        || rows.find(IdentityNames.key(user, id)).isPresent())
                .toList();
        update(rows, user, accessId, key -> {
            List<String> ancestors = Stream.of(List.of(parent.getName()), earlier, key.getAncestorsList())
                    .flatMap(List::stream)
                    .filter(id -> !id.equals(accessId))
                    .distinct()
                    .toList();
            key.clearAncestors().addAllAncestors(ancestors);
        });
    }

    /** The ids of the keys that the user has created with this key, directly or through further keys. */
    public static List<String> descendants(Rows rows, String user, String accessId) {
        return of(rows, user).stream()
                .filter(key -> key.getKey().getAncestorsList().contains(accessId))
                .map(IdentityRow::getName)
                .toList();
    }

    /**
     * Deletes a key and its descendants, including those that are created during the transaction.
     *
     * @return the descendants that exist now
     */
    public static List<String> revoke(Rows rows, String user, String accessId) {
        delete(rows, user, accessId);
        rows.removeDescendantsOfKeys();
        return descendants(rows, user, accessId);
    }

    public static void delete(Rows rows, String user, String accessId) {
        get(rows, user, accessId);
        // A thief could otherwise keep changing the key, so that every attempt fails.
        rows.removeAnyRevision(IdentityNames.key(user, accessId));
    }
}
