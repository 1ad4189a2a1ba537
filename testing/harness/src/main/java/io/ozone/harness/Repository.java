package io.ozone.harness;

import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout in which a test runs. */
public final class Repository {
    private Repository() {}

    /** Returns the directory that all checkouts of a user share. {@code .ci/run} installs programs into it. */
    public static Path cache() {
        String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path caches = given.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(given);
        return caches.resolve("ozone").toAbsolutePath();
    }

    /** Returns the file with the given path, which starts at the root of the checkout. */
    public static Path resolve(String path) {
        Path start = Path.of("").toAbsolutePath();
        for (Path directory = start; directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory.resolve(".mvn"))) {
                return directory.resolve(path);
            }
        }
        throw new IllegalStateException(start + " is not in a checkout of Ozone; start the test in its module");
    }
}
