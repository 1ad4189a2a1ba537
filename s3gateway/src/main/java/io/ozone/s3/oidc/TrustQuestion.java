package io.ozone.s3.oidc;

import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Tags;
import io.ozone.wire.om.IdentityRow;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks a trust policy whether a web identity may assume the role. */
record TrustQuestion(WebIdentity identity, String action, IdentityRow role, WebIdentities.RequestKeys request)
        implements Question {
    @Override
    public @Nullable String user() {
        return null;
    }

    @Override
    public String service() {
        return identity.providerArn();
    }

    @Override
    public String resource() {
        return Kind.ROLE.arn(role);
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return switch (key) {
            case CLAIM -> identity.claims().getOrDefault(name, List.of());
            case REQUESTED_TAG ->
                Stream.ofNullable(identity.sessionTags().get(name)).toList();
            case TAG_KEYS -> List.copyOf(identity.sessionTags().keySet());
            case TRANSITIVE_TAG_KEYS -> identity.transitiveTagKeys();
            case RESOURCE_TAG, IDENTITY_TAG ->
                Stream.ofNullable(Tags.ignoringCase(role.getTagsList()).get(name))
                        .toList();
            case FEDERATED_PROVIDER -> List.of(identity.providerArn());
            // The caller is the token's subject, whoever has signed the request.
            case USERNAME, USERID, PRINCIPAL_ARN, PRINCIPAL_TYPE, PRINCIPAL_TAG, TOKEN_ISSUE_TIME -> List.of();
            default -> request.values(key, name);
        };
    }
}
