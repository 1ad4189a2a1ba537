package io.ozone.access.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One key of a condition block, with the values that a request must have. */
final class Condition {
    private static final String ALL = "ForAllValues:";
    private static final String ANY = "ForAnyValue:";
    private static final String IF_EXISTS = "IfExists";
    /** A run of blanks is tried from its start only, or the time would grow with the square of its length. */
    private static final Pattern AROUND_SEPARATOR = Pattern.compile("(?:(?<!\\s)\\s++)?([=,])\\s*");

    /** How many of the request's values must match. */
    private enum Quantifier {
        ONE,
        ANY,
        ALL
    }

    private final ConditionOperator operator;
    private final Quantifier quantifier;
    private final boolean ifExists;
    private final ConditionKey key;
    private final String tag;
    private final List<String> values;
    private final List<ConditionOperator.Test> tests;

    private Condition(
            ConditionOperator operator,
            Quantifier quantifier,
            boolean ifExists,
            ConditionKey key,
            String tag,
            List<String> values,
            List<ConditionOperator.Test> tests) {
        this.operator = operator;
        this.quantifier = quantifier;
        this.ifExists = ifExists;
        this.key = key;
        this.tag = tag;
        this.values = values;
        this.tests = tests;
    }

    /** @throws MalformedPolicy: a condition that can't be held is not passed over */
    static List<Condition> read(Object block, boolean variables) {
        List<Condition> conditions = new ArrayList<>();
        if (block instanceof Map<?, ?> map && map.isEmpty()) {
            return conditions;
        }
        Fields.object(block, "Condition").forEach((name, keys) -> {
            for (Map.Entry<String, Object> entry : Fields.object(keys, name).entrySet()) {
                conditions.add(of(name, entry.getKey(), entry.getValue(), variables));
            }
        });
        return List.copyOf(conditions);
    }

    private static Condition of(String name, String writtenKey, Object written, boolean variables) {
        Quantifier quantifier =
                name.startsWith(ALL) ? Quantifier.ALL : name.startsWith(ANY) ? Quantifier.ANY : Quantifier.ONE;
        String rest = quantifier == Quantifier.ONE ? name : name.substring(name.indexOf(':') + 1);
        boolean ifExists = rest.endsWith(IF_EXISTS);
        ConditionOperator operator =
                ConditionOperator.of(ifExists ? rest.substring(0, rest.length() - IF_EXISTS.length()) : rest);
        if (operator == ConditionOperator.NULL && (ifExists || quantifier != Quantifier.ONE)) {
            throw MalformedPolicy.failure("Invalid Condition type : %s", name);
        }
        ConditionKey key = ConditionKey.of(writtenKey);
        if (!operator.fits(key)) {
            throw MalformedPolicy.failure("The condition key %s can't be compared with %s", writtenKey, name);
        }
        if (key.isList() && quantifier == Quantifier.ONE && operator != ConditionOperator.NULL) {
            throw MalformedPolicy.failure(
                    "A request can have several values of %s: the condition must say %s or %s", writtenKey, ALL, ANY);
        }
        List<String> values = Fields.scalars(written, writtenKey);
        if (key == ConditionKey.PRINCIPAL_ARN
                || key == ConditionKey.POLICY_ARN
                || key == ConditionKey.FEDERATED_PROVIDER) {
            values = values.stream().map(Arns::local).toList();
            values.forEach(Arns::requireNoAccount);
        }
        return new Condition(
                operator,
                quantifier,
                ifExists,
                key,
                key.tag(writtenKey),
                values,
                values.stream()
                        .map(value -> operator.test(normalized(key, value), variables))
                        .toList());
    }

    /** A policy's value, in the spelling that the values of requests get. */
    private static String normalized(ConditionKey key, String value) {
        if (key == ConditionKey.COPY_SOURCE && value.startsWith("/")) {
            return value.substring(1);
        }
        return key.isGrant() ? grantees(value) : value;
    }

    /** The beginnings of the values of a condition on {@code s3:prefix}; none for other keys. */
    Stream<String> prefixes(Question question) {
        return prefixPatterns().map(pattern -> pattern.start(question));
    }

    Stream<Glob> prefixPatterns(Question question) {
        return prefixPatterns().flatMap(pattern -> pattern.filled(variable -> variable.in(question)).stream());
    }

    private Stream<Glob> prefixPatterns() {
        return key == ConditionKey.PREFIX ? values.stream().map(Condition::pattern) : Stream.empty();
    }

    private static Glob pattern(String value) {
        try {
            return Glob.pattern(value, true, false);
        } catch (MalformedPolicy e) {
            // In a policy of the old version, the dollar is a plain character.
            return Glob.pattern(value, false, false);
        }
    }

    /** A list of grantees without quotes and blanks, which make no difference to the ACL. */
    private static String grantees(String list) {
        return withoutBlanks(list.replace("\"", ""));
    }

    static String withoutBlanks(CharSequence list) {
        return AROUND_SEPARATOR.matcher(list).replaceAll("$1").strip();
    }

