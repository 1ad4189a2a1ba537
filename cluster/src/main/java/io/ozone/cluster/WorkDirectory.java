package io.ozone.cluster;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** A private directory for a copy of OM's store. It is deleted when the command ends. */
final class WorkDirectory implements AutoCloseable {
    static final String HELP =
            "Keep the copy of OM's store below this directory (default: the directory for temporary files).";

    private final Path path;

    /** @param parent null = the directory for temporary files */
    WorkDirectory(Path parent) {
        Path base = parent == null ? Path.of(System.getProperty("java.io.tmpdir")) : parent;
        try {
            path = Files.createTempDirectory(Files.createDirectories(base), "ozone-backup-");
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "%s can't be used: %s; --work-dir chooses another directory", base, IoReason.of(e));
        }
        // The copy has secrets, and may be large.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "work-directory"));
    }

    Path path() {
        return path;
    }

    @Override
    public synchronized void close() {
        try {
            StoreFiles.delete(path);
        } catch (IOException e) {
            LoggerFactory.getLogger(WorkDirectory.class).error("{} can't be deleted: {}", path, IoReason.of(e));
        }
    }
}
