package io.ozone.cli.sh.transfer;

import io.ozone.cli.sh.OutputFile;
import io.ozone.client.KeyInputStream;
import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Writes a key's value into an {@link OutputFile}. */
public final class Download {
    private Download() {}

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT when no file can have the name */
    public static Path file(Path directory, String name) {
        try {
            return directory.resolve(name);
        } catch (InvalidPathException e) {
            throw unnameable(name, e.getReason());
        }
    }

    public static void toFile(KeyInputStream in, Path file, boolean overwrite, Progress progress) throws IOException {
        checkName(file);
        OutputFile.write(file, overwrite ? OutputFile.Mode.REPLACE : OutputFile.Mode.CREATE, out -> {
            for (ByteBuffer run = in.borrow(); run != null; run = in.borrow()) {
                progress.add(run.remaining());
                while (run.hasRemaining()) {
                    out.write(run);
                }
            }
        });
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
}
