package io.ozone.datanode;

import io.ozone.common.lane.Lanes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.background.DuplicateCleanup;
import io.ozone.datanode.background.Reclaimer;
import io.ozone.datanode.background.Snapshots;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.copy.ContainerCopies;
import io.ozone.datanode.copy.DiskBalancer;
import io.ozone.datanode.copy.ExportService;
import io.ozone.datanode.heartbeat.Commands;
import io.ozone.datanode.heartbeat.Heartbeats;
import io.ozone.datanode.heartbeat.NodeState;
import io.ozone.datanode.heartbeat.PendingReports;
import io.ozone.datanode.pipeline.PipelineLogs;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.reconcile.Reconciler;
import io.ozone.datanode.reconcile.ReplicaRemover;
import io.ozone.datanode.scan.DiskCheck;
import io.ozone.datanode.scan.DiskWatch;
import io.ozone.datanode.scan.Scrubber;
import io.ozone.datanode.service.DataService;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.DiskChanges;
import io.ozone.datanode.volume.DiskList;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.datanode.volume.Inventory;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The parts of a datanode that need its cluster id: disks, replicas, pipelines and the work on them. */
@NullMarked
final class Storage {
    private static final Duration SNAPSHOT_CHECK = Duration.ofSeconds(2);
    private static final Duration DRAIN_CHECK = Duration.ofSeconds(2);
    /** One for each task, beside those of the disks: a task that waits for a broken disk holds up no other. */
    private static final int TASK_THREADS = 5;

    private static final long MEGABYTE = 1 << 20;

    /** The parts of the datanode that run before. */
    record Front(
            Datanode self,
            ServerSecurity security,
            Channels channels,
            Lanes lanes,
            Listeners listeners,
            DataService data,
            ExportService exports,
            ClientDelay clientDelay,
            Metrics metrics) {}

    final Volumes volumes;
    final Containers containers;
    final Pipelines pipelines;
    final PeriodicTasks tasks;
    final DiskAdmin disks;

    private final Clock clock = Clock.SYSTEM;
    private final OpenParts parts = new OpenParts();
    /** Closed before the others. The scrubber ends before a kill, whose failures it would take for damage. */
    private final OpenParts first = new OpenParts();

    private final Settings settings;
    private final ClientDelay clientDelay;
    private final Metrics metrics;
    private final int diskCount;
    private final AtomicInteger reclaimers = new AtomicInteger();
    private boolean killed;

