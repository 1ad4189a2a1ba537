package io.ozone.harness.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.Repository;
import io.ozone.harness.cluster.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** What an operator unpacks: the scripts and the libraries of {@code dist}. */
public final class Distribution {
    private static final Path SCRIPTS = Repository.resolve("dist/src/main");
    private static final String JAVA = """
            #!/bin/sh
            case "$*" in *OzoneCommand*) archive='%s' ;; *) archive='%s' ;; esac
            exec '%s' -XX:TieredStopAtLevel=1 -XX:SharedArchiveFile="$archive" '-Xlog:cds*=off' "$@"
            """;

    private static Path javaHome;

    private Distribution() {}

    static Path built() {
        Path home = Repository.resolve("dist/target/ozone");
        assertThat(home.resolve("lib/.stamp"))
                .as("the distribution; 'mvn -Dfast package -DskipTests' builds it")
                .exists();
        return home;
    }

    /** @param home does not exist yet */
    public static void unpack(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(SCRIPTS)) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(SCRIPTS.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        // An archive of classes fits only the same files.
        Files.createSymbolicLink(home.resolve("lib"), built().resolve("lib"));
    }

    /** A {@code JAVA_HOME} whose JVMs start quickly. It leaves the launcher's variables for JVM options to the test. */
    public static synchronized Path javaHome() throws IOException {
        if (javaHome == null) {
            Path real = Path.of(System.getProperty("java.home"));
            Path home = Files.createTempDirectory("ozone-java");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Daemon.delete(home)));
            Files.createDirectory(home.resolve("bin"));
            for (String name : List.of("release", "lib", "bin/jps")) {
                Files.createSymbolicLink(home.resolve(name), real.resolve(name));
            }
            Path java = Files.writeString(
                    home.resolve("bin/java"),
                    JAVA.formatted(
                            ClassArchives.ofCommands(built()),
                            ClassArchives.ofDaemons(built()),
                            real.resolve("bin/java")));
            Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
            javaHome = home;
        }
        return javaHome;
    }
}
