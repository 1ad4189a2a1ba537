package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.GUEST_OF;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static io.ozone.om.owner.ObjectOwners.value;
import static io.ozone.om.owner.ObjectOwners.with;

import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.Caller;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import java.util.List;

/** Adds the facts that {@link ObjectOwners} needs to the metadata of a write, unless its row will show them anyway. */
public record WriteRecords(Reader rows, Caller caller, boolean hasAcls) {
    public OmCommand addTo(OmCommand command) {
        if (command.hasCreateKey() && command.getCreateKey().getUploadId().isEmpty()) {
            var create = command.getCreateKey().toBuilder();
            var metadata = recorded(create.getVolume(), create.getBucket(), create.getKey(), create.getMetadataList());
            if (create.getCommit().getMetadataCount() > 0) {
                create.setCommit(recorded(create.getCommit()));
            } else if (metadata.equals(create.getMetadataList())) {
                return command;
            }
            return command.toBuilder()
                    .setCreateKey(create.clearMetadata().addAllMetadata(metadata))
                    .build();
        }
        if (command.getCommitKey().getMetadataCount() > 0) {
            return command.toBuilder()
                    .setCommitKey(recorded(command.getCommitKey()))
                    .build();
        }
        if (command.hasCreateMultipartUpload()) {
            var upload = command.getCreateMultipartUpload().toBuilder();
            var metadata = recorded(upload.getVolume(), upload.getBucket(), upload.getKey(), upload.getMetadataList());
            return command.toBuilder()
                    .setCreateMultipartUpload(upload.clearMetadata().addAllMetadata(metadata))
                    .build();
        }
        return command;
    }

    /** The metadata of a commit replaces the metadata of its session. */
    private CommitKeyCommand recorded(CommitKeyCommand commit) {
        var metadata = recorded(commit.getVolume(), commit.getBucket(), commit.getKey(), commit.getMetadataList());
        return commit.toBuilder().clearMetadata().addAllMetadata(metadata).build();
    }

    private List<KeyValue> recorded(String volume, String bucketName, String name, List<KeyValue> given) {
        Key key = Key.newBuilder().addAllMetadata(given).build();
        boolean hasAcl = !value(key, ACL).isEmpty();
        Bucket bucket = hasAcls || hasAcl || caller.getGateway()
                ? rows.get(OmTables.BUCKETS, Rows.bucket(volume, bucketName)).orElse(null)
                : null;
        if (bucket == null) {
            return given;
        }
        String owner = caller.getUser();
        boolean byGuest = !owner.equals(bucket.getOwner());
        key = with(key, GUEST_OF, hasAcl && byGuest ? bucket.getOwner() : "");
        if (!caller.getGateway() && (byGuest || hasAcl || !value(key, OWNER).isEmpty())) {
            Key replaced = new TreeReader(rows)
                    .get(OmTables.KEYS, Rows.key(volume, bucketName, name))
                    .filter(row -> !row.getDeleteMarker())
                    .orElse(Key.getDefaultInstance());
            String formerOwner = ObjectOwners.ownerOf(bucket, replaced, hasAcls);
            if (hasAcl && value(key, ACL).equals(value(replaced, ACL))) {
                key = withKeptAcl(bucket, key, replaced, formerOwner);
            }
            if (hasAcls && value(key, OWNER).equals(value(replaced, OWNER))) {
                key = with(key, OWNER, "");
            }
            if (hasAcls && !owner.equals(formerOwner)) {
                owner = bucket.getOwner();
            }
        }
        boolean rowNamesOwner =
                owner.equals(caller.getUser()) && !bucket.getAttributes().getEnforced();
        return (rowNamesOwner || !value(key, OWNER).isEmpty() ? key : with(key, OWNER, owner)).getMetadataList();
    }

    /** A user who rewrites a key does not become the author of its ACL. */
    private static Key withKeptAcl(Bucket bucket, Key key, Key replaced, String formerOwner) {
        if (ObjectOwners.isOutdated(bucket, replaced)) {
            return with(with(key, ACL, ""), GUEST_OF, "");
        }
        String recorded = value(replaced, GUEST_OF);
        boolean ofGuest = !formerOwner.equals(bucket.getOwner()) || ObjectOwners.hasUnknownWriter(bucket, replaced);
        return with(key, GUEST_OF, recorded.isEmpty() && ofGuest ? bucket.getOwner() : recorded);
    }
}
