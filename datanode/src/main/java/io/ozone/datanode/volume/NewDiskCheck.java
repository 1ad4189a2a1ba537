package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks a directory before a running datanode takes it into use. It changes nothing. */
@NullMarked
final class NewDiskCheck {
    private final Volumes volumes;
    private final Volumes.Source source;

    NewDiskCheck(Volumes volumes) {
        this.volumes = volumes;
        this.source = volumes.source();
    }

    /**
     * @return whether the disk has replicas. Only a start loads them, because it compares them with the pipelines' logs
     * @throws OzoneException when the directory can't be used
     */
    boolean run(DiskPlace place) {
        Path root = place.root();
        boolean formatted = !Files.notExists(Volume.versionFile(root));
        if (!formatted) {
            requireMounted(root);
        } else if (place.hasLostDisk() && mayBeLostDisk(place)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s still has the old disk, or can't be read. If the old disk works again, restart the node."
                            + " Otherwise unmount it with 'umount -l', and mount a new, empty disk there",
                    root);
        }
        try {
            // Until the old disk's failure is noticed, writes create their directories on whatever is mounted there.
            if (Volume.findLoss(root, source.clusterId(), source.nodeUuid()).isPresent()
                    || (!formatted && hasReplicas(root))) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%1$s is not empty: it has files of containers without their records. Mount an empty disk there,"
                                + " or rename %1$s/hdds, and repeat the command",
                        root);
            }
            Optional<String> id = Volume.findStorageId(root);
            requireOwnPlace(root, id);
            return id.isPresent() && (source.known().inventory().items().containsKey(id.get()) || hasReplicas(root));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("%s can't be read: %s", root, IoReason.of(e));
        }
    }

    /** An attempt that failed may have formatted the new disk. */
    private static boolean mayBeLostDisk(DiskPlace place) {
        try {
            return Volume.findStorageId(place.root()).map(place::mayHaveLost).orElse(true);
        } catch (OzoneException e) {
            return true;
        }
    }

    private void requireMounted(Path root) {
        MountPoints mounts = source.known().mounts();
        mounts.findMissing(root).ifPresent(reason -> {
            throw ErrorCode.INVALID_STATE.failure("%s. Mount it, and repeat the command", reason);
        });
        Path existing = Files.exists(root) ? root : DiskList.absolute(root).resolveSibling(".");
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%1$s is no directory that user %2$s can write or create. Mount its disk, create the directory, and"
                            + " give it to that user",
                    root, System.getProperty("user.name"));
        }
        if (mounts.isFirstOnRootFileSystem(root)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s is on the root file system, unlike the other disks. Mount its disk, and repeat the command. To"
                            + " store data on the root file system, list the directory in --data-dir or"
                            + " hdds.datanode.dir, and restart",
                    root);
        }
    }

    /** Whether a failed disk is no longer at its directory, so that the next start finds it only once. */
    private static boolean hasLeft(Volume volume) {
        try {
            return volume.isFailed() && !Volume.findStorageId(volume.root()).equals(Optional.of(volume.storageId()));
        } catch (OzoneException e) {
            return false;
        }
    }

    private void requireOwnPlace(Path root, Optional<String> id) {
        for (Volume other : volumes.opened()) {
            if (id.equals(Optional.of(other.storageId())) && !hasLeft(other)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s has the disk of %s, or a copy of it. A datanode uses each disk once", root, other.root());
            }
            if (!other.isFailed() && DiskList.absolute(root).startsWith(DiskList.absolute(other.root()))) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s is inside the disk %s. Name a directory on the new disk", root, other.root());
            }
        }
    }

    private boolean hasReplicas(Path root) throws IOException {
        Path current =
                Volume.versionFile(root).resolveSibling(source.clusterId()).resolve("current");
        if (Files.notExists(current)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(current, 2)) {
            return files.anyMatch(file -> file.getNameCount() == current.getNameCount() + 2);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
