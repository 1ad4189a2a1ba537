package io.ozone.om.command.path;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.AbortKey;
import io.ozone.om.command.key.Removal;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.om.tree.VacatedNames;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import java.util.List;

/**
 * Deletes a file, or a directory with all that is in it: one row moves to {@link OmTables#DELETED_DIRECTORIES}, however
 * many there are below it.
 */
public final class DeletePath {
    private DeletePath() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        DeletePathCommand command = whole.getDeletePath();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        List<FileClaims.Claim> claims = FileClaims.find(stored, bucket, command.getPath());
        if (!claims.isEmpty() && PathEntry.find(stored, bucket, command.getPath()) == null) {
            claims.forEach(claim -> AbortKey.end(tx, stamp, claim.row(), Block.getDefaultInstance()));
            VacatedNames.add(tx, stamp, whole, bucket, command.getPath());
            return OmReply.getDefaultInstance();
        }
        PathEntry found = PathEntry.require(stored, bucket, command.getPath());
        delete(tx, stamp, whole, command.getVolume(), command.getBucket(), found, command.getRecursive());
        VacatedNames.add(tx, stamp, whole, bucket, found.name());
        return OmReply.newBuilder().setKey(found.key()).build();
    }

    public static void delete(
            Tx tx, Stamp stamp, OmCommand whole, String volume, String bucketName, PathEntry found, boolean recursive) {
        Bucket bucket = Namespace.bucket(tx, volume, bucketName);
        Tx stored = TreeTx.of(tx).stored();
        String bucketRow = Rows.bucket(volume, bucketName);
        long directory = found.key().getDirectoryId();
        if (found.isDirectory() && !Directories.isEmpty(stored, bucketRow, found.key())) {
            if (!recursive) {
                throw new Refusal(
                        ErrorCode.DIRECTORY_NOT_EMPTY,
                        "Directory '" + found.path() + "' is not empty; delete it with what is in it (recursive)");
            }
            DeletedDirectories.add(stored, stamp, bucket, directory);
        }
        TreeTx.of(tx).keepEmptyDirectories();
        if (found.key().getImplicit()) {
            remove(TreeTx.of(tx), bucket, found);
            return;
        }
        Removal removal = new Removal(tx, stamp, whole.getCaller(), bucket, bucket.getOwner(), false);
        removal.delete(found.name(), found.key());
        removal.updateUsage();
        if (stored.contains(OmTables.KEYS, found.row())) {
            // A directory with something in it stays for that.
            remove(TreeTx.of(tx), bucket, found);
        }
    }

    private static void remove(TreeTx tx, Bucket bucket, PathEntry found) {
        Tx stored = tx.stored();
        stored.delete(OmTables.KEYS, found.row());
        tx.count(
                Rows.bucketOf(found.row()),
                PathEntry.requireParent(stored, bucket, found.path()).row(),
                -1);
    }
}
