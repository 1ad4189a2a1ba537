package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.GUEST_OF;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static io.ozone.om.owner.ObjectOwners.value;
import static io.ozone.om.owner.ObjectOwners.with;

import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.Caller;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.Upload;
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
        if (command.hasCompleteMultipartUpload()) {
            return command.toBuilder()
                    .setCompleteMultipartUpload(recorded(command.getCompleteMultipartUpload()))
                    .build();
        }
        return command;
    }

    /** The name that a commit writes, which differs from the session's name after a rename. */
    public static String targetOf(Reader rows, CommitKeyCommand commit) {
        return rows.get(
                        OmTables.OPEN_KEYS,
                        Rows.openKey(commit.getVolume(), commit.getBucket(), commit.getKey(), commit.getSession()))
                .flatMap(open -> rows.get(OmTables.BUCKETS, Rows.bucket(commit.getVolume(), commit.getBucket()))
                        .map(bucket -> SyncedFiles.currentName(rows, bucket, open, commit.getKey())))
                .orElse(commit.getKey());
    }

    /** A guest who has started an upload gets no rights to the content that another user completes it with. */
    private CompleteMultipartUploadCommand recorded(CompleteMultipartUploadCommand complete) {
        Upload upload = rows.get(
                        OmTables.UPLOADS,
                        Rows.upload(
                                complete.getVolume(), complete.getBucket(), complete.getKey(), complete.getUploadId()))
                .orElse(null);
        Bucket bucket = rows.get(OmTables.BUCKETS, Rows.bucket(complete.getVolume(), complete.getBucket()))
                .orElse(null);
        if (upload == null
                || bucket == null
                || upload.getOwner().equals(caller.getUser())
                || upload.getOwner().equals(bucket.getOwner())) {
            return complete;
        }
        var passed = complete.toBuilder().addMetadata(ObjectOwners.entry(OWNER, bucket.getOwner()));
        // A completion can replace an entry of the upload, but can't remove it.
        if (upload.getMetadataList().stream().anyMatch(entry -> entry.getKey().equals(ACL))) {
            passed.addMetadata(ObjectOwners.entry(ACL, S3Acls.privateTo(bucket.getOwner())))
                    .addMetadata(ObjectOwners.entry(
                            GUEST_OF, ObjectOwners.guestRecord(Key.getDefaultInstance(), bucket.getOwner())));
        }
        return passed.build();
    }

    /** The metadata of a commit replaces the metadata of its session. */
    private CommitKeyCommand recorded(CommitKeyCommand commit) {
        var metadata =
                recorded(commit.getVolume(), commit.getBucket(), targetOf(rows, commit), commit.getMetadataList());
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
        key = with(key, GUEST_OF, hasAcl && byGuest ? ObjectOwners.guestRecord(key, bucket.getOwner()) : "");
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
        // A bucket with directories may enforce modes later, and a file's owner then says nothing about its writer.
        boolean rowNamesOwner = owner.equals(caller.getUser()) && !Directories.areIn(bucket);
        return (rowNamesOwner || !value(key, OWNER).isEmpty() ? key : with(key, OWNER, owner)).getMetadataList();
    }

    /** The content may be new, so only an ACL of the bucket's owner outlasts another user's write. */
    private Key withKeptAcl(Bucket bucket, Key key, Key replaced, String formerOwner) {
        String host = ObjectOwners.hostOf(replaced);
        if (!ObjectOwners.isOutdated(bucket, replaced) && !ObjectOwners.hasUnknownWriter(bucket, replaced)) {
            if (host.isEmpty() && ObjectOwners.namedOwner(replaced).equals(bucket.getOwner())) {
                return with(key, GUEST_OF, "");
            }
            if (formerOwner.equals(caller.getUser()) && !formerOwner.equals(bucket.getOwner())) {
                return host.isEmpty() ? key : with(key, GUEST_OF, ObjectOwners.guestRecord(key, host));
            }
        }
        return with(with(key, ACL, ""), GUEST_OF, "");
    }
}