    /** @param allows whether the condition's statement is an Allow */
    boolean holds(Question question, boolean allows) {
        Boolean assumed = key.isOfRequest() ? question.assumed(key, tag, allows) : null;
        if (assumed != null) {
            return assumed;
        }
        List<String> actual = key.valuesIn(question, tag);
        if (operator == ConditionOperator.NULL) {
            return passes(Boolean.toString(actual.isEmpty()), question);
        }
        if (actual.isEmpty()) {
            return holdsWithoutKey();
        }
        if (key.isGrant()) {
            return holdsForGrantees(grantees(actual.get(0)), question, allows);
        }
        if ((key == ConditionKey.PRINCIPAL_ARN || key == ConditionKey.POLICY_ARN) && actual.size() == 1) {
            return namesIdentity(actual.get(0), question, allows != operator.isNegated()) != operator.isNegated();
        }
        // A provider decides whether it sends a claim as one value or as a list. A bucket's account has two names.
        boolean any = quantifier == Quantifier.ONE
                && (key == ConditionKey.CLAIM || key == ConditionKey.SOURCE_ACCOUNT)
                && !operator.isNegated();
        return quantifier == Quantifier.ANY || any
                ? actual.stream().anyMatch(value -> passes(value, question))
                : actual.stream().allMatch(value -> passes(value, question));
    }

    private boolean holdsWithoutKey() {
        if (operator == ConditionOperator.NULL) {
            return values.stream().anyMatch(Boolean::parseBoolean);
        }
        return ifExists || quantifier == Quantifier.ALL || (quantifier == Quantifier.ONE && operator.isNegated());
    }

    /** False if the condition needs a key that no request for the action has. */
    boolean fits(PolicyKind kind, String action) {
        return holdsWithoutKey() || kind.canHave(action, key);
    }

    /** Why the condition holds in no request for these actions; empty = it may hold. */
    Optional<String> whyNeverHolds(PolicyKind kind, List<String> actions) {
        if (holdsWithoutKey()) {
            return Optional.empty();
        }
        if (actions.stream().noneMatch(action -> kind.canHave(action, key))) {
            return Optional.of("no request that fits its actions, resources and other conditions has the key "
                    + key.text() + tag + ". Change one of these, or use another key");
        }
        if (key == ConditionKey.CLAIM && tag.matches("https?://.*")) {
            return Optional.of("the key " + tag + " has a scheme. Name the provider without it");
        }
        if (key == ConditionKey.PRINCIPAL_ARN
                && !operator.isNegated()
                && values.stream().allMatch(value -> value.startsWith("arn:aws:sts:"))) {
            return Optional.of("aws:PrincipalArn is never a session's ARN. Write " + Arns.role("NAME"));
        }
        if (operator == ConditionOperator.NULL || values.stream().anyMatch(value -> value.contains("${"))) {
            return Optional.empty();
        }
        // Only variables need a question.
        return kind.valuesOf(key)
                .filter(possible -> possible.stream().noneMatch(value -> passes(value, null)))
                .map(possible -> "no value of " + key.text() + " fits " + operator.text() + " " + values
                        + ". Its values are " + possible);
    }

    private boolean namesIdentity(String arn, Question question, boolean grants) {
        String byName = arn.startsWith(Arns.user(""))
                ? question.values(ConditionKey.USERNAME, "").stream()
                        .map(Arns::user)
                        .findFirst()
                        .orElse(arn)
                : arn.replaceFirst("/.*/", "/");
        return IntStream.range(0, tests.size())
                .anyMatch(i -> NamePatterns.match(
                        values.get(i), text -> tests.get(i).passes(text, question), arn, byName, grants));
    }

    /** A statement that forbids a grantee also forbids each list with that grantee. Others compare the whole list. */
    private boolean holdsForGrantees(String list, Question question, boolean allows) {
        Stream<String> values = Stream.concat(Stream.of(list), Stream.of(list.split(",")));
        if (allows != operator.isNegated()) {
            return passes(list, question);
        }
        return allows
                ? values.allMatch(value -> passes(value, question))
                : values.anyMatch(value -> passes(value, question));
    }

    private boolean passes(String actual, Question question) {
        return tests.stream().anyMatch(test -> test.passes(actual, question)) != operator.isNegated();
    }

    /** @throws MalformedPolicy when it names another claim */
    void requireClaim(Predicate<String> known) {
        if (key == ConditionKey.CLAIM && !known.test(tag)) {
            throw ConditionKey.invalid(tag);
        }
    }

    /** Whether it limits the callers or their addresses, so that the statement is not public. */
    boolean namesWhoAsks() {
        if (quantifier != Quantifier.ONE || ifExists) {
            return false;
        }
        switch (operator) {
            case IP_ADDRESS:
                return key == ConditionKey.ABSENT
                        || values.stream().allMatch(value -> Cidr.parse(value).isNarrow());
            case STRING_EQUALS:
            case STRING_EQUALS_IGNORE_CASE:
            case STRING_LIKE:
                return (key == ConditionKey.USERNAME
                                || (key == ConditionKey.USERID
                                        && values.stream().noneMatch(ConditionKey.ANONYMOUS_ID::equalsIgnoreCase))
                                || (key == ConditionKey.PRINCIPAL_ACCOUNT
                                        && values.stream().noneMatch(ConditionKey.ANONYMOUS_ID::equalsIgnoreCase))
                                || key == ConditionKey.ABSENT
                                || key == ConditionKey.PRINCIPAL_ARN
                                || key == ConditionKey.SOURCE_ARN
                                || key == ConditionKey.SOURCE_ACCOUNT)
                        && areFixed();
            case ARN_EQUALS:
            case ARN_LIKE:
                return key != ConditionKey.POLICY_ARN && areFixed();
            default:
                return false;
        }
    }

    private boolean areFixed() {
        return values.stream().noneMatch(value -> value.matches("(?s).*[*?$].*"));
    }
}
