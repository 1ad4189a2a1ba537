package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.DirectoryLinks;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OpenedKey;
import org.jspecify.annotations.NullMarked;

/** Opens a session that continues a file in a new block, as if it had synced the bytes so far. */
@NullMarked
public final class AppendFile {
    private AppendFile() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        AppendFileCommand command = whole.getAppendFile();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key file = ClosedFiles.require(tx, bucket, command.getPath());
        Tx stored = TreeTx.of(tx).stored();
        String path = command.getPath();
        DirectoryLinks.addAbove(TreeTx.of(tx), bucket, path);
        tx.put(
                OmTables.KEYS,
                Rows.key(command.getVolume(), command.getBucket(), path),
                ClosedFiles.reopen(bucket, file, stamp)
                        .setWriter(stamp.index())
                        .setLease(1)
                        .setOtherName(path)
                        .build());
        tx.put(
                OmTables.OPEN_KEYS,
                Rows.openKey(command.getVolume(), command.getBucket(), path, stamp.index()),
                Key.newBuilder()
                        .setObjectId(stamp.index())
                        .setReopenedId(stamp.index())
                        .setUpdateId(stamp.index())
                        .setCreatedMillis(stamp.timeMillis())
                        .setModifiedMillis(stamp.timeMillis())
                        .setReplication(file.getReplication())
                        .setOwner(whole.getCaller().getUser())
                        .setDirectoryId(PathEntry.requireParent(stored, bucket, path)
                                .key()
                                .getDirectoryId())
                        .setWriter(stamp.index())
                        .setLease(command.getLease())
                        .build());
        return OmReply.newBuilder()
                .setOpenedKey(OpenedKey.newBuilder()
                        .setSession(stamp.index())
                        .setReplication(file.getReplication())
                        .setBlockSize(command.getBlockSize())
                        .setBlocksGrow(true)
                        .setLength(file.getLength()))
                .build();
    }
}
