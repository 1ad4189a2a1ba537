package io.ozone.access;

/** The rule that decides a request. The first that applies, in this order, counts. */
public enum Rule {
    /** The settings name the administrators of OM. No access key is one. */
    ADMINISTRATOR(true),
    /** Credentials allow only what their session policy and the policy of their access key allow. */
    SESSION_LIMIT(false),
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
    BUCKET_ACL(true),
    /** Also owning the object. */
    OBJECT_ACL(true),
    /** The user who began an upload may list its parts and abort it. */
    INITIATOR(true),
    /** A native entry. After a native sign-in, also owning the bucket or its volume. */
    NATIVE_GRANT(true),
    /** The native right to create a key, which does not allow replacing one. */
    NATIVE_CREATE(true),
    NO_GRANT(false);

    private final boolean allows;

    Rule(boolean allows) {
        this.allows = allows;
    }

    public boolean allows() {
        return allows;
    }

    /** Whether no grant could allow the request. */
    public boolean denies() {
        return !allows && this != NO_GRANT;
    }

    public boolean isOfAcl() {
        return this == BUCKET_ACL || this == OBJECT_ACL;
    }
}
