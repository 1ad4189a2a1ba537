package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.file.DataFile;
import io.ozone.datanode.file.FileSync;
import io.ozone.datanode.volume.UnusedReplicas;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.server.DurableFiles;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All container replicas on this datanode. A restart finds them by their directories. A replica is created with its
 * first chunk.
 */
public final class Containers {
    private static final Logger LOG = LoggerFactory.getLogger(Containers.class);

    private final Volumes volumes;
    private final Clock clock;
    private final ReplicaFiles files;
    private final ReplicaRemoval removal;
    private final RowCounts rowCounts;
    private final Map<Long, Container> containers = new ConcurrentHashMap<>();
    private final Duplicates duplicates = new Duplicates();
    /** Containers that are being copied to this datanode, with the volumes that receive them. */
    private final Map<Long, Volume> incoming = new ConcurrentHashMap<>();
    /** Replicas on failed disks that are no longer reported. Their files may still be open. */
    private final Set<Container> unlisted = ConcurrentHashMap.newKeySet();

    private volatile LongConsumer listener = id -> {};
    private volatile boolean loaded;

    /**
     * It has no containers before {@link #load(Predicate)}.
     *
     * @param force syncs the data files
     */
    public Containers(Volumes volumes, Clock clock, FileSync.Force force) {
        this.volumes = volumes;
        this.clock = clock;
        this.files = new ReplicaFiles(clock, force);
        this.rowCounts = new RowCounts(clock, this::updateChecksum);
        this.removal = new ReplicaRemoval(clock, this::changed);
    }

    /** Loads the containers of all volumes. Damaged ones are kept and reported as unhealthy. */
    public static Containers load(Volumes volumes, Clock clock) {
        Containers containers = of(volumes, clock);
        containers.load(pipelineId -> false);
        return containers;
    }

    /** Before {@link #load}: it has no containers yet. */
    public static Containers of(Volumes volumes, Clock clock) {
        return new Containers(volumes, clock, FileSync.Force.DISK);
    }

    /**
     * Loads the containers of all volumes side by side. They can be read as soon as they are found.
     *
     * @param lacksLog is asked for the pipeline of each open replica; without its log, the replica is offline
     * @throws OzoneException IO_ERROR when no volume can be read
     */
    public void load(Predicate<String> lacksLog) {
        new ReplicaLoading(files, volumes, lacksLog, this::found).run();
        loaded = true;
        LOG.info(
                "{} containers on {} volumes",
                containers.size(),
                volumes.working().size());
    }

    /** Takes a replica that was found on a disk. */
    private synchronized void found(Container replica) {
        Container other = containers.get(replica.id());
        if (other == null) {
            containers.put(replica.id(), replica);
            return;
        }
        boolean better = Duplicates.isBetter(replica, other)
                || !Duplicates.isBetter(other, replica) && replica.directory().compareTo(other.directory()) < 0;
        containers.put(replica.id(), better ? replica : other);
        duplicates.add(better ? other : replica);
    }

    /** Replicas that are kept and not used, because another disk has a replica of the same container. */
    public List<Container> duplicates() {
        return duplicates.all();
    }

    /** Records the duplicates of each volume, now and at each change. Call it when all are loaded. */
    public void recordDuplicates(UnusedReplicas records) {
        duplicates.recordWith(records::record, volumes.opened());
    }

    /**
     * Deletes a duplicate if it has no block of its own.
     *
     * @param used the caller has just read all its data and found it intact
     */
    public void deleteDuplicate(Container duplicate, Container used) {
        synchronized (used) {
            if (used.isGone() || !Duplicates.isRedundant(duplicate, used)) {
                return;
            }
            // The deletions that the proof relies on must outlast a power failure.
            used.volume().store().flush();
            Optional<Path> leftover = removal.withdraw(duplicate);
            try {
                removal.erase(duplicate, leftover);
            } finally {
                duplicates.remove(duplicate);
            }
        }
    }

    /** Sets the listener for ids of containers whose reported state has changed. */
    public void onChange(LongConsumer changed) {
        listener = changed;
    }

    public void changed(long id) {
        listener.accept(id);
    }

    /** All replicas on a volume have changed. */
    public void changed(Volume volume) {
        containers.values().stream()
                .filter(container -> container.volume() == volume)
                .forEach(container -> changed(container.id()));
    }

    public Optional<Container> find(long id) {
        return Optional.ofNullable(containers.get(id));
    }

    /** @throws OzoneException CONTAINER_NOT_FOUND, or NOT_READY while containers are being loaded */
    public Container get(long id) {
        return find(id).orElseThrow(() -> loaded
                ? ErrorCode.CONTAINER_NOT_FOUND.failure("There is no replica of container %d on this datanode", id)
                : ErrorCode.NOT_READY.failure("This datanode has not found container %d yet; it is starting", id));
    }

