package io.ozone.datanode;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.Lanes;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.datanode.copy.ExportService;
import io.ozone.datanode.heartbeat.ClusterDiscovery;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.service.BlockTokenCheck;
import io.ozone.datanode.service.DataService;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.DiskList;
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.datanode.volume.KnownDisks;
import io.ozone.datanode.volume.MountPoints;
import io.ozone.datanode.volume.SpaceGuard;
import io.ozone.datanode.volume.Volumes;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.Release;
import io.ozone.server.ServerSettings;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.audit.AuditedCalls;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.server.trace.Tracing;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.scm.VolumeReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The datanode daemon. Its gRPC and HTTP servers listen from the start. Its volumes open when the cluster id is
 * known: used volumes name it, and a datanode with new volumes asks Storage Container Manager.
 */
public final class DatanodeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DatanodeServer.class);
    private static final String MOUNTS = "volume-mounts";

    private final Settings settings;
    private final Clock clock = Clock.SYSTEM;
    private final ClientDelay clientDelay = new ClientDelay(clock);
    private final Metrics metrics = new Metrics();
    private final AuditedCalls audit;
    private final Tracing tracing;
    private final ServerSecurity security;
    private final Channels channels;
    private final Lanes lanes;
    private final List<String> scmAddresses;
    private final DiskList diskList;
    private final List<Path> roots;
    private final Datanode self;
    private final DataService dataService;
    private final ExportService exports;
    private final Listeners listeners;
    private final HttpConsole console;
    private Thread clusterDiscovery;
    private DatanodeIdentity identity;

    /** Null until the cluster id is known. It is set and closed under this object's lock. */
    private volatile @Nullable Storage storage;

    /** Empty = it is a separate daemon. */
    private volatile Optional<Host> node = Optional.empty();

    private boolean closed;

    private DatanodeServer(Settings settings) {
        this.settings = settings;
        scmAddresses = ScmEndpoints.DATANODE.of(settings);
        tracing = new Tracing(settings, "datanode");
        audit = new AuditedCalls(
                new AuditLog(AuditLog.DATANODE, settings.get(DatanodeSettings.QUIET_AUDITS), metrics),
                Set.of("FIND_LANE", "GET_DATANODE_STATE"));
        dataService = new DataService(pendingBytes(settings), clientDelay);
        identity = DatanodeIdentity.readOrCreate(DataDirectories.identity(settings));
        diskList =
                new DiskList(DataDirectories.volumes(settings), DataDirectories.inventory(settings, identity.uuid()));
        roots = diskList.roots();
        String host = OwnHost.of(settings);
        security = ServerSecurity.open(
                settings, OwnCertificate.of(DataDirectories.identity(settings), Role.DATANODE, host), clock);
        channels = security.newChannels();
        lanes = new Lanes(channels);
        OwnHost.warning(host, scmAddresses).ifPresent(LOG::warn);
        exports = new ExportService(identity.uuid(), DiskPaces.forCopies(settings, clientDelay, clock));
        listeners = new Listeners(
                settings,
                host,
                port(settings, DatanodeSettings.DATA_PORT, identity.dataPort()),
                new Listeners.Served(
                        dataService,
                        security.isOn()
                                ? List.of(new BlockTokenCheck(security.keys(), clock), metrics.calls(), audit, tracing)
                                : List.of(metrics.calls(), audit, tracing)),
                new Listeners.Served(exports, List.of(metrics.calls(), audit)),
                new StateService(
                        this::state, () -> node.map(any -> any.oms().get()).orElse(List.of())),
                new DiskService(identity.uuid(), () -> storage().disks),
                security,
                metrics);
        try {
            int ratisPort = ratisPort(
                    ServerSettings.bindHost(settings, host),
                    port(settings, DatanodeSettings.RATIS_PORT, identity.ratisPort()));
            identity = identity.with(listeners.data().port(), ratisPort);
            identity.write(DataDirectories.identity(settings));
            self = Datanode.newBuilder()
                    .setUuid(identity.uuid())
                    .setHost(host)
                    .setDataPort(listeners.data().port())
                    .setRatisPort(ratisPort)
                    .setReplicationPort(listeners.copies().port())
                    .setErasureCoding(true)
                    .setMergesReplicas(true)
                    .setLocation(settings.get(DatanodeSettings.LOCATION))
                    .build();
            console = console(security.http(settings));
        } catch (RuntimeException e) {
            listeners.kill();
            throw e;
        }
    }

    /**
     * Starts a datanode; it registers with Storage Container Manager when that can be reached.
     *
     * @throws OzoneException CONFIGURATION when a setting is wrong or a port is taken, CORRUPT when files of
     *     the datanode itself are damaged
     */
    public static DatanodeServer start(Settings settings) {
        List<Setting<?>> declared = new ArrayList<>(DatanodeSettings.ALL);
        declared.addAll(ServerSettings.ALL);
        settings.check(declared);
        DatanodeServer server = new DatanodeServer(settings);
        try {
            Optional<String> clusterId = Volumes.clusterId(server.roots);
            if (clusterId.isPresent()) {
                server.openVolumes(clusterId.get());
            } else {
                server.clusterDiscovery = DaemonThreads.factory("cluster-discovery")
                        .newThread(new ClusterDiscovery(server.scmAddresses, server.channels, server::openVolumes));
                server.clusterDiscovery.start();
            }
            return server;
        } catch (RuntimeException e) {
            server.kill();
            throw e;
        }
    }

    private synchronized void openVolumes(String clusterId) {
        if (closed || storage != null) {
            return;
        }
        Path directory = DataDirectories.identity(settings);
        identity = identity.withCluster(clusterId, directory);
        Volumes volumes = Volumes.open(
                roots,
                new KnownDisks(diskList.readDisks(), MountPoints.read(directory.resolve(MOUNTS))),
                clusterId,
                self.getUuid(),
                SpaceGuard.of(settings),
                StoreOptions.defaults()
                        .withBlockCacheBytes(settings.get(DatanodeSettings.STORE_CACHE))
                        .withMaxOpenFiles(settings.get(DatanodeSettings.STORE_OPEN_FILES))
                        .withDisks(Math.max(1, roots.size())),
                clock,
                RandomGenerator.getDefault());
        try {
            identity.write(directory);
        } catch (RuntimeException e) {
            volumes.abandon();
            throw e;
        }
        diskList.forgetOutdated();
        storage = new Storage(
                settings,
                clusterId,
                volumes,
                diskList,
                new Storage.Front(
                        self, security, channels, lanes, listeners, dataService, exports, clientDelay, metrics));
        LOG.info("Datanode {} serves {} for cluster {}", self.getUuid(), address(), clusterId);
    }

    private HttpConsole console(Settings values) {
        metrics.gauge(
                "ozone_datanode_pending_bytes",
                "Shows the bytes of chunks that are waiting for replication on this datanode.",
                dataService::pendingBytes);
        metrics.gauge(
                "ozone_datanode_containers",
                "Shows the number of container replicas on this datanode.",
                () -> containerCount());
        return new HttpConsole("Datanode", values, DatanodeSettings.ALL, metrics)
                .fact("Datanode", self::getUuid)
                .fact("Data endpoint", this::address)
                .fact("Volumes", () -> diskList.roots().toString())
                .fact("Containers", () -> Integer.toString(containerCount()))
                .securedBy(security)
                .auditTo(audit.log())
                .readiness(this::findUnreadiness)
                .start(DatanodeSettings.HTTP_ADDRESS.name(), consoleAddress(values));
    }

    /** Why this datanode can't store blocks; empty when it can. */
    public Optional<String> findUnreadiness() {
        Storage opened = storage;
        if (opened == null) {
            return Optional.of("has not learnt its cluster id from Storage Container Manager yet");
        }
        return opened.volumes.working().isEmpty()
                ? Optional.of("has no working disk; its log and 'ozone admin datanode list' say why")
                : Optional.empty();
    }

    /**
     * @param unreadiness why the node does not serve; empty when it does
     * @param dueBackup the destination of a backup that the node should have begun; empty = none
     */
    public void runInNode(Supplier<Optional<String>> unreadiness, Supplier<String> dueBackup) {
        node = Optional.of(new Host(unreadiness, dueBackup, settings.follow(OmEndpoints::named)));
    }

    /** What the datanode tells callers about its node. */
    private record Host(
            Supplier<Optional<String>> unreadiness, Supplier<String> dueBackup, Supplier<List<String>> oms) {}

    private DatanodeState state() {
        Optional<Host> ofNode = node;
        return DatanodeState.newBuilder()
                .setUuid(identity.uuid())
                .setRelease(Release.NAME)
                .setInNode(ofNode.isPresent())
                .setDueBackup(ofNode.map(host -> host.dueBackup().get()).orElse(""))
                .setPlainHttp(settings.get(ServerSettings.HTTP_POLICY).isPlain())
                .setObstacle(findUnreadiness()
                        .or(() -> ofNode.flatMap(host -> host.unreadiness().get()))
                        .orElse(""))
                .putAllAppliedIndexes(Optional.ofNullable(storage)
                        .map(opened -> opened.pipelines.appliedIndexes())
                        .orElse(Map.of()))
                .build();
    }

    /** Includes missing disks. Empty until the volumes are open. */
    public synchronized List<VolumeReport> failedDisks() {
        return Optional.ofNullable(storage).map(Storage::failedDisks).orElse(List.of());
    }

    /** Names each disk that the datanode lacks, also while it has no disk that tells its cluster. */
    public synchronized List<String> diskWarnings() {
        return storage == null
                ? new ExpectedDisks(diskList).warnings("datanode")
                : failedDisks().stream()
                        .map(disk -> "This datanode runs without the disk %s: %s"
                                .formatted(disk.getPath(), disk.getReason()))
                        .toList();
    }

    /** The console listens on this datanode's host unless {@code hdds.datanode.http-address} is set. */
    private InetSocketAddress consoleAddress(Settings values) {
        InetSocketAddress configured = values.get(DatanodeSettings.HTTP_ADDRESS);
        return values.isSet(DatanodeSettings.HTTP_ADDRESS)
                ? configured
                : InetSocketAddress.createUnresolved(self.getHost(), configured.getPort());
    }

    private int containerCount() {
        return Optional.ofNullable(storage)
                .map(opened -> opened.containers.all().size())
                .orElse(0);
    }

    /** host:port of the data service. */
    public String address() {
        return listeners.data().address();
    }

    /** host:port of the HTTP console; empty when it is off. */
    public String httpAddress() {
        return console.address();
    }

    /** Lets clients in this process move block data without the network, and makes them prefer this datanode. */
    public void serveLocally() {
        listeners.serveLocally(block -> Optional.ofNullable(storage)
                .flatMap(opened -> opened.containers.find(block.getId().getContainerId()))
                .filter(replica -> !replica.isUnhealthy() && replica.stats().getBcsid() >= block.getBcsid())
                .isPresent());
    }

    public String uuid() {
        return self.getUuid();
    }

    /** This datanode's identity and addresses, as Storage Container Manager and clients know them. */
    public Datanode self() {
        return self;
    }

    /** Runs a background task now, in the calling thread: "snapshots", "progress", "reclaim" or "duplicates". */
    public void runNow(String task) throws Exception {
        storage().tasks.runNow(task);
    }

    /** Hands leadership of a pipeline to another of its members. */
    public void transferLeadership(String pipelineId, String memberUuid) {
        try {
            storage().pipelines.transferLeadership(pipelineId, memberUuid, 5_000);
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR, "Leadership of " + pipelineId + " was not handed over: " + e, e);
        }
    }

    /** Before a planned stop: passes on the pipelines that this datanode leads, so that writers need no election. */
    public void handOver() {
        Pipelines running;
        synchronized (this) {
            running = closed || storage == null ? null : storage.pipelines;
        }
        if (running != null) {
            running.handOver();
        }
    }

    private synchronized Storage storage() {
        return Optional.ofNullable(storage)
                .orElseThrow(
                        () -> ErrorCode.NOT_READY.failure(
                                "The datanode has not opened its disks: it does not know its cluster yet, or no disk is mounted"));
    }

    @Override
    public void close() {
        shutDown(false);
    }

    /** As kill -9: nothing more reaches the disk. */
    public void kill() {
        shutDown(true);
    }

    private void shutDown(boolean killed) {
        if (clusterDiscovery != null) {
            clusterDiscovery.interrupt();
        }
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;

            if (killed) {
                listeners.kill();
            } else {
                listeners.close();
            }
            if (storage != null) {
                storage.close(killed);
            }
        }
        console.close();
        lanes.close();
        channels.close();
        security.close();
        listeners.endThreads();
        metrics.close();
        tracing.close();
    }

    /** Chunks that wait for replication may fill a sixteenth of the heap; the rest is for everything else. */
    private static long pendingBytes(Settings settings) {
        return Math.min(
                settings.get(DatanodeSettings.PENDING_BYTES),
                Runtime.getRuntime().maxMemory() / 16);
    }

    private static int port(Settings settings, Setting<Integer> setting, int remembered) {
        int configured = settings.get(setting);
        return configured != 0 ? configured : remembered;
    }

    /** Checks the port here, because Ratis ends the process when its port is taken. */
    private static int ratisPort(String host, int wanted) {
        if (wanted == 0) {
            return FreePort.on(host);
        }
        try {
            FreePort.probe(host, wanted);
            return wanted;
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "Raft (%s) can't listen on %s:%d: %s",
                    DatanodeSettings.RATIS_PORT.name(), host, wanted, e.getMessage());
        }
    }
}
