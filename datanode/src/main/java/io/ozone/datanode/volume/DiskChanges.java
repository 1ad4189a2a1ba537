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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes disks into and out of use while the datanode runs. Each change is on stable storage before it takes effect,
 * and deletes nothing on a disk.
 *
 * <p>The methods that read a data disk say so, and give up when it does not answer in time. The caller adds one disk at
 * a time, and makes one of the changes that read no disk at a time.
 */
@NullMarked
public final class DiskChanges {
    private static final Logger LOG = LoggerFactory.getLogger(DiskChanges.class);

    private final Volumes volumes;
    private final KnownDisks known;
    private final DiskList list;
    private final Path identity;
    private final List<Path> metadata;
    private final DiskTimeLimit limit;
    /** The directories that a thread is opening, also long after its time is up. */
    private final Set<Path> opening = ConcurrentHashMap.newKeySet();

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
        this.limit = list.limit();
    }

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
        List<String> unusable =
                volumes.unusableAt(root).stream().map(VolumeReport::getPath).toList();
        List<String> missing = known.inventory().items().entrySet().stream()
                .filter(disk -> DiskList.areSame(Path.of(disk.getValue()), root))
                .map(Map.Entry::getKey)
                .filter(id ->
                        opened.stream().noneMatch(volume -> volume.storageId().equals(id)))
                .toList();
        if (missing.isEmpty() && !unusable.isEmpty()) {
            missing = List.of(DiskPlace.STAND_IN + DiskList.nameOf(root));
        }
        return new DiskPlace(
                root,
                working,
                failed,
                Stream.concat(failed.stream().map(Volume::storageId), missing.stream())
                        .sorted()
                        .toList(),
                Stream.concat(failed.stream().map(Volume::toString), unusable.stream())
                        .toList(),
                list.isRetired(root));
    }

    /** The containers of which the lost disks kept unused replicas, as far as that is recorded. */
    public Stream<Long> findRecordedUnused(DiskPlace place) {
        return place.lostIds().stream().flatMap(id -> list.unusedReplicas().read(id).stream());
    }

    /** Why a disk in use will fail its checks. Reads the disk. */
    public Optional<String> findFailing(Volume volume) {
        try {
            return limit.call(volume.root(), () -> {
                try {
                    volume.requireInPlace();
                    return Optional.empty();
                } catch (IOException e) {
                    return Optional.of(IoReason.of(e));
                }
            });
        } catch (OzoneException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The directories of all disks, also of failed and missing ones. */
    public List<String> directories() {
        return Stream.concat(
                        volumes.opened().stream().map(volume -> volume.root().toString()),
                        known.inventory().items().values().stream())
                .distinct()
                .toList();
    }

    /** The other directories of the datanode that are on the file system of this one. May read the disk. */
    public List<String> findSharing(DiskPlace place) {
        Path root = DiskList.absolute(place.root());
        String id = place.working()
                .or(() -> place.failed().stream().findFirst())
                .map(Volume::fileSystemId)
                // A disk that could not be opened may not answer.
                .orElseGet(() -> !place.hasLostDisk() && !place.retired()
                        ? limit.call(root, () -> FileSystemIds.of(Files.exists(root) ? root : root.resolveSibling(".")))
                        : "");
        return Stream.concat(
                        metadata.stream()
                                .filter(other -> FileSystemIds.of(other).equals(id)),
                        volumes.working().stream()
                                .filter(other -> other.fileSystemId().equals(id))
                                .map(Volume::root))
                .filter(other -> !id.isEmpty() && !DiskList.areSame(other, root))
                .map(Path::toString)
                .toList();
    }

    /**
     * Reads the disk.
     *
     * @return whether the disk can only be used from the next start on
     * @throws OzoneException when it can't be added
     */
    public boolean checkAddition(DiskPlace place) {
        requireIdentity();
        // When that thread goes on, it formats whichever disk is mounted there by then.
        if (opening.contains(DiskList.absolute(place.root()))) {
            throw ErrorCode.INVALID_STATE.failure(
                    "An earlier attempt to open %s still hangs. Restart the node, and repeat the command",
                    place.root());
        }
        return limit.call(place.root(), () -> new NewDiskCheck(volumes).run(place));
    }

    /** Has the next start open the directory. Reads the disk. */
    public void addAtNextStart(DiskPlace place) {
        limit.run(place.root(), () -> known.mounts().remember(List.of(place.root())));
        try {
            list.add(place.root());
        } catch (IOException e) {
            throw notRecorded(place, e);
        }
    }

    /** Reads the disk, and formats an empty directory for {@link #add}. */
    public Volume open(DiskPlace place) {
        Path root = place.root();
        try {
            // Once the new disk is there, only these records tell a start of the lost one.
            for (String id : place.lostIds()) {
                known.inventory().put(id, root);
            }
        } catch (IOException e) {
            throw notRecorded(place, e);
        }
        opening.add(DiskList.absolute(root));
        return limit.call(
                root,
                () -> {
                    try {
                        Volume volume = volumes.openAnother(root);
                        known.mounts().remember(List.of(root));
                        return volume;
                    } finally {
                        opening.remove(DiskList.absolute(root));
                    }
                },
                Volume::close);
    }

    /** Takes a new volume into use. A lost disk in the same place is still reported until it is released. */
    public void add(DiskPlace place, Volume volume) {
        try {
            list.add(place.root());
            known.inventory().put(volume.storageId(), volume.root());
        } catch (IOException e) {
            volume.abandon();
            throw notRecorded(place, e);
        }
        volumes.add(volume);
        String reason = "The disk that was at %1$s is being replaced; 'ozone admin disk replace %1$s' finishes that"
                .formatted(place.root());
        volumes.setUnusable(
                place.root(),
                volumes.unusableAt(place.root()).stream()
                        .map(report -> Volumes.failed(report.getPath(), reason))
                        .toList());
        LOG.info("The disk {} is added as {}", place.root(), volume.storageId());
    }

    /** @throws OzoneException INVALID_STATE when the datanode can't do without the directory */
    public void checkRetirement(DiskPlace place) {
        Path root = DiskList.absolute(place.root());
        for (Path directory : metadata) {
            if (DiskList.absolute(directory).startsWith(root)) {
                throw ErrorCode.INVALID_STATE.failure(
                        "%s also holds %s, without which the node can't run. To change this disk, replace the node as"
                                + " docs/operating/changing-nodes.md describes",
                        root, directory);
            }
        }
        if (findStaying(place).isEmpty()) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The node has no working disk besides %s. First run 'ozone admin disk add' for another one, or"
                            + " remove the whole node with 'ozone admin node remove'",
                    root);
        }
    }

    private List<Volume> findStaying(DiskPlace place) {
        return volumes.working().stream()
                .filter(other -> !other.isDraining() && !DiskList.areSame(other.root(), place.root()))
                .toList();
    }

    /**
     * Reads the other disks.
     *
     * @throws OzoneException INVALID_STATE when they can't take so many bytes
     */
    public void checkRoom(DiskPlace place, long bytes) {
        long room = findStaying(place).stream()
                .map(other -> limit.call(other.root(), other::report))
                .mapToLong(other -> Math.max(0, other.getRemaining() - other.getReserve()))
                .sum();
        if (bytes > room) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s holds %d bytes, but the node's other disks have room for only %d. First run 'ozone admin disk"
                            + " add' for another one, or remove the whole node with 'ozone admin node remove'",
                    place.root(), bytes, room);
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
                list.unusedReplicas().forget(id);
            }
        } catch (IOException e) {
            throw notRecorded(place, e);
        }
        place.failed().forEach(volumes::remove);
        volumes.setUnusable(place.root(), List.of());
        LOG.info("The disks {} at {} are given up", place.lostIds(), place.root());
    }

    /** Reads a released disk for the last time, so that it can be unmounted. */
    public void close(Volume volume, Runnable closeFiles) {
        limit.run(volume.root(), () -> {
            closeFiles.run();
            volume.store().close();
        });
    }

    /** A new disk may have been mounted over the metadata. Records written there would pass for a datanode. */
    private void requireIdentity() {
        if (!Files.exists(identity)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s is gone, so the disk with the node's metadata is lost or not mounted. Mount it and restart, or"
                            + " replace the node as docs/operating/changing-nodes.md describes",
                    identity);
        }
    }

    private OzoneException notRecorded(DiskPlace place, IOException cause) {
        return ErrorCode.IO_ERROR.failure(
                "The change of %s can't be recorded beside %s: %s. Correct that, and repeat the command",
                place.root(), identity, IoReason.of(cause));
    }
}
