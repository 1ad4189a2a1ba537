package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.KeyLocks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Lifecycles;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Upload;
import java.util.HexFormat;

/**
 * Begins a multipart upload. Replies with its id, and with the time at which the bucket's lifecycle will abort it.
 *
 * <p>A key may have several uploads at a time; the last that is completed wins, unless the leader refuses it as stale.
 */
public final class CreateMultipartUpload {
    private CreateMultipartUpload() {}

    public static OmReply apply(Tx tx, Stamp stamp, CreateMultipartUploadCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        TreeTx.of(tx).check(bucket, command.getKey());
        KeyLocks.checkNew(bucket, command.getLock(), stamp.timeMillis());
        // The random digits come last, so that the ids of one key still sort by age.
        String id = Rows.uploadId(stamp.index())
                + HexFormat.of().formatHex(command.getIdRandomness().toByteArray());
        Upload.Builder upload = Upload.newBuilder()
                .setObjectId(stamp.index())
                .setCreatedMillis(stamp.timeMillis())
                .setReplication(command.getReplication())
                .setOwner(command.getOwner())
                .setDirectoryId(command.getDirectoryId())
                .addAllMetadata(command.getMetadataList())
                .addAllTags(command.getTagsList())
                .setChecksumAlgorithm(command.getChecksumAlgorithm())
                .setChecksumType(command.getChecksumType());
        if (!KeyLocks.isNone(command.getLock())) {
            upload.setLock(command.getLock());
        }
        if (command.hasEncryption()) {
            upload.setEncryption(command.getEncryption());
        }
        if (command.hasMode()) {
            upload.setMode(command.getMode());
        }
        Upload begun = upload.build();
        tx.put(OmTables.UPLOADS, Rows.upload(command.getVolume(), command.getBucket(), command.getKey(), id), begun);
        OmReply.Builder reply = OmReply.newBuilder().setUploadId(id);
        Lifecycles.abortion(tx, command.getVolume(), command.getBucket(), command.getKey(), begun)
                .ifPresent(reply::setExpiration);
        return reply.build();
    }
}
