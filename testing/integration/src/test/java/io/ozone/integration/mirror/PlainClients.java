package io.ozone.integration.mirror;

import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** S3 clients for HTTP that repeat nothing by themselves, so that a test sees each answer. */
final class PlainClients {
    static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

    private PlainClients() {}

    static S3Client of(String address, String accessId, String secret) {
        return S3Client.builder()
                .endpointOverride(URI.create("http://" + address))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(LONGEST_WAIT))
                .overrideConfiguration(options -> options.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessId, secret)))
                .build();
    }

    /** Repeats a request only after SlowDown, which says that it has had no effect. */
    static <T> T patiently(Supplier<T> request) {
        return await().atMost(LONGEST_WAIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(failure -> failure instanceof S3Exception refusal
                        && "SlowDown".equals(refusal.awsErrorDetails().errorCode()))
                .until(request::get, Objects::nonNull);
    }
}
