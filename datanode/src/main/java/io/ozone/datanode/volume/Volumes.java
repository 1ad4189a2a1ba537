package io.ozone.datanode.volume;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.server.VersionFile;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All volumes of the datanode. It works with those that it can open, and reports the others as failed. */
public final class Volumes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);

    private final List<Volume> opened;
    private volatile List<VolumeReport> unusable;
    private final List<VolumeReport> otherLosses = new CopyOnWriteArrayList<>();
    private final RandomGenerator random;
    private final Source source;
    private volatile int version = ClusterVersion.FIRST;
    private volatile boolean closed;

    /** What it takes to open a volume of this datanode. */
    record Source(KnownDisks known, String clusterId, String nodeUuid, Function<Path, Volume> open) {}

    private Volumes(VolumeOpening.Result opening, Source source, RandomGenerator random) {
        this.opened = new CopyOnWriteArrayList<>(opening.opened());
        this.unusable = opening.failed();
        this.source = source;
        this.random = random;
    }

    /** Id of the cluster that the directories belong to; empty when all of them are new or can't be read. */
    public static Optional<String> clusterId(List<Path> roots) {
        return roots.stream().flatMap(root -> findClusterId(root).stream()).findFirst();
    }

    private static Optional<String> findClusterId(Path root) {
        try {
            return VersionFile.find(Volume.versionFile(root), VersionFile.NodeType.DATANODE)
                    .map(VersionFile::clusterId);
        } catch (OzoneException e) {
            if (!VolumeOpening.isOfDisk(e)) {
                throw e;
            }
            LOG.debug("{} does not say its cluster", root, e);
            return Optional.empty();
        }
    }

    public static Volumes open(
            List<Path> roots,
            String clusterId,
            String nodeUuid,
            SpaceGuard guard,
            Clock clock,
            RandomGenerator random) {
        return open(roots, KnownDisks.NONE, clusterId, nodeUuid, guard, StoreOptions.defaults(), clock, random);
    }

    /**
     * Opens the volumes side by side; formats empty directories unless a known disk is missing. The result may
     * have no working volume: the datanode then only reports what is missing.
     *
     * @throws OzoneException when errors keep all from opening, or one belongs to another cluster or datanode
     */
    public static Volumes open(
            List<Path> roots,
            KnownDisks known,
            String clusterId,
            String nodeUuid,
            SpaceGuard guard,
            StoreOptions options,
            Clock clock,
            RandomGenerator random) {
        Function<Path, Volume> open = root -> Volume.open(root, clusterId, nodeUuid, guard, options, clock);
        return new Volumes(
                new VolumeOpening(known, clusterId, nodeUuid, open).run(roots),
                new Source(known, clusterId, nodeUuid, open),
                random);
    }

    Source source() {
        return source;
    }

    /** Includes those that have failed since. */
    public List<Volume> opened() {
        return List.copyOf(opened);
    }

    /** Opens a further volume, and does not use it yet. */
    Volume openAnother(Path root) {
        Volume volume = source.open().apply(root);
        recordVersion(volume, version);
        return volume;
    }

    /** Takes a volume without replicas into use. */
    void add(Volume volume) {
        opened.add(volume);
        if (closed) {
            volume.abandon();
            throw ErrorCode.NOT_READY.failure("The datanode is stopping");
        }
    }

    void remove(Volume failed) {
        opened.remove(failed);
    }

    List<VolumeReport> unusableAt(Path root) {
        return unusable.stream().filter(report -> isAt(report, root)).toList();
    }

    void setUnusable(Path root, List<VolumeReport> reports) {
        unusable = Stream.concat(unusable.stream().filter(report -> !isAt(report, root)), reports.stream())
                .toList();
    }

    private static boolean isAt(VolumeReport report, Path root) {
        return DiskList.areSame(Path.of(report.getPath()), root);
    }

    static VolumeReport failed(String path, String reason) {
        return VolumeReport.newBuilder()
                .setPath(path)
                .setFailed(true)
                .setReason(reason)
                .build();
    }

    /**
     * Reports another directory of the datanode as a failed volume. Storage Container Manager then does not take the
     * absence of a replica on this datanode as proof that nothing was written.
     */
    public void reportLoss(Path directory, String reason) {
        LOG.error("{}: {}", directory, reason);
        otherLosses.add(failed(directory.toString(), reason));
    }

    /** The active cluster version, as far as SCM has told it since this datanode started. */
    public int version() {
        return version;
    }

    /** Whether no member of a pipeline runs a release before 0.3. After a start, the disks know that before SCM. */
    public boolean areUpgraded() {
        return version >= ClusterVersion.OLDEST
                || opened.stream().anyMatch(volume -> volume.recordedVersion() >= ClusterVersion.OLDEST);
    }

    /** Records the version on the volumes, and then activates it. */
    public synchronized void raiseVersion(int next) {
        if (next <= version) {
            return;
        }
        ClusterVersion.requireSupported("SCM", next);
        working().forEach(volume -> recordVersion(volume, next));
        version = next;
    }

    private static void recordVersion(Volume volume, int next) {
        try {
            volume.raiseVersion(next);
        } catch (OzoneException e) {
            // A full disk must not hold the cluster back. SCM refuses a datanode that is too old in any case.
            LOG.warn(
                    "Cluster version {} is not recorded in {} until the next start: {}",
                    next,
                    volume.root(),
                    e.getMessage());
        }
    }

    /** The volumes that have not failed. */
    public List<Volume> working() {
        return opened.stream().filter(volume -> !volume.isFailed()).toList();
    }

    /** A volume that could be opened, and if possible one that still works. */
    public Volume any() {
        return preferring(opened, volume -> !volume.isFailed()).get(0);
    }

    /** Takes the volumes out of use whose stores refuse writes although they have space. */
    public void failUnwritable() {
        for (Volume volume : working()) {
            try {
                volume.requireStore(() -> {
                    volume.store().requireWritable();
                    return null;
                });
            } catch (OzoneException e) {
                LOG.debug("The store of {} refuses writes", volume, e);
            }
        }
    }

    /** Whether a volume is missing, could not be opened, or has failed since. */
    public boolean areSomeAway() {
        return !unusable.isEmpty() || opened.stream().anyMatch(Volume::isFailed);
    }

    /** Whether no disk can store anything, and not for lack of space. */
    public boolean areAllAway() {
        return opened.stream().allMatch(Volume::isAway);
    }

    /**
     * Chooses the volume for a new container: of two drawn at random, the one with more free space. That balances the
     * disks without sending all new containers to the emptiest one. Volumes that are not being written come first.
     *
     * @param suitable another volume is chosen only if none of these has room
     * @throws OzoneException DISK_OUT_OF_SPACE when all are nearly full
     */
    public Volume choose(long bytes, Predicate<Volume> suitable, Set<Volume> written) {
        List<Volume> roomy = preferring(
                working().stream()
                        .filter(volume -> !volume.isDraining() && volume.hasRoom(bytes))
                        .toList(),
                suitable);
        List<Volume> open =
                preferring(preferring(roomy, volume -> !volume.isSlow()), volume -> !written.contains(volume));
        if (open.isEmpty()) {
            throw ErrorCode.DISK_OUT_OF_SPACE.failure(
                    "All %d volumes are nearly full: add a disk or lower hdds.datanode.volume.min.free.space",
                    working().size());
        }
        Volume one = open.get(random.nextInt(open.size()));
        Volume other = open.get(random.nextInt(open.size()));
        return one.free() >= other.free() ? one : other;
    }

    private static List<Volume> preferring(List<Volume> all, Predicate<Volume> better) {
        List<Volume> some = all.stream().filter(better).toList();
        return some.isEmpty() ? all : some;
    }

    /** Whether a volume's open containers are to be closed: it drains, is nearly full, or is slow unlike another. */
    public boolean takesNoMore(Volume volume) {
        return volume.isDraining()
                || volume.nearlyFull()
                || volume.isSlow() && working().stream().anyMatch(other -> !other.isSlow() && !other.nearlyFull());
    }

    public NodeReport report() {
        NodeReport.Builder report = NodeReport.newBuilder();
        opened.forEach(volume -> report.addVolumes(volume.report()));
        return report.addAllVolumes(unusable).addAllVolumes(otherLosses).build();
    }

    @Override
    public void close() {
        closed = true;
        opened.forEach(Volume::close);
    }

    public void abandon() {
        closed = true;
        opened.forEach(Volume::abandon);
    }
}
