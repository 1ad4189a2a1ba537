package io.ozone.simulation.cluster;

import io.ozone.wire.scm.ReplicationManagerRequest.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** An operator's file commands. */
final class Directories {
    interface Action {
        void run() throws IOException;
    }

    private Directories() {}

    /** All files and directories, parents first; none when the directory is missing. */
    static List<Path> walk(Path directory) {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty when the directory is missing. */
    static List<Path> list(Path directory) {
        String[] names = directory.toFile().list();
        return names == null
                ? List.of()
                : Stream.of(names).sorted().map(directory::resolve).toList();
    }

    /** Empty when the file is missing. */
    static byte[] read(Path file) {
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void delete(Path directory) {
        walk(directory).stream().sorted(Comparator.reverseOrder()).forEach(path -> run(() -> Files.delete(path)));
    }

    /** Replaces the target. */
    static void copy(Path from, Path to) {
        delete(to);
        run(() -> Files.createDirectories(to.getParent()));
        walk(from).forEach(path -> run(() -> Files.copy(path, to.resolve(from.relativize(path)))));
    }

    /** Replaces the target. */
    static void move(Path from, Path to) {
        delete(to);
        if (Files.exists(from)) {
            run(() -> Files.createDirectories(to.getParent()));
            run(() -> Files.move(from, to));
        }
    }

    static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
