package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.VacatedNames;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeletedKey;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;

/**
 * Deletes one key or one version. Replies with the deleted version or, in a bucket that keeps versions, with the new
 * delete marker.
 *
 * <p>In a bucket that never kept versions the key must exist. Elsewhere, and for a single version, a missing one is an
 * error only when the command's condition requires it.
 */
public final class DeleteKey {
    private DeleteKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        DeleteKeyCommand command = whole.getDeleteKey();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Removal removal =
                new Removal(tx, stamp, whole.getCaller(), bucket, command.getOwner(), command.getBypassGovernance());
        String row = Rows.key(command.getVolume(), command.getBucket(), command.getKey());
        boolean wasFile = Directories.areIn(bucket) && tx.contains(OmTables.KEYS, row);
        DeletedKey deleted = command.getVersionId().isEmpty()
                ? deleteKey(tx, stamp, bucket, command, removal)
                : deleteVersion(tx, stamp, bucket, command, removal);
        removal.updateUsage();
        if (wasFile && !tx.contains(OmTables.KEYS, row)) {
            VacatedNames.add(tx, stamp, whole, bucket, command.getKey());
        }
        return OmReply.newBuilder().setDeletedKey(deleted).build();
    }

    private static DeletedKey deleteKey(Tx tx, Stamp stamp, Bucket bucket, DeleteKeyCommand command, Removal removal) {
        Key key = tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), command.getKey()))
                .orElse(null);
        Condition condition = command.getCondition();
        if (!Conditions.isNone(condition)) {
            Key newest = key != null ? key : Versions.newestOther(tx, bucket, command.getKey());
            Conditions.check(stamp, condition, command.getKey(), newest, () -> noKey(command));
        }
        if (key == null && (condition.getExists() || !Versions.areIn(bucket))) {
            throw noKey(command);
        }
        Key marker = removal.delete(command.getKey(), key);
        return marker == null
                ? DeletedKey.getDefaultInstance()
                : DeletedKey.newBuilder()
                        .setVersionId(Versions.id(marker))
                        .setDeleteMarker(true)
                        .build();
    }

    private static DeletedKey deleteVersion(
            Tx tx, Stamp stamp, Bucket bucket, DeleteKeyCommand command, Removal removal) {
        long number = Versions.number(tx, bucket, command.getKey(), command.getVersionId());
        if (!Conditions.isNone(command.getCondition())) {
            Conditions.check(
                    stamp,
                    command.getCondition(),
                    command.getKey(),
                    Versions.find(tx, bucket, command.getKey(), number),
                    () -> Namespace.noVersion(
                            command.getVolume(), command.getBucket(), command.getKey(), command.getVersionId()));
        }
        Key removed = removal.deleteVersion(command.getKey(), number);
        DeletedKey.Builder deleted = DeletedKey.newBuilder();
        if (Versions.areIn(bucket)) {
            deleted.setVersionId(command.getVersionId());
        }
        return deleted.setDeleteMarker(removed != null && removed.getDeleteMarker())
                .build();
    }

    private static Refusal noKey(DeleteKeyCommand command) {
        return Namespace.noKey(command.getVolume(), command.getBucket(), command.getKey());
    }
}
