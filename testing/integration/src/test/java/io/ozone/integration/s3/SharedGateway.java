package io.ozone.integration.s3;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.sts.StsClient;

/** Clients of a gateway that the classes of this package share. */
abstract class SharedGateway implements AutoCloseable {
    static final Region REGION = Region.US_EAST_1;
    /** Who asks, and owns what the tests make. */
    static final AwsBasicCredentials OWNER = AwsBasicCredentials.create("conformance", "conformance-secret");
    /** Somebody else. */
    static final AwsBasicCredentials OTHER = AwsBasicCredentials.create("stranger", "stranger-secret");

    private final URI endpoint;
    private final S3Client s3;
    private final S3Client plain;
    private final S3Client other;
    private final S3Presigner presigner;
    private final RawClient raw;

    SharedGateway(URI endpoint) {
        this.endpoint = endpoint;
        s3 = client(OWNER, true);
        plain = client(OWNER, false);
        other = client(OTHER, true);
        presigner = S3Presigner.builder()
                .endpointOverride(endpoint)
                .region(REGION)
                .credentialsProvider(StaticCredentialsProvider.create(OWNER))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .build();
        raw = new RawClient(endpoint);
    }

    /** The client as it comes: it adds a CRC32 to what it sends, and checks what it gets. */
    S3Client s3() {
        return s3;
    }

    /** The same, which sends and asks for checksums only where a request says so. */
    S3Client plain() {
        return plain;
    }

    S3Client other() {
        return other;
    }

    S3Presigner presigner() {
        return presigner;
    }

    URI endpoint() {
        return endpoint;
    }

    RawClient raw() {
        return raw;
    }

    /** Whoever asks for credentials; to be closed. */
    StsClient sts(AwsCredentials user) {
        return StsClient.builder()
                .endpointOverride(endpoint)
                .region(REGION)
                .credentialsProvider(StaticCredentialsProvider.create(user))
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .build();
    }

    /** To be closed. */
    IamClient iam(AwsCredentials user) {
        return IamClient.builder()
                .endpointOverride(endpoint)
                .region(Region.AWS_GLOBAL)
                .credentialsProvider(StaticCredentialsProvider.create(user))
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .build();
    }

    /** Somebody who has credentials; to be closed. */
    S3Client client(AwsCredentials user) {
        return client(user, true);
    }

    private S3Client client(AwsCredentials user, boolean withChecksums) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(REGION)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(user))
                .requestChecksumCalculation(
                        withChecksums
                                ? RequestChecksumCalculation.WHEN_SUPPORTED
                                : RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(
                        withChecksums
                                ? ResponseChecksumValidation.WHEN_SUPPORTED
                                : ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(configuration -> configuration
                        .retryStrategy(AwsRetryStrategy.doNotRetry())
                        .addExecutionInterceptor(new SendsAtOnce()))
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .build();
    }

    @Override
    public void close() {
        s3.close();
        plain.close();
        other.close();
        presigner.close();
    }

    /** Java's own HTTP client loses the body of an answer to a request that waited for 100-continue. */
    private static final class SendsAtOnce implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(
                Context.ModifyHttpRequest context, ExecutionAttributes executionAttributes) {
            return context.httpRequest().toBuilder().removeHeader("Expect").build();
        }
    }
}