    /**
     * As {@link #get(long)}, for a caller that expects a replica index. This datanode may have got another one since.
     *
     * @param replicaIndex 0 = the caller expects a whole copy
     */
    public Container get(long id, int replicaIndex) {
        Container container = get(id);
        if (container.replicaIndex() != replicaIndex) {
            throw ErrorCode.CONTAINER_NOT_FOUND.failure(
                    "This datanode has index %d of container %d, not index %d%s",
                    container.replicaIndex(),
                    id,
                    replicaIndex,
                    replicaIndex == 0 ? ": it is erasure-coded, which takes a newer client" : "");
        }
        return container;
    }

    public Collection<Container> all() {
        return containers.values();
    }

    public List<Container> ofPipeline(String pipelineId) {
        return containers.values().stream()
                .filter(container -> container.pipelineId().equals(pipelineId))
                .toList();
    }

    /** Whether a replica that the pipeline writes is missing, or is open on a failed disk. */
    public boolean lacksReplica(String pipelineId) {
        return ofPipeline(pipelineId).stream().anyMatch(Container::mayReopen);
    }

    public List<ContainerReport> reports() {
        return containers.values().stream().map(Container::report).toList();
    }

    /**
     * Returns the container; creates it on a volume with free space when this is its first chunk.
     *
     * @throws OzoneException CONTAINER_NOT_OPEN while a copy of it is being received
     */
    public Container getOrCreate(long id, String pipelineId, int replicaIndex) {
        Container known = containers.get(id);
        return known != null ? known : create(id, pipelineId, replicaIndex);
    }

    /** Whether this datanode has, or is receiving, a replica that the pipeline does not write. */
    public boolean isCopy(long id, String pipelineId) {
        Container known = containers.get(id);
        return known == null ? incoming.containsKey(id) : !known.isWrittenBy(pipelineId);
    }

    /**
     * Prepares to receive a copy. The caller closes it in any case.
     *
     * @param bytes expected size
     * @throws OzoneException INVALID_STATE when there is a replica already, DISK_OUT_OF_SPACE
     */
    public IncomingReplica receive(long id, long bytes) {
        Volume volume = volumes.choose(
                bytes,
                one -> !duplicates.isOn(one, id),
                volumes.working().stream().filter(Volume::receivesCopy).collect(Collectors.toSet()));
        synchronized (this) {
            if (containers.containsKey(id) || incoming.putIfAbsent(id, volume) != null) {
                throw ErrorCode.INVALID_STATE.failure("Container %d is on this datanode already", id);
            }
        }
        return prepare(volume, id, bytes);
    }

    /** As {@link #receive}, for a copy of one of this datanode's replicas on another volume. */
    IncomingReplica receiveOwn(Container replica, Volume volume) {
        if (volume == replica.volume() || incoming.putIfAbsent(replica.id(), volume) != null) {
            throw ErrorCode.INVALID_STATE.failure("Container %d can't be moved to %s now", replica.id(), volume);
        }
        return prepare(volume, replica.id(), replica.stats().getUsedBytes());
    }

    private IncomingReplica prepare(Volume volume, long id, long bytes) {
        try {
            // The volume may have been chosen before its draining began, and is retired once it looks empty.
            if (volume.isDraining()) {
                throw ErrorCode.INVALID_STATE.failure("%s is being retired, and takes no container", volume);
            }
            requireNoDuplicate(volume, id);
            removal.requireErased(volume, id);
            return new IncomingReplica(files, volume, id, bytes, received -> received(id, received));
        } catch (RuntimeException e) {
            incoming.remove(id);
            throw e;
        }
    }

    /** The lock also waits for a replica that is being created. */
    public synchronized boolean isReceiving(Volume volume) {
        return incoming.containsValue(volume);
    }

    /** A volume has one set of rows for each container, and a new replica would replace those of the duplicate. */
    private void requireNoDuplicate(Volume volume, long id) {
        if (duplicates.isOn(volume, id)) {
            throw ErrorCode.INVALID_STATE.failure(
                    "%s keeps another replica of container %d; 'ozone admin datanode list' says what to do",
                    volume, id);
        }
    }

    /** Ends the reception of a copy, which now is a replica unless {@code received} is null. */
    void received(long id, Container received) {
        synchronized (this) {
            if (received != null) {
                containers.put(id, received);
            }
            incoming.remove(id);
        }
        if (received != null) {
            changed(id);
        }
    }

