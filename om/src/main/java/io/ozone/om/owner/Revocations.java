package io.ozone.om.owner;

import io.ozone.common.acl.GatewayMetadata;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import java.util.List;
import java.util.Optional;

/**
 * The commands that remove a former owner's S3 grants from the rows. The leader applies them before the client's
 * command, so a failure in between leaves fewer permissions, and never more.
 */
public final class Revocations {
    private Revocations() {}

    public static List<OmCommand> before(Reader stored, OmCommand command) {
        if (command.getSetBucketProperty().hasOwner()) {
            var set = command.getSetBucketProperty();
            return bucket(stored, set.getVolume(), set.getBucket())
                    .filter(bucket -> !bucket.getOwner().equals(set.getOwner()))
                    .flatMap(bucket -> ofBucket(stored, bucket, command))
                    .stream()
                    .toList();
        }
        if (command.getSetAttributes().getChange().hasOwner()) {
            return ofFile(new TreeReader(stored), command);
        }
        var set = command.getSetKeyMetadata();
        if (set.getEntry().getKey().equals(GatewayMetadata.ACL)) {
            return bucket(stored, set.getVolume(), set.getBucket())
                    .map(bucket -> beforeNewAcl(new TreeReader(stored), bucket, command))
                    .orElse(List.of());
        }
        return List.of();
    }

    private static Optional<OmCommand> ofBucket(Reader stored, Bucket bucket, OmCommand cause) {
        String row = Rows.bucketConfiguration(bucket.getVolume(), bucket.getName(), BucketConfigurationKind.ACL);
        return stored.get(OmTables.BUCKET_CONFIGURATIONS, row)
                .map(acl -> causedBy(cause)
                        .setBucketId(bucket.getObjectId())
                        .setPutBucketConfiguration(PutBucketConfigurationCommand.newBuilder()
                                .setVolume(bucket.getVolume())
                                .setBucket(bucket.getName())
                                .setUser(bucket.getOwner())
                                .setConfiguration(S3Acls.without(S3Acls.inForce(bucket, acl), bucket.getOwner())))
                        .build());
    }

    /** Even an ACL of the bucket's owner was not meant for what the file's new owner will write. */
    private static List<OmCommand> ofFile(Reader rows, OmCommand cause) {
        var set = cause.getSetAttributes();
        boolean losesAcl = set.getSession() == 0
                && bucket(rows, set.getVolume(), set.getBucket())
                        .filter(Directories::areIn)
                        .isPresent()
                && rows.get(OmTables.KEYS, Rows.key(set.getVolume(), set.getBucket(), set.getPath()))
                        .filter(file -> !file.getOwner().equals(set.getChange().getOwner()))
                        .filter(file -> !set.getOnlyOwn()
                                || file.getOwner().equals(cause.getCaller().getUser()))
                        .flatMap(file -> ObjectOwners.find(file.getMetadataList(), GatewayMetadata.ACL))
                        .isPresent();
        SetKeyMetadataCommand file = SetKeyMetadataCommand.newBuilder()
                .setVolume(set.getVolume())
                .setBucket(set.getBucket())
                .setKey(set.getPath())
                .build();
        return losesAcl ? List.of(setting(cause, file, GatewayMetadata.ACL, "")) : List.of();
    }

    /** Records that a key has passed to the bucket's owner. Otherwise the new ACL would be void as well. */
    private static List<OmCommand> beforeNewAcl(Reader rows, Bucket bucket, OmCommand cause) {
        SetKeyMetadataCommand set = cause.getSetKeyMetadata();
        Key key = set.getVersionId().isEmpty()
                ? rows.get(OmTables.KEYS, Rows.key(set.getVolume(), set.getBucket(), set.getKey()))
                        .orElse(null)
                : Versions.find(rows, bucket, set.getKey(), Versions.number(set.getVersionId()));
        if (key == null) {
            return List.of();
        }
        Key changed = ObjectOwners.with(key, GatewayMetadata.ACL, set.getEntry().getValue());
        boolean passed = ObjectOwners.isOutdated(bucket, changed)
                || (ObjectOwners.hasUnknownWriter(bucket, key)
                        && cause.getCaller().getUser().equals(bucket.getOwner()));
        return passed
                ? List.of(
                        setting(cause, set, GatewayMetadata.ACL, ""),
                        setting(cause, set, GatewayMetadata.OWNER, bucket.getOwner()))
                : List.of();
    }

    private static OmCommand setting(OmCommand cause, SetKeyMetadataCommand key, String name, String value) {
        return causedBy(cause)
                .setSetKeyMetadata(key.toBuilder().setEntry(ObjectOwners.entry(name, value)))
                .build();
    }

    /** Without the operation, so that only the client's command causes a notification. */
    private static OmCommand.Builder causedBy(OmCommand cause) {
        return OmCommand.newBuilder()
                .setCaller(cause.getCaller().toBuilder().clearOperation())
                .setBucketId(cause.getBucketId());
    }

    private static Optional<Bucket> bucket(Reader rows, String volume, String name) {
        return rows.get(OmTables.BUCKETS, Rows.bucket(volume, name));
    }
}
