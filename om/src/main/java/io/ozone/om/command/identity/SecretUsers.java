package io.ozone.om.command.identity;

import io.ozone.common.identity.IdentityNames;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.raft.Stamp;
import io.ozone.wire.om.IamAccessKey;
import io.ozone.wire.om.IamUser;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.raft.SetVersionCommand;
import java.util.ArrayList;
import java.util.List;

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

    /** Call it before the secret is stored. A key that gets a new secret keeps its status and expiry. */
    public static void set(Tx tx, Stamp stamp, S3Secret secret) {
        if (areKept(stamp)) {
            tx.get(OmTables.S3_SECRETS, secret.getAccessId())
                    .filter(old -> !old.getUser().equals(secret.getUser()))
                    .ifPresent(old -> removeRows(tx, old));
            addRows(tx, stamp, secret);
        }
    }

    /**
     * Operators revoke the secret with a user's name to lock that user out. So the keys that IAM has created for the
     * user go with it; the user may have created them.
     */
    public static void revoked(Tx tx, Stamp stamp, S3Secret secret) {
        if (!areKept(stamp)) {
            return;
        }
        if (secret.getAccessId().equals(secret.getUser())) {
            for (IdentityRow key : keys(tx, secret.getUser())) {
                if (!key.getId().isEmpty()) {
                    tx.delete(OmTables.S3_SECRETS, key.getName());
                    tx.delete(OmTables.IDENTITIES, IdentityNames.key(secret.getUser(), key.getName()));
                }
            }
        }
        removeRows(tx, secret);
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

    private static void removeRows(Tx tx, S3Secret secret) {
        String user = IdentityNames.user(secret.getUser());
        tx.delete(OmTables.IDENTITIES, IdentityNames.key(secret.getUser(), secret.getAccessId()));
        if (keys(tx, secret.getUser()).isEmpty()
                && tx.get(OmTables.IDENTITIES, user)
                        .filter(IdentityNames::isUntouched)
                        .isPresent()) {
            tx.delete(OmTables.IDENTITIES, user);
        }
    }

    private static List<IdentityRow> keys(Tx tx, String user) {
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
