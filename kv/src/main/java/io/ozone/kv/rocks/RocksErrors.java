package io.ozone.kv.rocks;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Translates RocksDB's errors into {@link OzoneException}. */
public final class RocksErrors {
    private RocksErrors() {}

    public static OzoneException of(Path directory, String doing, RocksDBException e) {
        Status status = e.getStatus();
        // Errors while opening a store report a full disk in the message only.
        if (status != null && status.getSubCode() == Status.SubCode.NoSpace
                || String.valueOf(e.getMessage()).contains("No space left on device")) {
            return failure(ErrorCode.DISK_OUT_OF_SPACE, "no space left while " + doing + " in " + directory, e);
        }
        if (status != null && status.getCode() == Status.Code.Corruption) {
            return failure(ErrorCode.CORRUPT, "damaged data while " + doing + " in " + directory, e);
        }
        return failure(ErrorCode.IO_ERROR, "error while " + doing + " in " + directory, e);
    }

    /** RocksDB has one status for all failed system calls, and names the call only in the message. */
    static boolean isFailedRead(OzoneException failure) {
        return failure.getCause() instanceof RocksDBException cause
                && String.valueOf(cause.getMessage()).contains("While pread");
    }

    /** Translates errors while opening; also detects a store that is open elsewhere, and missing files. */
    static OzoneException ofOpen(Path directory, RocksDBException e) {
        String message = String.valueOf(e.getMessage());
        if (message.contains("LOCK") && (message.contains("lock hold by") || message.contains("While lock file"))) {
            return failure(
                    ErrorCode.CONFIGURATION,
                    "the store in " + directory + " is open already, here or in another process; stop that one first",
                    e);
        }
        Status status = e.getStatus();
        boolean corrupt = status != null
                && (status.getCode() == Status.Code.Corruption || status.getCode() == Status.Code.InvalidArgument);
        if (corrupt || message.contains("No such file")) {
            return damaged(directory, message, e);
        }
        return of(directory, "opening the store", e);
    }

    static OzoneException damaged(Path directory, String what, Throwable cause) {
        return new OzoneException(
                ErrorCode.CORRUPT,
                "the store in %s is damaged (%s); move it away and let the replica be rebuilt from the others"
                        .formatted(directory, what),
                cause);
    }

    private static OzoneException failure(ErrorCode code, String what, RocksDBException e) {
        return new OzoneException(code, what + ": " + e.getMessage(), e);
    }
}