    private synchronized Container create(long id, String pipelineId, int replicaIndex) {
        Container known = containers.get(id);
        if (known != null) {
            return known;
        }
        if (incoming.containsKey(id)) {
            throw ErrorCode.CONTAINER_NOT_OPEN.failure("Container %d is closed and being copied to this datanode", id);
        }
        Volume volume = volumes.choose(
                0,
                one -> !duplicates.isOn(one, id),
                all().stream().filter(Container::isOpen).map(Container::volume).collect(Collectors.toSet()));
        requireNoDuplicate(volume, id);
        Path directory = ReplicaFiles.directory(volume, id);
        Descriptor descriptor = new Descriptor(
                id, ContainerState.CONTAINER_OPEN, pipelineId, clock.millis(), 0, Provenance.UNKNOWN, replicaIndex);
        try {
            DurableFiles.createDirectories(directory);
            Path data = DataFile.pathIn(directory, id);
            if (!Files.exists(data)) {
                Files.createFile(data);
            }
            // New containers have adjacent rows, so the next one would meet the same error.
            Container created = volume.requireStore(() -> {
                ReplicaFiles.ensureStatistics(volume, id);
                return files.open(descriptor, volume, directory);
            });
            // The descriptor comes last: a directory without one is an unfinished container.
            descriptor.write(Descriptor.pathIn(directory, id));
            LOG.info("Container {} of pipeline {} is created in {}", id, pipelineId, directory);
            containers.put(id, created);
            return created;
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR, "Container " + id + " can't be created in " + directory + ": " + e, e);
        } catch (OzoneException e) {
            if (!volume.isFailed() || volumes.working().isEmpty()) {
                throw e;
            }
            return create(id, pipelineId, replicaIndex);
        }
    }

    /** Marks a replica that has lost rows as damaged. Call it before its rows are taken for all its blocks. */
    public void countRows(Container replica) {
        rowCounts.check(replica);
    }

    /** Calls {@link RowCounts#recount}, and reports a change. A call that fails may have found damage too. */
    public void updateChecksum(Container replica) {
        boolean changed = true;
        try {
            changed = RowCounts.recount(replica);
        } finally {
            if (changed) {
                changed(replica.id());
            }
        }
    }

    /** See {@link RowCounts#expect}. */
    public void expectBlock(Container replica, long localId) {
        rowCounts.expect(replica, localId);
    }

    /**
     * Registers a replica as unhealthy whose directory is missing although its pipeline wrote it. Otherwise the next
     * chunk would create the container again, with only a part of its data.
     */
    public void registerMissing(long id, String pipelineId) {
        Volume volume = volumes.any();
        Path directory = ReplicaFiles.directory(volume, id);
        LOG.error(
                "Container {} of pipeline {} is missing on this datanode; it is reported as unhealthy", id, pipelineId);
        containers.putIfAbsent(id, files.openWithoutDescriptor(id, pipelineId, volume, directory));
    }

    /** Deletes a replica with its rows. Does nothing when it is gone, even if another has taken its place. */
    public void delete(Container replica) {
        delete(replica, false);
    }

    /** Deletes a replica that has no block. Its own block table decides, because reports may be old. */
    public void deleteEmpty(Container replica) {
        delete(replica, true);
    }

    private void delete(Container container, boolean onlyIfEmpty) {
        long id = container.id();
        Optional<Path> leftover;
        synchronized (container) {
            if (container.isGone()) {
                // It has just been moved. SCM asks again.
                return;
            }
            if (onlyIfEmpty && (container.isOpen() || container.hasBlocks())) {
                LOG.warn("Container {} is not deleted, because it is not empty", id);
                changed(id);
                return;
            }
            try {
                leftover = removal.withdraw(container);
            } catch (OzoneException e) {
                if (container.isUnhealthy() && removal.keepsFailing(container.volume())) {
                    // A new copy may wait for this datanode.
                    keepUnused(container, e);
                }
                throw e;
            }
            if (container.state() == ReplicaState.AWAITING_LOG) {
                // It stays on its disk, where no copy may take its place.
                duplicates.add(container);
            } else if (container.state().isOffline()) {
                unlisted.add(container);
            }
            containers.remove(id, container);
        }
        removal.erase(container, leftover);
    }

    /** Deletes the replica that a move between disks has left over. If it can't be deleted, it becomes a duplicate. */
    void eraseAfterMove(Container replica) {
        Optional<Path> leftover;
        try {
            leftover = removal.withdraw(replica);
        } catch (OzoneException e) {
            keepUnused(replica, e);
            throw e;
        }
        removal.erase(replica, leftover);
    }

    void keepUnused(Container replica, RuntimeException reason) {
        duplicates.add(files.open(replica.descriptor(), replica.state(), replica.volume(), replica.directory()));
        containers.remove(replica.id(), replica);
        replica.markGone();
        changed(replica.id());
        try {
            replica.data().close();
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    /** Removes what deletions and unfinished copies of an earlier process have left. */
    public void purge() {
        volumes.working().forEach(ReplicaRemoval::purge);
    }

    /** Closes all data files; later uses fail. */
    public void close() {
        containers.values().forEach(Containers::closeFile);
    }

    /** Closes the data files on a volume that is out of use, so that its disk can be unmounted. */
    public void closeFiles(Volume volume) {
        Stream.of(containers.values(), duplicates.all(), unlisted)
                .flatMap(Collection::stream)
                .filter(replica -> replica.volume() == volume)
                .forEach(Containers::closeFile);
        unlisted.removeIf(replica -> replica.volume() == volume);
    }

    private static void closeFile(Container container) {
        try {
            container.data().close();
        } catch (IOException e) {
            LOG.warn("Closing {} failed", container.data(), e);
        }
    }
}
