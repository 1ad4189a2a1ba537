package io.ozone.s3.console;

import io.ozone.s3.error.S3Error;
import io.ozone.s3.oidc.SignInSecret;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** Ties a sign-in through a provider to the browser that began it. */
final class SignInCookie {
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private SignInCookie() {}

    static void set(Request request, Response response, SignInSecret secret) {
        write(request, response, secret.text(), LIFETIME);
    }

    static void clear(Request request, Response response) {
        write(request, response, "", Duration.ZERO);
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied, also for two cookies, of which another page has set one */
    static SignInSecret read(Request request) {
        List<String> values = Request.getCookies(request).stream()
                .filter(cookie -> cookie.getName().equals(name(request)))
                .map(HttpCookie::getValue)
                .toList();
        return SignInSecret.parse(values.size() == 1 ? values.get(0) : "")
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure(
                        "This browser has begun no sign-in in the last %d minutes. Sign in again",
                        LIFETIME.toMinutes()));
    }

    /** Lax, because the browser comes back from another site and would not send a strict cookie. */
    private static void write(Request request, Response response, String value, Duration lifetime) {
        response.getHeaders()
                .add(
                        HttpHeader.SET_COOKIE,
                        name(request) + "=" + value + "; Path=/; Max-Age=" + lifetime.toSeconds()
                                + "; HttpOnly; SameSite=Lax" + (SameOrigin.isSecure(request) ? "; Secure" : ""));
    }

    /** The prefix keeps the other hosts of the domain from setting the cookie. It requires the path {@code /}. */
    private static String name(Request request) {
        return (SameOrigin.isSecure(request) ? "__Host-" : "") + "ozone-sign-in-" + Request.getServerPort(request);
    }
}
