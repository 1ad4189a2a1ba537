package io.ozone.s3.access;

import io.ozone.access.policy.Arns;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.ListParameters;
import io.ozone.s3.http.RequestTarget;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Values of policy conditions for a request to STS or IAM.
 *
 * @param resource an ARN, or a star
 * @param resourceTags whose keys ignore case
 */
public record ActionContext(
        Exchange exchange,
        Identity caller,
        String action,
        String resource,
        String resourceByName,
        long nowMillis,
        RequestTarget parameters,
        Map<String, String> resourceTags)
        implements Question {
    public ActionContext(Exchange exchange, Identity caller, String action, String resource, long nowMillis) {
        this(exchange, caller, action, resource, resource, nowMillis, exchange.target(), Map.of());
    }

    @Override
    public String user() {
        return caller.isAnonymous() ? null : caller.user();
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return GlobalKeys.values(exchange, caller, nowMillis, key, name).orElseGet(() -> switch (key) {
            case POLICY_ARN -> parameter("PolicyArn").stream().map(Arns::local).toList();
            case ROLE_SESSION_NAME -> parameter("RoleSessionName");
            case EXTERNAL_ID -> parameter("ExternalId");
            case REQUESTED_TAG ->
                Stream.ofNullable(ListParameters.tags(parameters).get(name)).toList();
            case TAG_KEYS ->
                Stream.concat(
                                ListParameters.tags(parameters).keySet().stream(),
                                ListParameters.values(parameters, "TagKeys").stream())
                        .toList();
            case TRANSITIVE_TAG_KEYS -> ListParameters.values(parameters, "TransitiveTagKeys");
            case RESOURCE_TAG, IDENTITY_TAG ->
                Stream.ofNullable(resourceTags.get(name)).toList();
            default -> List.of();
        });
    }

    private List<String> parameter(String name) {
        String value = parameters.parameter(name);
        return value == null ? List.of() : List.of(value);
    }
}
