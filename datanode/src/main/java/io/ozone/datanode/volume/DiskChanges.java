package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes disks into and out of use while the datanode runs. Each change is on stable storage before it takes effect,
 * and deletes nothing on a disk. The caller makes one change at a time.
 */
@NullMarked
public final class DiskChanges {
    private static final Logger LOG = LoggerFactory.getLogger(DiskChanges.class);

    private final Volumes volumes;
    private final KnownDisks known;
    private final DiskList list;
    private final Path identity;
    private final List<Path> metadata;

    /**
     * @param identity the file with the datanode's identity
     * @param metadata the directories of the identity and of the pipelines' logs
     */
    public DiskChanges(Volumes volumes, DiskList list, Path identity, List<Path> metadata) {
        this.volumes = volumes;
        this.known = volumes.source().known();
        this.list = list;
        this.identity = identity;
        this.metadata = metadata;
    }

    /** Reads no disk. */
    public DiskPlace find(Path directory) {
        Path root = list.nameInSettings(directory);
        List<Volume> opened = volumes.opened();
        Optional<Volume> working = Optional.empty();
        List<Volume> failed = new ArrayList<>();
        for (Volume volume : opened) {
            if (DiskList.areSame(volume.root(), root)) {
                if (volume.isFailed()) {
                    failed.add(volume);
                } else {
                    working = Optional.of(volume);
                }
            }
        }
        Stream<String> missing = known.inventory().items().entrySet().stream()
                .filter(disk -> DiskList.areSame(Path.of(disk.getValue()), root))
                .map(Map.Entry::getKey)
                .filter(id ->
                        opened.stream().noneMatch(volume -> volume.storageId().equals(id)));
        return new DiskPlace(
                root,
                working,
                failed,
                Stream.concat(failed.stream().map(Volume::storageId), missing).toList(),
                Stream.concat(failed.stream().map(Volume::report), volumes.unusableAt(root).stream())
                        .toList(),
                list.isRetired(root));
    }

    /** The directories of all disks, also of failed and missing ones. */
    public List<String> directories() {
        return Stream.concat(
                        volumes.opened().stream().map(volume -> volume.root().toString()),
                        known.inventory().items().values().stream())
                .distinct()
                .toList();
    }

    /** The other directories of the datanode that are on the file system of this one. */
    public List<String> findSharing(DiskPlace place) {
        Path root = DiskList.absolute(place.root());
        String id = place.working()
                .or(() -> place.failed().stream().findFirst())
                .map(Volume::fileSystemId)
                // A disk that could not be opened may not answer.
                .orElseGet(() -> place.problems().isEmpty() && !place.retired()
                        ? FileSystemIds.of(Files.exists(root) ? root : root.resolveSibling("."))
                        : "");
        return Stream.concat(
                        metadata.stream().filter(other -> FileSystemIds.of(other).equals(id)),
                        volumes.working().stream()
                                .filter(other -> other.fileSystemId().equals(id))
                                .map(Volume::root))
                .filter(other -> !id.isEmpty() && !DiskList.areSame(other, root))
                .map(Path::toString)
                .toList();
    }

    /**
     * @return whether the disk can only be used from the next start on
     * @throws OzoneException when it can't be added
     */
    public boolean checkAddition(DiskPlace place) {
        requireIdentity();
        return new NewDiskCheck(volumes).run(place);
    }

    /** Has the next start open the directory. */
    public void addAtNextStart(DiskPlace place) {
        try {
            addToList(place.root());
        } catch (IOException e) {
            throw notRecorded(place, e);
        }
    }

    private void addToList(Path root) throws IOException {
        known.mounts().remember(List.of(root));
        list.add(root);
    }

    /** Formats an empty directory. A lost disk in the same place is still reported until it is released. */
    public Volume add(DiskPlace place) {
        Volume volume = volumes.source().open().apply(place.root());
        try {
            addToList(place.root());
            known.inventory().put(volume.storageId(), volume.root());
        } catch (IOException e) {
            volume.abandon();
            throw notRecorded(place, e);
        }
        volumes.add(volume);
        String path = place.root().toString();
        boolean missing = place.lostIds().size() > place.failed().size();
        String reason = "The disk that was at %1$s is being replaced; 'ozone admin disk replace %1$s' finishes that"
                .formatted(path);
        volumes.setUnusable(place.root(), missing ? List.of(Volumes.failed(path, reason)) : List.of());
        LOG.info("The disk {} is added as {}", place.root(), volume.storageId());
        return volume;
    }

    /** @throws OzoneException INVALID_STATE when the datanode can't do without the directory */
    public void checkRetirement(DiskPlace place, long bytes) {
        Path root = DiskList.absolute(place.root());
        for (Path directory : metadata) {
            if (DiskList.absolute(directory).startsWith(root)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s also holds %s, without which the node can't run. To change this disk, replace the node as"
                                + " docs/operating/nodes.md describes",
                        root, directory);
            }
        }
        List<VolumeReport> others = volumes.working().stream()
                .filter(other -> !other.isDraining() && !DiskList.areSame(other.root(), root))
                .map(Volume::report)
                .toList();
        if (others.isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The node has no working disk besides %s. First run 'ozone admin disk add' for another one, or"
                            + " remove the whole node with 'ozone admin node remove'",
                    root);
        }
        long room = others.stream()
                .mapToLong(other -> Math.max(0, other.getRemaining() - other.getReserve()))
                .sum();
        if (bytes > room) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s holds %d bytes, but the node's other disks have room for only %d. First run 'ozone admin disk"
                            + " add' for another one, or remove the whole node with 'ozone admin node remove'",
                    root, bytes, room);
        }
    }

    /**
     * Forgets the lost disks of a place. Without a working disk, the directory is retired. The record of its mount
     * point stays, so that no release formats the empty directory below a pulled disk.
     */
    public void release(DiskPlace place) {
        requireIdentity();
        try {
            // A crash between the two steps leaves a missing disk, and not a directory that would be formatted.
            if (place.working().isEmpty()) {
                list.retire(place.root());
            }
            for (String id : place.lostIds()) {
                known.inventory().forget(id);
            }
        } catch (IOException e) {
            throw notRecorded(place, e);
        }
        place.failed().forEach(volumes::remove);
        volumes.setUnusable(place.root(), List.of());
        LOG.info("The disks {} at {} are given up", place.lostIds(), place.root());
    }

    /** A new disk may have been mounted over the metadata. Records written there would pass for a datanode. */
    private void requireIdentity() {
        if (!Files.exists(identity)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s is gone, so the disk with the node's metadata is lost or not mounted. Mount it and restart, or"
                            + " replace the node as docs/operating/nodes.md describes",
                    identity);
        }
    }

    private OzoneException notRecorded(DiskPlace place, IOException cause) {
        return ErrorCode.IO_ERROR.failure(
                "The change of %s can't be recorded beside %s: %s. Correct that, and repeat the command",
                place.root(), identity, IoReason.of(cause));
    }
}
