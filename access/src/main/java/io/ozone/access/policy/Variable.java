package io.ozone.access.policy;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What stands between <code>${</code> and <code>}</code> in a policy: a condition key, and perhaps a default value.
 *
 * @param name of the tag or claim
 */
@NullMarked
record Variable(ConditionKey key, String name, @Nullable String otherwise) {
    private static final Pattern FORM = Pattern.compile("([^,']++)(?:, *+'([^']*+)')?");

    static Optional<Variable> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        String written = form.group(1).strip();
        ConditionKey key;
        try {
            key = ConditionKey.of(written);
        } catch (MalformedPolicy unknown) {
            return Optional.empty();
        }
        return key.isList() || (key == ConditionKey.CLAIM && !ConditionKey.isSessionClaim(written))
                ? Optional.empty()
                : Optional.of(new Variable(key, key.tag(written), form.group(2)));
    }

    @Nullable
    String in(Question question) {
        List<String> values = key.valuesIn(question, name);
        return values.size() == 1 || (key == ConditionKey.SOURCE_ACCOUNT && !values.isEmpty())
                ? values.get(0)
                : otherwise;
    }
}
