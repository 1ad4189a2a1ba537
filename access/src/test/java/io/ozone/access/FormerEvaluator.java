package io.ozone.access;

import io.ozone.access.Resource.Kind;
import io.ozone.access.Resource.ObjectRules;
import io.ozone.access.action.Permission;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.access.policy.Rephrased;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** The rules of the gateway's own evaluators, which {@link Access} must keep. It does not use the table of actions. */
@NullUnmarked
final class FormerEvaluator {
    private static final Set<String> OF_THE_POLICY = s3("GetBucketPolicy PutBucketPolicy DeleteBucketPolicy");
    private static final Set<String> OF_INITIATORS = s3("AbortMultipartUpload ListMultipartUploadParts");
    private static final Set<String> OF_NEW_OBJECTS = s3("PutObject PutObjectTagging PutObjectAcl");
    private static final Set<String> CONFIGURING = s3("DeleteBucketPolicy DeleteBucketWebsite PutBucketWebsite"
            + " PutBucketAcl PutBucketCORS PutBucketLogging PutBucketNotification"
            + " PutBucketObjectLockConfiguration PutBucketOwnershipControls PutBucketPolicy"
            + " PutBucketPublicAccessBlock PutBucketTagging"
            + " PutEncryptionConfiguration PutLifecycleConfiguration");
    private static final Set<String> MANAGING = Set.of(
            "ozone:CreateSnapshot",
            "ozone:DeleteSnapshot",
            "ozone:PutBucketQuota",
            "ozone:PutBucketReplication",
            "ozone:PutSnapshotSchedule",
            "ozone:RestoreSnapshot");
    private static final Map<String, Permission> OF_BUCKETS = Map.of(
            "s3:ListBucket", Permission.READ,
            "s3:ListBucketVersions", Permission.READ,
            "s3:ListBucketMultipartUploads", Permission.READ,
            "s3:PutObject", Permission.WRITE,
            "s3:DeleteObject", Permission.WRITE,
            "s3:GetBucketAcl", Permission.READ_ACP,
            "s3:PutBucketAcl", Permission.WRITE_ACP);
    private static final Map<String, Permission> OF_OBJECTS = Map.of(
            "s3:GetObject", Permission.READ,
            "s3:GetObjectVersion", Permission.READ,
            "s3:GetObjectAcl", Permission.READ_ACP,
            "s3:GetObjectVersionAcl", Permission.READ_ACP,
            "s3:PutObjectAcl", Permission.WRITE_ACP,
            "s3:PutObjectVersionAcl", Permission.WRITE_ACP);

    private FormerEvaluator() {}

    private static Set<String> s3(String names) {
        return Stream.of(names.split(" ")).map("s3:"::concat).collect(Collectors.toSet());
    }

    static boolean allows(Principal principal, Question question, Resource resource, boolean strict) {
        if (principal.sessionPolicy() != null && !principal.sessionPolicy().allows(question)) {
            return false;
        }
        Rights rights = principal.rights();
        BucketRules bucket = resource.bucket();
        String action = question.action();
        Verdict own = rights.decide(question);
        if (own == Verdict.DENIED
                || (!bucket.otherNames().isEmpty()
                        && rights.decide(Rephrased.inBucket(
                                        question, bucket.otherNames().get(0)))
                                == Verdict.DENIED)) {
            return false;
        }
        boolean owner = rights.hasDefaultRights() && bucket.owner().equals(question.user());
        if ((owner || rights.isAdministrator()) && OF_THE_POLICY.contains(action)) {
            return true;
        }
        Verdict ofBucket =
                bucket.policy() == null ? Verdict.OPEN : bucket.policy().decide(question);
        if (ofBucket == Verdict.DENIED) {
            return false;
        }
        if (MANAGING.contains(action)) {
            return own == Verdict.ALLOWED || (owner && action.equals("ozone:PutBucketQuota"));
        }
        return own == Verdict.ALLOWED
                || (ofBucket == Verdict.ALLOWED
                        && !(bucket.restrictsPublicPolicy() && bucket.policy().isPublic()))
                || owner
                || (!strict
                        && rights.hasDefaultRights()
                        && (!CONFIGURING.contains(action)
                                || bucket.volumeOwner().equals(question.user())))
                || (!bucket.aclsAreOff() && aclGrants(rights, question, resource))
                || (OF_INITIATORS.contains(action) && resource.isOwnUpload());
    }

    private static boolean aclGrants(Rights rights, Question question, Resource resource) {
        BucketRules bucket = resource.bucket();
        boolean making = resource.kind() == Kind.NEW_OBJECT;
        String user = grantee(question.user(), rights, bucket.owner());
        Permission ofBucket = making && OF_NEW_OBJECTS.contains(question.action())
                ? Permission.WRITE
                : OF_BUCKETS.get(question.action());
        if (ofBucket != null
                && bucket.acl() != null
                && bucket.acl().grants(user, ofBucket, bucket.ignoresPublicAcls())) {
            return true;
        }
        Permission wanted = making || resource.kind() == Kind.BUCKET ? null : OF_OBJECTS.get(question.action());
        ObjectRules object = resource.object();
        if (wanted == null || object == null) {
            return false;
        }
        user = grantee(user, rights, object.owner());
        boolean owner = user != null && !user.isEmpty() && user.equals(object.owner());
        if (owner && (object.acl() == null || wanted == Permission.READ_ACP || wanted == Permission.WRITE_ACP)) {
            return true;
        }
        return object.acl() != null && Acl.parse(object.acl()).grants(user, wanted, bucket.ignoresPublicAcls());
    }

    private static String grantee(String user, Rights rights, String owner) {
        return !rights.hasDefaultRights() && owner.equals(user) ? "" : user;
    }
}
