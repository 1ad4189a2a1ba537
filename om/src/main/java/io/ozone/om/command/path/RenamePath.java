package io.ozone.om.command.path;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.VacatedNames;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenamePathCommand;

/**
 * Renames a file, or a directory with all that is in it: one row moves, however many there are below it. Replies with
 * the row.
 *
 * <p>Targets are notified of a renamed file as of a copy and a deletion, since S3 has no event for it. Nobody is
 * notified of the files in a directory.
 */
public final class RenamePath {
    private RenamePath() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        RenamePathCommand command = whole.getRenamePath();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        PathEntry from = PathEntry.require(stored, bucket, command.getFromPath());
        String to = command.getToPath();
        if (from.isDirectory() && (to + "/").startsWith(from.path() + "/")) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Directory '" + from.path() + "' can't be renamed to '" + to + "', which lies in it");
        }
        PathEntry parent = PathEntry.requireParent(stored, bucket, to);
        PathEntry there = PathEntry.find(stored, bucket, to);
        if (there != null && there.row().equals(from.row()) && command.getReplace()) {
            return OmReply.newBuilder().setKey(from.key()).build();
        }
        if (there != null) {
            makeRoom(tx, stamp, whole, from, there);
        }
        String name = to.substring(to.lastIndexOf('/') + 1);
        Directories.checkName(name, to);
        Key renamed = SyncedFiles.renamed(tx, bucket, from.path(), to, renamed(from, stamp, command));
        boolean linked = DirectoryLinks.exists(stored, Rows.bucketOf(from.row()), from.key());
        stored.delete(OmTables.KEYS, from.row());
        TreeTx.of(tx)
                .count(
                        Rows.bucketOf(from.row()),
                        PathEntry.requireParent(stored, bucket, from.path()).row(),
                        -1);
        TreeTx.of(tx).count(Rows.bucketOf(from.row()), parent.row(), 1);
        stored.put(
                OmTables.KEYS,
                Directories.row(
                        Rows.bucket(bucket.getVolume(), bucket.getName()),
                        parent.key().getDirectoryId(),
                        from.isDirectory() ? name + "/" : name),
                renamed);
        if (linked) {
            DirectoryLinks.addAbove(TreeTx.of(tx), bucket, to + "/");
        }
        VacatedNames.add(tx, stamp, whole, bucket, from.name());
        if (!from.isDirectory()) {
            Notifications.add(
                    tx,
                    stamp,
                    whole.getCaller(),
                    bucket,
                    NotificationEvent.OBJECT_REMOVED_DELETE,
                    from.path(),
                    from.key());
            Notifications.add(tx, stamp, whole.getCaller(), bucket, NotificationEvent.OBJECT_CREATED_COPY, to, renamed);
        }
        return OmReply.newBuilder().setKey(renamed).build();
    }

    private static Key renamed(PathEntry from, Stamp stamp, RenamePathCommand command) {
        Key.Builder key = from.key().toBuilder().setUpdateId(stamp.index());
        if (command.getRecordRename()) {
            key.setRenamedMillis(stamp.timeMillis());
            if (!from.isDirectory()) {
                // Writers that began before the rename must not replace the file.
                key.setWriterOrder(WriterOrder.ofEntry(stamp.index()));
            }
        }
        return key.build();
    }

    private static void makeRoom(Tx tx, Stamp stamp, OmCommand whole, PathEntry from, PathEntry there) {
        RenamePathCommand command = whole.getRenamePath();
        if (!command.getReplace() || from.isDirectory() != there.isDirectory()) {
            throw new Refusal(
                    ErrorCode.KEY_ALREADY_EXISTS,
                    "There is already a " + (there.isDirectory() ? "directory" : "file") + " '" + there.path() + "'");
        }
        DeletePath.delete(tx, stamp, whole, command.getVolume(), command.getBucket(), there, false);
    }
}
