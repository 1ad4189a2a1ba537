package io.ozone.harness.store;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** MinIO with one disk. */
public final class Minio extends ForeignStore {
    private static final Path PROGRAM = Repository.cache().resolve("minio/bin/minio");

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    /** The S3 requests that MinIO has answered since its start. */
    public long countCalls() throws IOException {
        try (InputStream metrics =
                endpoint().resolve("/minio/metrics/v3/api/requests").toURL().openStream()) {
            return (long) new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("minio_api_requests_total{"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Override
    void launch(Path home, int port) {
        environment.put("MINIO_ROOT_USER", KEY.accessKeyId());
        environment.put("MINIO_ROOT_PASSWORD", KEY.secretAccessKey());
        environment.put("MINIO_UPDATE", "off");
        environment.put("MINIO_CALLHOME_ENABLE", "off");
        environment.put("MINIO_BROWSER", "off");
        environment.put("MINIO_PROMETHEUS_AUTH_TYPE", "public");
        startDaemon(
                PROGRAM,
                "server",
                "--address",
                "127.0.0.1:" + port,
                home.resolve("data").toString());
    }
}
