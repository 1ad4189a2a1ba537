package io.ozone.om.command.key;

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
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenameKeyCommand;

/**
 * Renames a key within its bucket; no key of the new name may exist. Replies with the key's row.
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
        if (tx.contains(OmTables.KEYS, to)) {
            throw new Refusal(
                    ErrorCode.KEY_ALREADY_EXISTS,
                    "There is already a key " + command.getToKey() + " in " + volume + "/" + bucket);
        }
        Key.Builder changed = key.toBuilder().setUpdateId(stamp.index()).setModifiedMillis(stamp.timeMillis());
        if (whole.getFenceWriters() && Directories.areIn(row)) {
            // Writers of files that began before the rename must not replace the key. It does not become a file by
            // that.
            long order = WriterOrder.ofEntry(stamp.index());
            changed = WriterOrder.isFile(key) ? changed.setWriterOrder(order) : changed.setRenameOrder(order);
        }
        Key renamed = changed.build();
        VacatedNames.add(tx, stamp, whole, row, command.getFromKey());
        TreeTx.of(tx).beginMove(command.getToKey(), whole.getCaller().getUser());
        tx.delete(OmTables.KEYS, Rows.key(volume, bucket, command.getFromKey()));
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
}
