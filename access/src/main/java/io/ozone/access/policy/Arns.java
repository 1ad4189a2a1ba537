package io.ozone.access.policy;

import io.ozone.common.identity.IdentityNames;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The ARNs of IAM. A cluster is one account.
 * Its number may be left out, and is left out in all that is stored or compared.
 */
@NullMarked
public final class Arns {
    /** The same in all clusters, so that policies stay valid when they are copied to another. */
    public static final String ACCOUNT = "100000000000";

    public static final String PREFIX = "arn:aws:iam:::";
    /** In a trust policy: every user whose own policies allow it. */
    public static final String ROOT = PREFIX + "root";

    static final String OF_IAM = "arn:aws:iam:";
    private static final Pattern WITHOUT_ACCOUNT = Pattern.compile("arn:aws:iam:\\*?:(\\*|aws)?:.+");

    private static final Pattern OWN_ACCOUNT =
            Pattern.compile("^(arn:aws:(?:iam|sts)::)(?:" + ACCOUNT + "|(?i:\\$\\{aws:PrincipalAccount})):");

    private Arns() {}

    /** Removes the cluster's account number from an ARN. Other text stays as it is. */
    public static String local(String text) {
        return OWN_ACCOUNT.matcher(text).replaceFirst("$1:");
    }

    public static String withAccount(String arn) {
        return arn.replaceFirst(":::", "::" + ACCOUNT + ":");
    }

    /** @throws MalformedPolicy, because a Deny with such an ARN would never apply */
    static void requireNoAccount(String written) {
        if (written.startsWith(OF_IAM) ? !WITHOUT_ACCOUNT.matcher(written).matches() : isPatternOfAccount(written)) {
            throw MalformedPolicy.failure(
                    "The ARN '%s' must have this cluster's account number or none, as in %s",
                    written, withAccount(user("bob")));
        }
    }

    private static boolean isPatternOfAccount(String written) {
        return written.contains(ACCOUNT) || written.toLowerCase(Locale.ROOT).contains("${aws:principalaccount");
    }

    public static String user(String name) {
        return PREFIX + IdentityNames.user(name);
    }

    public static String role(String name) {
        return PREFIX + IdentityNames.role(name);
    }

    public static String policy(String name) {
        return PREFIX + IdentityNames.policy(name);
    }

    public static String provider(String name) {
        return PREFIX + IdentityNames.provider(name);
    }

    public static String session(String role, String session) {
        return "arn:aws:sts::" + ACCOUNT + ":assumed-role/" + role + '/' + session;
    }
}
