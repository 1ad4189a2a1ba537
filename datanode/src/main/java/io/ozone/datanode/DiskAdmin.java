package io.ozone.datanode;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.DiskChanges;
import io.ozone.datanode.volume.DiskPlace;
import io.ozone.datanode.volume.Volume;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.datanode.DiskRequest;
import io.ozone.wire.datanode.DiskState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The datanode's steps of {@code ozone admin disk}. Each step can be repeated.
 *
 * <p>The datanode decides what it can see by itself: whether a directory is a new disk, and whether a working disk is
 * empty. Only SCM knows whether a lost disk's containers are safe, so the command asks SCM before it calls {@link
 * #release}. See docs/design/disks.md.
 *
 * <p>Changes are made under this object's monitor, and disks are read outside it. So a disk that hangs can be replaced.
 */
@NullMarked
final class DiskAdmin {
    /** The background work that follows a change. */
    interface Work {
        void added(Volume volume);

        void drain();

        /** Why the last replica that had to move has stayed; empty = none has. */
        String drainObstacle();

        void report();
    }

    private final DiskChanges changes;
    private final Containers containers;
    private final Work work;
    /** Two names of one directory must not be formatted side by side. */
    private final Object additions = new Object();

    DiskAdmin(DiskChanges changes, Containers containers, Work work) {
        this.changes = changes;
        this.containers = containers;
        this.work = work;
    }

    DiskState describe(DiskRequest request) {
        DiskPlace place = find(request);
        DiskState.Builder state = DiskState.newBuilder()
                .addAllDirectories(changes.directories())
                .addAllSharing(changes.findSharing(place))
                .setRetired(place.retired())
                .addAllLostIds(place.lostIds())
                .addAllFailedPaths(place.failedPaths())
                .addAllOfflineReplicas(ids(on(containers.all().stream(), place.failed())))
                .addAllUnusedReplicas(unused(place));
        place.working().ifPresent(volume -> describe(volume, state));
        return state.build();
    }

    /** Of the lost disks, or else of the working one. */
    private List<Long> unused(DiskPlace place) {
        List<Volume> old =
                place.hasLostDisk() ? place.failed() : place.working().stream().toList();
        return Stream.concat(
                        on(containers.duplicates().stream(), old).map(Container::id), changes.findRecordedUnused(place))
                .distinct()
                .sorted()
                .toList();
    }

    private void describe(Volume volume, DiskState.Builder state) {
        List<Container> replicas =
                on(containers.all().stream(), List.of(volume)).toList();
        state.setWorkingId(volume.storageId())
                .setDraining(volume.isDraining())
                .setReplicas(replicas.size())
                .setBytes(bytes(replicas.stream()))
                .setMovableReplicas(
                        (int) replicas.stream().filter(DiskAdmin::isMovable).count())
                .addAllStuckReplicas(ids(replicas.stream().filter(replica -> !isMovable(replica))))
                .setObstacle(work.drainObstacle())
                .setFailing(changes.findFailing(volume).orElse(""));
    }

    DiskState add(DiskRequest request) {
        boolean needsRestart;
        synchronized (additions) {
            DiskPlace place = find(request);
            needsRestart = place.working().isEmpty() && changes.checkAddition(place);
            if (!request.getDryRun()) {
                if (needsRestart) {
                    changes.addAtNextStart(place);
                } else if (place.working().isPresent()) {
                    keep(place.working().get());
                } else {
                    use(place, changes.open(place));
                }
                work.report();
            }
        }
        return describe(request).toBuilder().setNeedsRestart(needsRestart).build();
    }

    private synchronized void keep(Volume volume) {
        volume.setDraining(false);
    }

    private synchronized void use(DiskPlace place, Volume volume) {
        changes.add(place, volume);
        work.added(volume);
    }

