package io.ozone.om.command.key;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.owner.KeyOwners;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Notifications;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.Lifecycles;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.Upload;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Completes an upload: makes a key of the named parts. The key takes over their blocks, so no data is copied. Replies
 * with the key's row without blocks and parts.
 *
 * <p>The same transaction checks the conditions, queues the blocks of the old value and of unused parts for deletion,
 * and updates the bucket's usage.
 *
 * <p>A client that missed the reply may repeat the call. The key's row has the id of its upload, so the same parts get
 * the same reply until the key is replaced.
 */
public final class CompleteMultipartUpload {
    /** S3's minimum size of a part, except the last. */
    static final long MIN_PART_BYTES = 5 << 20;

    private CompleteMultipartUpload() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CompleteMultipartUploadCommand command = whole.getCompleteMultipartUpload();
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Key old = tx.get(OmTables.KEYS, Rows.key(command.getVolume(), command.getBucket(), command.getKey()))
                .orElse(null);
        if (wasCompleted(command, old)) {
            return reply(tx, bucket, command.getKey(), old);
        }
        Upload upload = Namespace.upload(tx, bucket, command.getKey(), command.getUploadId());
        Conditions.check(
                stamp, command.getCondition(), command.getVolume(), command.getBucket(), command.getKey(), old);

        Parts parts = Parts.of(tx, stamp, bucket, command.getKey(), command.getUploadId(), upload);
        long countedBytes = parts.replicatedBytes();
        List<Part> taken = parts.take(command.getPartsList());
        // An encrypted key that was appended to has short parts, and its copy from a backup must have the same.
        boolean isCopy = upload.hasEncryption()
                && !whole.getCaller().getGateway()
                && stamp.version() >= ClusterVersion.PROVISIONING;
        checkSizes(command, taken, isCopy || whole.hasMirror() ? 0 : MIN_PART_BYTES);
        Key key = KeyOwners.completed(stamp, bucket, whole.getCaller(), key(stamp, command, upload, taken), old);
        parts.end();
        Key kept = Replacement.apply(tx, stamp, bucket, command.getKey(), old, key, List.of(), countedBytes);
        Notifications.add(
                tx,
                stamp,
                whole.getCaller(),
                bucket,
                NotificationEvent.OBJECT_CREATED_COMPLETE_MULTIPART_UPLOAD,
                command.getKey(),
                kept);
        return reply(tx, bucket, command.getKey(), kept);
    }

    private static boolean wasCompleted(CompleteMultipartUploadCommand command, Key key) {
        return key != null
                && key.getUploadId().equals(command.getUploadId())
                && key.getEtag().equals(Etags.ofParts(command.getPartsList()));
    }

    private static void checkSizes(CompleteMultipartUploadCommand command, List<Part> taken, long leastBytes) {
        long length = 0;
        long blocks = 0;
        for (int i = 0; i < taken.size(); i++) {
            long size = taken.get(i).getLength();
            if (size < leastBytes && i < taken.size() - 1) {
                throw new Refusal(
                        ErrorCode.ENTITY_TOO_SMALL,
                        "Part " + command.getParts(i).getNumber() + " has " + size + " bytes; each part but the last"
                                + " must have at least " + MIN_PART_BYTES);
            }
            length += size;
            blocks += taken.get(i).getBlocksCount();
        }
        if (command.hasExpectedLength() && command.getExpectedLength() != length) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The named parts have " + length + " bytes together, not " + command.getExpectedLength());
        }
        if (blocks > AllocateBlock.MAX_BLOCKS) {
            throw new Refusal(
                    ErrorCode.ENTITY_TOO_LARGE,
                    "The named parts have " + blocks + " blocks together; a key may have " + AllocateBlock.MAX_BLOCKS);
        }
    }

    private static Key key(Stamp stamp, CompleteMultipartUploadCommand command, Upload upload, List<Part> taken) {
        Key.Builder key = Key.newBuilder()
                .setObjectId(upload.getObjectId())
                .setUpdateId(stamp.index())
                .setCreatedMillis(upload.getCreatedMillis())
                .setModifiedMillis(stamp.timeMillis())
                .setReplication(upload.getReplication())
                .setOwner(upload.getOwner())
                .addAllMetadata(merged(upload.getMetadataList(), command.getMetadataList()))
                .addAllTags(upload.getTagsList())
                .setEtag(Etags.ofParts(command.getPartsList()))
                .setUploadId(command.getUploadId());
        if (upload.getDirectoryId() != 0) {
            key.setWriterOrder(WriterOrder.ofEntry(upload.getObjectId()));
        }
        if (upload.hasMode()) {
            key.getAttributesBuilder().setMode(upload.getMode());
        }
        if (upload.hasLock()) {
            key.setLock(upload.getLock());
        }
        if (upload.hasEncryption()) {
            key.setEncryption(upload.getEncryption());
        }
        long length = 0;
        PartRuns runs = new PartRuns(command.getKeepPartChecksums());
        for (int i = 0; i < taken.size(); i++) {
            Part part = taken.get(i);
            runs.add(command.getParts(i).getNumber(), part);
            key.addAllBlocks(part.getBlocksList());
            length += part.getLength();
        }
        return key.addAllParts(runs.end()).setLength(length).build();
    }

    private static List<KeyValue> merged(List<KeyValue> early, List<KeyValue> late) {
        if (late.isEmpty()) {
            return early;
        }
        Map<String, KeyValue> merged = new TreeMap<>();
        early.forEach(one -> merged.put(one.getKey(), one));
        late.forEach(one -> merged.put(one.getKey(), one));
        return List.copyOf(merged.values());
    }

    /** Leaves out blocks and parts: a key of ten thousand parts has a long row, and clients need neither here. */
    private static OmReply reply(Tx tx, Bucket bucket, String name, Key key) {
        OmReply.Builder reply = OmReply.newBuilder()
                .setKey(key.toBuilder().clearBlocks().clearParts())
                .setVersionId(Versions.idIn(bucket, key));
        Lifecycles.expiration(tx, bucket.getVolume(), bucket.getName(), name, key)
                .ifPresent(reply::setExpiration);
        return reply.build();
    }
}
