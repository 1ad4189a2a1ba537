package io.ozone.s3.access;

import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.client.KeyInfo;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.s3.error.PolicyErrors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A question without an HTTP request. It notes the condition keys that policies ask for and that nobody has given. */
@NullMarked
final class ImaginedRequest implements Question {
    private final Asker asker;
    private final String action;
    private final String resource;
    private final Map<String, List<String>> given = new HashMap<>();
    private final Map<ConditionKey, List<String>> known;
    private final Set<String> missing = new TreeSet<>();
    private @Nullable KeyInfo object;
    private String resourceByName;

    /** @throws io.ozone.s3.error.S3Exception MalformedPolicy when the context has an unknown key */
    ImaginedRequest(Asker asker, String action, String resource) {
        this.asker = asker;
        this.action = action;
        this.resource = resource;
        this.resourceByName = resource;
        this.known = asker.knownKeys();
        asker.context().forEach((written, values) -> {
            ConditionKey key = PolicyErrors.read(() -> ConditionKey.of(written));
            given.put(
                    key.text() + key.tag(written),
                    values.stream().map(Arns::local).toList());
        });
    }

    void assume(ConditionKey key, String value) {
        known.put(key, List.of(value));
    }

    void assumeByName(String arn) {
        resourceByName = arn;
    }

    @Override
    public String resourceByName() {
        return resourceByName;
    }

    void assumeObject(KeyInfo stored) {
        object = stored;
    }

    @Override
    public boolean hasOutdatedTags() {
        return object != null && object.metadata().containsKey(GatewayMetadata.OUTDATED_TAGS);
    }

    List<String> missingKeys() {
        return List.copyOf(missing);
    }

    @Override
    public @Nullable String user() {
        return asker.name().isEmpty() ? null : asker.name();
    }

    @Override
    public String action() {
        return action;
    }

    @Override
    public String resource() {
        return resource;
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        List<String> values = given.getOrDefault(key.text() + name, known.get(key));
        if (values != null) {
            return values;
        }
        switch (key) {
            case PRINCIPAL_TAG -> {
                return asker.rights().tag(name).stream().toList();
            }
            case EXISTING_TAG -> {
                String tag = object == null ? null : object.tags().get(name);
                return tag == null ? List.of() : List.of(tag);
            }
            default -> {
                missing.add(key.text() + name);
                return List.of();
            }
        }
    }
}
