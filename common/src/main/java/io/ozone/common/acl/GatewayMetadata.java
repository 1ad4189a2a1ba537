package io.ozone.common.acl;

import java.util.Set;

/**
 * The entries of a key's metadata by which S3 gateways decide about access. With ACLs on, other clients can't set them.
 */
public final class GatewayMetadata {
    public static final String ACL = "ozone-acl";

    /** Names the owner in a gateway's writes and lookups. Only rows from before cluster version 4 store it. */
    public static final String OWNER = "ozone-owner";

    /** OM's record of the content for which the key's tags were set. */
    public static final String TAGGED_FOR = "ozone-tagged-for";

    public static final Set<String> NAMES = Set.of(ACL, OWNER, TAGGED_FOR);

    /** Marks tags that were set for earlier content. It only takes permissions away, so any client may copy it. */
    public static final String OUTDATED_TAGS = "ozone-outdated-tags";

    /** Identifies the request that last renamed the key. */
    public static final String RENAME_TOKEN = "ozone-rename-token";

    /** Only in the upload of a mirror: the version that it copies, so that another gateway can continue it. */
    public static final String MIRROR_SOURCE = "ozone-mirror-source";

    private GatewayMetadata() {}

    /** Whether the entry describes the object's bytes, and is wrong after they have changed. */
    public static boolean isChecksum(String name) {
        return name.startsWith("x-amz-checksum-");
    }
}
