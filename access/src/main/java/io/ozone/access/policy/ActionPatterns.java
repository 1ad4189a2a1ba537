package io.ozone.access.policy;

import io.ozone.access.action.Action;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names of actions in policies, with wildcards. Unknown names are refused, as they would have no effect. */
final class ActionPatterns {
    private static final String PREFIX = "s3:";
    /** Actions of other services. A wildcard before the colon is not one of these, since it may include S3. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?!(?i:s3):)[A-Za-z0-9-]+:[A-Za-z0-9*?]+");

    private ActionPatterns() {}

    static Set<String> prefixed(String names) {
        return Set.of(Stream.of(names.strip().split("\\s+")).map(PREFIX::concat).toArray(String[]::new));
    }

    static Stream<String> all() {
        return Action.all().map(Action::name);
    }

    /** @throws MalformedPolicy when the names stand for nothing that can be done */
    static List<Glob> patterns(List<String> written) {
        return written.stream().map(ActionPatterns::pattern).toList();
    }

    /**
     * The same, but accepts the actions on accounts, and all actions of other services.
     *
     * @param granting whether a name without effect gives fewer permissions than its author meant, and not more
     */
    static List<Glob> patternsOfAll(List<String> written, boolean granting) {
        return written.stream().map(name -> patternOfAll(name, granting)).toList();
    }

    private static Glob patternOfAll(String written, boolean granting) {
        Glob pattern = Glob.pattern(written, false, true);
        if (OF_OTHERS.matcher(written).matches()
                || anyMatches(pattern, AwsNames.ACCOUNT_ACTIONS)
                || anyMatches(pattern, AwsNames.OF_MINIO)
                || all().anyMatch(action -> pattern.matches(action))) {
            return pattern;
        }
        if (!anyMatches(pattern, AwsNames.OPERATIONS)) {
            throw invalid(written, "");
        }
        if (!granting) {
            throw invalid(written, " is an operation, so it would forbid nothing. Name the action that it needs");
        }
        return pattern;
    }

    private static RuntimeException invalid(String written, String reason) {
        return MalformedPolicy.failure("Policy has invalid action: '%s'%s", written, reason)
                .about(written);
    }

    private static Glob pattern(String written) {
        Glob pattern = Glob.pattern(written, false, true);
        if (all().noneMatch(pattern::matches) && !anyMatches(pattern, AwsNames.OF_MINIO)) {
            throw invalid(written, "");
        }
        return pattern;
    }

    static boolean anyOfObjects(List<Glob> patterns) {
        return anyOf(Action.Scope.OBJECT, patterns);
    }

    static boolean anyOfBuckets(List<Glob> patterns) {
        return anyOf(Action.Scope.BUCKET, patterns);
    }

    private static boolean anyOf(Action.Scope scope, List<Glob> patterns) {
        return Action.all()
                .filter(action -> action.scope() == scope)
                .anyMatch(action -> patterns.stream().anyMatch(pattern -> pattern.matches(action.name())));
    }

    private static boolean anyMatches(Glob pattern, Set<String> names) {
        return names.stream().anyMatch(name -> pattern.matches(name));
    }
}
