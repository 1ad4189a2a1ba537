package io.ozone.common.fuzz;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Random changes of a JSON document that is written with single quotes. */
public final class JsonChanges {
    private static final Pattern STRING = Pattern.compile("'[^']*'");
    /** An array or object without another inside. */
    private static final Pattern COMPOUND = Pattern.compile("\\[[^\\[\\]{}]*]|\\{[^\\[\\]{}]*}");

    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "-1",
            "1e400",
            "''",
            "'*'",
            "'${'",
            "'%s%'",
            "'\\ud800'",
            "[]",
            "[null]",
            "[[]]",
            "{}",
            "{'a':null}");

    private JsonChanges() {}

    /** Most changes of bytes leave no JSON, so two in three replace a value or change the inside of a string. */
    public static String change(Mutator mutator, String valid) {
        int kind = mutator.random().nextInt(6);
        if (kind < 2) {
            return mutator.mutate(valid);
        }
        MatchResult part = mutator.oneOf(
                (kind == 2 ? COMPOUND : STRING).matcher(valid).results().toList());
        String other = kind < 4
                ? mutator.oneOf(VALUES)
                : "'" + mutator.mutate(valid.substring(part.start() + 1, part.end() - 1)) + "'";
        return valid.substring(0, part.start()) + other + valid.substring(part.end());
    }
}
