package io.ozone.om.command.path;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.AbortKey;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RecoverLeaseCommand;

/** Takes a file from the session that writes it, and from those that would replace it. */
public final class RecoverLease {
    private RecoverLease() {}

    public static OmReply apply(Tx tx, Stamp stamp, RecoverLeaseCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        PathEntry found = PathEntry.require(stored, bucket, command.getPath());
        if (found.isDirectory()) {
            throw new Refusal(ErrorCode.NOT_A_FILE, "'" + command.getPath() + "' is a directory, not a file");
        }
        Key file = found.key();
        if (file.hasGrowing()
                && !file.getGrowing().getId().equals(command.getEnd().getId())) {
            throw new Refusal(
                    ErrorCode.ATOMIC_WRITE_CONFLICT,
                    "The writer of '" + command.getPath() + "' has just begun another block; recover its lease again");
        }
        if (file.getWriter() != 0) {
            file = SyncedFiles.close(stored, stamp, found, command.getEnd());
            AbortKey.end(tx, stamp, SyncedFiles.sessionOf(bucket, found), command.getEnd());
        }
        FileClaims.find(stored, bucket, command.getPath())
                .forEach(claim -> AbortKey.end(tx, stamp, claim.row(), Block.getDefaultInstance()));
        return OmReply.newBuilder().setKey(file.toBuilder().clearBlocks()).build();
    }
}
