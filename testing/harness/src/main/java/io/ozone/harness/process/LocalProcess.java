package io.ozone.harness.process;

import io.ozone.client.OzoneClient;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.Settings;
import io.ozone.harness.fault.LoopDisks;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** {@code ozone local} as a process of its own, which a test can end with {@code kill -9}. */
public final class LocalProcess implements AutoCloseable {
    private final Path directory;
    private final Process process;
    private final Path output;
    private final Properties ports = new Properties();

    private LocalProcess(Path directory, Process process, Path output) {
        this.directory = directory;
        this.process = process;
        this.output = output;
    }

    /** Starts it on free ports and returns when it accepts writes. */
    public static LocalProcess start(Path directory, String... jvmOptions) throws IOException {
        Files.createDirectories(directory);
        return start(command(directory, jvmOptions), directory, directory.resolve("console.txt"));
    }

    /** @param options of {@code ozone local} */
    public static LocalProcess start(Path directory, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(command(directory, "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        return start(command, directory, directory.resolve("console.txt"));
    }

    /**
     * The same with its directory on the named disk. The console is beside the disk, where no power cut affects it.
     *
     * @param options of {@code ozone local}
     */
    public static LocalProcess startOn(LoopDisks disks, String name, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(disks.enter());
        command.addAll(command(disks.directory(name), "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        return start(command, disks.content(name), disks.directory(name).resolveSibling("console.txt"));
    }

    private static List<String> command(Path directory, String... jvmOptions) {
        List<String> flags =
                Stream.concat(Stream.of("-Xmx1g"), Stream.of(jvmOptions)).toList();
        return JavaCommand.of(
                JavaCommand.withArchive(flags, Distribution.built()),
                List.of("local", "--ephemeral", "--data-dir", directory.toString()));
    }

    private static LocalProcess start(List<String> command, Path directory, Path output) throws IOException {
        Files.deleteIfExists(output);
        Process process = Spawner.start(command, Map.of(), output);
        LocalProcess local = new LocalProcess(directory, process, output);
        try {
            Awaitility.await("ozone local").atMost(Duration.ofMinutes(4)).until(() -> {
                if (!process.isAlive()) {
                    throw new IllegalStateException("ozone local ended: " + Files.readString(output));
                }
                return Files.readString(output).contains("Ozone is up");
            });
            try (Reader reader = Files.newBufferedReader(directory.resolve("ports.properties"))) {
                local.ports.load(reader);
            }
        } catch (IOException | RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
        return local;
    }

    /** SIGKILL: no shutdown hook runs, nothing is flushed. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the killed process " + process.pid() + " does not end");
        }
        // The claims of the process have ended with it, and other tests would take its ports before its next start.
        ports.values().forEach(port -> FreePort.keep(Integer.parseInt((String) port)));
    }

    public OzoneClient client() {
        return OzoneClient.connect(Settings.load(directory.resolve("conf"), Map.of()));
    }

    public URI s3Endpoint() throws IOException {
        return URI.create("http://127.0.0.1:" + ports.getProperty("s3g.http"));
    }

    long pid() {
        return process.pid();
    }

    public String console() throws IOException {
        return Files.readString(output);
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        process.waitFor(60, TimeUnit.SECONDS);
        kill();
    }
}
