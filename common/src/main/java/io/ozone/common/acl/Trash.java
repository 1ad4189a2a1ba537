package io.ozone.common.acl;

import org.jspecify.annotations.NullMarked;

/** Where file systems keep the deleted files of a bucket: in {@code .Trash/USER}. */
@NullMarked
public final class Trash {
    public static final String DIRECTORY = ".Trash";
    private static final String ROLE = "arn:aws:iam:::role/";

    private Trash() {}

    public static String of(String user) {
        return DIRECTORY + "/" + directoryName(user);
    }

    /** A role's ARN has a slash and colons. No name in IAM has a tilde. */
    public static String directoryName(String user) {
        return user.startsWith(ROLE) ? "role~" + user.substring(ROLE.length()) : user;
    }
}
