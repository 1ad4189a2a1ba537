package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.RowKey;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.VolumeTables;
import io.ozone.kv.rocks.Batch;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes replicas from their disks. One rename comes first, so that a crash leaves a whole replica or none. */
final class ReplicaRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRemoval.class);
    private static final Duration LASTING_FAILURE = Duration.ofMinutes(10);
    private static final Duration LONGEST_GAP = Duration.ofHours(1);

    private final Clock clock;
    private final LongConsumer changed;
    private final Map<Volume, Failures> failures = new ConcurrentHashMap<>();
    /** Replicas between {@link #withdraw} and the end of {@link #erase}. */
    private final Set<Container> withdrawn = ConcurrentHashMap.newKeySet();

    /** A series of failed renames on one disk. */
    private record Failures(long firstNanos, long lastNanos) {
        Failures then(Failures next) {
            return next.firstNanos - lastNanos > LONGEST_GAP.toNanos()
                    ? next
                    : new Failures(firstNanos, next.lastNanos);
        }
    }

    /** @param changed gets the id of each erased replica */
    ReplicaRemoval(Clock clock, LongConsumer changed) {
        this.clock = clock;
        this.changed = changed;
    }

    /**
     * Moves a replica to where no start finds it. After an error the replica is unchanged, and must stay in the
     * reports: otherwise SCM forgets the deletions that it lacks, and the next start brings these blocks back.
     *
     * @return where its files are now; empty if it is offline, so that they stay
     */
    Optional<Path> withdraw(Container replica) {
        synchronized (replica) {
            Optional<Path> leftover = replica.state().isOffline()
                    ? Optional.empty()
                    : Optional.of(replica.volume().deletedContainers().resolve(replica.id() + "-" + clock.nanos()));
            try {
                if (leftover.isPresent() && !Files.notExists(replica.directory())) {
                    Files.move(replica.directory(), leftover.get(), StandardCopyOption.ATOMIC_MOVE);
                }
            } catch (IOException e) {
                long now = clock.nanos();
                failures.merge(replica.volume(), new Failures(now, now), Failures::then);
                throw notDeleted(replica, e);
            }
            replica.markGone();
            withdrawn.add(replica);
            return leftover;
        }
    }

    /** Rows are erased by the container's id, which would also take those of a new copy on the same volume. */
    void requireErased(Volume volume, long id) {
        if (withdrawn.stream().anyMatch(replica -> replica.id() == id && replica.volume() == volume)) {
            throw ErrorCode.INVALID_STATE.failure("Container %d is still being deleted from %s; try again", id, volume);
        }
    }

    /** After a failure to withdraw a replica: whether that has happened for so long that it will probably last. */
    boolean keepsFailing(Volume volume) {
        Failures series = failures.get(volume);
        return series != null && series.lastNanos - series.firstNanos >= LASTING_FAILURE.toNanos();
    }

    /** Deletes the files and rows of a withdrawn replica. */
    void erase(Container replica, Optional<Path> leftover) {
        long id = replica.id();
        Volume volume = replica.volume();
        try {
            if (leftover.isEmpty()) {
                LOG.info("Container {} is no longer reported; its files stay on {}", id, volume);
                return;
            }
            replica.data().close();
            if (Files.notExists(leftover.get())) {
                dropRows(volume, id);
            } else {
                DurableFiles.syncDirectory(replica.directory().getParent());
                dropRows(volume, id);
                deleteFiles(leftover.get());
            }
            volume.spaceChanged();
            LOG.info("Container {} is deleted from {}", id, volume);
        } catch (IOException e) {
            throw notDeleted(replica, e);
        } finally {
            withdrawn.remove(replica);
            changed.accept(id);
        }
    }

    private static OzoneException notDeleted(Container replica, IOException cause) {
        return new OzoneException(
                ErrorCode.IO_ERROR, "Container " + replica.id() + " can't be deleted: " + cause, cause);
    }

    static void dropRows(Volume volume, long id) {
        Batch batch = volume.store().batch();
        batch.deletePrefix(VolumeTables.BLOCKS, RowKey.of(id));
        batch.deletePrefix(VolumeTables.DELETED, RowKey.of(id));
        batch.deletePrefix(VolumeTables.OPEN_CHUNKS, RowKey.of(id));
        batch.deletePrefix(VolumeTables.RECLAIM, RowKey.of(id));
        batch.deletePrefix(VolumeTables.FRAGMENTS, RowKey.of(id));
        batch.deletePrefix(VolumeTables.FENCES, RowKey.of(id));
        batch.deletePrefix(VolumeTables.RUNS, RowKey.of(id));
        batch.delete(VolumeTables.STATS, id);
        batch.delete(VolumeTables.APPLIED, VolumeTables.lastChunkOf(id));
        volume.store().write(batch);
        volume.store().flush();
    }

    static void purge(Volume volume) {
        purge(volume, volume.deletedContainers());
        purge(volume, volume.incomingContainers());
    }

    private static void purge(Volume volume, Path leftovers) {
        try (Stream<Path> directories = Files.list(leftovers)) {
            for (Path directory : directories.toList()) {
                long id = Long.parseLong(directory.getFileName().toString().split("-", 2)[0]);
                // There may be another replica of it by now, with rows of its own.
                if (Files.notExists(ReplicaFiles.directory(volume, id))) {
                    dropRows(volume, id);
                }
                deleteFiles(directory);
            }
        } catch (IOException | NumberFormatException | OzoneException e) {
            LOG.warn("The containers in {} can't be removed", leftovers, e);
        }
    }

    static void deleteFiles(Path deleted) throws IOException {
        try (Stream<Path> files = Files.walk(deleted)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
