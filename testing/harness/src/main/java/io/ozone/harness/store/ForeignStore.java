package io.ozone.harness.store;

import static org.awaitility.Awaitility.await;

import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;

/** The processes of another S3 store. They listen only on loopback, and call no other host. */
public abstract class ForeignStore implements AutoCloseable {
    /** Garage accepts only keys of this form. */
    public static final AwsBasicCredentials KEY =
            AwsBasicCredentials.create("GK0123456789abcdef01234567", "0123456789abcdef".repeat(4));

    static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

    final Map<String, String> environment = new HashMap<>();

    private final List<Process> daemons = new ArrayList<>();
    private final Set<Integer> ports = new HashSet<>();

    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private URI endpoint;

    /** Starts the daemons, whose S3 server listens at the port and accepts {@link #KEY}. */
    abstract void launch(Path home, int port) throws IOException, InterruptedException;

    /** Returns when the store answers. */
    public final void start(Path home) throws IOException, InterruptedException {
        directory = Files.createDirectories(home);
        environment.put("HOME", home.toString());
        int port = freePort();
        endpoint = URI.create("http://127.0.0.1:" + port);
        launch(home, port);
        try (S3Client s3 = client()) {
            await("an answer of the store, whose logs are in " + home)
                    .atMost(LONGEST_WAIT)
                    .failFast("a daemon has exited", () -> !daemons.stream().allMatch(Process::isAlive))
                    .ignoreExceptions()
                    .until(() -> s3.listBuckets().buckets().isEmpty());
        }
    }

    public final URI endpoint() {
        return endpoint;
    }

    public final S3Client client() {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                // Older stores know neither the SDK's default checksums nor all of its chunked bodies.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(options -> options.chunkedEncodingEnabled(false))
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(LONGEST_WAIT))
                .credentialsProvider(StaticCredentialsProvider.create(KEY))
                .build();
    }

    final int freePort() throws IOException {
        while (true) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (ports.add(free.getLocalPort())) {
                    return free.getLocalPort();
                }
            }
        }
    }

    final void startDaemon(Path program, String... arguments) {
        daemons.add(spawn(program, directory.resolve(program.getFileName() + ".log"), arguments));
    }

    /** Returns the output of a command that must succeed. */
    final String run(Path program, String... arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "command", ".log");
        Process process = spawn(program, output, arguments);
        if (!process.waitFor(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(
                    "%s %s has failed: %s".formatted(program, List.of(arguments), Files.readString(output)));
        }
        return Files.readString(output).strip();
    }

    private Process spawn(Path program, Path output, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        return Spawner.start(command, environment, output);
    }

    @Override
    public void close() throws IOException {
        daemons.reversed().forEach(daemon -> daemon.destroyForcibly().onExit().join());
    }
}
