package io.ozone.access.policy;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * ACLs grant by name alone, so a path must not change what a pattern for names means. An Allow for {@code user/team-*}
 * does not cover the user admin below {@code /team-x/}, and a Deny for a name holds below every path.
 */
@NullMarked
final class NamePatterns {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^${}]*+}");

    private NamePatterns() {}

    /**
     * @param byName the ARN without its path
     * @param grants whether a match gives more permissions
     */
    static boolean match(String pattern, Predicate<String> matches, String arn, String byName, boolean grants) {
        boolean whole = matches.test(arn);
        if (arn.equals(byName)) {
            return whole;
        }
        return grants ? whole && (hasPath(pattern) || matches.test(byName)) : whole || matches.test(byName);
    }

    private static boolean hasPath(String pattern) {
        String plain = VARIABLE.matcher(pattern).replaceAll("");
        return plain.indexOf('/') != plain.lastIndexOf('/');
    }
}
