package io.ozone.common.acl;

import java.util.Set;

/**
 * The entries of a key's metadata by which S3 gateways decide about access. With ACLs on, other clients can't set them.
 */
public final class GatewayMetadata {
    public static final String ACL = "ozone-acl";
    public static final String OWNER = "ozone-owner";

    /** OM's record that the ACL is not from the bucket's owner. It names the content and that owner at the time. */
    public static final String GUEST_OF = "ozone-acl-guest-of";

    public static final Set<String> NAMES = Set.of(ACL, OWNER, GUEST_OF);

    private GatewayMetadata() {}

    /** Whether the entry describes the object's bytes, and is wrong after they have changed. */
    public static boolean isChecksum(String name) {
        return name.startsWith("x-amz-checksum-");
    }
}
