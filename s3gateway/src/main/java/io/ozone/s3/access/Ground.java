package io.ozone.s3.access;

import io.ozone.s3.iam.Rights;
import io.ozone.s3.policy.BucketPolicy;
import io.ozone.s3.policy.BucketPolicy.Verdict;
import io.ozone.s3.policy.Question;
import io.ozone.s3.policy.S3Actions;
import java.util.Set;

/** The rule that decides a request. The first that applies, in this order, counts. */
public enum Ground {
    /** A Deny in a policy of the user, of one of its groups, or of the role; also one for a link's bucket. */
    IDENTITY_DENY(false),
    /** The owner and administrators can always replace the bucket's policy, so that it locks nobody out for good. */
    POLICY_RECOVERY(true),
    BUCKET_DENY(false),
    IDENTITY_ALLOW(true),
    BUCKET_ALLOW(true),
    /** A user with default rights may create and list buckets, and may do everything with its own. */
    DEFAULT_RIGHTS(true),
    /** With {@code ozone.acl.enabled} off, such a user needs a grant only to configure the buckets of others. */
    ACLS_OFF(true),
    /** An ACL may still allow it. */
    NO_GRANT(false);

    private static final Set<String> OF_THE_POLICY =
            Set.of(S3Actions.GET_BUCKET_POLICY, S3Actions.PUT_BUCKET_POLICY, S3Actions.DELETE_BUCKET_POLICY);

    private final boolean allows;

    Ground(boolean allows) {
        this.allows = allows;
    }

    public boolean allows() {
        return allows;
    }

    /** @param strict whether {@code ozone.acl.enabled} is on */
    static Ground of(Rights rights, BucketAccessRules bucket, Question question, boolean strict) {
        Verdict own = rights.decide(question);
        if (own == Verdict.DENIED || isDeniedForSource(rights, bucket, question)) {
            return IDENTITY_DENY;
        }
        boolean owner = rights.hasDefaultRights() && bucket.owner().equals(question.user());
        if ((owner || rights.isAdministrator()) && OF_THE_POLICY.contains(question.action())) {
            return POLICY_RECOVERY;
        }
        Verdict ofBucket = bucket.verdict(question);
        if (ofBucket == Verdict.DENIED) {
            return BUCKET_DENY;
        }
        if (own == Verdict.ALLOWED) {
            return IDENTITY_ALLOW;
        }
        if (S3Actions.isManaging(question.action())) {
            return owner && question.action().equals(S3Actions.PUT_BUCKET_QUOTA) ? DEFAULT_RIGHTS : NO_GRANT;
        }
        if (ofBucket == Verdict.ALLOWED) {
            return BUCKET_ALLOW;
        }
        if (owner) {
            return DEFAULT_RIGHTS;
        }
        boolean open = !strict
                && rights.hasDefaultRights()
                && (!S3Actions.isConfiguring(question.action())
                        || bucket.volumeOwner().equals(question.user()));
        return open ? ACLS_OFF : NO_GRANT;
    }

    /** Whether an identity policy denies it for the bucket that a link stands for. */
    static boolean isDeniedForSource(Rights rights, BucketAccessRules bucket, Question question) {
        return !bucket.source().isEmpty()
                && rights.decide(BucketPolicy.inBucket(question, bucket.source())) == Verdict.DENIED;
    }

    /** For creating a bucket, and for listing buckets. */
    static Ground withoutBucket(Rights rights, Question question) {
        return switch (rights.decide(question)) {
            case DENIED -> IDENTITY_DENY;
            case ALLOWED -> IDENTITY_ALLOW;
            case OPEN -> rights.hasDefaultRights() ? DEFAULT_RIGHTS : NO_GRANT;
        };
    }
}
