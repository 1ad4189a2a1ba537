package io.ozone.om.command.key;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.VacatedNames;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenameKeyCommand;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renames a key within its bucket; a key of the new name is replaced only if the command names its generation.
 * Replies with the key's row.
 *
 * <p>S3 has no event for a rename, so targets are notified of a copy and a deletion. In a bucket that keeps versions
 * keys can't be renamed, because the old name must keep its versions.
 */
public final class RenameKey {
    private RenameKey() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        RenameKeyCommand command = whole.getRenameKey();
        String volume = command.getVolume();
        String bucket = command.getBucket();
        Bucket row = Namespace.bucket(tx, volume, bucket);
        if (Versions.areIn(row)) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Key " + command.getFromKey() + " can't be renamed: bucket " + volume + "/" + bucket
                            + " keeps versions. Copy the key and delete it");
        }
        Key key = Namespace.key(tx, volume, bucket, command.getFromKey());
        if (Directories.isDirectory(key)) {
            throw new Refusal(
                    ErrorCode.NOT_A_FILE, "'" + command.getFromKey() + "' is a directory; rename it by its path");
        }
        String to = Rows.key(volume, bucket, command.getToKey());
        requireGeneration(stamp, command, command.getFromKey(), key, command.getFromGeneration());
        Key replaced = tx.get(OmTables.KEYS, to).orElse(null);
        if (replaced != null && command.getReplacedGeneration() == 0) {
            throw new Refusal(
                    ErrorCode.KEY_ALREADY_EXISTS,
                    "There is already a key " + command.getToKey() + " in " + volume + "/" + bucket);
        }
        requireGeneration(stamp, command, command.getToKey(), replaced, command.getReplacedGeneration());
        if (replaced != null) {
            remove(tx, stamp, whole, row, replaced);
        }
        Key moved = command.getCopyOwner().isEmpty() ? key : withRightsOfCopy(whole, row, key, replaced);
        Key.Builder changed = moved.toBuilder().setUpdateId(stamp.index()).setModifiedMillis(stamp.timeMillis());
        if (whole.getFenceWriters() && Directories.areIn(row)) {
            // Writers of files that began before the rename must not replace the key. It does not become a file by
            // that.
            long order = WriterOrder.ofEntry(stamp.index());
            changed = WriterOrder.isFile(key) ? changed.setWriterOrder(order) : changed.setRenameOrder(order);
        }
        if (!command.getToken().isEmpty()) {
            changed.clearMetadata()
                    .addAllMetadata(with(moved, Map.of(GatewayMetadata.RENAME_TOKEN, command.getToken())));
        }
        Key renamed = changed.build();
        VacatedNames.add(tx, stamp, whole, row, command.getFromKey());
        TreeTx.of(tx).beginMove(command.getToKey(), whole.getCaller().getUser());
        tx.delete(OmTables.KEYS, Rows.key(volume, bucket, command.getFromKey()));
        if (!command.getCopyOwner().isEmpty() && !renamed.hasAttributes()) {
            // The key arrives as a new entry, with the group and the mode of one.
            TreeTx.of(tx).beginMove("", "");
        }
        tx.put(OmTables.KEYS, to, renamed);
        if (key.getWriter() != 0) {
            tx.put(OmTables.KEYS, to, SyncedFiles.renamed(tx, row, command.getFromKey(), command.getToKey(), renamed));
        }
        Notifications.add(
                tx, stamp, whole.getCaller(), row, NotificationEvent.OBJECT_REMOVED_DELETE, command.getFromKey(), key);
        Notifications.add(
                tx, stamp, whole.getCaller(), row, NotificationEvent.OBJECT_CREATED_COPY, command.getToKey(), renamed);
        return OmReply.newBuilder().setKey(renamed).build();
    }

    private static void requireGeneration(Stamp stamp, RenameKeyCommand command, String name, Key key, long wanted) {
        Condition condition = Condition.newBuilder().setUpdateId(wanted).build();
        Conditions.check(stamp, condition, command.getVolume(), command.getBucket(), name, key);
    }

    private static void remove(Tx tx, Stamp stamp, OmCommand whole, Bucket bucket, Key replaced) {
        RenameKeyCommand command = whole.getRenameKey();
        String name = command.getToKey();
        if (name.equals(command.getFromKey()) || replaced.getWriter() != 0 || Directories.isDirectory(replaced)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "'" + name + "' can't be replaced: it is the renamed key, a directory, or being written");
        }
        TreeTx.of(tx).beginMove(name, whole.getCaller().getUser());
        Removal removal = new Removal(tx, stamp, whole.getCaller(), bucket, bucket.getOwner(), false);
        removal.delete(name, replaced);
        removal.updateUsage();
    }

    /** S3 grants by name, so the rights that the key had under its former name must not follow it. */
    private static Key withRightsOfCopy(OmCommand whole, Bucket bucket, Key key, Key replaced) {
        if (key.getWriter() != 0) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "'" + whole.getRenameKey().getFromKey() + "' is a file that is being written");
        }
        String writer = whole.getCaller().getUser();
        String owner = whole.getRenameKey().getCopyOwner();
        Key.Builder copy = key.toBuilder()
                .setOwner(bucket.getAttributes().getEnforced() ? writer : owner)
                .setStoredByOwner(owner.equals(writer))
                .clearAclOrigin()
                .clearAcls()
                .clearAttributes()
                .clearExtendedAttributes()
                .clearMetadata()
                .addAllMetadata(with(
                        key,
                        Map.of(GatewayMetadata.OWNER, "", GatewayMetadata.ACL, "", GatewayMetadata.TAGGED_FOR, "")));
        if (replaced != null) {
            copy.addAllAcls(replaced.getAclsList());
            if (replaced.hasAttributes()) {
                copy.setAttributes(replaced.getAttributes())
                        .addAllExtendedAttributes(replaced.getExtendedAttributesList());
                if (bucket.getAttributes().getEnforced() && !replaced.getOwner().equals(writer)) {
                    copy.setOwner(replaced.getOwner()).setStoredByOwner(false);
                }
            }
        }
        return copy.build();
    }

    /** An empty value removes the entry. */
    private static Collection<KeyValue> with(Key key, Map<String, String> entries) {
        Map<String, KeyValue> metadata = new TreeMap<>();
        key.getMetadataList().forEach(entry -> metadata.put(entry.getKey(), entry));
        entries.forEach((name, value) -> metadata.compute(
                name,
                (any, old) -> value.isEmpty()
                        ? null
                        : KeyValue.newBuilder().setKey(name).setValue(value).build()));
        return metadata.values();
    }
}
