package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static io.ozone.om.owner.KeyMetadata.value;

import com.google.protobuf.ByteString;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The commands that end the grants of a bucket's former owner, and that record for which content tags are set. The
 * leader applies them before the client's command, so a failure in between leaves fewer permissions, and never more.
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
        if (command.getSetKeyTags().getTagsCount() > 0) {
            var set = command.getSetKeyTags();
            return bucket(stored, set.getVolume(), set.getBucket())
                    .map(bucket -> beforeNewTags(new TreeReader(stored), bucket, command))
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
                                .setConfiguration(acl.toBuilder()
                                        .setDocument(ByteString.copyFromUtf8(
                                                S3Acls.without(acl.getDocument().toStringUtf8(), bucket.getOwner())))))
                        .build());
    }

    private static List<OmCommand> beforeNewTags(Reader rows, Bucket bucket, OmCommand cause) {
        var set = cause.getSetKeyTags();
        SetKeyMetadataCommand version = SetKeyMetadataCommand.newBuilder()
                .setVolume(set.getVolume())
                .setBucket(set.getBucket())
                .setKey(set.getKey())
                .setVersionId(set.getVersionId())
                .build();
        Key key = find(rows, bucket, version);
        if (key == null || key.getDeleteMarker()) {
            return List.of();
        }
        String record =
                TagRecords.of(bucket, key, set.getTagsList(), cause.getCaller().getUser());
        return record.equals(value(key, TAGGED_FOR)) ? List.of() : List.of(setting(cause, version, TAGGED_FOR, record));
    }

    private static @Nullable Key find(Reader rows, Bucket bucket, SetKeyMetadataCommand set) {
        return set.getVersionId().isEmpty()
                ? rows.get(OmTables.KEYS, Rows.key(set.getVolume(), set.getBucket(), set.getKey()))
                        .orElse(null)
                : Versions.find(rows, bucket, set.getKey(), set.getVersionId());
    }

    private static OmCommand setting(OmCommand cause, SetKeyMetadataCommand key, String name, String value) {
        return causedBy(cause)
                .setSetKeyMetadata(key.toBuilder().setEntry(KeyMetadata.entry(name, value)))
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
