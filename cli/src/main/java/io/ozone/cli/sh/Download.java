package io.ozone.cli.sh;

import io.ozone.client.KeyInputStream;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.UUID;

/** Writes a key's value into a temporary file, and renames it when it is complete. */
final class Download {
    private Download() {}

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when no file can have the name */
    static Path file(Path directory, String name) {
        try {
            return directory.resolve(name);
        } catch (InvalidPathException e) {
            throw unnameable(name, e.getReason());
        }
    }

    static void toFile(KeyInputStream in, Path file, boolean overwrite, Progress progress) throws IOException {
        if (overwrite && Files.exists(file) && !Files.isRegularFile(file)) {
            // Devices and pipes are written to; a rename would replace them.
            write(in, file, progress, StandardOpenOption.WRITE);
            return;
        }
        checkName(file);
        // The name does not contain the file's own name, which may have the longest length that the file system allows.
        Path partial = file.toAbsolutePath().resolveSibling(".ozone-" + UUID.randomUUID() + ".partial");
        try {
            create(partial);
            write(in, partial, progress, StandardOpenOption.WRITE);
            if (overwrite) {
                Files.move(partial, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            } else {
                Files.move(partial, file);
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void create(Path partial) throws IOException {
        try {
            Files.createFile(partial);
        } catch (FileSystemException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "no file can be created in %s (%s); say which file to write to",
                    partial.getParent(), IoReason.of(e));
        }
    }

    /** Checks the name before the transfer, since the rename at its end would fail. */
    private static void checkName(Path file) throws IOException {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            // The name is valid and free.
        } catch (FileSystemException e) {
            if (e.getReason() == null) {
                throw e;
            }
            throw unnameable(file.toString(), e.getReason());
        }
    }

    private static RuntimeException unnameable(String name, String reason) {
        return ErrorCode.INVALID_ARGUMENT.failure(
                "'%s' can't be the name of a file here (%s); say which file to write to", name, reason);
    }

    private static void write(KeyInputStream in, Path file, Progress progress, OpenOption... options)
            throws IOException {
        try (FileChannel out = FileChannel.open(file, options)) {
            for (ByteBuffer run = in.borrow(); run != null; run = in.borrow()) {
                progress.add(run.remaining());
                while (run.hasRemaining()) {
                    out.write(run);
                }
            }
        }
    }
}
