package io.ozone.access.policy;

import io.ozone.access.action.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One rule of a policy: who is allowed, or denied, to do what with what, and under which conditions. */
final class Statement {
    private static final Set<String> NAMES = Set.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");

    private static final String ARN = "arn:aws:s3:::";
    private static final Pattern ARN_WITH_STARS = Pattern.compile("arn:aws:s3:\\*?:\\*?:");
    private static final Pattern OTHER_ARN = Pattern.compile("arn:aws:(?!s3:)[a-z0-9-]+:[^:]*:[^:]*:.+");

    private final String id;
    private final boolean allows;
    private final Principals principals;
    private final List<Glob> actions;
    private final boolean otherActions;
    private final List<String> writtenResources;
    /** Patterns for buckets and objects, without the prefix of their ARNs. */
    private final List<Glob> resources;
    /** Patterns for IAM and STS. They are kept apart, so that a pattern for all buckets matches no user. */
    private final Map<String, Glob> identities;

    private final boolean otherResources;
    private final List<Condition> conditions;

    /** @param resource returns no pattern for a resource of another service */
    private Statement(
            Map<String, Object> fields,
            Supplier<Principals> principals,
            Function<List<String>, List<Glob>> actions,
            Function<String, Stream<Glob>> resource,
            boolean variables) {
        for (String name : fields.keySet()) {
            if (!NAMES.contains(name)) {
                throw MalformedPolicy.failure("Unknown field %s", name).about(name);
            }
        }
        this.id = fields.containsKey("Sid") ? Fields.text(fields.get("Sid"), "Sid") : "";
        this.allows = allows(fields.get("Effect"));
        this.principals = principals.get();
        this.otherActions = fields.containsKey("NotAction");
        this.actions = actions.apply(Fields.texts(either(fields, "Action"), "Action"));
        this.otherResources = fields.containsKey("NotResource");
        this.writtenResources = Fields.texts(either(fields, "Resource"), "Resource").stream()
                .map(Arns::local)
                .toList();
        this.resources = writtenResources.stream().flatMap(resource).toList();
        this.identities = writtenResources.stream()
                .filter(written -> written.equals("*") || written.startsWith(Arns.OF_IAM))
                .distinct()
                .collect(Collectors.toMap(written -> written, written -> Glob.pattern(written, variables, false)));
        this.conditions =
                fields.containsKey("Condition") ? Condition.read(fields.get("Condition"), variables) : List.of();
        if (allows
                && otherResources
                && Stream.concat(resources.stream(), identities.values().stream())
                        .anyMatch(Glob::hasVariable)) {
            // Where the variable has no value, the statement would allow everything.
            throw MalformedPolicy.failure("NotResource can have a variable only with Deny");
        }
    }

    /**
     * @param bucket that the policy belongs to
     * @param variables whether a dollar can begin a variable
     * @throws MalformedPolicy
     */
    static Statement ofBucket(Map<String, Object> fields, String bucket, boolean variables) {
        Statement statement = new Statement(
                fields,
                () -> Principals.read(either(fields, "Principal"), fields.containsKey("NotPrincipal")),
                ActionPatterns::patterns,
                written -> Stream.of(resource(written, bucket, variables)),
                variables);
        statement.requireUse(bucket);
        return statement.withClaims(ConditionKey::isSessionClaim);
    }

    /** @throws MalformedPolicy */
    static Statement ofIdentity(Map<String, Object> fields, boolean variables) {
        if (fields.containsKey("Principal") || fields.containsKey("NotPrincipal")) {
            throw MalformedPolicy.failure("Policy document should not specify a principal.");
        }
        Map<String, Object> read = new HashMap<>(fields);
        boolean foreign = fields.get("Action") != null
                && AwsNames.areOfOtherServices(Fields.texts(fields.get("Action"), "Action"));
        if (foreign) {
            // Other services have their own condition keys.
            read.remove("Condition");
            if (!fields.containsKey("NotResource")) {
                // MinIO's admin actions need none.
                read.putIfAbsent("Resource", "*");
            }
        }
        return new Statement(
                        read,
                        () -> Principals.ANYBODY,
                        written -> ActionPatterns.patternsOfAll(written, isGranting(fields)),
                        written -> foreign && written.startsWith("arn:")
                                ? Stream.empty()
                                : anyResource(written, variables),
                        variables)
                .withClaims(ConditionKey::isSessionClaim);
    }

