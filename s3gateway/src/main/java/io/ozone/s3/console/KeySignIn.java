package io.ozone.s3.console;

import io.ozone.access.policy.Json;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;

/** Signs a user in with a key pair: {@code POST /console/session} with {@code {"accessKey": …, "secretKey": …}}. */
public final class KeySignIn implements Request.Handler {
    private static final int MAX_BYTES = 4 << 10;
    private static final int MAX_ACCESS_ID_LENGTH = 512;

    private record KeyPair(String accessId, String secret) {}

    private final Authenticator authenticator;
    private final SessionTokens tokens;
    private final ConsoleSessions sessions;
    private final SignInAttempts attempts;
    private final Executor threads;

    public KeySignIn(
            Authenticator authenticator,
            SessionTokens tokens,
            ConsoleSessions sessions,
            Executor threads,
            Clock clock) {
        this.authenticator = authenticator;
        this.tokens = tokens;
        this.sessions = sessions;
        this.attempts = new SignInAttempts(clock);
        this.threads = threads;
    }

    /** Neither a slow body nor the delay holds a thread, since anybody can send this request. */
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (request.getLength() < 0 || request.getLength() > MAX_BYTES) {
            throw S3Error.INVALID_REQUEST.failure("A sign-in needs a Content-Length of at most %d", MAX_BYTES);
        }
        Duration delay = attempts.delay(Transport.remoteAddress(request));
        Executor later = CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, threads);
        // For invalid UTF-8, Jetty's asString throws and never completes its promise.
        Content.Source.asByteBuffer(
                request,
                Promise.from(
                        body -> later.execute(() -> answer(body, request, response, callback)),
                        unreadable -> Replies.error(
                                response,
                                callback,
                                S3Error.INVALID_REQUEST.failure("The body of the sign-in was cut off"))));
        return true;
    }

    private void answer(ByteBuffer body, Request request, Response response, Callback callback) {
        try {
            Identity user = verify(parse(StandardCharsets.UTF_8.decode(body).toString()), request);
            sessions.begin(request, response, tokens.issueForConsole(user, sessions.duration()));
            Replies.json(response, callback, Map.of());
        } catch (RuntimeException | Error e) {
            Replies.failure(response, callback, e);
        }
    }

    private Identity verify(KeyPair pair, Request request) {
        String address = Transport.remoteAddress(request);
        Duration wait = attempts.begin(address, pair.accessId());
        if (!wait.isZero()) {
            S3Exception refusal = S3Error.TOO_MANY_SIGN_INS.failure(
                    "Too many failed attempts. Try again in %d s", wait.toSeconds() + 1);
            sessions.refused(request, "", refusal);
            throw refusal;
        }
        try {
            Identity user = authenticator.signIn(pair.accessId(), pair.secret());
            attempts.succeeded(address, pair.accessId());
            return user;
        } catch (S3Exception e) {
            attempts.failed(address);
            // An unknown access key may be a secret that was typed into the wrong field.
            boolean known = e.code().equals(S3Error.SIGNATURE_DOES_NOT_MATCH.code());
            sessions.refused(request, known ? pair.accessId() : "", e);
            throw S3Error.ACCESS_DENIED.failure("The access key or secret key is wrong, or the key is not active");
        }
    }

    private static KeyPair parse(String body) {
        Object document;
        try {
            document = Json.parse(body);
        } catch (IllegalArgumentException e) {
            // The parser's message may quote the secret.
            document = body;
        }
        if (document instanceof Map<?, ?> fields
                && fields.get("accessKey") instanceof String accessId
                && fields.get("secretKey") instanceof String secret
                && !accessId.isEmpty()
                && accessId.length() <= MAX_ACCESS_ID_LENGTH) {
            return new KeyPair(accessId, secret);
        }
        throw S3Error.INVALID_REQUEST.failure("A sign-in is a JSON object with the fields accessKey and secretKey");
    }
}
