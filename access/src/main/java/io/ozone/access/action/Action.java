package io.ozone.access.action;

import io.ozone.common.acl.Right;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that a policy can allow or deny. {@link ActionTable} lists those on buckets and objects.
 *
 * @param name such as {@code s3:GetObject}
 * @param ofBucketAcl the permission in a bucket's ACL that allows it; null = none
 * @param ofObjectAcl the same for an object's ACL
 * @param ofEntry the right of a native entry that allows it, on the key or on the bucket; null = none
 */
public record Action(
        String name,
        Scope scope,
        Set<Trait> traits,
        @Nullable Permission ofBucketAcl,
        @Nullable Permission ofObjectAcl,
        @Nullable Right ofEntry) {
    public static final String GET_OBJECT = "s3:GetObject";
    public static final String GET_OBJECT_VERSION = "s3:GetObjectVersion";
    public static final String PUT_OBJECT = "s3:PutObject";
    public static final String PUT_OBJECT_ACL = "s3:PutObjectAcl";
    public static final String PUT_OBJECT_TAGGING = "s3:PutObjectTagging";
    public static final String GET_OBJECT_TAGGING = "s3:GetObjectTagging";
    public static final String CREATE_BUCKET = "s3:CreateBucket";
    public static final String LIST_BUCKETS = "s3:ListAllMyBuckets";
    public static final String DELETE_OBJECT = "s3:DeleteObject";
    public static final String BYPASS_GOVERNANCE = "s3:BypassGovernanceRetention";
    public static final String LIST_BUCKET = "s3:ListBucket";
    public static final String GET_BUCKET_POLICY = "s3:GetBucketPolicy";
    public static final String PUT_BUCKET_POLICY = "s3:PutBucketPolicy";
    public static final String DELETE_BUCKET_POLICY = "s3:DeleteBucketPolicy";
    public static final String PUT_BUCKET_QUOTA = "ozone:PutBucketQuota";

    /** What an action is on. */
    public enum Scope {
        /** Also an upload. */
        OBJECT,
        BUCKET,
        /** No existing bucket, so only the caller's own rights decide. */
        NO_BUCKET,
        /** The action is of another service, such as IAM, or does not exist. */
        UNKNOWN
    }

    /** A reason for which rules treat an action specially. */
    public enum Trait {
        READS_DATA,
        /** It lists objects or their versions. */
        LISTS,
        /** The request for a new object can need it. */
        CREATES,
        /**
         * WRITE on the bucket includes it for a new object, which its writer owns. A lock binds the bucket's owner too,
         * so no ACL permits one.
         */
        OF_WRITER,
        /** The user who began an upload may do it. */
        OF_INITIATOR,
        /** It reads or replaces the bucket's policy. */
        OF_POLICY,
        /** It changes a configuration that decides access to a bucket, or the life of its data. */
        CONFIGURES,
        /**
         * It changes a bucket's quota, replication or snapshots. These are the operator's means against the bucket's
         * users, so no bucket policy allows them, and ownership allows only the quota.
         */
        MANAGES
    }

    /** @param name in its usual spelling */
    public static Action of(String name) {
        Action known = ActionTable.BY_NAME.get(name);
        return known != null ? known : new Action(name, Scope.UNKNOWN, Set.of(), null, null, null);
    }

    public static Stream<Action> all() {
        return ActionTable.BY_NAME.values().stream();
    }

    /** The usual spelling of an action of S3. */
    public static Optional<String> named(String anyCase) {
        return all().map(Action::name)
                .filter(name -> name.startsWith("s3:") && name.equalsIgnoreCase(anyCase))
                .findFirst();
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** The right of a native entry that allows it as part of a write. Such a write gets neither an ACL nor a lock. */
    public @Nullable Right ofEntryForNewObject() {
        return name.equals(PUT_OBJECT) || name.equals(PUT_OBJECT_TAGGING) ? Right.WRITE : null;
    }

    public boolean isKnown() {
        return scope != Scope.UNKNOWN;
    }

    public boolean isOfObjects() {
        return scope == Scope.OBJECT;
    }

    public boolean isOfNoBucket() {
        return scope == Scope.NO_BUCKET;
    }

    /** Whether it reads an object's content, tags, ACL, lock or attributes. */
    public boolean isInspecting() {
        return name.startsWith(GET_OBJECT);
    }
}
