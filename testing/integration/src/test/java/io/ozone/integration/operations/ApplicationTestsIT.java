package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The examples of "Test an application" in local-cluster.md. The first request must succeed without a retry. */
@Timeout(600)
@ResourceLock(Network.INTERFACES)
final class ApplicationTestsIT {
    @TempDir
    Path directory;

    @Test
    void anEmbeddedClusterServesS3() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.at(directory).ephemeralPorts().start();
                OzoneClient client = cluster.client()) {
            cluster.awaitWritable(Duration.ofMinutes(1));
            client.setS3Secret("test", "test-secret", "test");
            try (S3Client s3 = s3(cluster.s3Endpoint(), "test", "test-secret")) {
                s3.createBucket(request -> request.bucket("test"));
                putAndGet(s3);
            }
        }
    }

    @Test
    void aLocalClusterIsReadyOnlyWithItsKeyPairAndItsBucket() {
        assumeTrue(NamespaceNetwork.unavailable().isEmpty(), "skipped without network namespaces");
        try (NamedHosts hosts = new NamedHosts(directory)) {
            NamedHost host = hosts.add("s3");
            try (S3Client s3 = s3(host.url(9878), "ozone", "ozone-secret")) {
                List<String> arguments = List.of(
                        "local",
                        "--bind-host",
                        "0.0.0.0",
                        "--data-dir",
                        host.home().toString(),
                        "--bucket",
                        "test");
                host.start(JavaCommand.of(JavaCommand.small(), arguments), Map.of());
                host.awaitOk(19878, "/ready");
                putAndGet(s3);
            }
        }
    }

    private static S3Client s3(URI endpoint, String accessKey, String secret) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(2)))
                .overrideConfiguration(configuration -> configuration.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secret)))
                .build();
    }

    private static void putAndGet(S3Client s3) {
        s3.putObject(request -> request.bucket("test").key("report"), RequestBody.fromString("text"));
        assertThat(s3.getObjectAsBytes(request -> request.bucket("test").key("report"))
                        .asUtf8String())
                .isEqualTo("text");
    }
}
