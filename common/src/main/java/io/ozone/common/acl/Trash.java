package io.ozone.common.acl;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Where file systems keep the deleted files of a bucket: in {@code .Trash/USER}. */
@NullMarked
public final class Trash {
    public static final String DIRECTORY = ".Trash";
    private static final int MAX_GUESSES = 4;
    private static final String ROLE = "arn:aws:iam:::role/";

    /** Hadoop appends the time in milliseconds to a name that the trash has already. */
    private static final Pattern TIME = Pattern.compile("(?<=[^/])\\d{13}(?=/|$)");

    private Trash() {}

    public static String of(String user) {
        return DIRECTORY + "/" + directoryName(user);
    }

    /** A role's ARN has a slash and colons. No name in IAM has a tilde. */
    public static String directoryName(String user) {
        return user.startsWith(ROLE) ? "role~" + user.substring(ROLE.length()) : user;
    }

    /** The paths that a file may have had before it got this one in the trash. */
    public static List<String> namesBeforeCollision(String path) {
        Set<String> names = new LinkedHashSet<>();
        names.add(path);
        // Real names end with times too, so each one may be the only one that was appended.
        Matcher time = TIME.matcher(path);
        while (names.size() < MAX_GUESSES && time.find()) {
            names.add(path.substring(0, time.start()) + path.substring(time.end()));
        }
        names.add(time.replaceAll(""));
        return new ArrayList<>(names);
    }
}
