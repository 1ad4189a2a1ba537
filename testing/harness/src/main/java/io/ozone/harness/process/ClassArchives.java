package io.ozone.harness.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.main.OzoneCommand;
import io.ozone.harness.cluster.Daemon;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/**
 * Archives of loaded classes. Tests start hundreds of JVMs, and each saves over a third of its start with one. Making
 * one costs as much as several starts, so it is kept beside its distribution for the tests of all modules.
 */
@NullMarked
final class ClassArchives {
    private static final Duration LONGEST_START = Duration.ofMinutes(4);

    private ClassArchives() {}

    private interface Training {
        List<String> command(List<String> flags, Path work);
    }

    /** The first call for a distribution starts and stops a small cluster. */
    static Path ofDaemons(Path distribution) {
        return archive(
                distribution,
                "daemons",
                (flags, work) -> JavaCommand.of(
                        distribution,
                        flags,
                        List.of("local", "--secure", "--recon", "--ephemeral", "--data-dir", work + "/data")));
    }

    static Path ofCommands(Path distribution) {
        return archive(distribution, "commands", (flags, work) -> {
            List<String> command = JavaCommand.java(distribution, flags);
            command.add("-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider");
            command.addAll(List.of(OzoneCommand.class.getName(), "warm-up"));
            return command;
        });
    }

    /** A file lock excludes only other processes, so this method is also synchronized. */
    private static synchronized Path archive(Path distribution, String kind, Training training) {
        Path directory = distribution
                .resolveSibling(distribution.getFileName() + "-classes")
                .resolve(kind);
        try (FileChannel file = FileChannel.open(
                        Files.createDirectories(directory).resolveSibling(kind + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = file.lock()) {
            Path archive = directory.resolve(fingerprint(distribution) + ".jsa");
            if (!Files.exists(archive)) {
                Daemon.delete(directory);
                Path work = Files.createDirectories(directory.resolve("work"));
                Files.move(train(training, work), archive);
                Daemon.delete(work);
            }
            return archive;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command to its end, or a cluster until it is up. The JVM writes the archive when it exits. */
    private static Path train(Training training, Path work) throws IOException {
        Path archive = work.resolve("classes.jsa");
        Path console = work.resolve("console.txt");
        List<String> flags =
                List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-Xlog:disable", "-XX:ArchiveClassesAtExit=" + archive);
        Process jvm = Spawner.start(training.command(flags, work), Map.of(), console);
        try {
            Awaitility.await(console.toString())
                    .atMost(LONGEST_START)
                    .until(() -> !jvm.isAlive() || Files.readString(console).contains("Ozone is up"));
            if (!jvm.isAlive()) {
                assertThat(jvm.exitValue()).as(Files.readString(console)).isZero();
            }
            jvm.destroy();
            Awaitility.await(archive.toString()).atMost(LONGEST_START).until(() -> !jvm.isAlive());
        } finally {
            jvm.destroyForcibly().onExit().join();
        }
        assertThat(archive).isNotEmptyFile();
        return archive;
    }

    /** The JVM uses only its own archives, and only with jars of the same paths, times and sizes. */
    private static String fingerprint(Path distribution) throws IOException {
        List<String> parts = new ArrayList<>(
                List.of(System.getProperty("java.home"), Runtime.version().toString()));
        try (Stream<Path> files = Files.list(distribution.resolve("lib"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                parts.add(file + " " + Files.getLastModifiedTime(file) + " " + Files.size(file));
            }
        }
        return Integer.toHexString(parts.hashCode());
    }
}
