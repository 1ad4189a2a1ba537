package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.common.time.Clock;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.kv.rocks.Store;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.server.DaemonThreads;
import io.ozone.server.DurableFiles;
import io.ozone.server.VersionFile;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One disk.
 *
 * <pre>
 * &lt;dir&gt;/hdds/VERSION
 * &lt;dir&gt;/hdds/&lt;cluster id&gt;/current/containerDir&lt;n&gt;/&lt;container id&gt;/
 * &lt;dir&gt;/hdds/&lt;cluster id&gt;/tmp/deleted-containers/
 * &lt;dir&gt;/hdds/&lt;cluster id&gt;/tmp/incoming-containers/
 * &lt;dir&gt;/hdds/&lt;cluster id&gt;/DS-&lt;uuid&gt;/container.db
 * </pre>
 */
public final class Volume implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Volume.class);

    /** A new volume has no data that keeps an earlier release out. */
    private static final int FIRST_LAYOUT = 1;

    private static final int THREADS = 2;
    private static final long FULL_BYTES = 1 << 20;
    private static final String STORAGE_ID = "storageID";
    private static final String STORE = "container.db";
    private static final long SPACE_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLIENT_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path root;
    private final Path home;
    private final String storageId;
    private final SpaceGuard guard;
    private final Clock clock;
    private final FileStore disk;
    private final String fileSystemId;
    private final Store store;
    private volatile int recordedVersion;
    private volatile Space space;
    /** Bytes of incoming copies that are not written yet. */
    private final AtomicLong expected = new AtomicLong();

    private volatile long clientNanos;
    /** Why the disk has failed; null = it works. */
    private volatile String failure;

    /** What an operator has to look at although the disk works; empty = nothing. */
    private volatile String remark = "";

    private volatile List<Long> unusedReplicas = List.of();

    private volatile boolean slow;
    private volatile boolean draining;
    private final AtomicBoolean loggedAsFull = new AtomicBoolean();
    private final ThreadPoolExecutor threads = DaemonThreads.pool("chunk-writer", THREADS);

    private record Space(long capacity, long usable, long takenNanos, boolean answered) {}

    private Volume(Path root, Path home, String storageId, SpaceGuard guard, Clock clock, FileStore disk, Store store) {
        this.root = root;
        this.home = home;
        this.storageId = storageId;
        this.guard = guard;
        this.clock = clock;
        this.disk = disk;
        this.fileSystemId = FileSystemIds.of(home);
        this.store = store;
    }

    static Path versionFile(Path root) {
        return root.resolve("hdds").resolve(VersionFile.NAME);
    }

    /**
     * Why the directory can't be used as it is, although it has held replicas; empty = it is intact or new. A new store
     * or storage id would make each of these replicas look like one without blocks.
     *
     * @throws OzoneException as {@link #open}
     */
    static Optional<String> findLoss(Path root, String clusterId, String nodeUuid) throws IOException {
        Optional<VersionFile> found = VersionFile.find(versionFile(root), VersionFile.NodeType.DATANODE);
        found.ifPresent(version -> check(root, version, clusterId, nodeUuid));
        Path home = root.resolve("hdds").resolve(clusterId);
        Optional<Path> store = found.map(
                version -> home.resolve(version.more().get(STORAGE_ID)).resolve(STORE));
        if (store.filter(Volume::isStore).isPresent() || Files.notExists(home.resolve("current"))) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(home.resolve("current"))) {
            return files.filter(file -> file.toString().endsWith(".data"))
                    .findAny()
                    .map(any -> "The volume %s has containers, but has lost %s; nothing on it is changed"
                            .formatted(root, store.orElse(versionFile(root))));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Empty when the directory is not formatted. */
    static Optional<String> findStorageId(Path root) {
        return VersionFile.find(versionFile(root), VersionFile.NodeType.DATANODE)
                .map(version -> version.more().get(STORAGE_ID));
    }

    /** RocksDB creates an empty store where the file CURRENT is absent. */
    private static boolean isStore(Path directory) {
        return !Files.notExists(directory.resolve("CURRENT"));
    }

    /**
     * Opens a volume; formats an empty directory.
     *
     * @throws OzoneException WRONG_CLUSTER when the volume belongs to another cluster,
     *     CONFIGURATION when it belongs to another datanode
     */
    static Volume open(
            Path root, String clusterId, String nodeUuid, SpaceGuard guard, StoreOptions options, Clock clock) {
        Path file = versionFile(root);
        Optional<VersionFile> found = VersionFile.find(file, VersionFile.NodeType.DATANODE);
        found.ifPresent(version -> check(root, version, clusterId, nodeUuid));
        String storageId =
                found.map(version -> version.more().get(STORAGE_ID)).orElseGet(() -> "DS-" + UUID.randomUUID());
        Path home = root.resolve("hdds").resolve(clusterId);
        try {
            DurableFiles.createDirectories(home.resolve("current"));
            PrivateDirectories.tighten(home.getParent());
            PrivateDirectories.tightenUnlessShared(root);
            DurableFiles.createDirectories(home.resolve("tmp").resolve("deleted-containers"));
            DurableFiles.createDirectories(home.resolve("tmp").resolve("incoming-containers"));
            DurableFiles.createDirectories(home.resolve(storageId));
            if (found.isEmpty()) {
                new VersionFile(
                                clock.millis(),
                                clusterId,
                                VersionFile.NodeType.DATANODE,
                                nodeUuid,
                                FIRST_LAYOUT,
                                Map.of(STORAGE_ID, storageId))
                        .write(file);
            }
            Store store = Store.open(home.resolve(storageId).resolve(STORE), VolumeTables.SCHEMA, options);
            Volume volume = new Volume(root, home, storageId, guard, clock, Files.getFileStore(home), store);
            volume.recordedVersion = found.map(VersionFile::clusterVersion).orElse(0);
            return volume;
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The volume %s can't be prepared: %s", root, IoReason.of(e));
        }
    }

    private static void check(Path root, VersionFile version, String clusterId, String nodeUuid) {
        if (!version.clusterId().equals(clusterId)) {
            throw ErrorCode.WRONG_CLUSTER.failure(
                    "The volume %s belongs to cluster %s, not to %s: remove it from hdds.datanode.dir or use the right"
                            + " cluster",
                    root, version.clusterId(), clusterId);
        }
        if (!version.nodeUuid().equals(nodeUuid)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The volume %s belongs to datanode %s, but this is %s: give each datanode its own directories",
                    root, version.nodeUuid(), nodeUuid);
        }
        version.requireUsable(versionFile(root));
    }

    /** The cluster version that its files had at the start. */
    int recordedVersion() {
        return recordedVersion;
    }

    /** Keeps earlier releases from opening this volume. */
    void raiseVersion(int clusterVersion) {
        VersionFile.update(
                versionFile(), VersionFile.NodeType.DATANODE, version -> version.withClusterVersion(clusterVersion));
    }

    public Store store() {
        return store;
    }

    /** Write large chunks. A disk that hangs keeps only its own threads waiting. */
    public Executor threads() {
        return threads;
    }

    /** The directory as the settings name it. */
    public Path root() {
        return root;
    }

    String fileSystemId() {
        return fileSystemId;
    }

    /**
     * Checks that the directory still is this volume with its store.
     *
     * @throws IOException when the disk was emptied or unmounted, or another disk has taken its place
     */
    public void requireInPlace() throws IOException {
        Files.size(versionFile());
        Files.size(home.resolve(storageId).resolve(STORE).resolve("CURRENT"));
    }

    /** @param text what the volume's report tells an operator about them while the disk works; empty = nothing */
    public void setUnusedReplicas(List<Long> containerIds, String text) {
        unusedReplicas = List.copyOf(containerIds);
        remark = text;
    }

    public String storageId() {
        return storageId;
    }

    /**
     * Reads a file that each volume has. If that fails, other files that can't be read need not be damaged.
     *
     * @throws OzoneException IO_ERROR
     */
    public void requireReadable() {
        try {
            Files.readAllBytes(home.resolveSibling(VersionFile.NAME));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The volume %s can't be read: %s", home, IoReason.of(e));
        }
    }

    /**
     * Takes the volume out of use until the datanode starts again. Its replicas count as unhealthy: they are read only
     * when there are no others, and Storage Container Manager replaces them.
     */
    public void fail(String reason) {
        failure = reason;
    }

    /**
     * Runs an access to the store without which the volume is of no use. If the access fails twice, and not for lack of
     * space or file handles, the volume has failed.
     *
     * @throws OzoneException the error of the access
     */
    public <T> T requireStore(Supplier<T> access) {
        for (boolean again = false; ; again = true) {
            try {
                return access.get();
            } catch (OzoneException e) {
                if (!isOfDisk(e)) {
                    throw e;
                }
                if (again) {
                    LOG.error("The volume {} has failed and is not used until the next start", this, e);
                    fail(e.getMessage());
                    throw e;
                }
            }
        }
    }

    private static boolean isOfDisk(OzoneException failure) {
        return (failure.code() == ErrorCode.CORRUPT || failure.code() == ErrorCode.IO_ERROR) && FileHandles.areFree();
    }

    public boolean isFailed() {
        return failure != null;
    }

    /** A disk that was pulled can't tell its space, some time before its checks have failed. */
    boolean isAway() {
        return isFailed() || !space().answered;
    }

    /** Marks the volume as much slower than the datanode's others. */
    public void setSlow(boolean isSlow) {
        slow = isSlow;
    }

    public boolean isSlow() {
        return slow;
    }

    /** A draining volume gets no new replicas, and its own move to other volumes. A restart ends that. */
    public void setDraining(boolean isDraining) {
        draining = isDraining;
    }

    public boolean isDraining() {
        return draining;
    }

    public Path versionFile() {
        return home.resolveSibling(VersionFile.NAME);
    }

    /** The file that checks of the disk write and read. It stays, so that a check needs no free space. */
    public Path checkFile() {
        return home.resolve("tmp").resolve("disk-check");
    }

    /** Parent of the container directories. */
    public Path current() {
        return home.resolve("current");
    }

    /** Directory to which deleted containers are moved before their files are removed. */
    public Path deletedContainers() {
        return home.resolve("tmp").resolve("deleted-containers");
    }

    /** Directory in which copies from other datanodes are received. */
    public Path incomingContainers() {
        return home.resolve("tmp").resolve("incoming-containers");
    }

    /** Free space, without what incoming copies will take. */
    public long free() {
        return Math.max(0, space().usable - guard.reservedBytes() - expected.get());
    }

    /** Whether a write may fail for want of space. A disk that can't tell its space is not full, but broken. */
    public boolean isFull() {
        try {
            return disk.getUsableSpace() < FULL_BYTES;
        } catch (IOException e) {
            LOG.debug("The free space of {} can't be read", home, e);
            return false;
        }
    }

    /** Share of the capacity that is not free. */
    public double usedShare() {
        return 1 - (double) free() / capacity();
    }

    /** Bytes, at least 1. */
    public long capacity() {
        return Math.max(1, space().capacity - guard.reservedBytes());
    }

    /** A whole replica has come or gone, which the next report is to show. */
    public void spaceChanged() {
        space = null;
    }

    /** Reserves space for a copy, or with a negative number releases it. */
    public void expect(long bytes) {
        expected.addAndGet(bytes);
    }

    public boolean receivesCopy() {
        return expected.get() > 0;
    }

    /** Notes that a client's data is read from this disk or written to it. */
    public void noticeClient() {
        clientNanos = clock.nanos();
    }

    /** Whether clients have used this disk in the last second. */
    public boolean servesClients() {
        return clock.nanos() - clientNanos < CLIENT_AGE_NANOS;
    }

    /** Below the soft limit: the volume takes no new containers, and its open ones are to be closed. */
    public boolean nearlyFull() {
        return !hasRoom(0);
    }

    /** Whether a new container of this size leaves more free than the soft limit. */
    public boolean hasRoom(long bytes) {
        Space now = space();
        return free() - bytes >= guard.softLimit(now.capacity);
    }

    /**
     * @throws OzoneException DISK_OUT_OF_SPACE when so many more bytes would exceed the hard
     *     limit
     */
    public void requireSpace(long bytes) {
        Space now = space();
        long limit = guard.hardLimit(now.capacity);
        if (free() - bytes < limit) {
            throw ErrorCode.DISK_OUT_OF_SPACE.failure(
                    "The volume %s has %d bytes free, and %d must stay free; add space or lower %s",
                    home, free(), limit, "hdds.datanode.volume.min.free.space");
        }
    }

    public VolumeReport report() {
        Space now = space();
        VolumeReport.Builder report = VolumeReport.newBuilder()
                .setStorageId(storageId)
                .setPath(home.toString())
                .setFileSystemId(fileSystemId)
                .setCapacity(Math.max(0, now.capacity - guard.reservedBytes()))
                .setUsed(now.capacity - now.usable)
                .setRemaining(free())
                .setReserve(guard.softLimit(now.capacity));
        String failed = failure;
        if (failed != null) {
            return report.setFailed(true).setReason(failed).setRemaining(0).build();
        }
        if (draining) {
            return report.addAllUnusedReplicas(unusedReplicas)
                    .setRemaining(0)
                    .setReason("It is being emptied; 'ozone admin disk retire " + root + "' finishes that")
                    .build();
        }
        if (!now.answered) {
            return report.addAllUnusedReplicas(unusedReplicas)
                    .setReadOnly(true)
                    .setReason("It does not answer, and counts as failed if that lasts")
                    .build();
        }
        boolean full = free() < guard.hardLimit(now.capacity);
        return report.setSlow(slow)
                .addAllUnusedReplicas(unusedReplicas)
                .setReadOnly(full)
                .setReason(
                        full
                                ? "It has " + free() + " bytes free; new data is taken again when there is more space"
                                : slow ? "It is much slower than the datanode's other disks" : remark)
                .build();
    }

    /** The file system's numbers, at most a second old, because asking it for each chunk is too slow. */
    private Space space() {
        Space known = space;
        long now = clock.nanos();
        if (known == null || now - known.takenNanos > SPACE_AGE_NANOS) {
            try {
                known = new Space(disk.getTotalSpace(), disk.getUsableSpace(), now, true);
                logChange(known);
            } catch (IOException e) {
                // A disk that went away has no space. The heartbeat, which reports the others too, must not fail.
                LOG.debug("The free space of {} can't be read", home, e);
                known = new Space(known == null ? 0 : known.capacity, 0, now, false);
            }
            space = known;
        }
        return known;
    }

    /** The limits stop writes before any of them fails, so no error would tell the operator why they have stopped. */
    private void logChange(Space now) {
        long free = Math.max(0, now.usable - guard.reservedBytes());
        long limit = guard.softLimit(now.capacity);
        boolean full = free < limit;
        if (loggedAsFull.getAndSet(full) == full) {
            return;
        }
        if (full) {
            LOG.warn(
                    "The volume {} is full and takes no new data: {} bytes are free, and {} must stay free; add space or"
                            + " lower {}",
                    home,
                    free,
                    limit,
                    DatanodeSettings.MIN_FREE_SPACE.name());
        } else {
            LOG.info("The volume {} takes data again: {} bytes are free", home, free);
        }
    }

    /** Writes of a failed disk's store are given up: the pipelines' other members have the data. */
    @Override
    public void close() {
        threads.shutdown();
        if (isFailed()) {
            store.abandon();
        } else {
            store.close();
        }
    }

    /** Closes the store as if the process was killed: nothing more is written. */
    public void abandon() {
        threads.shutdownNow();
        store.abandon();
    }

    @Override
    public String toString() {
        return home.toString();
    }
}
