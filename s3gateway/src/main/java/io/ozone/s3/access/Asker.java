package io.ozone.s3.access;

import io.ozone.access.Rights;
import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.s3.iam.Paths;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The sender of a request that is only imagined.
 *
 * @param rights of a user or a role, or {@link Rights#NONE} for an anonymous sender
 * @param context values of condition keys, by the keys as policies write them
 */
@NullMarked
public record Asker(Rights rights, Map<String, List<String>> context, long nowMillis) {
    boolean isRole() {
        return rights.principal().hasRole();
    }

    boolean isUser() {
        return rights.principal().hasUser();
    }

    /** As policies and ACLs know it; empty = anonymous. */
    String name() {
        String name = rights.principal().getName();
        return isRole() ? Arns.role(name) : name;
    }

    /** The keys whose values do not depend on the request. */
    Map<ConditionKey, List<String>> knownKeys() {
        List<String> user = isUser() ? List.of(name()) : List.of();
        Map<ConditionKey, List<String>> known = new HashMap<>();
        known.put(
                ConditionKey.CURRENT_TIME,
                List.of(Instant.ofEpochMilli(nowMillis).toString()));
        known.put(ConditionKey.EPOCH_TIME, List.of(Long.toString(nowMillis / 1000)));
        known.put(ConditionKey.USERNAME, user);
        known.put(ConditionKey.PRINCIPAL_TYPE, List.of(isRole() ? "AssumedRole" : isUser() ? "User" : "Anonymous"));
        known.put(
                ConditionKey.PRINCIPAL_ARN,
                isRole() || isUser() ? List.of(Paths.principalArn(rights.principal())) : List.of());
        if (!isRole()) {
            known.put(ConditionKey.USERID, isUser() ? user : List.of(ConditionKey.ANONYMOUS_ID));
            known.put(ConditionKey.TOKEN_ISSUE_TIME, List.of());
            known.put(ConditionKey.FEDERATED_PROVIDER, List.of());
            known.put(ConditionKey.CLAIM, List.of());
        }
        return known;
    }
}
