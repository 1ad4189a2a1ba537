package io.ozone.cluster;

import static io.ozone.cli.ShellWords.quote;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The call of {@code ozone} that works in the shell from which this process was started.
 *
 * @param before commands to run once, so that the shell finds {@code ozone}
 * @param command one word for the shell: {@code ozone}, or a path such as {@code ./ozone} or {@code bin/ozone}
 */
public record Launcher(List<String> before, String command) {
    private static final String NAME = "ozone";

    static Launcher find() {
        String home = System.getProperty("ozone.home");
        return home == null
                ? new Launcher(List.of(), NAME)
                : find(
                        Path.of(home),
                        Path.of("").toAbsolutePath(),
                        Optional.ofNullable(System.getenv("PATH")).orElse(""));
    }

    /** @param home directory of the distribution, which may be the build of a source tree */
    static Launcher find(Path home, Path workingDirectory, String searchPath) {
        Path script = home.resolve("bin").resolve(NAME);
        Path sources = Optional.ofNullable(home.resolve("../../..").normalize())
                .filter(root -> home.equals(root.resolve("dist/target/ozone")))
                .map(root -> root.resolve(NAME))
                .filter(Files::isExecutable)
                .orElse(script);
        boolean found = Stream.of(searchPath.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, NAME))
                .filter(Files::isExecutable)
                .findFirst()
                .map(Launcher::real)
                .filter(List.of(real(script), real(sources))::contains)
                .isPresent();
        if (found) {
            return new Launcher(List.of(), NAME);
        }
        String word = word(sources, workingDirectory);
        return !word.startsWith("'")
                ? new Launcher(List.of(), word)
                : new Launcher(
                        List.of("export PATH=" + quote(sources.getParent().toString()) + ":\"$PATH\""), NAME);
    }

    /** A path as one word for the shell, short when it lies below the working directory. */
    static String word(Path path, Path workingDirectory) {
        if (!path.startsWith(workingDirectory) || path.equals(workingDirectory)) {
            return quote(path.toString());
        }
        String relative = workingDirectory.relativize(path).toString();
        // Without a slash the shell would look for a command on the path, and one that begins with "-" is an option.
        return quote(relative.contains("/") && !relative.startsWith("-") ? relative : "./" + relative);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }
}
