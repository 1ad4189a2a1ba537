package io.ozone.raft.storage;

import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.util.MD5FileUtil;

/** Operations on whole directories of stores. */
public final class StoreFiles {
    private static final String DIGEST_SUFFIX = MD5FileUtil.MD5_SUFFIX;

    private StoreFiles() {}

    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.getParent());
    }

    public static void delete(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        for (Path path : below(root)) {
            Files.deleteIfExists(path);
        }
    }

    public static void syncAll(Path root) throws IOException {
        for (Path path : below(root)) {
            sync(path);
        }
    }

    /** The root and all that it contains, each directory after its content. */
    private static List<Path> below(Path root) throws IOException {
        try (Stream<Path> found = Files.walk(root)) {
            return found.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    public static List<Path> children(Path directory) throws IOException {
        if (Files.notExists(directory) || Files.isRegularFile(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.sorted().toList();
        }
    }

    /**
     * Verifies every received file against its digest, brings all to stable storage, and deletes the digests. Can be
     * repeated after a crash: a file without a digest has been verified before.
     */
    public static void verifyReceived(Path directory) throws IOException {
        List<Path> files = below(directory).stream()
                .filter(path -> !Files.isDirectory(path))
                .toList();
        for (Path file : files) {
            if (!file.toString().endsWith(DIGEST_SUFFIX)) {
                checkDigest(file);
                sync(file);
            }
        }
        for (Path file : files) {
            if (file.toString().endsWith(DIGEST_SUFFIX)) {
                Files.delete(file);
            }
        }
        sync(directory);
    }

    private static void checkDigest(Path file) throws IOException {
        MD5Hash expected = MD5FileUtil.readStoredMd5ForFile(file.toFile());
        if (expected != null && !expected.equals(MD5FileUtil.computeMd5ForFile(file.toFile()))) {
            throw ErrorCode.CORRUPT.failure(
                    "received file %s does not have the digest %s it was sent with", file, expected);
        }
    }

    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
