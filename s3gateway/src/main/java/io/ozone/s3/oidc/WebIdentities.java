package io.ozone.s3.oidc;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.TrustPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.auth.AssumedRole;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import io.ozone.wire.om.IamProvider;
import io.ozone.wire.om.IdentityRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Verifies the tokens of the stored providers, and decides which roles their holders may assume. */
public final class WebIdentities {
    public static final String ACTION = "sts:AssumeRoleWithWebIdentity";

    private static final int MAX_WAITING = 64;
    private static final int WAITING_PART_OF_THREADS = 8;
    /** Frees the keys of deleted providers. */
    private static final Duration IDLE_TIME = Duration.ofHours(1);

    /** The values of the condition keys that describe the request, and not the token. */
    public interface RequestKeys {
        List<String> values(ConditionKey key, String name);
    }

    /** @param longest the role's MaxSessionDuration */
    public record Admission(AssumedRole role, Duration longest) {}

    private final Authenticator authenticator;
    private final ProviderHttp http;
    private final LoadingCache<String, ProviderCache> caches;
    private final int maxWaiting;
    private final Clock clock;

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when a file of certificates can't be used */
    public WebIdentities(Settings settings, Authenticator authenticator, Clock clock) {
        ProviderHttp client = new ProviderHttp(
                ProviderTrust.of(S3Settings.OIDC_CA_FILES.name(), settings.get(S3Settings.OIDC_CA_FILES)),
                settings.get(S3Settings.OIDC_TIMEOUT));
        this.maxWaiting = Math.min(MAX_WAITING, settings.get(S3Settings.HTTP_THREADS) / WAITING_PART_OF_THREADS);
        this.authenticator = authenticator;
        this.http = client;
        this.clock = clock;
        this.caches = Caffeine.newBuilder()
                .expireAfterAccess(IDLE_TIME)
                .ticker(clock::nanos)
                .build(issuer -> new ProviderCache(issuer, client, maxWaiting, clock));
    }

    /** @throws io.ozone.s3.error.S3Exception InvalidIdentityToken, ExpiredTokenException, IDPCommunicationError */
    public WebIdentity verify(String text) {
        SignedToken token = SignedToken.parse(text);
        IamProvider provider = provider(token.issuer());
        return token.verify(provider, caches.get(provider.getIssuer()), clock.millis());
    }

    /** Empty when the role does not exist, or when its trust policy does not admit the identity. */
    public Optional<Admission> admit(WebIdentity identity, String roleArn, RequestKeys request) {
        return Roles.nameIn(roleArn)
                .flatMap(authenticator::role)
                .filter(row -> roleArn.equals(Kind.ROLE.arn(row)) || roleArn.equals(Kind.ROLE.arn(row.getName())))
                .flatMap(row -> admit(identity, row, request));
    }

    /** The token's tags count only for a role whose trust policy names the action for them. */
    private Optional<Admission> admit(WebIdentity identity, IdentityRow role, RequestKeys request) {
        TrustPolicy trust = Roles.trustOf(role);
        Map<String, String> tags = trust.namesTagging() ? identity.sessionTags() : Map.of();
        List<String> actions = tags.isEmpty() ? List.of(ACTION) : List.of(ACTION, TrustPolicy.TAG_SESSION);
        if (!actions.stream()
                .allMatch(action -> trust.admitsWebIdentity(new TrustQuestion(identity, action, role, request)))) {
            return Optional.empty();
        }
        AssumedRole assumed = new AssumedRole(
                role.getName(), role.getId(), clock.millis(), identity.providerArn(), identity.sessionClaims());
        return Optional.of(new Admission(
                assumed.withTags(tags), Duration.ofSeconds(role.getRole().getMaxSessionSeconds())));
    }

    /** @throws io.ozone.s3.error.S3Exception InvalidIdentityToken for an unknown issuer, IDPCommunicationError */
    Discovery discover(String issuer) {
        return caches.get(provider(issuer).getIssuer()).current().discovery();
    }

    ProviderHttp http() {
        return http;
    }

    /** How many threads may wait for one provider. */
    int maxWaiting() {
        return maxWaiting;
    }

    private IamProvider provider(String issuer) {
        return authenticator
                .provider(issuer)
                .orElseThrow(() -> S3Error.INVALID_IDENTITY_TOKEN.failure(
                        "No OpenID Connect provider has exactly the URL '%s'. An administrator can add one with"
                                + " 'aws iam create-open-id-connect-provider'",
                        ForeignText.shown(issuer)));
    }
}
