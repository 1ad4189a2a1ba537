package io.ozone.s3.policy;

import io.ozone.common.identity.IdentityNames;
import io.ozone.s3.error.S3Error;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The ARNs of IAM. A cluster is one account, whose number is empty. */
@NullMarked
public final class Arns {
    public static final String PREFIX = "arn:aws:iam:::";
    /** In a trust policy: every user whose own policies allow it. */
    public static final String ROOT = PREFIX + "root";

    static final String OF_IAM = "arn:aws:iam:";
    private static final Pattern WITHOUT_ACCOUNT = Pattern.compile("arn:aws:iam:\\*?:(\\*|aws)?:.+");

    private Arns() {}

    /** @throws io.ozone.s3.error.S3Exception MalformedPolicy, because a Deny with such an ARN would never apply */
    static void requireNoAccount(String written) {
        if (written.startsWith(OF_IAM) && !WITHOUT_ACCOUNT.matcher(written).matches()) {
            throw S3Error.MALFORMED_POLICY.failure(
                    "The ARN '%s' must have an empty account number, as in %s", written, user("bob"));
        }
    }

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
