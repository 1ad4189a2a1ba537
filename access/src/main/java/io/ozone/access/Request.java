package io.ozone.access;

import io.ozone.access.Sender.Values;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A question without an HTTP request. It notes the condition keys that policies ask for and that nobody knows. */
public class Request implements Question {
    private final Sender sender;
    private final String action;
    private final String resource;
    private final Values own;
    private Set<String> missing = Set.of();

    /** @param own what the operation itself says about condition keys */
    public Request(Sender sender, String action, String resource, Values own) {
        this.sender = sender;
        this.action = action;
        this.resource = resource;
        this.own = own;
    }

    /** As policies write them. They were taken to be absent. */
    public final Set<String> missingKeys() {
        return missing;
    }

    public final boolean knows(ConditionKey key, String name) {
        return find(key, name) != null;
    }

    @Override
    public final @Nullable String user() {
        return sender.name();
    }

    @Override
    public final String action() {
        return action;
    }

    @Override
    public final String resource() {
        return resource;
    }

    @Override
    public final List<String> values(ConditionKey key, String name) {
        List<String> values = find(key, name);
        if (values != null) {
            return values;
        }
        missing = new TreeSet<>(missing);
        missing.add(key.text() + name);
        return List.of();
    }

    private @Nullable List<String> find(ConditionKey key, String name) {
        List<String> values = sender.context().of(key, name);
        values = values != null ? values : own.of(key, name);
        return values != null ? values : sender.values(key, name);
    }
}
