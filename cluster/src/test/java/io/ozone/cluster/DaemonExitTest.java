package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** What a daemon's process prints when it exits. */
@Tag("slow")
@Timeout(120)
class DaemonExitTest {
    @TempDir
    Path root;

    @Command(name = "om")
    static final class Failing extends DaemonCommand {
        @Parameters
        private boolean throwsError;

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new Failing()).execute(arguments));
        }

        @Override
        Running start(Settings settings) {
            if (throwsError) {
                throw new UnsatisfiedLinkError("no native library");
            }
            fail(new IllegalStateException("the log has failed"));
            return new CompletableFuture<Running>().join();
        }
    }

    @Command(name = "om")
    static final class Stopped extends DaemonCommand {
        @Parameters
        private Path data;

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new Stopped()).execute(arguments));
        }

        @Override
        List<Path> directories(Settings settings) {
            return List.of(data);
        }

        @Override
        Running start(Settings settings) {
            // The JVM does the same on SIGTERM.
            return new Running(() -> {}, "its address", () -> System.exit(143));
        }
    }

    @Test
    void aReplicaThatStopsDuringTheStartPrintsWhy() throws Exception {
        assertThat(outputOf(Failing.class, "false")).contains("the log has failed");
    }

    @Test
    void anErrorOfTheJvmIsPrinted() throws Exception {
        assertThat(outputOf(Failing.class, "true")).contains("no native library");
    }

    @Test
    void aNodeDoesNotCreateTheDirectoryThatItHasUsed() throws Exception {
        Path data = lostDirectory();
        assertThat(outputOf(
                        Main.class,
                        "node",
                        "--peers=127.0.0.71",
                        "--host=127.0.0.71",
                        "--bind-host=127.0.0.71",
                        "--data-dir=" + data))
                .contains("are missing: " + data);
        assertThat(data).doesNotExist();
    }

    @Test
    void aSeparateDaemonNeedsTheDirectoryOfItsRaftLog() throws Exception {
        Path log = lostDirectory();
        assertThat(outputOf(Main.class, "om", "-Dozone.metadata.dirs=" + root, "-Dozone.om.ratis.storage.dir=" + log))
                .contains("are missing: " + log);
    }

    @Test
    void initialisingDoesNotCreateAUsedDirectory() throws Exception {
        Path metadata = lostDirectory();
        for (String daemon : List.of("scm", "om")) {
            assertThat(outputOf(
                            Main.class,
                            daemon,
                            "--init",
                            "-Dozone.scm.names=127.0.0.71",
                            "-Dozone.metadata.dirs=" + metadata))
                    .contains("are missing: " + metadata);
        }
    }

    private Path lostDirectory() throws Exception {
        Path directory = Files.createDirectory(root.resolve("disk"));
        assertThat(outputOf(Stopped.class, directory.toString())).contains("has received a signal");
        Files.delete(directory);
        return directory;
    }

    private String outputOf(Class<?> main, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        Path output = root.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("OZONE_LOG_DIR", root.toString());
        builder.environment().put("OZONE_CLUSTER_SECRET", "4b8e1f60c92d7a35e0f4b61d8c27a9e3");
        Process process = builder.start();
        try {
            assertThat(process.waitFor()).isNotZero();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
