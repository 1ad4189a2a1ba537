package io.ozone.s3.oidc;

import io.ozone.s3.policy.ConditionKey;
import io.ozone.s3.policy.Question;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks a trust policy whether a web identity may assume the role. @param resource the role's ARN */
record TrustQuestion(WebIdentity identity, String resource, WebIdentities.RequestKeys request) implements Question {
    @Override
    public @Nullable String user() {
        return null;
    }

    @Override
    public String service() {
        return identity.providerArn();
    }

    @Override
    public String action() {
        return WebIdentities.ACTION;
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return switch (key) {
            case CLAIM -> identity.claims().getOrDefault(name, List.of());
            case FEDERATED_PROVIDER -> List.of(identity.providerArn());
            // The caller is the token's subject, whoever has signed the request.
            case USERNAME, USERID, PRINCIPAL_ARN, PRINCIPAL_TYPE, PRINCIPAL_TAG, TOKEN_ISSUE_TIME -> List.of();
            default -> request.values(key, name);
        };
    }
}
