package io.ozone.cli.sh;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the local file that a user names. A regular file is written beside its name and renamed when it is complete,
 * so a failure leaves the old content. Symbolic links, devices and pipes are written through and never replaced.
 */
public final class OutputFile {
    private static final Logger LOG = LoggerFactory.getLogger(OutputFile.class);
    private static final Set<String> STANDARD_OUTPUT = Set.of("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");
    /** Linux follows as many. */
    private static final int MAX_LINKS = 40;

    public enum Mode {
        /** The file must not exist. */
        CREATE,
        /** An existing file keeps its permissions and, where this user may set them, its owner and group. */
        REPLACE,
        /** Replaces an existing file with one that only this user can read. */
        SECRET
    }

    public interface Content {
        void writeTo(FileChannel out) throws IOException;
    }

    private OutputFile() {}

    /** Commands write these names through their own stream, and add no message to the content. */
    public static boolean isStandardOutput(String name) {
        return STANDARD_OUTPUT.contains(name);
    }

    public static void write(Path name, Mode mode, Content content) throws IOException {
        if (mode != Mode.CREATE && Files.exists(name) && !Files.isRegularFile(name)) {
            try (FileChannel out = FileChannel.open(name, StandardOpenOption.WRITE)) {
                content.writeTo(out);
            }
            return;
        }
        Path file = mode == Mode.CREATE ? name : behindLinks(name);
        boolean replaces = mode != Mode.CREATE && Files.exists(file);
        // The name does not contain the file's own name, which may have the longest length that the file system allows.
        Path partial = file.toAbsolutePath().resolveSibling(".ozone-" + UUID.randomUUID() + ".partial");
        try {
            try (FileChannel out = create(partial, replaces || mode == Mode.SECRET)) {
                content.writeTo(out);
                if (replaces) {
                    // Otherwise a power failure after the rename could leave neither the old nor the new content.
                    out.force(false);
                }
            }
            if (mode == Mode.CREATE) {
                Files.move(partial, file);
                return;
            }
            if (replaces && mode == Mode.REPLACE) {
                copyAccess(file, partial);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** The file that a write to this name changes. The file need not exist. */
    public static Path behindLinks(Path name) throws IOException {
        Path file = name.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(file); links++) {
            Path directory = file.getParent().toRealPath();
            if (links == MAX_LINKS || directory.startsWith("/proc")) {
                // A link in /proc is an open file of a process, which would not see a file of the same name.
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "%s leads to an open file or a loop of symbolic links; name the file itself", name);
            }
            file = directory.resolve(Files.readSymbolicLink(file));
        }
        return file;
    }

    private static FileChannel create(Path partial, boolean ownerOnly) throws IOException {
        FileAttribute<?>[] attributes = ownerOnly && isPosix(partial)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        try {
            return FileChannel.open(
                    partial, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes);
        } catch (FileSystemException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "no file can be created in %s (%s); say which file to write to",
                    partial.getParent(), IoReason.of(e));
        }
    }

    private static void copyAccess(Path from, Path to) throws IOException {
        if (!isPosix(from)) {
            return;
        }
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        try {
            PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
            view.setPermissions(old.permissions());
            view.setGroup(old.group());
            view.setOwner(old.owner());
        } catch (FileSystemException e) {
            // Only root gives files away, and some file systems have no owners. The content is complete all the same.
            LOG.debug("{} gets another owner or other permissions: {}", from, IoReason.of(e));
        }
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
