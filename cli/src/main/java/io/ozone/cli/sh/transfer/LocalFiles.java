package io.ozone.cli.sh.transfer;

import io.ozone.cli.sh.OutputFile;
import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks local files before a transfer. */
public final class LocalFiles {
    private LocalFiles() {}

    public static void requireReadable(Path file) {
        if (!Files.exists(file)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("there is no file %s", file);
        }
        if (!Files.isReadable(file)) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s can't be read by this user", file);
        }
    }

    /** Checks that the file can be created. */
    public static void requireWritable(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return;
        }
        Path directory = OutputFile.behindLinks(file).getParent();
        if (!Files.isDirectory(directory)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("there is no directory %s; make it first", directory);
        }
        if (!Files.isWritable(directory)) {
            throw ErrorCode.PERMISSION_DENIED.failure("%s can't be written to by this user", directory);
        }
    }
}
