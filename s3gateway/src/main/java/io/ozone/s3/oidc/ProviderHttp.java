package io.ozone.s3.oidc;

import com.google.common.base.Suppliers;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Requests to providers. Each has a limit on its time and on the size of the response, and follows no redirect. */
final class ProviderHttp {
    private static final int MAX_BYTES = 256 << 10;

    private final Supplier<HttpClient> client;
    private final Duration timeout;

    /** @param tls empty = the JVM's own */
    ProviderHttp(Optional<SSLContext> tls, Duration timeout) {
        this.timeout = timeout;
        // A client starts a thread, and most gateways have no provider.
        this.client = Suppliers.memoize(() -> {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(timeout);
            tls.ifPresent(builder::sslContext);
            return builder.build();
        });
    }

    /** Fails with IDPCommunicationError unless the response is a JSON object with status 200. */
    CompletableFuture<Map<String, Object>> get(URI address) {
        return send(HttpRequest.newBuilder(address).build()).thenApply(response -> {
            if (response.statusCode() != 200) {
                throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                        "%s answers with status %d. It must answer with 200, without a login or a redirect",
                        address, response.statusCode());
            }
            return json(response);
        });
    }

    /** Fails with IDPCommunicationError when no complete response arrives. */
    CompletableFuture<HttpResponse<String>> send(HttpRequest request) {
        CompletableFuture<HttpResponse<String>> sent =
                client.get().sendAsync(request, head -> new LimitedBody(MAX_BYTES));
        // The timeout of a request would not cover the body of the response.
        return sent.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> {
            sent.cancel(true);
            Throwable cause = cause(failure);
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "The gateway got no answer from %s: %s",
                    request.uri(),
                    cause instanceof TimeoutException ? "timed out after " + timeout.toMillis() + " ms" : cause);
        });
    }

    static Map<String, Object> json(HttpResponse<String> response) {
        try {
            return JSONObjectUtils.parse(response.body());
        } catch (ParseException e) {
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "%s answers with status %d and without a JSON object", response.uri(), response.statusCode());
        }
    }

    /** @throws S3Exception IDPCommunicationError */
    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw cause(e) instanceof S3Exception known ? known : e;
        }
    }

    static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
