package io.ozone.scm;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.RaftOptions;
import io.ozone.raft.admin.FirstMembers;
import io.ozone.raft.admin.GroupCalls;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.raft.admin.Joining;
import io.ozone.raft.admin.LogFeedService;
import io.ozone.raft.admin.RaftAdminService;
import io.ozone.scm.certificate.ScmSecurity;
import io.ozone.scm.command.ScmStateMachine;
import io.ozone.scm.state.ScmTables;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.ServerSettings;
import io.ozone.server.VersionFile;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.audit.AuditedCalls;
import io.ozone.server.console.ConsoleTable;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.AdministratorsOnly;
import io.ozone.server.security.NoTokens;
import io.ozone.wire.scm.ScmCommand;
import io.ozone.wire.scm.ScmReply;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Storage Container Manager. The constructor wires its components in reading order.
 *
 * <p>Threads: one for background tasks, one for lookups of racks, a pool for calls that is empty while idle, those of
 * the Raft node and those of the console.
 */
public final class ScmServer implements AutoCloseable {
    private static final String DAEMON = "scm";
    private static final Logger LOG = LoggerFactory.getLogger(ScmServer.class);
    /** Calls of OM and of other SCMs. */
    private static final Set<String> OF_DAEMONS = Set.of(
            "ALLOCATE_BLOCKS",
            "DELETE_BLOCKS",
            "CLAIM_OM_SERVICE",
            "LOCATE_CONTAINERS",
            "GET_SCM_INFO",
            "GET_GROUP",
            "GET_KEYS",
            "GET_OVERVIEW",
            "GET_REDUNDANCY");

    private final VersionFile version;
    private final ScmSecurity security;
    private final Metrics metrics;
    private final AuditedCalls audit;
    private final Settings settings;
    private final ThreadPoolExecutor calls;
    private final PeriodicTasks tasks;
    private final PeriodicTasks lookups;
    private final ScmComponents components;
    private final RaftNode<ScmCommand, ScmReply> node;
    private final Joining joining;
    private final GroupMembers members;
    private final GrpcServer clientServer;
    private final GrpcServer datanodeServer;
    private final GrpcServer blockServer;
    private final HttpConsole console;
    /** Open resources, the latest first. */
    private final OpenParts parts = new OpenParts();

    /** What {@link #init} or {@link #bootstrap} has done. */
    public enum Outcome {
        /** The directories are initialised, and this SCM can be started. */
        READY,
        /** Nothing: {@code ozone.scm.primordial.node.id} assigns this step to another SCM. */
        NOT_THIS_ONE
    }

    /** {@link #init(Settings, String)} with a new cluster id. */
    public static Outcome init(Settings settings) {
        return init(settings, null);
    }

    /**
     * Creates the cluster's identity on this SCM. Does nothing when the directory is initialised.
     *
     * @param clusterId {@code CID-<uuid>}; null = a new one
     */
    public static Outcome init(Settings settings, String clusterId) {
        settings.check(ScmSettings.ALL);
        ScmPeers peers = new ScmPeers(settings);
        if (!peers.isPrimordial().orElse(true)) {
            return Outcome.NOT_THIS_ONE;
        }
        ScmIdentity.create(settings, peers, clusterId);
        ScmIdentity.load(settings)
                .openSecurity(settings, peers, Clock.SYSTEM)
                .own()
                .close();
        return Outcome.READY;
    }

    /**
     * Initialises this SCM to join the running ones, with the cluster id that they report. Does nothing when the
     * directory is initialised.
     */
    public static Outcome bootstrap(Settings settings) {
        settings.check(ScmSettings.ALL);
        ScmPeers peers = new ScmPeers(settings);
        if (peers.isPrimordial().orElse(false)) {
            return Outcome.NOT_THIS_ONE;
        }
        ScmIdentity.join(settings, peers);
        return Outcome.READY;
    }

