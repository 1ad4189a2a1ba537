package io.ozone.filesystem;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The files that are being written through one file system. Closing the file system commits them, as in HDFS. OM does
 * not know a file before its first sync, so the file system's own deletions and renames look for it here.
 */
final class OpenFiles implements AutoCloseable {
    private final Set<FileOutput> files = new LinkedHashSet<>();
    private boolean closed;

    /** Returns false when the file system is closed. */
    synchronized boolean add(FileOutput file) {
        return !closed && files.add(file);
    }

    synchronized void remove(FileOutput file) {
        files.remove(file);
    }

    /** The files at or below the location, the oldest first. */
    synchronized List<FileOutput> within(Location at) {
        return files.stream()
                .filter(file -> file.location().equals(at) || file.location().isBelow(at))
                .toList();
    }

    /** Commits every file, and then throws the first failure. */
    @Override
    public void close() throws IOException {
        List<FileOutput> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(files);
        }
        IOException first = null;
        for (FileOutput file : open) {
            try {
                file.close();
            } catch (IOException | RuntimeException e) {
                if (file.isDeleted() && meansGone(e)) {
                    continue;
                }
                IOException named =
                        new IOException(file.path() + " was still open and could not be stored: " + e.getMessage(), e);
                if (first == null) {
                    first = named;
                } else {
                    first.addSuppressed(named);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** A synced file may have moved before its former path was deleted, so other failures count. */
    private static boolean meansGone(Exception failure) {
        return failure instanceof FileNotFoundException
                || (failure.getCause() instanceof OzoneException cause
                        && (cause.code() == ErrorCode.SESSION_NOT_FOUND || Namespace.isMissing(cause)));
    }
}
