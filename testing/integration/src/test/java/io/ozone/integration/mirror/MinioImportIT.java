package io.ozone.integration.mirror;

import static org.awaitility.Awaitility.await;

import io.ozone.harness.Repository;
import io.ozone.harness.process.Spawner;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;

/** Imports from a MinIO server on loopback. */
@Tag("soak")
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs minio'")
final class MinioImportIT extends ImportContract {
    private static final Path PROGRAM = Repository.cache().resolve("minio/bin/minio");

    private Process server;

    static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    @Override
    String startSource(Path directory) throws Exception {
        String address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        server = Spawner.start(
                List.of(
                        PROGRAM.toString(),
                        "server",
                        "--address",
                        address,
                        directory.resolve("minio").toString()),
                Map.of(
                        "HOME",
                        directory.toString(),
                        "MINIO_ROOT_USER",
                        USER,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off"),
                directory.resolve("minio.log"));
        source = S3Client.builder()
                .endpointOverride(URI.create("http://" + address))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, SECRET)))
                .build();
        await().atMost(LONGEST_WAIT)
                .ignoreExceptions()
                .until(() -> source.listBuckets().buckets().isEmpty());
        return "http://" + address;
    }

    @AfterAll
    void stopServer() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }
}
