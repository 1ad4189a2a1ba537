package io.ozone.s3.access;

import io.ozone.access.policy.ConditionKey;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The condition keys that requests to S3, STS and IAM have in common: the connection, the time and the caller. */
@NullMarked
final class GlobalKeys {
    private GlobalKeys() {}

    /** Empty = the key is none of these. */
    static Optional<List<String>> values(
            Exchange exchange, Identity caller, long nowMillis, ConditionKey key, String name) {
        Optional<AssumedRole> role = caller.role();
        String user = caller.isAnonymous() || role.isPresent() ? null : caller.user();
        return switch (key) {
            case SOURCE_IP -> one(exchange.sourceIp());
            case SECURE_TRANSPORT -> one(Boolean.toString(exchange.isSecure()));
            case REGION -> one(exchange.context().region());
            case REFERER -> one(exchange.header("referer"));
            case USER_AGENT -> one(exchange.header("user-agent"));
            case CURRENT_TIME -> one(time(nowMillis));
            case EPOCH_TIME -> one(Long.toString(nowMillis / 1000));
            case USERNAME -> one(user);
            case USERID ->
                one(role.map(assumed -> assumed.id() + ':' + caller.sessionName())
                        .orElse(user == null ? ConditionKey.ANONYMOUS_ID : user));
            case PRINCIPAL_ARN -> one(caller.isAnonymous() ? null : caller.arn());
            case PRINCIPAL_TYPE -> one(role.isPresent() ? "AssumedRole" : user == null ? "Anonymous" : "User");
            case PRINCIPAL_TAG ->
                one(role.flatMap(assumed -> assumed.tag(name))
                        .or(() -> caller.rights().tag(name))
                        .orElse(null));
            case TOKEN_ISSUE_TIME ->
                one(caller.sessionStart().map(Instant::toString).orElse(null));
            case FEDERATED_PROVIDER ->
                one(role.map(AssumedRole::provider)
                        .filter(provider -> !provider.isEmpty())
                        .orElse(null));
            case CLAIM ->
                Optional.of(role.map(assumed -> assumed.claims().get(name)).orElse(List.of()));
            default -> Optional.empty();
        };
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static Optional<List<String>> one(@Nullable String value) {
        return Optional.of(value == null ? List.of() : List.of(value));
    }
}