    /** For a lost disk, only checks that the datanode can do without the directory. */
    DiskState drain(DiskRequest request) {
        DiskPlace place = find(request);
        if (place.working().filter(Volume::isDraining).isEmpty()) {
            changes.checkRetirement(place);
            place.working().ifPresent(volume -> {
                changes.checkRoom(place, bytes(on(containers.all().stream(), List.of(volume))));
                if (!request.getDryRun()) {
                    beginDrain(place, volume);
                }
            });
        }
        return describe(request);
    }

    private synchronized void beginDrain(DiskPlace place, Volume volume) {
        // The last other disk may have begun to drain meanwhile.
        changes.checkRetirement(place);
        volume.setDraining(true);
        work.drain();
        work.report();
    }

    /** Gives up the lost disks of a directory, if it still has exactly the disks that the caller has checked. */
    DiskState release(DiskRequest request) {
        synchronized (this) {
            DiskPlace place = find(request);
            requireAsChecked(place, request);
            if (place.working().isEmpty()) {
                changes.checkRetirement(place);
            }
            changes.release(place);
            // A failed disk may never answer.
            DaemonThreads.factory("disk-release")
                    .newThread(() -> place.failed().forEach(volume -> {
                        containers.closeFiles(volume);
                        volume.store().abandon();
                    }))
                    .start();
            work.report();
        }
        return describe(request);
    }

    private void requireAsChecked(DiskPlace place, DiskRequest request) {
        if (!place.hasLostDisk()
                || !place.lostIds().equals(request.getLostIdsList())
                || !place.workingId().equals(request.getWorkingId())
                || !Set.copyOf(request.getAcceptLossList()).containsAll(unused(place))) {
            throw ErrorCode.INVALID_STATE.failure(
                    "The disks of %s have changed since they were checked, so none is given up. Keep them, and repeat"
                            + " the command",
                    place.root());
        }
    }

    /** Takes a drained disk out of use. While it has replicas that are not given up, nothing happens. */
    DiskState finishDrain(DiskRequest request) {
        retireIfDrained(request).ifPresent(volume -> changes.close(volume, () -> containers.closeFiles(volume)));
        return describe(request);
    }

    private synchronized Optional<Volume> retireIfDrained(DiskRequest request) {
        DiskPlace place = find(request);
        Optional<Volume> drained = place.working()
                .filter(volume -> volume.isDraining()
                        && !place.hasLostDisk()
                        && isDrained(volume, Set.copyOf(request.getAcceptLossList())));
        drained.ifPresent(volume -> {
            changes.checkRetirement(place);
            volume.fail("It is retired");
            containers.changed(volume);
            try {
                changes.release(find(request));
            } finally {
                work.report();
            }
        });
        return drained;
    }

    private boolean isDrained(Volume volume, Set<Long> givenUp) {
        // The order matters: a copy that ends becomes a replica before it stops being a copy.
        return !containers.isReceiving(volume)
                && on(containers.all().stream(), List.of(volume))
                        .allMatch(replica -> givenUp.contains(replica.id()) && !isMovable(replica))
                && on(containers.duplicates().stream(), List.of(volume))
                        .allMatch(replica -> givenUp.contains(replica.id()));
    }

    /** An open replica moves once it is closed. */
    private static boolean isMovable(Container replica) {
        return replica.isOpen() || replica.state() == ReplicaState.CLOSED;
    }

    /** @throws OzoneException INVALID_ARGUMENT */
    private DiskPlace find(DiskRequest request) {
        String directory = request.getDirectory();
        if (!directory.startsWith("/")
                || directory.chars().anyMatch(Character::isISOControl)
                || !directory.equals(directory.strip())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is no absolute path; name the disk's directory, such as /disk2/ozone", directory);
        }
        return changes.find(Path.of(directory).normalize());
    }

    private static Stream<Container> on(Stream<Container> replicas, List<Volume> volumes) {
        return replicas.filter(replica -> volumes.contains(replica.volume()));
    }

    private static List<Long> ids(Stream<Container> replicas) {
        return replicas.map(Container::id).sorted().toList();
    }

    private static long bytes(Stream<Container> replicas) {
        return replicas.mapToLong(replica -> replica.stats().getUsedBytes()).sum();
    }
}
