package io.ozone.common.token;

import io.ozone.wire.security.AccessGrantOrBuilder;
import java.util.Locale;

/** What a token is for. A token for one purpose is none for another, though the cluster's keys are the same. */
public enum Purpose {
    /** Says who the caller of OM and SCM is. */
    ACCESS,
    /** The same for a caller with an access key, whose name must never pass for that of another sign-in. */
    IAM_ACCESS,
    /** Lets its holder sign in as the user who got it. */
    DELEGATION,
    /** Lets its holder read or write blocks on datanodes, which get the keys for this purpose only. */
    BLOCK,
    /** Lets a new machine ask for its certificate. */
    JOIN;

    public static Purpose ofAccess(AccessGrantOrBuilder grant) {
        return grant.hasIam() ? IAM_ACCESS : ACCESS;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
