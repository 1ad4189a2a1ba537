package io.ozone.access.policy;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The same question as another one, apart from what a subclass overrides. */
@NullMarked
public abstract class Rephrased implements Question {
    private final Question question;

    protected Rephrased(Question question) {
        this.question = question;
    }

    /** The same question, with another name for its bucket. */
    public static Question inBucket(Question question, String name) {
        String resource = question.resource();
        int slash = resource.indexOf('/');
        return about(question, slash < 0 ? name : name + resource.substring(slash));
    }

    public static Question about(Question question, String resource) {
        return new Rephrased(question) {
            @Override
            public String resource() {
                return resource;
            }
        };
    }

    /** The same question, with other values of one condition key. */
    public static Question with(Question question, ConditionKey changed, List<String> values) {
        return new Rephrased(question) {
            @Override
            public List<String> values(ConditionKey key, String name) {
                return key == changed ? values : super.values(key, name);
            }
        };
    }

    @Override
    public @Nullable String user() {
        return question.user();
    }

    @Override
    public @Nullable String service() {
        return question.service();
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
        return question.values(key, name);
    }

    @Override
    public boolean hasOutdatedTags() {
        return question.hasOutdatedTags();
    }

    @Override
    public boolean isPrefix() {
        return question.isPrefix();
    }

    @Override
    public @Nullable Boolean assumed(ConditionKey key, String name, boolean allows) {
        return question.assumed(key, name, allows);
    }
}
