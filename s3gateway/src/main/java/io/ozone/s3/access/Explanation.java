package io.ozone.s3.access;

import io.ozone.access.Access;
import io.ozone.access.BucketRules;
import io.ozone.access.Principal;
import io.ozone.access.Rights;
import io.ozone.access.Rule;
import io.ozone.access.action.Action;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.client.KeyInfo;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.KeyLock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the gateway would decide about one action, in words. {@link Access} decides, as it does for requests. Session
 * policies and snapshots are not considered.
 *
 * @param lacksGrant whether nothing denies the action, so that an Allow would permit it
 * @param missingKeys condition keys that a policy has asked for, and that were taken to be absent
 */
@NullMarked
public record Explanation(boolean allowed, String reason, boolean lacksGrant, List<String> missingKeys) {

    /** @param key of the object, or the prefix of a listing; @param object null = there is none */
    public record Target(
            String bucket,
            BucketAccess access,
            String key,
            @Nullable KeyInfo object) {}

    /** @param strict whether {@code ozone.acl.enabled} is on */
    public static Explanation onBucket(Asker asker, String action, Target target, boolean strict) {
        String key = Action.of(action).isOfObjects() ? target.key() : "";
        boolean making = action.equals(Action.PUT_OBJECT);
        AccessRequest request = making
                ? AccessRequest.making(action, target.bucket(), key, Map::of, KeyLock.getDefaultInstance())
                : AccessRequest.of(action, target.bucket(), key, "");
        ImaginedRequest question = new ImaginedRequest(asker, action, request.resource());
        KeyInfo object = target.object();
        if (making) {
            question.assume(ConditionKey.CREATES_OBJECT, "true");
        } else if (object != null) {
            question.assumeObject(object);
        } else if (key.isEmpty() && !target.key().isEmpty()) {
            question.assume(ConditionKey.PREFIX, target.key());
        }
        RequestedResource resource = new RequestedResource(
                request, () -> BucketAccessRules.of(target.bucket(), target.access()), () -> object, () -> false);
        Rule rule = Access.decide(new Principal(asker.rights(), null), question, resource, strict);
        return of(rule, reason(rule, asker, question, resource.bucket()), question);
    }

    /** For creating a bucket and for listing buckets. @param resource the new bucket, or a star */
    public static Explanation withoutBucket(Asker asker, String action, String resource) {
        ImaginedRequest question = new ImaginedRequest(asker, action, resource);
        Rule rule = Access.decideWithoutBucket(new Principal(asker.rights(), null), question);
        return of(
                rule,
                rule == Rule.DEFAULT_RIGHTS ? "The user has default rights" : ownReason(rule, asker, question),
                question);
    }

    /** @param selfService whether users need no permission for the action on their own ARN */
    public static Explanation ofIam(Asker asker, String action, Paths.Spellings resource, boolean selfService) {
        String arn = resource.whole();
        ImaginedRequest question = new ImaginedRequest(asker, action, arn);
        question.assumeByName(resource.byName());
        Rule rule = switch (asker.rights().decide(question)) {
            case DENIED -> Rule.IDENTITY_DENY;
            case ALLOWED -> Rule.IDENTITY_ALLOW;
            case OPEN -> Rule.NO_GRANT;
        };
        if (rule == Rule.NO_GRANT
                && selfService
                && asker.isUser()
                && arn.equals(Kind.USER.arn(asker.rights().principal()))) {
            return new Explanation(
                    true,
                    "Users may see themselves, and list, create, deactivate and delete their own keys",
                    false,
                    question.missingKeys());
        }
        return of(rule, ownReason(rule, asker, question), question);
    }

    private static Explanation of(Rule rule, String reason, ImaginedRequest question) {
        return new Explanation(rule.allows(), reason, rule == Rule.NO_GRANT, question.missingKeys());
    }

    private static String reason(Rule rule, Asker asker, Question question, BucketRules rules) {
        return switch (rule) {
            case IDENTITY_DENY, IDENTITY_ALLOW -> ownReason(rule, asker, question);
            case POLICY_RECOVERY -> "Administrators and the bucket's owner can always read and replace its policy";
            case BUCKET_DENY, BUCKET_ALLOW ->
                sentence(
                        Objects.requireNonNull(rules.policy())
                                .statement(question, rule.allows())
                                .orElseThrow(),
                        "the bucket's policy",
                        rule);
            case DEFAULT_RIGHTS -> "The user owns the bucket, and has default rights";
            case ACLS_OFF -> "The user has default rights, and ozone.acl.enabled is off";
            case BUCKET_ACL -> "The S3 ACL of the bucket grants it";
            case OBJECT_ACL -> "The object's S3 ACL, or owning the object, grants it";
            case INITIATOR -> "The user has begun the upload";
            case SESSION_LIMIT -> "The session policy does not allow it";
            case NO_GRANT -> "No policy and no ACL allows it" + withoutEffect(asker, question, rules);
        };
    }

    /** What looks like a grant, and is none. */
    private static String withoutEffect(Asker asker, Question question, BucketRules rules) {
        if (rules.policy() != null && rules.policy().decide(question) == Verdict.ALLOWED) {
            return ". The bucket's policy is public, so RestrictPublicBuckets cancels its Allow";
        }
        return rules.owner().equals(question.user()) && !asker.rights().hasDefaultRights()
                ? ". Owning the bucket gives permissions only to users with default rights"
                : "";
    }

    private static String ownReason(Rule rule, Asker asker, Question question) {
        if (rule != Rule.NO_GRANT) {
            for (Rights.Grant grant : asker.rights().grants()) {
                String statement =
                        grant.policy().statement(question, rule.allows()).orElse(null);
                if (statement != null) {
                    return sentence(statement, grant.source(), rule);
                }
            }
        }
        return asker.name().isEmpty() ? "It needs a signed request" : "No policy allows it";
    }

    private static String sentence(String statement, String policy, Rule rule) {
        return "Statement " + statement + " of " + policy + (rule.allows() ? " allows it" : " denies it");
    }
}