    /** @throws MalformedPolicy */
    static Statement ofTrust(Map<String, Object> fields, boolean variables) {
        for (String name : List.of("Resource", "NotResource", "NotPrincipal")) {
            if (fields.containsKey(name)) {
                throw MalformedPolicy.failure("A trust policy can't have the field %s", name);
            }
        }
        Map<String, Object> onTheRole = new HashMap<>(fields);
        onTheRole.put("Resource", "*");
        Statement statement = new Statement(
                onTheRole,
                () -> Principals.ofTrust(either(fields, "Principal")),
                written -> ActionPatterns.patternsOfAll(written, isGranting(fields)),
                written -> Stream.empty(),
                variables);
        return statement.withClaims(claim -> (!statement.allows && statement.principals.everybody())
                || statement.principals.services().stream()
                        .anyMatch(provider -> Arns.provider(claim).startsWith(provider + ":")));
    }

    /** Whether each further action that the statement names gives more permissions. */
    private static boolean isGranting(Map<String, Object> fields) {
        return allows(fields.get("Effect")) != fields.containsKey("NotAction");
    }

    /** A condition on a claim that is never present is a mistake of its author. */
    private Statement withClaims(Predicate<String> known) {
        conditions.forEach(condition -> condition.requireClaim(known));
        return this;
    }

    /** @throws MalformedPolicy */
    void requireNoAccount() {
        writtenResources.stream()
                .filter(written -> written.startsWith(Arns.OF_IAM))
                .forEach(Arns::requireNoAccount);
    }

    /**
     * Refuses a Deny that protects nothing, though its author relies on it.
     *
     * @throws MalformedPolicy
     */
    void requireEffectiveDeny(PolicyKind kind) {
        List<String> covered = kind.actions()
                .filter(action -> action.endsWith(":") ? mayCoverSome(action) : covers(action))
                .toList();
        if (allows || covered.isEmpty()) {
            return;
        }
        List<String> named = covered.stream().filter(this::mayNameResourceOf).toList();
        List<String> left = named.isEmpty() ? covered : named;
        for (Condition condition : conditions) {
            condition.whyNeverHolds(kind, left).ifPresent(reason -> {
                throw MalformedPolicy.failure("A Deny statement can never apply: %s", reason);
            });
            left = left.stream().filter(action -> condition.fits(kind, action)).toList();
        }
    }

    private boolean mayNameResourceOf(String action) {
        if (otherResources) {
            return true;
        }
        if (!Action.of(action).isKnown()) {
            return !identities.isEmpty();
        }
        return Action.of(action).isOfObjects()
                ? resources.stream().anyMatch(name -> name.hasSlash() || name.hasWildcard() || name.hasVariable())
                : resources.stream().anyMatch(name -> !name.hasSlash());
    }

    private boolean mayCoverSome(String prefix) {
        return otherActions || actions.stream().anyMatch(pattern -> pattern.matchesSomeBehind(prefix));
    }

    /** Reads a field or its negation, such as NotAction; exactly one must be present. */
    private static Object either(Map<String, Object> fields, String name) {
        Object positive = fields.get(name);
        Object negative = fields.get("Not" + name);
        if (positive != null && negative != null) {
            throw MalformedPolicy.failure("A statement can't have %s and Not%s", name, name);
        }
        if (positive == null && negative == null) {
            throw MalformedPolicy.failure("Missing required field %s", name);
        }
        if (fields.containsKey(name) && fields.containsKey("Not" + name)) {
            throw MalformedPolicy.failure("%s and Not%s are both there, and one is null", name, name);
        }
        return positive != null ? positive : negative;
    }

