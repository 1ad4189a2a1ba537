package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.cluster.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The distribution of an earlier release, built from the repository's history. */
final class Release {
    /** The newest release. */
    static final String COMMIT = "3499422a";

    private Release() {}

    /** Builds the release below {@code target}, unless an earlier run has. */
    static Path build() throws IOException, InterruptedException {
        Path tree = Path.of("target", "release-" + COMMIT).toAbsolutePath();
        Path distribution = tree.resolve("dist/target/ozone");
        Path done = tree.resolve("built");
        if (!Files.exists(done)) {
            Daemon.delete(tree);
            Files.createDirectories(tree);
            run(
                    Path.of("../.."),
                    tree,
                    "git",
                    "archive",
                    "--output",
                    tree.resolve("source.tar").toString(),
                    COMMIT);
            run(tree, tree, "tar", "xf", "source.tar");
            run(tree, tree, "mvn", "-B", "-ntp", "-Dfast", "-DskipTests", "-pl", "dist", "-am", "package");
            Files.createFile(done);
        }
        return distribution;
    }

    private static void run(Path where, Path tree, String... command) throws IOException, InterruptedException {
        Path log = tree.resolve("build.log");
        Process process = new ProcessBuilder(command)
                .directory(where.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try {
            assertThat(process.waitFor(20, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("%s succeeds; see %s", List.of(command), log)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }
}
