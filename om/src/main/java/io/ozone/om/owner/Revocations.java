package io.ozone.om.owner;

import static io.ozone.common.acl.GatewayMetadata.ACL;
import static io.ozone.common.acl.GatewayMetadata.GUEST_OF;
import static io.ozone.common.acl.GatewayMetadata.OWNER;
import static io.ozone.common.acl.GatewayMetadata.TAGGED_FOR;
import static io.ozone.om.owner.ObjectOwners.value;

import com.google.protobuf.ByteString;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
            var set = command.getSetAttributes();
            return bucket(stored, set.getVolume(), set.getBucket())
                    .filter(bucket -> set.getSession() == 0 && Directories.areIn(bucket))
                    .map(bucket -> beforeChown(new TreeReader(stored), bucket, command))
                    .orElse(List.of());
        }
        if (command.getSetKeyTags().getTagsCount() > 0) {
            var set = command.getSetKeyTags();
            return bucket(stored, set.getVolume(), set.getBucket())
                    .map(bucket -> beforeNewTags(new TreeReader(stored), bucket, command))
                    .orElse(List.of());
        }
        var set = command.getSetKeyMetadata();
        if (set.getEntry().getKey().equals(ACL)) {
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
                                .setConfiguration(acl.toBuilder()
                                        .setDocument(ByteString.copyFromUtf8(
                                                S3Acls.without(acl.getDocument().toStringUtf8(), bucket.getOwner())))))
                        .build());
    }

    /** Even an ACL of the bucket's owner was not meant for what the file's new owner will write. */
    private static List<OmCommand> beforeChown(Reader rows, Bucket bucket, OmCommand cause) {
        var set = cause.getSetAttributes();
        Key key = rows.get(OmTables.KEYS, Rows.key(set.getVolume(), set.getBucket(), set.getPath()))
                .orElse(null);
        if (key == null
                || (set.getOnlyOwn() && !key.getOwner().equals(cause.getCaller().getUser()))) {
            return List.of();
        }
        SetKeyMetadataCommand file = SetKeyMetadataCommand.newBuilder()
                .setVolume(set.getVolume())
                .setBucket(set.getBucket())
                .setKey(set.getPath())
                .build();
        boolean unknownWriter = ObjectOwners.hasUnknownWriter(bucket, key);
        boolean keepsAcl = key.getOwner().equals(set.getChange().getOwner())
                && value(key, GUEST_OF).isEmpty()
                && !unknownWriter
                && !ObjectOwners.isOutdated(bucket, key);
        List<OmCommand> commands = new ArrayList<>();
        if (!keepsAcl && !value(key, ACL).isEmpty()) {
            commands.add(setting(cause, file, ACL, ""));
        }
        if (unknownWriter && !ObjectOwners.lacksEtag(key)) {
            // Otherwise apply would record the file's owner as its writer.
            commands.add(setting(cause, file, OWNER, bucket.getOwner()));
        }
        return commands;
    }

    /** Updates the records for the new ACL. The former ACL goes first where the new records would revive it. */
    private static List<OmCommand> beforeNewAcl(Reader rows, Bucket bucket, OmCommand cause) {
        SetKeyMetadataCommand set = cause.getSetKeyMetadata();
        Key key = find(rows, bucket, set);
        if (key == null) {
            return List.of();
        }
        boolean byOwner = cause.getCaller().getUser().equals(bucket.getOwner());
        boolean passed =
                ObjectOwners.isOutdated(bucket, key) || (byOwner && ObjectOwners.hasUnknownWriter(bucket, key));
        boolean ownersAcl = byOwner && (passed || ObjectOwners.namedOwner(key).equals(bucket.getOwner()));
        String guest = ownersAcl ? "" : ObjectOwners.guestRecord(key, bucket.getOwner());
        String formerGuest = value(key, GUEST_OF);
        List<OmCommand> commands = new ArrayList<>();
        if (passed || !(formerGuest.isEmpty() || formerGuest.equals(guest))) {
            commands.add(setting(cause, set, ACL, ""));
        }
        if (passed
                || (ownersAcl && Directories.areIn(bucket) && value(key, OWNER).isEmpty())) {
            commands.add(setting(cause, set, OWNER, bucket.getOwner()));
        }
        if (!formerGuest.equals(guest)) {
            commands.add(setting(cause, set, GUEST_OF, guest));
        }
        return commands;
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
                : Versions.find(rows, bucket, set.getKey(), Versions.number(set.getVersionId()));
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
