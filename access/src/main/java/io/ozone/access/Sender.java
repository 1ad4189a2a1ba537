package io.ozone.access;

import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.wire.KeyValue;
import io.ozone.wire.security.IamGrant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a native call, or of a request that is only imagined.
 *
 * @param name of the user, or the ARN of the role; null = anonymous
 * @param session the default instance = none
 * @param context what is known about the connection. It takes precedence
 */
public record Sender(@Nullable String name, Rights rights, IamGrant session, long nowMillis, Values context) {
    /** Values of condition keys. */
    public interface Values {
        Values NONE = (key, name) -> null;

        /** Null = not known here; empty = the request has none. */
        @Nullable
        List<String> of(ConditionKey key, String name);

        /**
         * @param written condition keys as policies write them, each with one of its values
         * @throws MalformedPolicy for an unknown key
         */
        static Values given(List<KeyValue> written) {
            Map<String, List<String>> given = new HashMap<>();
            for (KeyValue pair : written) {
                ConditionKey key = ConditionKey.of(pair.getKey());
                given.computeIfAbsent(key.text() + key.tag(pair.getKey()), first -> new ArrayList<>())
                        .add(Arns.local(pair.getValue()));
            }
            return (key, name) -> given.get(key.text() + name);
        }
    }

    /** The keys that describe the caller and the time; null = the key is none of these. */
    @Nullable
    List<String> values(ConditionKey key, String tag) {
        boolean isRole = rights.principal().hasRole();
        boolean hasSession = session.getExpiresMillis() != 0;
        String user = isRole ? null : name;
        return switch (key) {
            case CURRENT_TIME -> one(Instant.ofEpochMilli(nowMillis).toString());
            case EPOCH_TIME -> one(Long.toString(nowMillis / 1000));
            case USERNAME -> one(user);
            case PRINCIPAL_TYPE -> one(isRole ? "AssumedRole" : user == null ? "Anonymous" : "User");
            case PRINCIPAL_ARN -> one(name == null ? null : rights.arn().orElse(Arns.user(name)));
            case PRINCIPAL_TAG -> {
                List<String> ofSession = claim(claim -> claim.equalsIgnoreCase(key.text() + tag));
                yield ofSession.isEmpty() ? rights.tag(tag).stream().toList() : ofSession;
            }
            case USERID, TOKEN_ISSUE_TIME, FEDERATED_PROVIDER, CLAIM ->
                isRole && !hasSession ? null : ofSession(key, tag, isRole, hasSession);
            default -> null;
        };
    }

    private List<String> ofSession(ConditionKey key, String tag, boolean isRole, boolean hasSession) {
        return switch (key) {
            case USERID ->
                one(
                        isRole
                                ? session.getRoleId() + ':' + session.getSessionName()
                                : Objects.requireNonNullElse(name, ConditionKey.ANONYMOUS_ID));
            case TOKEN_ISSUE_TIME ->
                one(hasSession ? Instant.ofEpochMilli(session.getIssuedMillis()).toString() : null);
            case FEDERATED_PROVIDER -> one(session.getProvider().isEmpty() ? null : session.getProvider());
            default -> claim(tag::equals);
        };
    }

    private List<String> claim(Predicate<String> named) {
        return session.getClaimsList().stream()
                .filter(claim -> named.test(claim.getName()))
                .flatMap(claim -> claim.getValuesList().stream())
                .toList();
    }

    private static List<String> one(@Nullable String value) {
        return value == null ? List.of() : List.of(value);
    }
}