    private static boolean allows(Object effect) {
        if (effect == null) {
            throw MalformedPolicy.failure("Missing required field Effect");
        }
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            throw MalformedPolicy.failure("Invalid effect: '%s'", effect);
        }
        return effect.equals("Allow");
    }

    private static Glob resource(String written, String bucket, boolean variables) {
        if (written.startsWith(ARN)) {
            Glob pattern = Glob.pattern(written.substring(ARN.length()), variables, false);
            if (pattern.matchesWith(bucket, variable -> null) || pattern.matchesSomeBehind(bucket + "/")) {
                return pattern;
            }
        }
        throw MalformedPolicy.failure("Policy has invalid resource: '%s' is nothing of the bucket %s", written, bucket)
                .about(written);
    }

    private static Stream<Glob> anyResource(String written, boolean variables) {
        if (written.equals("*")) {
            return Stream.of(Glob.pattern(written, variables, false));
        }
        Matcher prefix = ARN_WITH_STARS.matcher(written);
        if (prefix.lookingAt()) {
            return Stream.of(Glob.pattern(written.substring(prefix.end()), variables, false));
        }
        if (OTHER_ARN.matcher(written).matches() || AwsNames.isOtherResource(written)) {
            return Stream.empty();
        }
        throw MalformedPolicy.failure("Resource %s must be in ARN format or \"*\".", written)
                .about(written);
    }

    /** Refuses a statement that can never apply, which is a mistake of its author. */
    private void requireUse(String bucket) {
        if (otherActions || otherResources) {
            return;
        }
        boolean ofBucket = resources.stream().anyMatch(resource -> resource.matchesWith(bucket, variable -> ""));
        boolean ofObjects = resources.stream().anyMatch(resource -> resource.matchesSomeBehind(bucket + "/"));
        if (!(ofBucket && ActionPatterns.anyOfBuckets(actions))
                && !(ofObjects && ActionPatterns.anyOfObjects(actions))) {
            throw MalformedPolicy.failure("Action does not apply to any resource(s) in statement");
        }
    }

    /** Whether it is an Allow with NotPrincipal. */
    boolean allowsOthers() {
        return allows && principals.others();
    }

    /** The Sid; empty = none. */
    String id() {
        return id;
    }

    boolean allows() {
        return allows;
    }

    boolean isAbout(Question question) {
        return covers(question.action()) && appliesTo(question);
    }

    /** Whether it covers the action without a wildcard. */
    boolean names(String action) {
        return !otherActions && actions.stream().anyMatch(pattern -> !pattern.hasWildcard() && pattern.matches(action));
    }

    boolean covers(String action) {
        return actions.stream().anyMatch(pattern -> pattern.matches(action)) != otherActions;
    }

    /** For a question whose action the statement {@link #covers}. */
    boolean appliesTo(Question question) {
        boolean matches = matches(question);
        // Outdated tags can take a permission away, but never give one.
        return matches == allows && question.hasOutdatedTags()
                ? matches(Rephrased.with(question, ConditionKey.EXISTING_TAG, List.of()))
                : matches;
    }

    private boolean matches(Question question) {
        String action = question.action();
        boolean ofIdentities = action.startsWith("iam:") || action.startsWith("sts:");
        return (ofIdentities ? namesIdentity(question) : namesResource(question)) != otherResources
                && principals.hold(question, allows)
                && (conditions.isEmpty()
                        || conditions.stream().allMatch(condition -> condition.holds(question, allows)));
    }

    private boolean namesIdentity(Question question) {
        return identities.entrySet().stream()
                .anyMatch(pattern -> NamePatterns.match(
                        pattern.getKey(),
                        arn -> pattern.getValue().matches(arn, question),
                        question.resource(),
                        question.resourceByName(),
                        allows != otherResources));
    }

    Stream<String> prefixes(Question question) {
        return conditions.stream().flatMap(condition -> condition.prefixes(question));
    }

    private boolean namesResource(Question question) {
        String name = question.resource();
        for (Glob pattern : resources) {
            boolean matches = !question.isPrefix()
                    ? pattern.matches(name, question)
                    : allows != otherResources
                            ? pattern.matchesAllBehind(name, question)
                            : pattern.matchesSomeBehind(name);
            if (matches) {
                return true;
            }
        }
        return false;
    }

    /** @param bucket with a slash at its end */
    Stream<NamePattern> patterns(String bucket, Question question) {
        Stream<Glob> listed = conditions.stream().flatMap(condition -> condition.prefixPatterns(question));
        return Stream.concat(
                resources.stream()
                        .flatMap(pattern -> pattern.filled(variable -> variable.in(question)).stream())
                        .filter(pattern -> pattern.matchesSomeBehind(bucket))
                        .map(pattern -> new NamePattern(bucket, pattern)),
                listed.map(pattern -> new NamePattern("", pattern)));
    }

    Stream<String> users() {
        return principals.users().stream();
    }

    /** Whether it grants public access. */
    boolean isPublic() {
        return allows && principals.areOpen() && conditions.stream().noneMatch(Condition::namesWhoAsks);
    }
}
