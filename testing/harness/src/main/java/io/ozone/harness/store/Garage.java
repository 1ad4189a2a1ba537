package io.ozone.harness.store;

import static org.awaitility.Awaitility.await;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Garage with one node. */
public final class Garage extends ForeignStore {
    private static final Path PROGRAM = Repository.cache().resolve("garage/bin/garage");

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    @Override
    void launch(Path home, int port) throws IOException, InterruptedException {
        Path settings = Files.writeString(
                home.resolve("garage.toml"), """
                metadata_dir = "%1$s/metadata"
                data_dir = "%1$s/data"
                db_engine = "sqlite"
                replication_factor = 1
                rpc_bind_addr = "127.0.0.1:%2$d"
                rpc_public_addr = "127.0.0.1:%2$d"
                rpc_secret = "%3$s"
                [s3_api]
                s3_region = "us-east-1"
                api_bind_addr = "127.0.0.1:%4$d"
                """.formatted(home, freePort(), KEY.secretAccessKey(), port));
        environment.put("GARAGE_CONFIG_FILE", settings.toString());
        environment.put("RUST_LOG", "warn");
        startDaemon(PROGRAM, "server");
        await().atMost(LONGEST_WAIT).ignoreExceptions().untilAsserted(() -> run(PROGRAM, "status"));
        String node = run(PROGRAM, "node", "id", "--quiet").replaceFirst("@.*", "");
        run(PROGRAM, "layout", "assign", "--zone", "only", "--capacity", "1G", node);
        run(PROGRAM, "layout", "apply", "--version", "1");
        run(PROGRAM, "key", "import", "--yes", KEY.accessKeyId(), KEY.secretAccessKey());
        run(PROGRAM, "key", "allow", "--create-bucket", KEY.accessKeyId());
    }
}
