package io.ozone.s3.console;

import io.ozone.access.policy.ConditionKey;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.RequestTarget;
import io.ozone.s3.http.Transport;
import io.ozone.s3.oidc.ClientRegistration;
import io.ozone.s3.oidc.CodeFlow;
import io.ozone.s3.oidc.SignInSecret;
import io.ozone.s3.oidc.WebIdentities;
import io.ozone.s3.oidc.WebIdentities.Admission;
import io.ozone.s3.oidc.WebIdentity;
import io.ozone.server.audit.AuditLine;
import io.ozone.server.audit.AuditLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Signs a user in through an OpenID Connect provider: {@code GET /console/oidc/start} leads to the provider, which
 * leads back to {@code GET /console/oidc/callback}. No parameter chooses where the browser goes afterwards.
 */
public final class OidcSignIn {
    /** The same action as in STS, so that one search of the audit log finds all sessions of a subject. */
    private static final String ACTION = "ASSUME_ROLE_WITH_WEB_IDENTITY";

    private final ClientRegistration client;
    private final CodeFlow flow;
    private final WebIdentities identities;
    private final SessionTokens tokens;
    private final ConsoleSessions sessions;
    private final AuditLog audit;
    private final String region;
    private final Clock clock;

    public OidcSignIn(
            ClientRegistration client,
            WebIdentities identities,
            SessionTokens tokens,
            ConsoleSessions sessions,
            AuditLog audit,
            String region,
            Clock clock) {
        this.client = client;
        this.flow = new CodeFlow(client, identities);
        this.identities = identities;
        this.tokens = tokens;
        this.sessions = sessions;
        this.audit = audit;
        this.region = region;
        this.clock = clock;
    }

    public void addTo(Console console) {
        console.route("GET", "oidc/start", redirecting(this::start));
        console.route("GET", "oidc/callback", redirecting(this::finish));
        console.offer(() -> List.of(new Console.SignInWay("Sign in with " + client.providerHost(), "oidc/start")));
    }

    private interface Step {
        /** Returns the URL to which the browser goes next. @param line collects what is known about the user */
        String run(Request request, Response response, AuditLine line);
    }

    private Request.Handler redirecting(Step step) {
        return (request, response, callback) -> {
            AuditLine line = new AuditLine("anonymous", Transport.remoteAddress(request), ACTION)
                    .with("console", "true")
                    .with("issuer", client.issuer());
            try {
                Replies.redirect(response, callback, step.run(request, response, line));
            } catch (S3Exception e) {
                refuse(request, response, callback, line, e);
            } catch (OzoneException e) {
                refuse(request, response, callback, line, S3Exception.of(e));
            }
            return true;
        };
    }

    private void refuse(Request request, Response response, Callback callback, AuditLine line, S3Exception reason) {
        audit.failed(() -> line.failed(reason.code(), "", age(request)));
        FailedSignInPage.send(response, callback, reason);
    }

    private String start(Request request, Response response, AuditLine line) {
        SignInSecret secret = SignInSecret.random();
        String page = flow.begin(secret, callbackUrl(request));
        SignInCookie.set(request, response, secret);
        return page;
    }

    private String finish(Request request, Response response, AuditLine line) {
        WebIdentity identity = flow.finish(SignInCookie.read(request), callbackUrl(request), parameters(request));
        SignInCookie.clear(request, response);
        line.with("subject", identity.subject());
        String name = identity.sessionName();
        Admission admission = client.roleArns().stream()
                .flatMap(arn -> identities.admit(identity, arn, (key, tag) -> values(request, name, key)).stream())
                .findFirst()
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure(
                        "The provider knows you as %s, but no role admits you. Ask an administrator for access", name));
        Duration time = Collections.min(List.of(sessions.duration(), admission.longest()));
        sessions.begin(request, response, tokens.issueForWebIdentity(admission.role(), time, name, "", true));
        line.with("RoleName", admission.role().name()).with("RoleSessionName", name);
        audit.succeeded(ACTION, () -> line.succeeded(age(request)));
        // The browser sends no strict cookie with this redirect. The page is static, and its own requests have it.
        return Console.PATH + "/";
    }

    /** The provider accepts only the URLs that are registered for the client, so a forged Host header leads nowhere. */
    private static String callbackUrl(Request request) {
        return (SameOrigin.isSecure(request) ? "https://" : "http://")
                + request.getHeaders().get(HttpHeader.HOST) + Console.PATH + "/oidc/callback";
    }

    private static Map<String, String> parameters(Request request) {
        Map<String, String> parameters = new HashMap<>();
        String query = request.getHttpURI().getQuery();
        RequestTarget.parse("/?" + (query == null ? "" : query), "")
                .parameters()
                .forEach(parameter -> parameters.putIfAbsent(parameter.name(), parameter.value()));
        return parameters;
    }

    /** The condition keys of the request, as a trust policy sees them in a request to STS. */
    private List<String> values(Request request, String sessionName, ConditionKey key) {
        return switch (key) {
            case SOURCE_IP -> List.of(Transport.clientAddress(request));
            case SECURE_TRANSPORT -> List.of(Boolean.toString(Transport.isSecure(request)));
            case REGION -> List.of(region);
            case REFERER -> request.getHeaders().getValuesList(HttpHeader.REFERER);
            case USER_AGENT -> request.getHeaders().getValuesList(HttpHeader.USER_AGENT);
            case CURRENT_TIME -> List.of(Instant.ofEpochMilli(clock.millis()).toString());
            case EPOCH_TIME -> List.of(Long.toString(clock.millis() / 1000));
            case ROLE_SESSION_NAME -> List.of(sessionName);
            default -> List.of();
        };
    }

    private static long age(Request request) {
        return System.nanoTime() - request.getBeginNanoTime();
    }
}
