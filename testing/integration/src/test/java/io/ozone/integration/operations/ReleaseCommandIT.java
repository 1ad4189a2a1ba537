package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.harness.Repository;
import io.ozone.harness.process.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;

/** Resumes {@code dist/release} in a repository whose packages are short texts. */
final class ReleaseCommandIT {
    @TempDir
    private Path directory;

    private Path checkout;
    private Path packages;
    /** If this pipe exists, the trial waits for its end. */
    private Path gate;

    @BeforeEach
    void makeARelease() throws IOException {
        checkout = directory.resolve("checkout");
        packages = directory.resolve("output/packages");
        for (String name : List.of("dist/release", "dist/packaging/run-step", "dist/packaging/report")) {
            write(name, Files.readString(Repository.resolve(name)));
        }
        write("pom.xml", "  <version>1</version>\n");
        script("dist/packaging/list-steps", """
                echo package/tarball -
                echo package/linux package/tarball --jdk
                echo trial/tarball package/tarball
                """);
        script("dist/packaging/check-jdk", "true");
        script("dist/packaging/build-tarball", "echo program >$1/ozone-1.tar.gz");
        script("dist/packaging/build-linux-tarball", "cat $1 $2/release >$3/linux");
        gate = directory.resolve("gate");
        script("testing/packages/check-tarball", "[ ! -p %1$s ] || cat %1$s; grep program $1".formatted(gate));
        Shell.run(
                "sh",
                "-c",
                "export GIT_CONFIG_GLOBAL=/dev/null; cd $0 && git init && git add ."
                        + " && git -c user.name=a -c user.email=a@example.invalid commit -m a",
                checkout.toString());
        installJdk("25.0.1");
        assertThat(release()).containsExactly("package/tarball", "package/linux", "trial/tarball");
    }

    @Test
    void aDamagedPackageIsBuiltAndTriedAgain() throws IOException {
        Files.writeString(packages.resolve("ozone-1.tar.gz"), "");

        assertThat(release()).containsExactly("package/tarball", "package/linux", "trial/tarball");
        assertThat(packages.resolve("ozone-1.tar.gz")).hasContent("program");
    }

    @Test
    void anOutdatedPackageThatIsSkippedIsKeptAndFailsTheRelease() throws IOException {
        installJdk("25.0.2");

        assertThatThrownBy(() -> release("--skip", "package/linux")).hasMessageContaining("OUTDATED");
        assertThat(packages.resolve("linux")).hasContent("program\n25.0.1");
        assertThat(packages.resolve("SHA256SUMS")).content().doesNotContain("linux");
    }

    @Test
    void anotherJdkGetsIntoThePackage() throws IOException {
        installJdk("25.0.2");

        assertThat(release()).containsExactly("package/linux");
        assertThat(packages.resolve("linux")).hasContent("program\n25.0.2");
    }

    @Test
    void onlyWhatTheStepsHaveMadeGetsASum() throws IOException {
        Files.writeString(packages.resolve("stray"), "");

        assertThat(release()).isEmpty();
        assertThat(Shell.run("sh", "-c", "cd $0 && LC_ALL=C sha256sum --check SHA256SUMS", packages.toString())
                        .lines())
                .containsExactlyInAnyOrder("REPORT.txt: OK", "linux: OK", "ozone-1.tar.gz: OK");
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void twoCommandsShareTheStepsAndTheLastWritesTheWholeTable() throws Exception {
        Files.writeString(packages.resolve("ozone-1.tar.gz"), "");
        Shell.run("mkfifo", gate.toString());
        FutureTask<Stream<String>> first = new FutureTask<>(() -> release("--skip", "package/linux"));
        new Thread(first).start();

        try (OutputStream ignored = Files.newOutputStream(gate)) {
            assertThatThrownBy(this::release)
                    .hasMessageContaining("package/linux ... passed")
                    .hasMessageContaining("Another dist/release runs trial/tarball");
        }

        assertThat(first.get()).containsExactly("package/tarball", "trial/tarball");
        assertThat(packages.resolve("REPORT.txt")).content().contains("3 passed, 0 not passed, 0 skipped");
        assertThat(packages.resolve("SHA256SUMS")).content().contains("linux");
    }

    /** Returns the steps that ran. */
    private Stream<String> release(String... options) {
        Stream<String> command = Stream.of(
                checkout.resolve("dist/release").toString(),
                "--jdk",
                directory.toString(),
                "--output",
                packages.getParent().toString());
        return Shell.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new))
                .lines()
                .filter(line -> line.endsWith(" ... passed"))
                .map(line -> line.split(" ", -1)[1]);
    }

    private void installJdk(String version) throws IOException {
        Files.writeString(directory.resolve("release"), version);
    }

    private void script(String name, String commands) throws IOException {
        write(name, "#!/bin/sh\n" + commands);
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
