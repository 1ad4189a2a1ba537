package io.ozone.om.command.identity;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.raft.SetVersionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Gives each secret the rows of an access key and a user, from the cluster version with identities on. */
public final class SecretUsers {
    private SecretUsers() {}

    /** The step to that version adds the rows of the existing secrets. */
    public static OmReply onVersion(Tx tx, Stamp stamp, SetVersionCommand command) {
        if (!areKept(stamp) && command.getVersion() >= ClusterVersion.IDENTITIES) {
            List<S3Secret> secrets = new ArrayList<>();
            try (Cursor<String, S3Secret> rows = tx.scan(OmTables.S3_SECRETS, null, null)) {
                while (rows.next()) {
                    secrets.add(rows.value());
                }
            }
            secrets.forEach(secret -> addRows(tx, stamp, secret));
        }
        return OmReply.getDefaultInstance();
    }

    /**
     * The user of a secret that is being set. Without a named user, that is the access id. But a key whose user or
     * status IAM has changed stays with its user, because it would otherwise lose its restrictions.
     */
    public static String userOf(Tx tx, SetS3SecretCommand command) {
        String wanted = command.getUser().isEmpty() ? command.getAccessId() : command.getUser();
        Optional<IdentityRow> restricted = tx.get(OmTables.S3_SECRETS, command.getAccessId())
                .flatMap(old -> tx.get(OmTables.IDENTITIES, IdentityNames.key(old.getUser(), old.getAccessId())))
                .filter(key -> !key.getId().isEmpty()
                        || key.getKey().getInactive()
                        || key.getKey().getExpiresMillis() != 0
                        || !key.getKey().getPolicy().isEmpty()
                        || (command.getUser().isEmpty()
                                && !isUntouched(tx, key.getKey().getUser())));
        String user = restricted.map(key -> key.getKey().getUser()).orElse(wanted);
        if (!command.getUser().isEmpty() && !user.equals(wanted)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The access key " + command.getAccessId() + " belongs to " + user
                            + " in IAM; create another key for " + wanted);
        }
        return user;
    }

    /**
     * Call it before the secret is stored. A key that gets a new secret keeps its status and expiry.
     *
     * @param trustsFormer whether the keys that were created with the former secret stay
     */
    public static void set(Tx tx, Stamp stamp, S3Secret secret, boolean trustsFormer) {
        if (!areKept(stamp)) {
            return;
        }
        S3Secret old = tx.get(OmTables.S3_SECRETS, secret.getAccessId()).orElse(null);
        if (old == null && !trustsFormer) {
            // A thief may have deleted the old secret, after creating a key with it.
            removeKeys(tx, secret.getUser(), key -> key.getKey().getOrigin().equals(secret.getAccessId()));
        }
        if (old != null
                && !old.toBuilder()
                        .clearFormer()
                        .build()
                        .equals(secret.toBuilder().clearFormer().build())) {
            if (!trustsFormer || !old.getUser().equals(secret.getUser())) {
                removeKeys(tx, old.getUser(), key -> key.getKey().getOrigin().equals(old.getAccessId()));
            }
            String name = IdentityNames.key(old.getUser(), old.getAccessId());
            if (old.getUser().equals(secret.getUser())) {
                // Transactions that the old secret has signed depend on this row.
                tx.get(OmTables.IDENTITIES, name)
                        .ifPresent(key -> tx.put(
                                OmTables.IDENTITIES,
                                name,
                                key.toBuilder().setRevision(stamp.index()).build()));
            } else {
                tx.delete(OmTables.IDENTITIES, name);
                removeIfUnused(tx, old.getUser());
            }
        }
        addRows(tx, stamp, secret);
    }

    /**
     * Operators revoke the secret with a user's name to lock that user out. So all keys that IAM has created for the
     * user go too, even when that secret is gone. Call it before the secret is deleted.
     *
     * @return whether any key was deleted
     */
    public static boolean revoke(Tx tx, String accessId) {
        String user =
                tx.get(OmTables.S3_SECRETS, accessId).map(S3Secret::getUser).orElse(accessId);
        boolean removed = removeKeys(
                tx,
                user,
                key -> key.getName().equals(accessId)
                        || key.getKey().getOrigin().equals(accessId)
                        || key.getKey().getAncestorsList().contains(accessId)
                        || (user.equals(accessId) && !key.getId().isEmpty()));
        removeIfUnused(tx, user);
        return removed;
    }

    private static boolean areKept(Stamp stamp) {
        return stamp.version() >= ClusterVersion.IDENTITIES;
    }

    private static void addRows(Tx tx, Stamp stamp, S3Secret secret) {
        String user = secret.getUser();
        String key = IdentityNames.key(user, secret.getAccessId());
        boolean isMark = user.startsWith(IdentityNames.MARK) && user.equals(secret.getAccessId());
        if (isMark || tx.contains(OmTables.IDENTITIES, key)) {
            return;
        }
        IdentityRow.Builder row =
                IdentityRow.newBuilder().setCreatedMillis(stamp.timeMillis()).setRevision(stamp.index());
        tx.put(
                OmTables.IDENTITIES,
                key,
                row.clone()
                        .setName(secret.getAccessId())
                        .setKey(IamAccessKey.newBuilder().setUser(user))
                        .build());
        if (!tx.contains(OmTables.IDENTITIES, IdentityNames.user(user))) {
            tx.put(
                    OmTables.IDENTITIES,
                    IdentityNames.user(user),
                    row.setName(user)
                            .setId(user)
                            .setUser(IamUser.newBuilder().setDefaultRights(true))
                            .build());
        }
    }

    static boolean removeKeys(Tx tx, String user, Predicate<IdentityRow> which) {
        List<IdentityRow> keys = keys(tx, user).stream().filter(which).toList();
        for (IdentityRow key : keys) {
            tx.delete(OmTables.S3_SECRETS, key.getName());
            tx.delete(OmTables.IDENTITIES, IdentityNames.key(user, key.getName()));
        }
        return !keys.isEmpty();
    }

    private static void removeIfUnused(Tx tx, String user) {
        if (isUntouched(tx, user) && keys(tx, user).isEmpty()) {
            tx.delete(OmTables.IDENTITIES, IdentityNames.user(user));
        }
    }

    private static boolean isUntouched(Tx tx, String user) {
        return tx.get(OmTables.IDENTITIES, IdentityNames.user(user))
                .filter(IdentityNames::isUntouched)
                .isPresent();
    }

    static List<IdentityRow> keys(Tx tx, String user) {
        List<IdentityRow> keys = new ArrayList<>();
        try (Cursor<String, IdentityRow> rows = tx.scan(OmTables.IDENTITIES, IdentityNames.key(user, ""), null)) {
            while (rows.next()) {
                if (rows.value().getKey().getUser().equals(user)) {
                    keys.add(rows.value());
                }
            }
        }
        return keys;
    }
}