    /** The cluster that an initialised SCM belongs to. */
    public static String clusterId(Settings settings) {
        return ScmIdentity.load(settings).version().clusterId();
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when it can't start; the message says why */
    public static ScmServer start(Settings settings) {
        return start(settings, failure -> {});
    }

    /** @param onFailure called when the replica has stopped itself; the process should then exit and be restarted */
    public static ScmServer start(Settings settings, Consumer<Throwable> onFailure) {
        return start(settings, Clock.SYSTEM, onFailure);
    }

    static ScmServer start(Settings settings, Clock clock, Consumer<Throwable> onFailure) {
        settings.check(ScmSettings.ALL);
        ScmPeers peers = new ScmPeers(settings);
        return new ScmServer(settings, clock, ScmIdentity.load(settings), peers, onFailure);
    }

    private ScmServer(
            Settings settings, Clock clock, ScmIdentity identity, ScmPeers peers, Consumer<Throwable> onFailure) {
        version = identity.version();
        this.settings = settings;
        security = identity.openSecurity(settings, peers, clock);
        parts.add(security.own());
        try {
            metrics = parts.add(new Metrics());
            audit = new AuditedCalls(
                    new AuditLog(AuditLog.SCM, settings.get(ScmSettings.QUIET_AUDITS), metrics), OF_DAEMONS);
            calls = DaemonThreads.pool("scm-calls", settings.get(ScmSettings.HANDLER_COUNT));
            parts.add(calls::shutdownNow);
            tasks = parts.add(new PeriodicTasks(DAEMON, 1, clock, metrics));
            RaftLog log = new RaftLog();
            lookups = parts.add(new PeriodicTasks("scm-lookups", 1, clock, metrics));
            components = new ScmComponents(settings, clock, version, log, tasks, lookups, new SecureRandom());
            Peer self = peers.raftPeer(version.nodeUuid());
            RaftAdminService admin = parts.add(new RaftAdminService(
                    version.clusterId(), self, peer -> peers.addressOf(peer, ScmEndpoints.CLIENT)));
            GroupCalls others = parts.add(new GroupCalls(
                    version.clusterId(),
                    self,
                    peers::otherAddresses,
                    security.own().credentials()));
            others.refuseOlderPeers(version.clusterVersion());
            components.finalization.checkMembersBy(active -> log.findMemberWithout(active, others));
            node = parts.add(startRaft(settings, identity, self, peers.size(), others, onFailure));
            admin.serve(node);
            members = new GroupMembers(
                    "SCM",
                    node,
                    peers::currentSize,
                    member -> peers.addressOf(member, ScmEndpoints.CLIENT).isPresent());
            components.gate.knowLeader(endpoint -> node.leader().flatMap(leader -> peers.addressOf(leader, endpoint)));
            log.attach(node);
            // The leader of a cluster of nodes lists a new peer only after it has joined.
            joining = parts.add(Joining.begin(node, identity.raftDirectory(), others, settings.isFollowing()));
            clientServer = openServer(
                    "SCM client service (" + ScmSettings.CLIENT_ADDRESS.name() + ")",
                    peers.endpoint(ScmSettings.CLIENT_ADDRESS, ScmSettings.CLIENT_PORT),
                    List.of(metrics.calls(), audit),
                    components.adminService,
                    admin,
                    feed(admin));
            datanodeServer = openServer(
                    "SCM datanode service (" + ScmSettings.DATANODE_ADDRESS.name() + ")",
                    peers.endpoint(ScmSettings.DATANODE_ADDRESS, ScmSettings.DATANODE_PORT),
                    List.of(metrics.calls()),
                    components.datanodeService);
            // A datanode whose held heartbeat is answered sends no other for the rest of its interval, and this SCM
            // would not know it after a restart. After a failure, it tries again within seconds.
            parts.add(datanodeServer::kill);
            blockServer = openServer(
                    "SCM block service (" + ScmSettings.BLOCK_CLIENT_ADDRESS.name() + ")",
                    peers.endpoint(ScmSettings.BLOCK_CLIENT_ADDRESS, ScmSettings.BLOCK_CLIENT_PORT),
                    List.of(metrics.calls(), audit),
                    components.blockService);
            security.serve(settings, log, components.gate, lookups, metrics, clock)
                    .ifPresent(service -> openServer(
                            "SCM security service (" + ScmSettings.SECURITY_ADDRESS.name() + ")",
                            peers.endpoint(ScmSettings.SECURITY_ADDRESS, ScmSettings.SECURITY_PORT),
                            List.of(metrics.calls(), audit),
                            service));
            console = parts.add(console(security.own().http(settings), peers));
        } catch (RuntimeException e) {
            closeOpened();
            throw e;
        }
        LOG.info(
                "SCM {} of cluster {} serves clients at {}, datanodes at {}, blocks at {}, its console at {}",
                version.nodeUuid(),
                version.clusterId(),
                clientServer.address(),
                datanodeServer.address(),
                blockServer.address(),
                console.address().isEmpty() ? "no address" : "http://" + console.address());
    }

    /** host:port that serves clients and administrators. */
    public String address() {
        return clientServer.address();
    }

    public String datanodeAddress() {
        return datanodeServer.address();
    }

    public String blockAddress() {
        return blockServer.address();
    }

    /** host:port of the HTTP console; empty when it is off. */
    public String httpAddress() {
        return console.address();
    }

    public String clusterId() {
        return version.clusterId();
    }

    /** Activates the newest cluster version, for a process that runs all daemons. Only on the leader. */
    public void finalizeUpgrade() {
        components.finalization.activateUnchecked(ClusterVersion.LATEST);
    }

    public GroupMembers members() {
        return members;
    }

    /** The Raft replica, for the administration of the group and for tests. */
    public RaftNode<ScmCommand, ScmReply> node() {
        return node;
    }

    /** Hands leadership over, then closes all resources. */
    @Override
    public void close() {
        node.handOver();
        closeOpened();
    }

    /** Stops like a killed process: calls end without an answer, and nothing more reaches the disk. */
    public void kill() {
        components.gate.close();
        joining.close();
        node.kill();
        clientServer.kill();
        datanodeServer.kill();
        blockServer.kill();
        console.close();
        tasks.close();
        lookups.close();
        calls.shutdownNow();
        metrics.close();
        parts.clear();
    }

    /** Why this SCM is no member of a group with a leader; empty when it is one. */
    public Optional<String> findOutsideGroup() {
        return joining.obstacle()
                .or(() -> node.leaderId().isPresent() ? Optional.empty() : Optional.of("the SCM group has no leader"));
    }

    /** Why this SCM allocates no blocks now; empty = it does. */
    private Optional<String> notReady() {
        return node.failure()
                .map(cause -> "the replica has stopped itself: " + cause)
                .or(joining::obstacle)
                .or(components::notReady);
    }

    private RaftNode<ScmCommand, ScmReply> startRaft(
            Settings settings,
            ScmIdentity identity,
            Peer self,
            int size,
            GroupCalls others,
            Consumer<Throwable> onFailure) {
        int snapshotThreshold = settings.get(ScmSettings.RATIS_SNAPSHOT_THRESHOLD);
        Duration timeout = settings.get(ScmSettings.ELECTION_TIMEOUT);
        List<Peer> members = firstMembers(identity, self, size, others);
        UUID group = members.isEmpty()
                ? FirstMembers.groupToJoin(identity.raftDirectory(), identity.raftGroup(), others)
                : identity.raftGroup();
        identity.update(stored -> stored.raftGroup().equals(group) ? stored : stored.withRaftGroup(group));
        RaftOptions options = RaftOptions.of(group, self, members, identity.raftDirectory(), identity.storeDirectory())
                .withPortSetting(ScmSettings.RATIS_PORT.name())
                .withBindHost(settings.get(ServerSettings.BIND_HOST))
                .withGroupSize(size)
                .withVersionListener(active -> identity.update(stored -> stored.withClusterVersion(active)))
                .withElectionTimeout(timeout)
                .withSegmentBytes(Math.toIntExact(settings.get(ScmSettings.RATIS_SEGMENT_SIZE)))
                .withPreallocatedBytes(Math.toIntExact(settings.get(ScmSettings.RATIS_PREALLOCATED_SIZE)))
                .withCredentials(security.own().credentials(), Role.SCM)
                .withSnapshotThreshold(snapshotThreshold, snapshotThreshold)
                .withFailureListener(failure -> {
                    String reason = others.explain(failure);
                    LOG.error(reason, failure);
                    onFailure.accept(new OzoneException(ErrorCode.INVALID_STATE, reason, failure));
                });
        return RaftNode.start(
                options,
                ScmCommand.parser(),
                ScmReply.parser(),
                new ScmStateMachine(),
                ScmTables.SCHEMA,
                ReplicatedStoreOptions.writeThrough(),
                components.leadership);
    }

    /**
     * The initialised SCM forms a group of one; its leader adds the others. It does so only once, because the others
     * may merely be down when it returns without its log.
     */
    private static List<Peer> firstMembers(ScmIdentity identity, Peer self, int size, GroupCalls others) {
        if (identity.version().isRestored() && !identity.wasMember() && others.groupExists()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "This SCM was restored, but another one runs. Restore only one SCM. Move the directories of this one aside,"
                            + " and run 'ozone scm --bootstrap'");
        }
        List<Peer> members = FirstMembers.of(
                identity.raftDirectory(),
                identity.raftGroup(),
                List.of(self),
                () -> !identity.joins() && (size == 1 || !identity.wasMember()) && !others.groupExists());
        if (!members.isEmpty()) {
            identity.recordMembership();
        }
        return members;
    }

