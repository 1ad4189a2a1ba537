package io.ozone.common.identity;

import io.ozone.wire.om.IdentityRow;

/** The names of the rows in OM's {@code identityTable}. With an empty last part, each is the prefix of its kind. */
public final class IdentityNames {
    /** The ARN of a stored policy is this prefix and the policy's name. */
    public static final String POLICY_ARN = "arn:aws:iam:::policy/";

    /** Secrets with this prefix only record that {@code ozone node} has stored a key pair, and belong to no user. */
    public static final String MARK = "stored-key-pair-";

    /** The prefix of the access keys of all users. */
    public static final String KEYS = "key/";

    /** IAM creates no further access key for a user who has this many. */
    public static final int MAX_KEYS = 10;

    /** Ends a name that may contain slashes. */
    private static final char END = '\0';

    private IdentityNames() {}

    public static String user(String name) {
        return "user/" + name;
    }

    public static String group(String name) {
        return "group/" + name;
    }

    public static String role(String name) {
        return "role/" + name;
    }

    /** Records that a role of this name has existed. */
    public static String deletedRole(String name) {
        return "deleted-role/" + name;
    }

    public static String policy(String name) {
        return "policy/" + name;
    }

    public static String provider(String name) {
        return "oidc-provider/" + name;
    }

    public static String key(String user, String accessId) {
        return KEYS + user + END + accessId;
    }

    /** In the index of a group's members. */
    public static String member(String group, String user) {
        return "member/" + group + END + user;
    }

    /** In the index of a policy's holders. @param holder the row of a user, group or role */
    public static String attachment(String policyArn, String holder) {
        return "attachment/" + policyArn + END + holder;
    }

    /** Records that a start of the cluster has made the user an administrator. It outlives the user. */
    public static String firstAdministrator(String user) {
        return "first-administrator/" + user;
    }

    /** Records that another first administrator has once replaced the user. It outlives the user. */
    public static String formerAdministrator(String user) {
        return "former-administrator/" + user;
    }

    /** Records that an entry or a key pair of a file for {@code ozone apply} has been applied. */
    public static String applied(String hash) {
        return "applied/" + hash;
    }

    /** Records that {@code ozone iam import} has stored a key. It outlives the key. */
    public static String importedKey(String accessId) {
        return "imported-key/" + accessId;
    }

    /** The console sessions that a user, or a web identity, has ended. */
    public static String signedOut(String owner) {
        return "signed-out/" + owner;
    }

    /** Whether the user is as setting a secret creates it: nobody has given or taken any right. */
    public static boolean isUntouched(IdentityRow user) {
        return user.getUser().getDefaultRights()
                && user.getUser().getGroupsCount() == 0
                && user.getInlinePoliciesCount() == 0
                && user.getAttachedPoliciesCount() == 0
                && user.getTagsCount() == 0
                && (user.getPath().isEmpty() || user.getPath().equals("/"))
                && !user.hasLimit();
    }
}