    /** @param volumes are closed with this object, also when the start fails */
    Storage(Settings settings, String clusterId, Volumes volumes, DiskList diskList, Front front) {
        this.settings = settings;
        this.volumes = volumes;
        clientDelay = front.clientDelay;
        metrics = front.metrics;
        diskCount = Math.max(
                DataDirectories.volumes(settings).size(), volumes.working().size());
        parts.add(() -> {
            if (killed) {
                volumes.abandon();
            } else {
                volumes.close();
            }
        });
        try {
            List<String> scmAddresses = ScmEndpoints.DATANODE.of(settings);
            PendingReports reports = new PendingReports(scmAddresses.size());
            containers = Containers.of(volumes, clock);
            parts.add(containers::close);
            containers.onChange(reports::containerChanged);
            front.data.serveReads(containers);
            PipelineLogs logs = new PipelineLogs(
                    DataDirectories.raft(settings),
                    Inventory.read(DataDirectories.inventory(settings, front.self.getUuid())
                            .resolve("pipelines")));
            containers.load(logs::lacks);
            containers.recordDuplicates(diskList.unusedReplicas());
            containers.purge();
            pipelines = parts.add(Pipelines.start(
                    settings,
                    front.self,
                    logs,
                    volumes,
                    containers,
                    reports,
                    clock,
                    front.lanes,
                    front.security.credentials()));
            first.add(this::stopWritingIfKilled);
            front.listeners.serveOnLane(new Listeners.Served(pipelines.appendService(), List.of()));
            Reconciler reconciler = parts.add(new Reconciler(
                    containers,
                    volumes.working(),
                    front.lanes,
                    pipelines.ties(),
                    settings.get(DatanodeSettings.SCRUB_SUSPECT_BANDWIDTH),
                    DiskPaces.forCopies(settings, clientDelay, clock),
                    clientDelay,
                    clock));
            ContainerCopies copies = parts.add(new ContainerCopies(
                    containers,
                    front.lanes,
                    DiskPaces.forCopies(settings, clientDelay, clock),
                    DataDirectories.copyStreams(settings),
                    settings.get(DatanodeSettings.REPLICATION_QUEUE),
                    reports::copyFailed));
            ReplicaRemover remover = new ReplicaRemover(containers, front.lanes, pipelines.ties());
            Commands commands = parts.add(new Commands(containers, pipelines, remover, copies, reconciler, reports));
            Scrubber scrubber = first.add(scrubber());
            front.data.serve(containers, pipelines, scrubber::suspect);
            front.exports.serve(containers);
            tasks = parts.add(new PeriodicTasks("datanode", TASK_THREADS + diskCount, clock, metrics));
            front.security.schedule(tasks, metrics);
            disks = new DiskAdmin(diskChanges(diskList, logs), containers, schedule(scrubber, reports));
            long full = (long)
                    (settings.get(DatanodeSettings.CONTAINER_SIZE) * settings.get(DatanodeSettings.CLOSE_THRESHOLD));
            NodeState state = new NodeState(front.self, clusterId, volumes, containers, pipelines, copies, full);
            Heartbeats heartbeats = parts.add(
                    Heartbeats.start(settings, scmAddresses, front.channels, state, reports, commands, clock));
            parts.add(settings.onUpdate(latest -> heartbeats.follow(ScmEndpoints.DATANODE.of(latest))));
        } catch (RuntimeException e) {
            close(true);
            throw e;
        }
    }

    private DiskChanges diskChanges(DiskList diskList, PipelineLogs logs) {
        Path identity = DataDirectories.identity(settings);
        List<Path> metadata = Stream.concat(
                        Stream.of(identity), logs.directories().stream().filter(log -> !log.startsWith(identity)))
                .toList();
        return new DiskChanges(volumes, diskList, identity.resolve(DatanodeIdentity.FILE), metadata);
    }

    private Scrubber scrubber() {
        Scrubber.Schedule schedule = new Scrubber.Schedule(
                settings.get(DatanodeSettings.SCRUB_DATA_INTERVAL),
                settings.get(DatanodeSettings.SCRUB_FILE_INTERVAL),
                settings.get(DatanodeSettings.SCRUB_GAP),
                settings.get(DatanodeSettings.SCRUB_BANDWIDTH),
                settings.get(DatanodeSettings.SCRUB_SUSPECT_BANDWIDTH),
                !settings.isSet(DatanodeSettings.SCRUB_BANDWIDTH)
                        && !settings.isSet(DatanodeSettings.SCRUB_SUSPECT_BANDWIDTH));
        boolean enabled = settings.get(DatanodeSettings.SCRUB_ENABLED);
        Scrubber started =
                Scrubber.start(containers, enabled ? volumes.working() : List.of(), schedule, clientDelay, clock);
        metrics.gauge(
                "ozone_datanode_scrubbed_bytes",
                "Shows the bytes that scans for damage have read since the datanode started.",
                started::scannedBytes);
        metrics.gauge(
                "ozone_datanode_damage_found",
                "Shows the number of damaged replicas that scans have found since the datanode started.",
                started::damaged);
        return started;
    }

