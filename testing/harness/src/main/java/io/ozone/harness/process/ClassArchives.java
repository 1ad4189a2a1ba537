package io.ozone.harness.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.OzoneCommand;
import io.ozone.harness.cluster.Daemon;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Archives of loaded classes. Tests start hundreds of JVMs, and each saves over a third of its start with one. */
@NullMarked
final class ClassArchives {
    private static final Duration LONGEST_START = Duration.ofMinutes(4);
    private static final Map<Path, Path> OF_DAEMONS = new HashMap<>();

    private ClassArchives() {}

    /** The first call for a distribution starts and stops a small cluster. */
    static synchronized Path ofDaemons(Path distribution) {
        return OF_DAEMONS.computeIfAbsent(distribution, ClassArchives::archiveDaemons);
    }

    private static Path archiveDaemons(Path distribution) {
        Path work = temporaryDirectory();
        Path archive = work.resolve("daemons.jsa");
        Path console = work.resolve("console.txt");
        List<String> local = List.of("local", "--secure", "--recon", "--ephemeral", "--data-dir", work + "/data");
        Process cluster = Spawner.start(JavaCommand.of(distribution, making(archive), local), Map.of(), console);
        Awaitility.await("a cluster whose classes are archived")
                .atMost(LONGEST_START)
                .until(() -> !cluster.isAlive() || Files.readString(console).contains("Ozone is up"));
        assertThat(console).content().contains("Ozone is up");
        cluster.destroy();
        return await(cluster, archive);
    }

    static Path archiveCommands(Path work) {
        Path archive = work.resolve("commands.jsa");
        List<String> command = JavaCommand.java(Distribution.built(), making(archive));
        command.add("-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider");
        command.addAll(List.of(OzoneCommand.class.getName(), "warm-up"));
        return await(Spawner.start(command, Map.of(), work.resolve("console.txt")), archive);
    }

    private static List<String> making(Path archive) {
        return List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-Xlog:disable", "-XX:ArchiveClassesAtExit=" + archive);
    }

    private static Path await(Process making, Path archive) {
        Awaitility.await(archive.toString()).atMost(LONGEST_START).until(() -> !making.isAlive());
        assertThat(archive).isNotEmptyFile();
        return archive;
    }

    /** It is deleted when this JVM ends. */
    static Path temporaryDirectory() {
        try {
            Path directory = Files.createTempDirectory("ozone-classes");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Daemon.delete(directory)));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
