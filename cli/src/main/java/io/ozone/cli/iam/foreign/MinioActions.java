package io.ozone.cli.iam.foreign;

import io.ozone.access.action.Action;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which of MinIO's actions govern the requests that need an action of Ozone. MinIO has fewer actions. Its
 * {@code s3:GetObject} also covers old versions, and its {@code s3:*} lets nobody set an ACL that opens an object.
 */
final class MinioActions {
    private static final List<String> SAME = names("""
            AbortMultipartUpload BypassGovernanceRetention CreateBucket DeleteBucket DeleteBucketPolicy DeleteObject
            DeleteObjectTagging GetBucketLocation GetBucketNotification GetBucketObjectLockConfiguration
            GetBucketPolicy GetBucketPolicyStatus GetBucketTagging GetBucketVersioning GetEncryptionConfiguration
            GetLifecycleConfiguration GetObject GetObjectAttributes GetObjectLegalHold GetObjectRetention
            GetObjectTagging GetObjectVersionAttributes GetReplicationConfiguration ListAllMyBuckets ListBucket
            ListBucketMultipartUploads ListBucketVersions ListMultipartUploadParts PutBucketNotification
            PutBucketObjectLockConfiguration PutBucketPolicy PutBucketTagging PutBucketVersioning
            PutEncryptionConfiguration PutLifecycleConfiguration PutObject PutObjectLegalHold PutObjectRetention
            PutObjectTagging""");

    /** An Allow or a Deny of the value applies to the key. */
    private static final Map<String, String> FOLLOWS = Map.of(
            "s3:GetObjectVersion", "s3:GetObject",
            "s3:DeleteObjectVersion", "s3:DeleteObject",
            "s3:GetObjectVersionTagging", "s3:GetObjectTagging",
            "s3:PutObjectVersionTagging", "s3:PutObjectTagging",
            "s3:DeleteObjectVersionTagging", "s3:DeleteObjectTagging",
            "s3:ListBucketVersions", "s3:ListBucket",
            "s3:GetBucketAcl", "s3:GetBucketPolicy");

    private MinioActions() {}

    private static List<String> names(String text) {
        return Stream.of(text.split("\\s+")).map("s3:"::concat).toList();
    }

    /** Sorted. */
    static List<Action> of(ForeignStatement statement) {
        return Stream.concat(SAME.stream(), FOLLOWS.keySet().stream())
                .distinct()
                .sorted()
                .filter(action -> applies(statement, action))
                .map(Action::of)
                .toList();
    }

    private static boolean applies(ForeignStatement statement, String action) {
        String followed = FOLLOWS.get(action);
        return (followed != null && covers(statement, followed))
                || ((SAME.contains(action) || !statement.allows()) && covers(statement, action));
    }

    /** For MinIO, naming GetObjectVersion also names GetObject. */
    private static boolean covers(ForeignStatement statement, String action) {
        return action.equals(Action.GET_OBJECT) && statement.actions().contains(Action.GET_OBJECT_VERSION)
                ? !statement.otherActions()
                : statement.covers(action);
    }
}
