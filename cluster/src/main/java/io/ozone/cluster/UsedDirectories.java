package io.ozone.cluster;

import static io.ozone.cluster.node.NodeDirectories.DISK_ID;

import io.ozone.cli.ShellWords;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.datanode.volume.MountPoints;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories that daemons have used on this host, with their mount points.
 *
 * <p>A daemon whose disk is not mounted looks like a new daemon. It would join the cluster anew, and replace the member
 * on its real disk. Only a record outside that disk tells the two cases apart.
 *
 * @param records has a file for each used directory, so that daemons can share it
 * @param mountOf finds the current mount point of a path; empty = not known
 */
record UsedDirectories(Path records, Function<Path, Optional<String>> mountOf) {
    private static final Logger LOG = LoggerFactory.getLogger(UsedDirectories.class);

    /** The log directory is the only other place where every daemon may write. */
    static UsedDirectories besideLogs(Path logDirectory) {
        return new UsedDirectories(logDirectory.resolve(".directories"), MountPoints::of);
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when the disk of a used directory is not mounted */
    void requireMounted(List<Path> directories) {
        for (Path directory : directories) {
            findLostMount(directory).ifPresent(mount -> {
                throw ErrorCode.CONFIGURATION.failure(
                        "The disk of %s is not mounted at %s. Mount it, and start again. If the directory is no longer"
                                + " meant to be on that mount, delete %s",
                        directory, mount, recordOf(directory));
            });
        }
    }

    /**
     * As {@link #requireMounted}, and also refuses a used directory that does not exist, unless it was wiped. Checks
     * missing parents too, because the start would create them, and they may belong to another daemon.
     */
    void requirePresent(List<Path> given) {
        List<Path> directories = given.stream()
                .flatMap(directory -> withMissingParents(directory.toAbsolutePath()))
                .distinct()
                .toList();
        requireMounted(directories);
        directories.stream().filter(this::isMissing).forEach(this::createIfWiped);
        List<String> missing = directories.stream()
                .filter(this::isMissing)
                .map(directory -> ShellWords.quote(directory.toString()))
                .toList();
        if (!missing.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Directories that this host has used are missing: %1$s. Mount their disks, and start again. Only if"
                            + " their data is lost or was deleted on purpose, create them as user %2$s: mkdir -p %1$s",
                    String.join(" ", missing), System.getProperty("user.name"));
        }
    }

    private static Stream<Path> withMissingParents(Path directory) {
        Path parent = directory.getParent();
        return parent != null && Files.notExists(parent)
                ? Stream.concat(withMissingParents(parent), Stream.of(directory))
                : Stream.of(directory);
    }

    private boolean isMissing(Path directory) {
        return Files.notExists(directory) && Files.exists(recordOf(directory));
    }

    /** A mount point proves nothing: it may have another disk, or be a container's bind of an empty directory. */
    private void createIfWiped(Path directory) {
        Path id = diskIdBeside(directory);
        Path recorded = diskRecordOf(directory);
        if (!Files.exists(id) || !Files.exists(recorded) || Files.isSymbolicLink(directory)) {
            return;
        }
        try {
            if (Files.mismatch(id, recorded) < 0) {
                LOG.warn("{} was deleted from its disk, so it is created again", directory);
                DurableFiles.createDirectories(directory);
            }
        } catch (IOException e) {
            LOG.warn("{} can't be created again: {}", directory, IoReason.of(e));
        }
    }

    /** A failure only warns, because a full log disk must not stop a daemon. */
    void remember(List<Path> directories) {
        for (Path directory : directories) {
            try {
                // A node also starts while one of its data disks is not mounted.
                if (Files.isDirectory(directory) && findLostMount(directory).isEmpty()) {
                    DurableFiles.replace(
                            recordOf(directory),
                            mountOf.apply(directory).orElse("").getBytes(StandardCharsets.UTF_8));
                    rememberDisk(directory);
                }
            } catch (IOException e) {
                LOG.warn(
                        "{} can't be written, so a start without the disk of {} is not noticed: {}",
                        records,
                        directory,
                        IoReason.of(e));
            }
        }
    }

    /** Marks the disk of a directory directly below a mount point. Device numbers would change between boots. */
    private void rememberDisk(Path directory) throws IOException {
        Path id = diskIdBeside(directory);
        Path parent = id.resolveSibling(".").toRealPath();
        if (parent.getParent() == null
                || !Files.isWritable(parent)
                || !mountOf.apply(directory).equals(Optional.of(parent.toString()))) {
            Files.deleteIfExists(diskRecordOf(directory));
            return;
        }
        if (Files.notExists(id)) {
            DurableFiles.replace(id, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        }
        DurableFiles.replace(diskRecordOf(directory), Files.readAllBytes(id));
    }

    private static Path diskIdBeside(Path directory) {
        return directory.toAbsolutePath().normalize().resolveSibling(DISK_ID);
    }

    private Path diskRecordOf(Path directory) {
        return Path.of(recordOf(directory) + DISK_ID);
    }

    private Optional<String> findLostMount(Path directory) {
        Path file = recordOf(directory);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String before = Files.readString(file);
            return mountOf.apply(directory)
                    .filter(now -> MountPoints.isAway(before, now))
                    .map(now -> before);
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "%s can't be read: %s. Check that the disk of %s is mounted, and delete the file",
                    file, IoReason.of(e), directory);
        }
    }

    private Path recordOf(Path directory) {
        byte[] path = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        return records.resolve(UUID.nameUUIDFromBytes(path).toString());
    }
}
