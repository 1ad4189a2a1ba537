package io.ozone.datanode;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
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
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The datanode's steps of {@code ozone admin disk}. Each step can be repeated.
 *
 * <p>The datanode decides what it can see by itself: whether a directory is a new disk, and whether a working disk is
 * empty. Only SCM knows whether a lost disk's containers are safe, so the command asks SCM before it calls {@link
 * #release}. See docs/design/disks.md.
 */
@NullMarked
final class DiskAdmin {
    private static final int MOST_NAMED = 1_000;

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
                .setLost(!place.lostIds().isEmpty());
        place.problems().forEach(problem -> state.addFailedPaths(problem.getPath()));
        place.working().ifPresent(volume -> describe(volume, state));
        List<Volume> old = place.problems().isEmpty() ? place.working().stream().toList() : place.failed();
        return state.addAllOfflineReplicas(ids(on(containers.all().stream(), place.failed())))
                .addAllUnusedReplicas(ids(on(containers.duplicates().stream(), old)))
                .build();
    }

    private void describe(Volume volume, DiskState.Builder state) {
        List<Container> replicas =
                on(containers.all().stream(), List.of(volume)).toList();
        state.setWorking(true)
                .setDraining(volume.isDraining())
                .setReplicas(replicas.size())
                .setBytes(bytes(replicas.stream()))
                .setMovableReplicas((int) replicas.stream().filter(DiskAdmin::isMovable).count())
                .addAllStuckReplicas(ids(replicas.stream().filter(replica -> !isMovable(replica))))
                .setObstacle(work.drainObstacle());
        try {
            volume.requireInPlace();
        } catch (IOException e) {
            state.setFailing(IoReason.of(e));
        }
    }

    synchronized DiskState add(DiskRequest request) {
        DiskPlace place = find(request);
        boolean needsRestart = place.working().isEmpty() && changes.checkAddition(place);
        if (!request.getDryRun()) {
            if (needsRestart) {
                changes.addAtNextStart(place);
            } else if (place.working().isPresent()) {
                place.working().get().setDraining(false);
            } else {
                work.added(changes.add(place));
            }
            work.report();
        }
        return describe(request).toBuilder().setNeedsRestart(needsRestart).build();
    }

    /** For a lost disk, only checks that the datanode can do without the directory. */
    synchronized DiskState drain(DiskRequest request) {
        DiskPlace place = find(request);
        if (place.working().filter(Volume::isDraining).isEmpty()) {
            List<Volume> working = place.working().stream().toList();
            changes.checkRetirement(place, bytes(on(containers.all().stream(), working)));
            if (!request.getDryRun() && !working.isEmpty()) {
                working.get(0).setDraining(true);
                work.drain();
                work.report();
            }
        }
        return describe(request);
    }

    /** Gives up the lost disks of a directory. */
    synchronized DiskState release(DiskRequest request) {
        DiskPlace place = find(request);
        if (!place.problems().isEmpty()) {
            if (place.working().isEmpty()) {
                changes.checkRetirement(place, 0);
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

    /** Takes a drained disk out of use. While it has replicas, nothing happens. */
    synchronized DiskState finishDrain(DiskRequest request) {
        DiskPlace place = find(request);
        Volume volume = place.working().filter(Volume::isDraining).orElse(null);
        if (volume != null && place.problems().isEmpty() && isDrained(volume, request.getAcceptLoss())) {
            changes.checkRetirement(place, 0);
            volume.fail("It is retired");
            containers.changed(volume);
            try {
                changes.release(find(request));
                containers.closeFiles(volume);
                volume.store().close();
            } finally {
                work.report();
            }
        }
        return describe(request);
    }

    private boolean isDrained(Volume volume, boolean acceptsLoss) {
        // The order matters: a copy that ends becomes a replica before it stops being a copy.
        return !containers.isReceiving(volume)
                && on(containers.all().stream(), List.of(volume))
                        .allMatch(replica -> acceptsLoss && !isMovable(replica))
                && (acceptsLoss
                        || on(containers.duplicates().stream(), List.of(volume))
                                .findAny()
                                .isEmpty());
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
        return replicas.map(Container::id).sorted().limit(MOST_NAMED).toList();
    }

    private static long bytes(Stream<Container> replicas) {
        return replicas.mapToLong(replica -> replica.stats().getUsedBytes()).sum();
    }
}