    /** SCM's rows have the keys that sign tokens, so Recon, which may read OM's log, must not read this one. */
    private BindableService feed(RaftAdminService admin) {
        LogFeedService feed =
                new LogFeedService(version.clusterId(), node, admin::leaderAddress, calls, security::keyFiles);
        return () -> ServerInterceptors.intercept(feed, new AdministratorsOnly(settings), new NoTokens(method -> true));
    }

    private GrpcServer openServer(
            String name, InetSocketAddress where, List<ServerInterceptor> interceptors, BindableService... services) {
        return parts.add(GrpcServer.open(
                name,
                where.getHostString(),
                where.getPort(),
                calls,
                List.of(services),
                interceptors,
                security.own(),
                settings));
    }

    private HttpConsole console(Settings settings, ScmPeers peers) {
        metrics.gauge(
                "ozone.scm.members",
                "Shows the number of members that count for the SCM group's majority.",
                () -> node.peers().size());
        metrics.gauge(
                "ozone.scm.members.unlisted",
                "Shows the number of members of the SCM group that this SCM's settings do not list.",
                () -> members.unlisted().size());
        metrics.gauge(
                "ozone.scm.members.missing",
                "Shows the number of SCMs in this SCM's settings that are not members of the group.",
                () -> members.countMissing());
        HttpConsole page = new HttpConsole("Storage Container Manager", settings, ScmSettings.ALL, metrics)
                .readiness(this::notReady)
                .securedBy(security.own())
                .remarks(members::lines)
                .auditTo(audit.log());
        page.fact("Role", this::role);
        components.describe(page, metrics);
        page.fact("Cluster", version::clusterId).fact("SCM", version::nodeUuid);
        page.table(() -> group(peers));
        return settings.get(ScmSettings.HTTP_ENABLED)
                ? page.start(ScmSettings.HTTP_ADDRESS.name(), peers.console())
                : page;
    }

    private String role() {
        return node.isLeader() ? "leader, term " + node.term() : "follower";
    }

    /** The members of the Raft group, which may differ from those in the settings. */
    private ConsoleTable group(ScmPeers peers) {
        ConsoleTable table = new ConsoleTable("SCM group", "SCM", "Role", "UUID");
        for (Peer member : node.peers()) {
            table.row(
                    ConsoleTable.link(
                            peers.addressOf(member, ScmEndpoints.CLIENT)
                                    .orElse(member.address()
                                            + (members.unlisted().contains(member) ? ", not in the settings" : "")),
                            peers.consoleOf(member).orElse("")),
                    ConsoleTable.text(members.roleOf(member)),
                    ConsoleTable.text(member.id()));
        }
        return table;
    }

    private void closeOpened() {
        if (components != null) {
            components.gate.close();
        }
        parts.close();
    }
}
