package io.ozone.om.owner;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides who owns a key in S3. A writer owns only content that it stored through a gateway, and only until the content
 * or the key's owner changes. The key then belongs to the bucket's owner, and the writer's ACL is void.
 */
public final class ObjectOwners {
    private ObjectOwners() {}

    /** Whether the S3 owner and ACL in the row were meant for earlier content, or for an earlier owner. */
    public static boolean isOutdated(Bucket bucket, Key key) {
        Optional<String> recorded = find(key.getMetadataList(), GatewayMetadata.OWNER);
        String owner = recorded.orElse(key.getOwner());
        boolean reopened = key.getReopenedId() != 0;
        if (!owner.equals(bucket.getOwner())) {
            return reopened || !owner.equals(key.getOwner());
        }
        // An overwrite or a rewrite can leave another writer's ACL on a file of the bucket's owner.
        return reopened
                && recorded.isEmpty()
                && find(key.getMetadataList(), GatewayMetadata.ACL)
                        .filter(acl -> hasUnknownWriter(bucket, key) || S3Acls.givesControlToOthers(acl, owner))
                        .isPresent();
    }

    /** Where modes are enforced, a file keeps its owner when another user overwrites it. */
    static boolean hasUnknownWriter(Bucket bucket, Key key) {
        return bucket.getAttributes().getEnforced()
                && key.hasAttributes()
                && find(key.getMetadataList(), GatewayMetadata.OWNER).isEmpty();
    }

    /** Records the user of a gateway's write in those buckets in which the row would not name the writer. */
    public static OmCommand recordWriter(Reader rows, OmCommand command) {
        if (!command.getCaller().getGateway()) {
            return command;
        }
        KeyValue writer = entry(GatewayMetadata.OWNER, command.getCaller().getUser());
        OmCommand.Builder recorded = command.toBuilder();
        var create = command.getCreateKey();
        var commit = command.getCommitKey();
        var upload = command.getCreateMultipartUpload();
        if (command.hasCreateKey()
                && create.getUploadId().isEmpty()
                && needsWriter(rows, create.getVolume(), create.getBucket(), create.getMetadataList())) {
            recorded.getCreateKeyBuilder().addMetadata(writer);
        }
        // The metadata of a commit replaces the metadata of its session.
        if (create.getCommit().getMetadataCount() > 0
                && needsWriter(
                        rows,
                        create.getVolume(),
                        create.getBucket(),
                        create.getCommit().getMetadataList())) {
            recorded.getCreateKeyBuilder().getCommitBuilder().addMetadata(writer);
        }
        if (commit.getMetadataCount() > 0
                && needsWriter(rows, commit.getVolume(), commit.getBucket(), commit.getMetadataList())) {
            recorded.getCommitKeyBuilder().addMetadata(writer);
        }
        if (command.hasCreateMultipartUpload()
                && needsWriter(rows, upload.getVolume(), upload.getBucket(), upload.getMetadataList())) {
            recorded.getCreateMultipartUploadBuilder().addMetadata(writer);
        }
        return recorded.build();
    }

    private static boolean needsWriter(Reader rows, String volume, String bucket, List<KeyValue> metadata) {
        return find(metadata, GatewayMetadata.OWNER).isEmpty()
                && rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucket))
                        .filter(row -> row.getAttributes().getEnforced())
                        .isPresent();
    }

    static Optional<String> find(List<KeyValue> metadata, String name) {
        for (KeyValue entry : metadata) {
            if (entry.getKey().equals(name)) {
                return Optional.of(entry.getValue());
            }
        }
        return Optional.empty();
    }

    /** An empty value removes the entry. */
    static Key with(Key key, String name, String value) {
        List<KeyValue> metadata = new ArrayList<>(key.getMetadataList());
        metadata.removeIf(entry -> entry.getKey().equals(name));
        if (!value.isEmpty()) {
            metadata.add(entry(name, value));
            metadata.sort(Comparator.comparing(KeyValue::getKey));
        }
        return key.toBuilder().clearMetadata().addAllMetadata(metadata).build();
    }

    static KeyValue entry(String name, String value) {
        return KeyValue.newBuilder().setKey(name).setValue(value).build();
    }
}
