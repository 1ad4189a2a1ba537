package io.ozone.cluster;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.storage.PrivateDirectories;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;

/** The directory in which {@code ozone backup check} finds the work of an interrupted check. One check has it. */
@NullMarked
record CheckDirectory(Path path, FileChannel lock) implements Closeable {
    static CheckDirectory below(Path parent) throws IOException {
        Path path = Files.createDirectories(parent).resolve("ozone-backup-check");
        PrivateDirectories.createMissing(path);
        requirePrivate(path, parent);
        FileChannel lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock(lock)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Another check uses %s; wait for it, or choose another --work-dir", path);
            }
            return new CheckDirectory(path, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The files have secrets, and decide which blocks are freed. The parent may be shared, as /tmp is. */
    private static void requirePrivate(Path path, Path parent) throws IOException {
        PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        // A new file shows the owner also for a user without a name, as in a container.
        Path probe = Files.createTempFile(parent, "ozone-backup-", null);
        try {
            if (!found.isDirectory()
                    || !found.owner().equals(Files.getOwner(probe))
                    || !found.permissions().equals(PosixFilePermissions.fromString("rwx------"))) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s is not a private directory of this user; delete it, or choose another --work-dir", path);
            }
        } finally {
            Files.delete(probe);
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
