package io.ozone.s3.oidc;

import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * OpenID Connect's authorization code flow with PKCE. Keeps nothing between its two steps.
 *
 * <p>Rejected: Nimbus' OAuth SDK. It would only build the two requests. The limits on waiting threads and on replies,
 * here and in {@link ProviderCache}, would stay.
 */
public final class CodeFlow {
    private final ClientRegistration client;
    private final WebIdentities identities;
    private final Semaphore waiting;

    public CodeFlow(ClientRegistration client, WebIdentities identities) {
        this.client = client;
        this.identities = identities;
        this.waiting = new Semaphore(identities.maxWaiting());
    }

    /**
     * The provider's page to which the browser is sent.
     *
     * @param callback the URL to which the provider sends the browser back
     * @throws S3Exception when the provider is not stored or does not answer
     */
    public String begin(SignInSecret secret, String callback) {
        URI page = identities.discover(client.issuer()).endpoint("authorization_endpoint");
        return page.toASCIIString()
                + (page.getRawQuery() == null ? '?' : '&')
                + form(Map.of(
                        "response_type", "code",
                        "client_id", client.id(),
                        "redirect_uri", callback,
                        "scope", client.scope(),
                        "state", secret.state(),
                        "nonce", secret.nonce(),
                        "code_challenge", secret.challenge(),
                        "code_challenge_method", "S256"));
    }

    /**
     * @param answer the parameters with which the browser has come back
     * @throws S3Exception when the answer proves nobody's identity
     */
    public WebIdentity finish(SignInSecret secret, String callback, Map<String, String> answer) {
        if (!secret.hasState(answer.getOrDefault("state", ""))
                || !client.issuer().equals(answer.getOrDefault("iss", client.issuer()))) {
            throw S3Error.ACCESS_DENIED.failure(
                    "The provider's answer belongs to another sign-in, perhaps in another tab. Sign in again");
        }
        String code = answer.get("code");
        if (code == null) {
            throw refusal(answer);
        }
        WebIdentity identity = identities.verify(redeem(code, secret, callback));
        boolean forConsole = identity.issuer().equals(client.issuer())
                && identity.audiences().contains(client.id())
                && identity.claim("azp").stream().allMatch(client.id()::equals);
        if (!forConsole || !identity.claim("nonce").equals(List.of(secret.nonce()))) {
            throw S3Error.INVALID_IDENTITY_TOKEN.failure(
                    "The provider's token is not for this sign-in of the client '%s'. Sign in again", client.id());
        }
        // OpenID Connect Core 1.0, section 3.1.3.7.
        if (!identity.untrustedAudiences().isEmpty()) {
            throw S3Error.INVALID_IDENTITY_TOKEN.failure(
                    "The provider's token is also for %s. An administrator must remove these audiences at the provider,"
                            + " or trust them as client ids with 'ozone iam provider update'",
                    ForeignText.shown(identity.untrustedAudiences()));
        }
        return identity;
    }

    /** Exchanges the code for the ID token. */
    private String redeem(String code, SignInSecret secret, String callback) {
        Discovery discovery = identities.discover(client.issuer());
        HttpRequest.Builder request = HttpRequest.newBuilder(discovery.endpoint("token_endpoint"))
                .header("Content-Type", "application/x-www-form-urlencoded");
        Map<String, String> fields = new TreeMap<>(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                callback,
                "code_verifier",
                secret.verifier()));
        if (client.secret().isEmpty()) {
            fields.put("client_id", client.id());
        } else if (discovery.wantsSecretInForm()) {
            fields.put("client_id", client.id());
            fields.put("client_secret", client.secret());
        } else {
            byte[] pair = (encode(client.id()) + ':' + encode(client.secret())).getBytes(StandardCharsets.US_ASCII);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
        }
        HttpResponse<String> response = send(
                request.POST(HttpRequest.BodyPublishers.ofString(form(fields))).build());
        Map<String, Object> body = ProviderHttp.json(response);
        if (response.statusCode() == 200 && body.get("id_token") instanceof String token) {
            return token;
        }
        throw refusal(body);
    }

    /** Anybody can cause this request, so only a few threads may wait for it. */
    private HttpResponse<String> send(HttpRequest request) {
        if (!waiting.tryAcquire()) {
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "Too many sign-ins are waiting for %s. Sign in again", client.issuer());
        }
        try {
            return ProviderHttp.await(identities.http().send(request));
        } finally {
            waiting.release();
        }
    }

    private static S3Exception refusal(Map<String, ?> answer) {
        String reason =
                ForeignText.shown(answer.get("error")) + " " + ForeignText.shown(answer.get("error_description"));
        return S3Error.ACCESS_DENIED.failure(
                "The provider has issued no ID token: %s", reason.isBlank() ? "it gives no reason" : reason.strip());
    }

    private static String form(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> field.getKey() + '=' + encode(field.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
