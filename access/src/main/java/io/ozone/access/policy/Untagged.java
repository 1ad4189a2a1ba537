package io.ozone.access.policy;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The same question about an object without tags. */
@NullMarked
record Untagged(Question question) implements Question {
    @Override
    public @Nullable String user() {
        return question.user();
    }

    @Override
    public String action() {
        return question.action();
    }

    @Override
    public String resource() {
        return question.resource();
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return key == ConditionKey.EXISTING_TAG ? List.of() : question.values(key, name);
    }
}
