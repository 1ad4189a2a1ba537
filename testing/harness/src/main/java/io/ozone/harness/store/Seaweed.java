package io.ozone.harness.store;

import io.ozone.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** SeaweedFS with its master, volume server, filer and S3 server in one process. */
public final class Seaweed extends ForeignStore {
    private static final Path PROGRAM = Repository.cache().resolve("seaweedfs/bin/weed");

    /** No option moves these sockets, and a killed process leaves them behind. */
    private final List<Path> sockets = new ArrayList<>();

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    @Override
    void launch(Path home, int port) throws IOException {
        Path users =
                Files.writeString(home.resolve("s3.json"), """
                {"identities": [{"name": "admin", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
                  "actions": ["Admin", "Read", "Write", "List", "Tagging"]}]}""".formatted(KEY.accessKeyId(), KEY.secretAccessKey()));
        List<String> arguments = new ArrayList<>(List.of(
                "-logdir=" + home,
                "server",
                "-dir=" + home,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=200",
                "-filer",
                "-filer.localSocket=" + home.resolve("filer.sock"),
                "-s3",
                "-s3.port.iceberg=0",
                "-s3.localSocket=" + home.resolve("s3.sock"),
                "-s3.config=" + users));
        for (String server : List.of("master", "volume", "filer", "s3")) {
            int grpc = freePort();
            arguments.add("-%s.port=%d".formatted(server, server.equals("s3") ? port : freePort()));
            arguments.add("-%s.port.grpc=%d".formatted(server, grpc));
            sockets.add(Path.of("/tmp/seaweedfs-%s-grpc-%d.sock".formatted(server, grpc)));
        }
        startDaemon(PROGRAM, arguments.toArray(String[]::new));
    }

    @Override
    public void close() throws IOException {
        super.close();
        for (Path socket : sockets) {
            Files.deleteIfExists(socket);
        }
    }
}
