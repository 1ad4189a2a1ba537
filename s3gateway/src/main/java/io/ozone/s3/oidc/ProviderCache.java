package io.ozone.s3.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The discovery document and the keys of one provider.
 *
 * <p>Anybody can send tokens, so tokens must not decide how often the provider is asked. At most one download runs at
 * a time, and downloads begin at least {@link #PAUSE} apart. Between downloads, callers get the last download's result,
 * also when that is a failure. Only a few threads may wait for a download; the others fail at once.
 */
final class ProviderCache {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderCache.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);
    /** Older keys are still used while a download replaces them. */
    private static final Duration FRESH = Duration.ofMinutes(5);
    /** Older keys are never used, because the provider may have withdrawn them. */
    private static final Duration USABLE = Duration.ofMinutes(15);

    /** @param askedNanos when the download began */
    record Published(Discovery discovery, JWKSet keys, long askedNanos) {}

    private final String issuer;
    private final ProviderHttp http;
    private final Semaphore waiting;
    private final Clock clock;
    private volatile @Nullable Published known;
    private @Nullable CompletableFuture<Published> download;
    private long downloadNanos;

    ProviderCache(String issuer, ProviderHttp http, int maxWaiting, Clock clock) {
        this.issuer = issuer;
        this.http = http;
        this.waiting = new Semaphore(maxWaiting);
        this.clock = clock;
    }

    /** @throws io.ozone.s3.error.S3Exception IDPCommunicationError */
    Published current() {
        Published published = known;
        if (published == null || hasPassed(USABLE, published.askedNanos())) {
            return newest();
        }
        if (hasPassed(FRESH, published.askedNanos())) {
            CompletableFuture<Published> unused = download();
        }
        return published;
    }

    /**
     * Asks the provider again, unless it was asked a moment ago.
     *
     * @throws io.ozone.s3.error.S3Exception IDPCommunicationError
     */
    Published newest() {
        CompletableFuture<Published> result = download();
        if (result.isDone()) {
            return ProviderHttp.await(result);
        }
        if (!waiting.tryAcquire()) {
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "Too many requests are waiting for the keys of %s. Repeat the request", issuer);
        }
        try {
            return ProviderHttp.await(result);
        } finally {
            waiting.release();
        }
    }

    private synchronized CompletableFuture<Published> download() {
        if (download == null || (download.isDone() && hasPassed(PAUSE, downloadNanos))) {
            long now = clock.nanos();
            downloadNanos = now;
            download = http.get(Discovery.address(issuer))
                    .thenApply(document -> new Discovery(issuer, document))
                    .thenCompose(discovery -> http.get(discovery.endpoint("jwks_uri"))
                            .thenApply(keys -> new Published(discovery, parse(keys), now)))
                    .whenComplete(this::record);
        }
        return download;
    }

    private void record(@Nullable Published published, @Nullable Throwable failure) {
        if (failure == null) {
            known = published;
        } else {
            LOG.warn(
                    "The keys of the OpenID Connect provider {} could not be read: {}",
                    issuer,
                    ProviderHttp.cause(failure).getMessage());
        }
    }

    private JWKSet parse(Map<String, Object> keys) {
        try {
            return JWKSet.parse(keys);
        } catch (ParseException | RuntimeException e) {
            throw S3Error.IDP_COMMUNICATION_ERROR.failure(
                    "The keys of %s are no JSON Web Key Set: %s", issuer, ForeignText.shown(e.getMessage()));
        }
    }

    private boolean hasPassed(Duration time, long sinceNanos) {
        return clock.nanos() - sinceNanos >= time.toNanos();
    }
}
