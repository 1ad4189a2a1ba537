package io.ozone.server.s3;

import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Prepares clients that call their endpoint and nothing else: they search for no credentials, region or proxy. */
public final class S3Clients {
    private S3Clients() {}

    public static Apache5HttpClient.Builder http() {
        return Apache5HttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(10))
                .socketTimeout(Duration.ofMinutes(1))
                .proxyConfiguration(proxy().build());
    }

    /** Has no proxy until the caller names one. */
    public static ProxyConfiguration.Builder proxy() {
        return ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
    }

    /**
     * @param http from {@link #http}
     * @param options of the caller; {@code overrideConfiguration} on the result would bring the profiles back
     */
    public static S3ClientBuilder builder(
            URI endpoint,
            String region,
            AwsCredentials key,
            Apache5HttpClient.Builder http,
            Consumer<ClientOverrideConfiguration.Builder> options) {
        return S3Client.builder()
                .httpClientBuilder(http)
                .endpointOverride(endpoint)
                .forcePathStyle(true)
                .region(Region.of(region))
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .defaultsMode(DefaultsMode.STANDARD)
                .dualstackEnabled(false)
                .fipsEnabled(false)
                // Some stores refuse the headers of the SDK's default checksums.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(own -> options.accept(
                        own.defaultProfileFile(ProfileFile.aggregator().build()).retryStrategy(RetryMode.STANDARD)));
    }
}
