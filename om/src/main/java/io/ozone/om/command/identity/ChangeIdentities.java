package io.ozone.om.command.identity;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.identity.IdentityNames;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.ChangeIdentitiesCommand;
import io.ozone.wire.om.IdentityRevision;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.NamedIdentity;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RecordKeyUseCommand;
import io.ozone.wire.om.S3Secret;
import java.util.Optional;

/** Stores the rows that a caller has computed, if those that it has read are unchanged. */
public final class ChangeIdentities {
    private ChangeIdentities() {}

    public static OmReply apply(Tx tx, Stamp stamp, ChangeIdentitiesCommand command) {
        for (IdentityRevision read : command.getReadList()) {
            if (tx.get(OmTables.IDENTITIES, read.getName())
                            .map(IdentityRow::getRevision)
                            .orElse(0L)
                    != read.getRevision()) {
                throw conflict();
            }
        }
        command.getRemovedIdentitiesList().forEach(name -> remove(tx, name, command.getRemoveDescendants()));
        command.getIdentitiesList()
                .forEach(named -> tx.put(
                        OmTables.IDENTITIES,
                        named.getName(),
                        named.getRow().toBuilder().setRevision(stamp.index()).build()));
        if (!command.getAccessId().isEmpty()) {
            addSecret(tx, command);
        }
        for (String prefix : command.getEmptyPrefixesList()) {
            try (Cursor<String, IdentityRow> rows = tx.scan(OmTables.IDENTITIES, prefix, null)) {
                if (rows.next()) {
                    throw conflict();
                }
            }
        }
        return OmReply.getDefaultInstance();
    }

    private static void remove(Tx tx, String name, boolean withDescendants) {
        Optional<IdentityRow> key = tx.get(OmTables.IDENTITIES, name).filter(IdentityRow::hasKey);
        if (withDescendants) {
            // New keys don't name a deleted ancestor, so its descendants can't all be found.
            IdentityRow ancestor = key.orElseThrow(ChangeIdentities::conflict);
            SecretUsers.removeKeys(
                    tx,
                    ancestor.getKey().getUser(),
                    other -> other.getKey().getAncestorsList().contains(ancestor.getName()));
        }
        key.ifPresent(row -> tx.delete(OmTables.S3_SECRETS, row.getName()));
        tx.delete(OmTables.IDENTITIES, name);
    }

    private static Refusal conflict() {
        return new Refusal(
                ErrorCode.ATOMIC_WRITE_CONFLICT, "Users or policies have changed meanwhile; nothing was done");
    }

    private static void addSecret(Tx tx, ChangeIdentitiesCommand command) {
        String accessId = command.getAccessId();
        String user = command.getIdentitiesList().stream()
                .map(NamedIdentity::getRow)
                .filter(row -> row.hasKey() && row.getName().equals(accessId))
                .map(row -> row.getKey().getUser())
                .findFirst()
                .orElse("");
        // A secret without the rows of its key and user would have default rights.
        if (!tx.contains(OmTables.IDENTITIES, IdentityNames.key(user, accessId))
                || !tx.contains(OmTables.IDENTITIES, IdentityNames.user(user))
                || tx.contains(OmTables.S3_SECRETS, accessId)) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The access id " + accessId + " is taken or has no user");
        }
        // Concurrent requests have all counted the keys before any of them added one.
        if (SecretUsers.keys(tx, user).size() > IdentityNames.MAX_KEYS) {
            throw conflict();
        }
        tx.put(
                OmTables.S3_SECRETS,
                accessId,
                S3Secret.newBuilder()
                        .setAccessId(accessId)
                        .setUser(user)
                        .setSecret(command.getSecret())
                        .setSealed(command.getSealed())
                        .build());
    }

    public static OmReply recordUse(Tx tx, Stamp stamp, RecordKeyUseCommand command) {
        tx.get(OmTables.S3_SECRETS, command.getAccessId())
                .map(secret -> IdentityNames.key(secret.getUser(), secret.getAccessId()))
                .ifPresent(name -> tx.get(OmTables.IDENTITIES, name).ifPresent(row -> {
                    IdentityRow.Builder used = row.toBuilder();
                    used.getKeyBuilder().setLastUsedMillis(stamp.timeMillis());
                    tx.put(OmTables.IDENTITIES, name, used.build());
                }));
        return OmReply.getDefaultInstance();
    }
}
