package io.ozone.access;

import io.ozone.access.Principal.SignIn;
import io.ozone.access.Resource.Kind;
import io.ozone.access.Resource.ObjectRules;
import io.ozone.access.action.Action;
import io.ozone.access.action.Action.Trait;
import io.ozone.access.action.Permission;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Rule} that decides a request. The result depends only on the arguments. */
public final class Access {
    /** Stands for an authenticated caller whom no grant names. */
    private static final String UNNAMED = "";

    private Access() {}

    /**
     * For an action on an existing bucket, or on one of its objects.
     *
     * @param strict whether {@code ozone.acl.enabled} is on
     */
    public static Rule decide(Principal principal, Question question, Resource resource, boolean strict) {
        if (principal.signIn() == SignIn.ADMINISTRATOR) {
            return Rule.ADMINISTRATOR;
        }
        if (principal.signIn() == SignIn.NATIVE && !resource.bucket().unified()) {
            return resource.byNativeRules();
        }
        // This comes before the bucket is looked up, so the answer does not depend on whether the bucket exists.
        for (IdentityPolicy limit : principal.limits()) {
            if (Aliases.inTrashOf(question, resource::bucket).verdict(limit::decide) != Verdict.ALLOWED) {
                return Rule.SESSION_LIMIT;
            }
        }
        Action action = Action.of(question.action());
        Rule rule = byPolicies(principal, action, question, resource.bucket(), strict);
        if (rule == Rule.NO_GRANT) {
            rule = byAcls(principal, action, question.user(), resource);
        }
        if (rule == Rule.NO_GRANT && action.has(Trait.OF_INITIATOR) && resource.isOwnUpload()) {
            return Rule.INITIATOR;
        }
        return rule == Rule.NO_GRANT && resource.bucket().unified() ? resource.byNativeRules() : rule;
    }

    /** For creating a bucket, and for listing buckets. */
    public static Rule decideWithoutBucket(Principal principal, Question question) {
        if (!principal.isWithinSession(question)) {
            return Rule.SESSION_LIMIT;
        }
        return switch (principal.rights().decide(question)) {
            case DENIED -> Rule.IDENTITY_DENY;
            case ALLOWED -> Rule.IDENTITY_ALLOW;
            case OPEN -> principal.rights().hasDefaultRights() ? Rule.DEFAULT_RIGHTS : Rule.NO_GRANT;
        };
    }

    /** Whether a Deny of any policy applies. */
    public static boolean isDenied(Principal principal, Question question, BucketRules bucket) {
        Aliases names = Aliases.of(question, bucket);
        return principal.isDenied(question)
                || names.verdict(principal.rights()::decide) == Verdict.DENIED
                || names.verdict(bucket::verdict) == Verdict.DENIED;
    }

    private static Rule byPolicies(
            Principal principal, Action action, Question question, BucketRules bucket, boolean strict) {
        Rights rights = principal.rights();
        Aliases names = Aliases.of(question, bucket);
        Verdict own = names.verdict(rights::decide);
        if (own == Verdict.DENIED) {
            return Rule.IDENTITY_DENY;
        }
        boolean owner = principal.hasRightsOfOwners() && bucket.owner().equals(question.user());
        if ((owner || rights.isAdministrator()) && action.has(Trait.OF_POLICY)) {
            return Rule.POLICY_RECOVERY;
        }
        Verdict ofBucket = names.verdict(bucket::verdict);
        if (ofBucket == Verdict.DENIED) {
            return Rule.BUCKET_DENY;
        }
        if (own == Verdict.ALLOWED) {
            return Rule.IDENTITY_ALLOW;
        }
        if (action.has(Trait.MANAGES)) {
            return owner && action.name().equals(Action.PUT_BUCKET_QUOTA) ? Rule.DEFAULT_RIGHTS : Rule.NO_GRANT;
        }
        if (ofBucket == Verdict.ALLOWED) {
            return Rule.BUCKET_ALLOW;
        }
        if (owner) {
            return Rule.DEFAULT_RIGHTS;
        }
        boolean open = !strict
                && rights.hasDefaultRights()
                && (!action.has(Trait.CONFIGURES) || bucket.volumeOwner().equals(question.user()));
        return open ? Rule.ACLS_OFF : Rule.NO_GRANT;
    }

    /** @param user null = anonymous */
    private static Rule byAcls(Principal principal, Action action, @Nullable String user, Resource resource) {
        BucketRules bucket = resource.bucket();
        if (bucket.aclsAreOff()) {
            return Rule.NO_GRANT;
        }
        String grantee = grantee(user, principal, bucket.owner());
        Permission ofBucket = resource.kind() == Kind.NEW_OBJECT && action.has(Trait.OF_WRITER)
                ? Permission.WRITE
                : action.ofBucketAcl();
        if (ofBucket != null
                && bucket.acl() != null
                && bucket.acl().grants(grantee, ofBucket, bucket.ignoresPublicAcls())) {
            return Rule.BUCKET_ACL;
        }
        Permission ofObject = action.ofObjectAcl();
        if (ofObject == null || resource.kind() != Kind.OBJECT) {
            return Rule.NO_GRANT;
        }
        ObjectRules object = resource.object();
        return object != null
                        && grants(
                                object,
                                grantee(grantee, principal, object.owner()),
                                ofObject,
                                bucket.ignoresPublicAcls())
                ? Rule.OBJECT_ACL
                : Rule.NO_GRANT;
    }

    /** Without default rights, ownership grants nothing. Otherwise a writer would keep access when its policy goes. */
    private static @Nullable String grantee(@Nullable String user, Principal principal, String owner) {
        return !principal.hasRightsOfOwners() && owner.equals(user) ? UNNAMED : user;
    }

    private static boolean grants(ObjectRules object, @Nullable String user, Permission wanted, boolean ignorePublic) {
        boolean owner = object.owner().equals(user) && !UNNAMED.equals(user);
        if (owner && (object.acl() == null || wanted == Permission.READ_ACP || wanted == Permission.WRITE_ACP)) {
            return true;
        }
        return object.acl() != null && Acl.parse(object.acl()).grants(user, wanted, ignorePublic);
    }
}
