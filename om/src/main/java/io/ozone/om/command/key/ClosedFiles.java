package io.ozone.om.command.key;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Tx;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What the commands that change a closed file's bytes have in common. */
@NullMarked
final class ClosedFiles {
    private ClosedFiles() {}

    static Key require(Tx tx, Bucket bucket, String path) {
        PathEntry found = PathEntry.require(TreeTx.of(tx).stored(), bucket, path);
        if (found.isDirectory()) {
            throw new Refusal(ErrorCode.KEY_NOT_FOUND, "'" + path + "' is a directory, not a file");
        }
        if (found.key().getWriter() != 0) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "File '" + path + "' is being written. Wait for its writer, or recover its lease");
        }
        if (found.key().hasEncryption()) {
            throw new Refusal(
                    ErrorCode.KEY_IS_ENCRYPTED,
                    "File '" + path + "' was encrypted by the S3 gateway, so it can only be replaced");
        }
        return found.key();
    }

    /** The file without what described its earlier bytes. Writers that began before must not replace it. */
    static Key.Builder reopen(Bucket bucket, Key file, Stamp stamp) {
        Key reopened = KeyOwners.reopened(stamp, bucket, file);
        return reopened.toBuilder()
                .clearEtag()
                .clearUploadId()
                .clearParts()
                .clearMetadata()
                .addAllMetadata(reopened.getMetadataList().stream()
                        .filter(entry -> !GatewayMetadata.isChecksum(entry.getKey()))
                        .toList())
                .setReopenedId(stamp.index())
                .setUpdateId(stamp.index())
                .setModifiedMillis(stamp.timeMillis())
                .setWriterOrder(WriterOrder.ofEntry(stamp.index()));
    }

    static OmReply store(
            Tx tx, Stamp stamp, Caller caller, Bucket bucket, String path, Key changed, List<Block> freed) {
        Key old = require(tx, bucket, path).toBuilder().clearBlocks().build();
        Key kept = Replacement.apply(tx, stamp, bucket, path, old, changed, freed, 0);
        Notifications.addWritten(tx, stamp, caller, bucket, path, kept);
        return OmReply.getDefaultInstance();
    }
}
