package io.ozone.backup;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.server.s3.S3Clients;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** A backup below a prefix of an S3 bucket, which is addressed by path. */
final class S3Destination implements Destination {
    private static final Pattern URL =
            Pattern.compile("(?i)(https?)://([\\w.:\\[\\]-]+)/([\\w.-]+)((?:/[\\w.~-]+)*)/?");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int FEWEST_ATTEMPTS = 5;

    /** One failed piece ends the attempt at a checkpoint. The SDK's own retries count attempts, and not time. */
    private static final Duration PUT_RETRY_TIME = Duration.ofMinutes(3);
    /** Short, because the cluster purges its logs while a segment waits. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private static final int SHOWN_CHARS = 300;

    private final S3Client s3;
    private final String origin;
    private final String bucket;
    /** Empty, or with a slash at its end. */
    private final String prefix;

    S3Destination(String url, String region, Environment environment, ProxySelector proxies) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            // The URL is not repeated, because it may have a password.
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "An S3 destination must be https://HOST/BUCKET/PREFIX, with only letters, digits and . _ ~ - in the names");
        }
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        // Holds name their destination without the default port.
        origin = scheme + "://" + parts.group(2).replaceFirst(scheme.equals("https") ? ":443$" : ":80$", "");
        bucket = parts.group(3);
        prefix = parts.group(4).isEmpty() ? "" : parts.group(4).substring(1) + "/";
        URI endpoint = URI.create(origin);
        s3 = S3Clients.builder(
                        endpoint,
                        region.isBlank() ? "us-east-1" : region,
                        credentials(environment),
                        http(proxies.select(endpoint).getFirst()),
                        options -> options.retryStrategy(AwsRetryStrategy.doNotRetry()))
                // Not every store knows chunked signatures, and "100 Continue" costs each file a round trip.
                .serviceConfiguration(
                        options -> options.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }

    private static Apache5HttpClient.Builder http(Proxy proxy) {
        Apache5HttpClient.Builder http = S3Clients.http().socketTimeout(TIMEOUT);
        if (proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress address) {
            http.proxyConfiguration(S3Clients.proxy()
                    .endpoint(URI.create("http://" + Units.format(address)))
                    .build());
        }
        return http;
    }

    private static AwsCredentials credentials(Environment environment) {
        String id = secret(environment, "AWS_ACCESS_KEY_ID");
        String secret = secret(environment, "AWS_SECRET_ACCESS_KEY");
        return environment
                .secret("AWS_SESSION_TOKEN")
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, secret, token))
                .orElseGet(() -> AwsBasicCredentials.create(id, secret));
    }

    private static String secret(Environment environment, String variable) {
        return environment
                .secret(variable)
                .orElseThrow(
                        () -> ErrorCode.CONFIGURATION.failure("An S3 destination needs %s or %1$s_FILE", variable));
    }

    @Override
    public void put(String name, byte[] content) {
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + name)
                // A bucket with a default retention demands it. Unlike the newer checksums, every store knows it.
                .contentMD5(Md5Utils.md5AsBase64(content))
                .build();
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
        call("PUT " + this + name, PUT_RETRY_TIME, () -> s3.putObject(request, body));
    }

    @Override
    public Optional<byte[]> get(String name) {
        return call("GET " + this + name, Duration.ZERO, () -> {
            try {
                return Optional.of(
                        s3.getObjectAsBytes(request -> request.bucket(bucket).key(prefix + name))
                                .asByteArrayUnsafe());
            } catch (NoSuchKeyException e) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void delete(String name) {
        call(
                "DELETE " + this + name,
                Duration.ZERO,
                () -> s3.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    @Override
    public List<String> list(String directory) {
        List<String> names = new ArrayList<>();
        // Encoded names keep foreign keys from breaking XML.
        ListObjectsV2Request.Builder request = ListObjectsV2Request.builder()
                .bucket(bucket)
                .prefix(prefix + directory)
                .encodingType(EncodingType.URL);
        while (true) {
            ListObjectsV2Response page =
                    call("The listing of " + this + directory, Duration.ZERO, () -> s3.listObjectsV2(request.build()));
            page.contents().forEach(object -> names.add(nameOf(object)));
            // The SDK's paginator would take a page without a token for the last, and so a part of the files for all.
            if (Boolean.FALSE.equals(page.isTruncated())) {
                return names;
            }
            if (Strings.isNullOrEmpty(page.nextContinuationToken())) {
                throw ErrorCode.IO_ERROR.failure("%s has sent an incomplete listing", this);
            }
            request.continuationToken(page.nextContinuationToken());
        }
    }

    private String nameOf(S3Object object) {
        if (object.key() == null || !object.key().startsWith(prefix)) {
            throw ErrorCode.IO_ERROR.failure("%s has listed a key that lacks its prefix", this);
        }
        return object.key().substring(prefix.length());
    }

    private <T> T call(String what, Duration retryTime, Callable<T> request) {
        long deadline = Clock.SYSTEM.nanos() + retryTime.toNanos();
        try {
            for (int attempt = 1; ; attempt++) {
                boolean last = attempt >= FEWEST_ATTEMPTS && Clock.SYSTEM.nanos() - deadline >= 0;
                try {
                    return once(request);
                } catch (ExecutionException | TimeoutException e) {
                    if (e.getCause() instanceof S3Exception refusal && (last || !isTransient(refusal))) {
                        throw ErrorCode.IO_ERROR.failure(
                                "%s was answered with %d: %s",
                                what, refusal.statusCode(), reason(refusal.awsErrorDetails()));
                    }
                    if (last) {
                        throw ErrorCode.IO_ERROR.failure("%s does not answer: %s", this, Throwables.getRootCause(e));
                    }
                }
                TimeUnit.MILLISECONDS.sleep(Math.min(LONGEST_PAUSE.toMillis(), 100L << Math.min(attempt, 5)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("The backup was stopped");
        }
    }

    /** Only on a virtual thread does an interrupt end the wait for a socket, so a silent store delays no stop. */
    private static <T> T once(Callable<T> request) throws ExecutionException, InterruptedException, TimeoutException {
        FutureTask<T> task = new FutureTask<>(request);
        Thread.ofVirtual().name("backup-s3").start(task);
        try {
            return task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            task.cancel(true);
        }
    }

    private static boolean isTransient(S3Exception refusal) {
        int status = refusal.statusCode();
        return status >= 500
                || status == 408
                || status == 429
                || "RequestTimeout".equals(refusal.awsErrorDetails().errorCode());
    }

    /** The answer of a proxy has no error code, and then its body is shown. */
    private static String reason(AwsErrorDetails error) {
        String text = "";
        if (error.errorCode() != null) {
            text = error.errorCode() + " " + Strings.nullToEmpty(error.errorMessage());
        } else if (error.rawResponse() != null) {
            text = new String(error.rawResponse().asByteArrayUnsafe(), StandardCharsets.UTF_8);
        }
        return Ascii.truncate(text, SHOWN_CHARS, "");
    }

    @Override
    public void close() {
        s3.close();
    }

    @Override
    public String toString() {
        return origin + "/" + bucket + "/" + prefix;
    }
}