    private DiskWork schedule(Scrubber scrubber, PendingReports reports) {
        Snapshots snapshots = new Snapshots(
                pipelines,
                settings.get(DatanodeSettings.SNAPSHOT_BYTES),
                settings.get(DatanodeSettings.SNAPSHOT_INTERVAL),
                clock);
        Duration check = settings.get(DatanodeSettings.SNAPSHOT_INTERVAL);
        tasks.add("snapshots", check.compareTo(SNAPSHOT_CHECK) < 0 ? check : SNAPSHOT_CHECK, snapshots::run);
        tasks.add("progress", settings.get(DatanodeSettings.DELETING_INTERVAL), pipelines::saveProgress);
        volumes.working().forEach(this::scheduleReclaim);
        tasks.add(
                "duplicates",
                settings.get(DatanodeSettings.DELETING_INTERVAL),
                new DuplicateCleanup(
                        containers, pipelines.ties()::cut, DiskPaces.oneForAllDisks(settings, clientDelay, clock)));

        DiskBalancer balancer = new DiskBalancer(
                volumes,
                containers,
                pipelines.ties()::cut,
                new DiskPace(settings.get(DatanodeSettings.DISK_BALANCER_MEGABYTES) * MEGABYTE, clientDelay, clock),
                settings.get(DatanodeSettings.DISK_BALANCER_THRESHOLD) / 100);
        if (settings.get(DatanodeSettings.DISK_BALANCER)) {
            tasks.add("balance", settings.get(DatanodeSettings.DISK_BALANCER_INTERVAL), balancer);
            metrics.gauge(
                    "ozone_datanode_balanced_bytes",
                    "Shows the bytes that the disk balancer has moved between this datanode's disks since the datanode"
                            + " started.",
                    balancer::movedBytes);
        }
        DiskWatch watch = new DiskWatch(
                volumes.working(),
                new DiskCheck(),
                // A disk has one check at a time, and those of replaced disks may never end.
                DaemonThreads.pool("disk-check", Integer.MAX_VALUE),
                settings.get(DatanodeSettings.DISK_CHECK_TIMEOUT),
                clock,
                volume -> {
                    containers.changed(volume);
                    reports.disksChanged();
                });
        tasks.add("disks", settings.get(DatanodeSettings.DISK_CHECK_INTERVAL), watch::run);
        metrics.gauge(
                "ozone_datanode_failed_volumes",
                "Shows the number of disks that the datanode does not use because they have failed.",
                () -> failedDisks().size());
        return new DiskWork(scrubber, watch, balancer, reports);
    }

    private void scheduleReclaim(Volume volume) {
        Reclaimer reclaimer = new Reclaimer(containers, pipelines, settings.get(DatanodeSettings.DELETING_LIMIT));
        int number = reclaimers.incrementAndGet();
        tasks.add(
                number == 1 ? "reclaim" : "reclaim-" + number,
                settings.get(DatanodeSettings.DELETING_INTERVAL),
                () -> reclaimer.run(volume));
    }

    /** Extends the background work to the disks that an administrator changes. */
    private final class DiskWork implements DiskAdmin.Work {
        private final Scrubber scrubber;
        private final DiskWatch watch;
        private final DiskBalancer balancer;
        private final PendingReports reports;
        private boolean drains;

        DiskWork(Scrubber scrubber, DiskWatch watch, DiskBalancer balancer, PendingReports reports) {
            this.scrubber = scrubber;
            this.watch = watch;
            this.balancer = balancer;
            this.reports = reports;
        }

        @Override
        public void added(Volume volume) {
            watch.add(volume);
            scheduleReclaim(volume);
            if (settings.get(DatanodeSettings.SCRUB_ENABLED)) {
                scrubber.add(volume);
            }
        }

        @Override
        public void drain() {
            if (!drains) {
                drains = true;
                tasks.add("drain", DRAIN_CHECK, () -> {
                    if (volumes.working().stream().anyMatch(Volume::isDraining)) {
                        pipelines.observeMembers();
                        balancer.drain();
                    }
                });
            }
        }

        @Override
        public String drainObstacle() {
            return balancer.drainObstacle();
        }

        @Override
        public void report() {
            reports.disksChanged();
        }
    }

    /** Includes missing disks. */
    List<VolumeReport> failedDisks() {
        return volumes.report().getVolumesList().stream()
                .filter(VolumeReport::getFailed)
                .toList();
    }

    /** @param asKilled whether nothing more may reach the disk */
    void close(boolean asKilled) {
        killed = asKilled;
        first.close();
        parts.close();
    }

    /** Makes the writes of all other parts fail. */
    private void stopWritingIfKilled() {
        if (killed) {
            pipelines.abandon();
            containers.close();
        }
    }
}
