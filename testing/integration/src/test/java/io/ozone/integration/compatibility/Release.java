package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.Repository;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.process.Shell;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An earlier release, which is built from the repository's history. The table of all releases is in
 * {@code docs/reference/versions.md}.
 *
 * @param clusterVersion the newest one that it supports
 */
record Release(String version, String commit, int clusterVersion) {
    static final Release V0_2 = new Release("0.2", "3499422a", 2);
    static final Release PREVIOUS = new Release("0.3", "d9b2363e", 3);

    private static final int LONGEST_BUILD_MINUTES = 20;

    /** Returns its unpacked distribution. All checkouts of a user share it, so don't write into it. */
    Path distribution() throws IOException, InterruptedException {
        return distribution(Repository.cache());
    }

    Path distribution(Path cache) throws IOException, InterruptedException {
        Path distribution = cache.resolve("release-" + commit);
        if (Files.isDirectory(distribution)) {
            return distribution;
        }
        Path tree = Files.createTempDirectory(Files.createDirectories(cache), "building-");
        try {
            unpackSource(tree);
            build(tree);
            Files.move(tree.resolve("dist/target/ozone"), distribution, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // Another run may have been faster.
            if (!Files.isDirectory(distribution)) {
                throw e;
            }
        } finally {
            Daemon.delete(tree);
        }
        return distribution;
    }

    private void unpackSource(Path tree) {
        String archive = tree.resolve("source.tar").toString();
        String checkout = Repository.resolve("").toString();
        Shell.Result git = Shell.tryRun("git", "-C", checkout, "archive", "--output", archive, commit);
        if (!git.succeeded()) {
            throw new IllegalStateException("Can't read commit %s (Ozone %s) from the history of %s: %s%n"
                            .formatted(commit, version, checkout, git.output())
                    + "Run 'git fetch --unshallow', or use a complete clone.");
        }
        Shell.run("tar", "-xf", archive, "-C", tree.toString());
    }

    private void build(Path tree) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-q", "-f", tree.toString()));
        command.addAll(List.of("-Dfast", "-Dmaven.test.skip=true", "-pl", "dist", "-am", "package"));
        Path log = tree.resolve("build.log");
        Process maven = Spawner.start(command, Map.of(), log);
        try {
            assertThat(maven.waitFor(LONGEST_BUILD_MINUTES, TimeUnit.MINUTES) && maven.exitValue() == 0)
                    .as("Ozone %s builds within %d minutes:%n%s", version, LONGEST_BUILD_MINUTES, Files.readString(log))
                    .isTrue();
        } finally {
            maven.destroyForcibly().waitFor();
        }
    }

    @Override
    public String toString() {
        return version;
    }
}
