package io.ozone.access.action;

import io.ozone.access.action.Action.Scope;
import io.ozone.access.action.Action.Trait;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All actions of S3, also those of operations that the gateway lacks, so that existing policies remain valid. The
 * actions with {@code ozone:} are the console's, for which S3 has no names.
 */
final class ActionTable {
    static final Map<String, Action> BY_NAME = Stream.of(
                    row(Scope.OBJECT, Trait.READS_DATA)
                            .byObjectAcl(Permission.READ)
                            .named("GetObject GetObjectVersion"),
                    row(Scope.OBJECT).byObjectAcl(Permission.READ_ACP).named("GetObjectAcl GetObjectVersionAcl"),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER)
                            .byBucketAcl(Permission.WRITE)
                            .named("PutObject"),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER).named("PutObjectTagging"),
                    row(Scope.OBJECT, Trait.CREATES, Trait.OF_WRITER)
                            .byObjectAcl(Permission.WRITE_ACP)
                            .named("PutObjectAcl"),
                    row(Scope.OBJECT).byObjectAcl(Permission.WRITE_ACP).named("PutObjectVersionAcl"),
                    row(Scope.OBJECT, Trait.CREATES).named("PutObjectLegalHold PutObjectRetention"),
                    row(Scope.OBJECT).byBucketAcl(Permission.WRITE).named("DeleteObject"),
                    row(Scope.OBJECT, Trait.OF_INITIATOR).named("AbortMultipartUpload ListMultipartUploadParts"),
                    row(Scope.OBJECT).named("""
                    BypassGovernanceRetention DeleteObjectAnnotation DeleteObjectTagging DeleteObjectVersion
                    DeleteObjectVersionAnnotation DeleteObjectVersionTagging GetObjectAnnotation
                    GetObjectAttributes GetObjectLegalHold GetObjectRetention GetObjectTagging GetObjectTorrent
                    GetObjectVersionAnnotation GetObjectVersionAnnotationForReplication
                    GetObjectVersionAttributes GetObjectVersionForReplication GetObjectVersionTagging
                    GetObjectVersionTorrent InitiateReplication ListObjectAnnotations
                    ListObjectVersionAnnotations ObjectOwnerOverrideToBucketOwner PutObjectAnnotation
                    PutObjectVersionAnnotation PutObjectVersionTagging ReplicateDelete ReplicateObject
                    ReplicateObjectAnnotation ReplicateTags RestoreObject UpdateObjectEncryption"""),
                    row(Scope.BUCKET, Trait.LISTS).byBucketAcl(Permission.READ).named("ListBucket ListBucketVersions"),
                    row(Scope.BUCKET).byBucketAcl(Permission.READ).named("ListBucketMultipartUploads"),
                    row(Scope.BUCKET).byBucketAcl(Permission.READ_ACP).named("GetBucketAcl"),
                    row(Scope.BUCKET, Trait.CONFIGURES)
                            .byBucketAcl(Permission.WRITE_ACP)
                            .named("PutBucketAcl"),
                    row(Scope.BUCKET, Trait.OF_POLICY).named("GetBucketPolicy"),
                    row(Scope.BUCKET, Trait.OF_POLICY, Trait.CONFIGURES).named("DeleteBucketPolicy PutBucketPolicy"),
                    row(Scope.BUCKET, Trait.CONFIGURES).named("""
                    DeleteBucketWebsite PutBucketCORS PutBucketLogging PutBucketNotification
                    PutBucketObjectLockConfiguration PutBucketOwnershipControls PutBucketPublicAccessBlock
                    PutBucketTagging PutBucketWebsite PutEncryptionConfiguration PutLifecycleConfiguration"""),
                    row(Scope.BUCKET).named("""
                    AllowVendedLogDeliveryForResource CreateBucketMetadataTableConfiguration DeleteBucket
                    DeleteBucketMetadataTableConfiguration DeleteBucketOwnershipControls
                    GetAccelerateConfiguration GetAnalyticsConfiguration GetBucketAbac GetBucketCORS
                    GetBucketLocation GetBucketLogging GetBucketMetadataTableConfiguration GetBucketNotification
                    GetBucketObjectLockConfiguration GetBucketOwnershipControls GetBucketPolicyStatus
                    GetBucketPublicAccessBlock GetBucketRequestPayment GetBucketTagging GetBucketVersioning
                    GetBucketWebsite GetEncryptionConfiguration GetIntelligentTieringConfiguration
                    GetInventoryConfiguration GetLifecycleConfiguration GetMetricsConfiguration
                    GetReplicationConfiguration ListTagsForResource PauseReplication PutAccelerateConfiguration
                    PutAnalyticsConfiguration PutBucketAbac PutBucketRequestPayment PutBucketVersioning
                    PutIntelligentTieringConfiguration PutInventoryConfiguration PutMetricsConfiguration
                    PutReplicationConfiguration TagResource UntagResource
                    UpdateBucketMetadataAnnotationTableConfiguration
                    UpdateBucketMetadataInventoryTableConfiguration
                    UpdateBucketMetadataJournalTableConfiguration"""),
                    row(Scope.BUCKET).named("ozone:GetBucketInfo ozone:ListSnapshots"),
                    row(Scope.BUCKET, Trait.MANAGES).named("""
                    ozone:CreateSnapshot ozone:DeleteSnapshot ozone:PutBucketQuota ozone:PutBucketReplication
                    ozone:PutSnapshotSchedule ozone:RestoreSnapshot"""),
                    row(Scope.NO_BUCKET).named("CreateBucket ListAllMyBuckets"))
            .flatMap(actions -> actions)
            .collect(Collectors.toUnmodifiableMap(Action::name, action -> action));

    private record Row(
            Scope scope,
            Set<Trait> traits,
            @Nullable Permission ofBucket,
            @Nullable Permission ofObject) {
        Row byBucketAcl(Permission permission) {
            return new Row(scope, traits, permission, ofObject);
        }

        Row byObjectAcl(Permission permission) {
            return new Row(scope, traits, ofBucket, permission);
        }

        Stream<Action> named(String names) {
            return Stream.of(names.strip().split("\\s+"))
                    .map(name ->
                            new Action(name.contains(":") ? name : "s3:" + name, scope, traits, ofBucket, ofObject));
        }
    }

    private ActionTable() {}

    private static Row row(Scope scope, Trait... traits) {
        return new Row(scope, Set.of(traits), null, null);
    }
}
