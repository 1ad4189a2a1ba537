package io.ozone.access.action;

import io.ozone.access.action.Action.Scope;
import io.ozone.access.action.Action.Trait;
import io.ozone.common.acl.Right;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All actions of S3, also those of operations that the gateway lacks, so that existing policies remain valid. The
 * actions with {@code ozone:} are those of the console and of native calls, for which S3 has no names.
 */
final class ActionTable {
    static final Map<String, Action> BY_NAME = Stream.of(
                    row(Scope.OBJECT, Trait.READS_DATA)
                            .byObjectAcl(Permission.READ)
                            .byEntry(Right.READ)
                            .named("GetObject GetObjectVersion"),
                    row(Scope.OBJECT).byEntry(Right.READ).named("""
                    GetObjectAttributes GetObjectLegalHold GetObjectRetention GetObjectTagging
                    GetObjectVersionAttributes GetObjectVersionTagging"""),
                    row(Scope.OBJECT).byObjectAcl(Permission.READ_ACP).named("GetObjectAcl GetObjectVersionAcl"),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER)
                            .byBucketAcl(Permission.WRITE)
                            .byEntry(Right.WRITE)
                            .named("PutObject"),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER)
                            .byEntry(Right.WRITE)
                            .named("PutObjectTagging"),
                    row(Scope.OBJECT).byEntry(Right.WRITE).named("""
                    DeleteObjectTagging DeleteObjectVersionTagging PutObjectVersionTagging"""),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER)
                            .byObjectAcl(Permission.WRITE_ACP)
                            .named("PutObjectAcl"),
                    row(Scope.OBJECT).byObjectAcl(Permission.WRITE_ACP).named("PutObjectVersionAcl"),
                    row(Scope.OBJECT, Trait.CREATES).named("PutObjectLegalHold PutObjectRetention"),
                    row(Scope.OBJECT)
                            .byBucketAcl(Permission.WRITE)
                            .byEntry(Right.DELETE)
                            .named("DeleteObject"),
                    row(Scope.OBJECT).byEntry(Right.DELETE).named("DeleteObjectVersion"),
                    row(Scope.OBJECT, Trait.OF_INITIATOR)
                            .byEntry(Right.WRITE)
                            .named("AbortMultipartUpload ListMultipartUploadParts"),
                    row(Scope.OBJECT).named("""
                    BypassGovernanceRetention DeleteObjectAnnotation DeleteObjectVersionAnnotation
                    GetObjectAnnotation GetObjectTorrent GetObjectVersionAnnotation
                    GetObjectVersionAnnotationForReplication GetObjectVersionForReplication
                    GetObjectVersionTorrent InitiateReplication ListObjectAnnotations
                    ListObjectVersionAnnotations ObjectOwnerOverrideToBucketOwner PutObjectAnnotation
                    PutObjectVersionAnnotation ReplicateDelete ReplicateObject
                    ReplicateObjectAnnotation ReplicateTags RestoreObject UpdateObjectEncryption"""),
                    row(Scope.BUCKET, Trait.LISTS)
                            .byBucketAcl(Permission.READ)
                            .byEntry(Right.LIST)
                            .named("ListBucket ListBucketVersions"),
                    row(Scope.BUCKET)
                            .byBucketAcl(Permission.READ)
                            .byEntry(Right.LIST)
                            .named("ListBucketMultipartUploads"),
                    row(Scope.BUCKET)
                            .byBucketAcl(Permission.READ_ACP)
                            .byEntry(Right.READ_ACL)
                            .named("GetBucketAcl"),
                    row(Scope.BUCKET, Trait.CONFIGURES)
                            .byBucketAcl(Permission.WRITE_ACP)
                            .byEntry(Right.WRITE_ACL)
                            .named("PutBucketAcl"),
                    row(Scope.BUCKET, Trait.OF_POLICY).byEntry(Right.READ_ACL).named("GetBucketPolicy"),
                    row(Scope.BUCKET, Trait.OF_POLICY, Trait.CONFIGURES)
                            .byEntry(Right.WRITE_ACL)
                            .named("DeleteBucketPolicy PutBucketPolicy"),
                    row(Scope.BUCKET, Trait.CONFIGURES).byEntry(Right.WRITE_ACL).named("""
                    DeleteBucketWebsite PutBucketCORS PutBucketLogging PutBucketNotification
                    PutBucketObjectLockConfiguration PutBucketOwnershipControls PutBucketPublicAccessBlock
                    PutBucketTagging PutBucketWebsite PutEncryptionConfiguration PutLifecycleConfiguration"""),
                    row(Scope.BUCKET).byEntry(Right.READ_ACL).named("""
                    GetBucketCORS GetBucketLogging GetBucketNotification GetBucketObjectLockConfiguration
                    GetBucketOwnershipControls GetBucketPolicyStatus GetBucketPublicAccessBlock GetBucketTagging
                    GetBucketWebsite GetEncryptionConfiguration GetLifecycleConfiguration"""),
                    row(Scope.BUCKET)
                            .byEntry(Right.READ)
                            .named("GetBucketLocation GetBucketVersioning ozone:GetBucketInfo"),
                    row(Scope.BUCKET).byEntry(Right.WRITE).named("PutBucketVersioning"),
                    row(Scope.BUCKET).byEntry(Right.DELETE).named("DeleteBucket"),
                    row(Scope.BUCKET).byEntry(Right.LIST).named("ozone:ListSnapshots"),
                    row(Scope.BUCKET).named("""
                    AllowVendedLogDeliveryForResource CreateBucketMetadataTableConfiguration
                    DeleteBucketMetadataTableConfiguration DeleteBucketOwnershipControls
                    GetAccelerateConfiguration GetAnalyticsConfiguration GetBucketAbac
                    GetBucketMetadataTableConfiguration GetBucketRequestPayment GetIntelligentTieringConfiguration
                    GetInventoryConfiguration GetMetricsConfiguration
                    GetReplicationConfiguration ListTagsForResource PauseReplication PutAccelerateConfiguration
                    PutAnalyticsConfiguration PutBucketAbac PutBucketRequestPayment
                    PutIntelligentTieringConfiguration PutInventoryConfiguration PutMetricsConfiguration
                    PutReplicationConfiguration TagResource UntagResource
                    UpdateBucketMetadataAnnotationTableConfiguration
                    UpdateBucketMetadataInventoryTableConfiguration
                    UpdateBucketMetadataJournalTableConfiguration"""),
                    row(Scope.BUCKET, Trait.MANAGES).named("""
                    ozone:CreateSnapshot ozone:DeleteSnapshot ozone:PutBucketOwner ozone:PutBucketQuota
                    ozone:PutBucketReplication ozone:PutNativeAcl ozone:PutSnapshotSchedule ozone:RestoreSnapshot"""),
                    row(Scope.NO_BUCKET).named("CreateBucket ListAllMyBuckets"))
            .flatMap(actions -> actions)
            .collect(Collectors.toUnmodifiableMap(Action::name, action -> action));

    private record Row(
            Scope scope,
            Set<Trait> traits,
            @Nullable Permission ofBucket,
            @Nullable Permission ofObject,
            @Nullable Right ofEntry) {
        Row byBucketAcl(Permission permission) {
            return new Row(scope, traits, permission, ofObject, ofEntry);
        }

        Row byObjectAcl(Permission permission) {
            return new Row(scope, traits, ofBucket, permission, ofEntry);
        }

        Row byEntry(Right right) {
            return new Row(scope, traits, ofBucket, ofObject, right);
        }

        Stream<Action> named(String names) {
            return Stream.of(names.strip().split("\\s+"))
                    .map(name -> new Action(
                            name.contains(":") ? name : "s3:" + name, scope, traits, ofBucket, ofObject, ofEntry));
        }
    }

    private ActionTable() {}

    private static Row row(Scope scope, Trait... traits) {
        return new Row(scope, Set.of(traits), null, null, null);
    }
}
