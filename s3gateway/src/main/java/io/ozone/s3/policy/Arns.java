package io.ozone.s3.policy;

import io.ozone.common.identity.IdentityNames;
import org.jspecify.annotations.NullMarked;

/** The ARNs of IAM. A cluster is one account, whose number is empty. */
@NullMarked
public final class Arns {
    public static final String PREFIX = "arn:aws:iam:::";
    /** In a trust policy: every user whose own policies allow it. */
    public static final String ROOT = PREFIX + "root";

    private Arns() {}

    public static String user(String name) {
        return PREFIX + IdentityNames.user(name);
    }

    public static String role(String name) {
        return PREFIX + IdentityNames.role(name);
    }

    public static String provider(String name) {
        return PREFIX + IdentityNames.provider(name);
    }

    public static String session(String role, String session) {
        return "arn:aws:sts:::assumed-role/" + role + '/' + session;
    }
}
