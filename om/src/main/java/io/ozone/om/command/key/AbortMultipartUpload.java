package io.ozone.om.command.key;

import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Lifecycles;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Upload;

/**
 * Aborts an upload, for a client or for the bucket's lifecycle. Parts that are still being written can't be committed
 * any more; the cleanup of write sessions removes them.
 */
public final class AbortMultipartUpload {
    private AbortMultipartUpload() {}

    public static OmReply apply(Tx tx, Stamp stamp, AbortMultipartUploadCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        if (command.getLifecycleId() != 0) {
            Lifecycles.requireCurrent(tx, command.getVolume(), command.getBucket(), command.getLifecycleId());
        }
        Upload upload = Namespace.upload(tx, bucket, command.getKey(), command.getUploadId());
        Parts parts = Parts.of(tx, stamp, bucket, command.getKey(), command.getUploadId(), upload);
        long bytes = parts.replicatedBytes();
        parts.end();
        if (bytes > 0) {
            tx.put(
                    OmTables.BUCKETS,
                    Rows.bucket(command.getVolume(), command.getBucket()),
                    Quotas.used(bucket, -bytes, 0));
        }
        return OmReply.getDefaultInstance();
    }
}
