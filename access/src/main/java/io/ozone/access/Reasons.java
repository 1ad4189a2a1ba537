package io.ozone.access;

import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import java.util.Objects;
import java.util.stream.Stream;

/** Puts the rule that has decided a request into words. */
public final class Reasons {
    private Reasons() {}

    /** For the result of {@link Access#decide}. */
    public static String of(Rule rule, Rights rights, Question question, BucketRules bucket) {
        Aliases names = Aliases.of(question, bucket);
        return switch (rule) {
            case IDENTITY_DENY, IDENTITY_ALLOW -> ofIdentity(rule, rights, names.questions(rule.allows()));
            case BUCKET_DENY, BUCKET_ALLOW ->
                names.questions(rule.allows())
                        .flatMap(asked ->
                                Objects.requireNonNull(bucket.policy()).statement(asked, rule.allows()).stream())
                        .map(statement -> sentence(statement, "the bucket's policy", rule))
                        .findFirst()
                        .orElseThrow();
            case ADMINISTRATOR -> "The user is an administrator of OM";
            case POLICY_RECOVERY -> "Administrators and the bucket's owner can always read and replace its policy";
            case DEFAULT_RIGHTS -> "The user owns the bucket, and has default rights";
            case ACLS_OFF -> "The user has default rights, and ozone.acl.enabled is off";
            case BUCKET_ACL -> "The S3 ACL of the bucket grants it";
            case OBJECT_ACL -> "The object's S3 ACL, or owning the object, grants it";
            case INITIATOR -> "The user has begun the upload";
            case NATIVE_GRANT, NATIVE_CREATE -> "A native entry grants it";
            case SESSION_LIMIT -> ofLimit(rights);
            case NO_GRANT -> "No policy and no ACL allows it" + withoutEffect(rights, question, bucket);
        };
    }

    /** For an action that only the caller's own rights decide. */
    public static String withoutBucket(Rule rule, Rights rights, Question question) {
        return switch (rule) {
            case DEFAULT_RIGHTS -> "The user has default rights";
            case SESSION_LIMIT -> ofLimit(rights);
            case NO_GRANT -> question.user() == null ? "It needs a signed request" : "No policy allows it";
            default -> ofIdentity(rule, rights, Stream.of(question));
        };
    }

    private static String ofLimit(Rights rights) {
        return rights.keyPolicy() == null
                ? "The session policy does not allow it"
                : "The policy of the access key, or of its session, does not allow it";
    }

    /** What looks like a grant, and is none. */
    private static String withoutEffect(Rights rights, Question question, BucketRules bucket) {
        if (bucket.policy() != null
                && bucket.restrictsPublicPolicy()
                && bucket.policy().decide(question) == Verdict.ALLOWED) {
            return ". The bucket's policy is public, so RestrictPublicBuckets cancels its Allow";
        }
        return bucket.owner().equals(question.user()) && !rights.hasDefaultRights()
                ? ". Owning the bucket gives permissions only to users with default rights"
                : "";
    }

    private static String ofIdentity(Rule rule, Rights rights, Stream<Question> names) {
        return names.flatMap(asked -> rights.grants().stream()
                        .flatMap(grant -> grant.policy().statement(asked, rule.allows()).stream()
                                .map(statement -> sentence(statement, grant.source(), rule))))
                .findFirst()
                .orElseThrow();
    }

    private static String sentence(String statement, String policy, Rule rule) {
        return "Statement " + statement + " of " + policy + (rule.allows() ? " allows it" : " denies it");
    }
}
