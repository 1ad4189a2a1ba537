package io.ozone.access.policy;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the request's values with the policy's. */
enum ConditionOperator {
    STRING_EQUALS("StringEquals", ConditionKey.Type.TEXT, false),
    STRING_NOT_EQUALS("StringNotEquals", ConditionKey.Type.TEXT, true),
    STRING_EQUALS_IGNORE_CASE("StringEqualsIgnoreCase", ConditionKey.Type.TEXT, false),
    STRING_NOT_EQUALS_IGNORE_CASE("StringNotEqualsIgnoreCase", ConditionKey.Type.TEXT, true),
    STRING_LIKE("StringLike", ConditionKey.Type.TEXT, false),
    STRING_NOT_LIKE("StringNotLike", ConditionKey.Type.TEXT, true),
    NUMERIC_EQUALS("NumericEquals", ConditionKey.Type.NUMBER, false),
    NUMERIC_NOT_EQUALS("NumericNotEquals", ConditionKey.Type.NUMBER, true),
    NUMERIC_LESS_THAN("NumericLessThan", ConditionKey.Type.NUMBER, false),
    NUMERIC_LESS_THAN_EQUALS("NumericLessThanEquals", ConditionKey.Type.NUMBER, false),
    NUMERIC_GREATER_THAN("NumericGreaterThan", ConditionKey.Type.NUMBER, false),
    NUMERIC_GREATER_THAN_EQUALS("NumericGreaterThanEquals", ConditionKey.Type.NUMBER, false),
    DATE_EQUALS("DateEquals", ConditionKey.Type.DATE, false),
    DATE_NOT_EQUALS("DateNotEquals", ConditionKey.Type.DATE, true),
    DATE_LESS_THAN("DateLessThan", ConditionKey.Type.DATE, false),
    DATE_LESS_THAN_EQUALS("DateLessThanEquals", ConditionKey.Type.DATE, false),
    DATE_GREATER_THAN("DateGreaterThan", ConditionKey.Type.DATE, false),
    DATE_GREATER_THAN_EQUALS("DateGreaterThanEquals", ConditionKey.Type.DATE, false),
    BOOL("Bool", ConditionKey.Type.FLAG, false),
    IP_ADDRESS("IpAddress", ConditionKey.Type.ADDRESS, false),
    NOT_IP_ADDRESS("NotIpAddress", ConditionKey.Type.ADDRESS, true),
    ARN_EQUALS("ArnEquals", ConditionKey.Type.ARN, false),
    ARN_NOT_EQUALS("ArnNotEquals", ConditionKey.Type.ARN, true),
    ARN_LIKE("ArnLike", ConditionKey.Type.ARN, false),
    ARN_NOT_LIKE("ArnNotLike", ConditionKey.Type.ARN, true),
    /** Whether the request lacks the key. */
    NULL("Null", ConditionKey.Type.FLAG, false);

    /** One value of a policy; says whether what a request has is so. */
    interface Test {
        boolean passes(String actual, Question question);
    }

    private static final int ARN_PARTS = 6;

    private final String text;
    private final ConditionKey.Type type;
    private final boolean negated;

    ConditionOperator(String text, ConditionKey.Type type, boolean negated) {
        this.text = text;
        this.type = type;
        this.negated = negated;
    }

    /** @throws MalformedPolicy */
    static ConditionOperator of(String name) {
        return Stream.of(values())
                .filter(operator -> operator.text.equals(name))
                .findFirst()
                .orElseThrow(() -> MalformedPolicy.failure("Invalid Condition type : %s", name)
                        .about(name));
    }

    String text() {
        return text;
    }

    /** Whether it is a negated operator, which holds when no value matches. */
    boolean isNegated() {
        return negated;
    }

    /** An address has several spellings, so text comparison would be wrong. */
    boolean fits(ConditionKey key) {
        return this == NULL
                || key == ConditionKey.ABSENT
                || type == key.type()
                || (type == ConditionKey.Type.TEXT && key.type() != ConditionKey.Type.ADDRESS)
                || (type == ConditionKey.Type.NUMBER && key == ConditionKey.EPOCH_TIME);
    }

    /**
     * The test without its negation.
     *
     * @throws MalformedPolicy
     */
    Test test(String value, boolean variables) {
        try {
            return switch (this) {
                case STRING_EQUALS, STRING_NOT_EQUALS -> Glob.exact(value, variables, false)::matches;
                case STRING_EQUALS_IGNORE_CASE, STRING_NOT_EQUALS_IGNORE_CASE ->
                    Glob.exact(value, variables, true)::matches;
                case STRING_LIKE, STRING_NOT_LIKE -> Glob.pattern(value, variables, false)::matches;
                case BOOL, NULL -> flag(value);
                case IP_ADDRESS, NOT_IP_ADDRESS -> address(value);
                case ARN_EQUALS, ARN_NOT_EQUALS, ARN_LIKE, ARN_NOT_LIKE -> arn(value, variables);
                default -> type == ConditionKey.Type.DATE ? date(value) : number(value);
            };
        } catch (IllegalArgumentException | DateTimeException e) {
            throw MalformedPolicy.failure(e, "Invalid value of the condition " + text + ": '" + value + "'");
        }
    }

    private static Test flag(String value) {
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException(value);
        }
        return (actual, question) -> value.equalsIgnoreCase(actual);
    }

    private static Test address(String value) {
        Cidr range = Cidr.parse(value);
        return (actual, question) -> range.holds(actual);
    }

    /** Matches part by part, so that a star does not cross a colon; the last part takes the rest. */
    private static Test arn(String value, boolean variables) {
        List<Glob> wanted = Stream.of(value.split(":", ARN_PARTS))
                .map(part -> Glob.pattern(part, variables, false))
                .toList();
        if (wanted.size() != ARN_PARTS && !value.equals("*")) {
            throw new IllegalArgumentException(value);
        }
        return (actual, question) -> {
            String[] parts = actual.split(":", wanted.size());
            return parts.length == wanted.size()
                    && IntStream.range(0, parts.length)
                            .allMatch(i -> wanted.get(i).matches(parts[i], question));
        };
    }

    private Test number(String value) {
        BigDecimal wanted = new BigDecimal(value);
        return (actual, question) -> {
            try {
                return order().test(new BigDecimal(actual).compareTo(wanted));
            } catch (NumberFormatException e) {
                // A value that is no number matches nothing.
                return false;
            }
        };
    }

    private Test date(String value) {
        Instant wanted = instant(value);
        return (actual, question) -> order().test(instant(actual).compareTo(wanted));
    }

    /** A date, a time, or seconds since 1970. */
    private static Instant instant(String text) {
        if (text.matches("\\d{1,12}")) {
            return Instant.ofEpochSecond(Long.parseLong(text));
        }
        return text.indexOf('T') < 0
                ? LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)
                : OffsetDateTime.parse(text).toInstant();
    }

    /** @return which results of a comparison are meant */
    private IntPredicate order() {
        return switch (this) {
            case NUMERIC_LESS_THAN, DATE_LESS_THAN -> result -> result < 0;
            case NUMERIC_LESS_THAN_EQUALS, DATE_LESS_THAN_EQUALS -> result -> result <= 0;
            case NUMERIC_GREATER_THAN, DATE_GREATER_THAN -> result -> result > 0;
            case NUMERIC_GREATER_THAN_EQUALS, DATE_GREATER_THAN_EQUALS -> result -> result >= 0;
            default -> result -> result == 0;
        };
    }
}
