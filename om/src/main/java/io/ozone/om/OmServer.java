package io.ozone.om;

import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.admission.Admission;
import io.ozone.om.admission.KeyAdmission;
import io.ozone.om.admission.Limits;
import io.ozone.om.admission.NotificationTargets;
import io.ozone.om.admission.Replications;
import io.ozone.om.background.LinkRecording;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.RewriteSearch;
import io.ozone.om.background.VersionFollower;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.Founding;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.block.ServiceClaim;
import io.ozone.om.notification.DeliveryOptions;
import io.ozone.om.notification.Notifier;
import io.ozone.om.notification.Webhook;
import io.ozone.om.openfile.BlockEnds;
import io.ozone.om.openfile.FileLeases;
import io.ozone.om.openfile.FileRecovery;
import io.ozone.om.query.OmQueries;
import io.ozone.om.secret.SecretSealing;
import io.ozone.om.secret.StoredSecrets;
import io.ozone.om.security.Authorizer;
import io.ozone.om.service.BackupService;
import io.ozone.om.service.BlockLocator;
import io.ozone.om.service.CallThreads;
import io.ozone.om.service.OmService;
import io.ozone.om.service.RewriteService;
import io.ozone.om.service.RewriteWork;
import io.ozone.om.state.Names;
import io.ozone.raft.GroupClock;
import io.ozone.raft.RaftNode;
import io.ozone.raft.admin.GroupCalls;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.raft.admin.Joining;
import io.ozone.raft.admin.LogFeedService;
import io.ozone.raft.admin.RaftAdminService;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.NotServed;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.VersionFile.Entry;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.audit.AuditedCalls;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.ConsolePassService;
import io.ozone.server.security.NoTokens;
import io.ozone.server.security.ServerSecurity;
import io.ozone.server.trace.Tracing;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroupsGrpc;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OzoneManagerGrpc;
import io.ozone.wire.raft.LogFeedGrpc;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.security.ConsolesGrpc;
import io.ozone.wire.security.LoginGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One Ozone Manager. The constructor wires its components in reading order. */
public final class OmServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OmServer.class);
    /** Deletions, lifecycles and clean-ups can run for hours, and must leave threads for the short tasks. */
    private static final int TASK_THREADS = 12;
    /** Enough to fill the queue of an SSD. */
    private static final int READ_THREADS = 32;

    private static final int REWRITE_THREADS = 4;

    private static final String STORE_SIZE = "store-size";
    /** Synchronised clocks differ by far less, and no user notices this much in a modification time. */
    private static final Duration STAMP_TOLERANCE = Duration.ofMinutes(1);

    private static final String CLUSTER_VERSION = "cluster-version";
    private static final Duration VERSION_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SEALING_INTERVAL = Duration.ofSeconds(5);
    static final String SERVICE_CLAIM = "service-claim";
    private static final Duration CLAIM_INTERVAL = Duration.ofSeconds(1);
    /** Other OMs and Recon make this call all the time. */
    private static final Set<String> OF_DAEMONS =
            Set.of("GET_GROUP", "FIND_LANE", "TAKE_MOVE_STEP", "READ_MOVE_PAGE", "REPORT_BUCKETS", "READ_GROUP_ROWS");

    private final OpenParts parts = new OpenParts();
    private final OmPeers peers;
    private final OmIdentity identity;
    private final ServerSecurity security;
    private final Metrics metrics;
    private final AuditedCalls audit;
    private final Settings settings;
    private final Tracing tracing;
    private final RaftAdminService admin;
    private final GroupCalls group;
    private final GroupClock clock = new GroupClock(Clock.SYSTEM, STAMP_TOLERANCE);
    private final RaftNode<OmCommand, OmReply> node;
    private final Joining joining;
    private final GroupMembers members;
    private final ScmCalls scm;
    private final ServiceClaim claim;
    private final VersionFollower versions;
    private final BlockSource blocks;
    private final StoredSecrets secrets;
    private final ExecutorService listThreads;
    private final GrpcServer server;
    private final OmLane lane;
    private final PeriodicTasks tasks;
    private final HttpConsole console;
    /** Whether this process has founded its group. */
    private boolean founded;

    private volatile Runnable onLeading = () -> {};

    /**
     * Initialises the directories of a new OM with the cluster id, which it asks SCM for. SCM must be running or come
     * up soon. Does nothing when the directories are initialised.
     */
    public static void init(Settings settings) {
        settings.check(OmSettings.ALL);
        OmIdentity.create(settings, Entry.FIRST);
    }

    /**
     * {@link #init} for an OM that joins an existing group, or rejoins it after losing its directories. After its start
     * the leader brings it up to date and makes it a member.
     *
     * @param force join also when the leader's settings do not list this OM
     */
    public static void bootstrap(Settings settings, boolean force) {
        settings.check(OmSettings.ALL);
        OmIdentity.create(settings, force ? Entry.FORCED_BOOTSTRAP : Entry.BOOTSTRAP);
    }

    /**
     * Lets this initialised, stopped OM replace the group that SCM knows for its service: after a restore from a
     * backup, or with a new, empty namespace. The permission expires when that group calls SCM again.
     *
     * @return the group to replace; empty when SCM knows none
     */
    public static Optional<OmServiceRow> takeOver(Settings settings) {
        settings.check(OmSettings.ALL);
        return OmIdentity.load(settings).allowTakeOver(settings);
    }

    /**
     * Starts an initialised OM. Returns before the group has a leader. A new OM first waits until SCM and enough of the
     * other OMs answer to tell whether the group exists.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when it can't start; the message says what to do
     */
    public static OmServer start(Settings settings) {
        return start(settings, failure -> {}, reason -> {});
    }

    /**
     * @param onFailure called when the replica has stopped itself; the process should then exit and be restarted
     * @param onWait called with what a new OM waits for
     */
    public static OmServer start(Settings settings, Consumer<Throwable> onFailure, Consumer<String> onWait) {
        settings.check(OmSettings.ALL);
        return new OmServer(settings, onFailure, onWait);
    }

    private OmServer(Settings settings, Consumer<Throwable> onFailure, Consumer<String> onWait) {
        Replications replications =
                new Replications(OmSettings.defaultReplication(settings), settings.get(OmSettings.LEAST_STRIPED));
        Limits limits = limits(settings);
        Names names = new Names(settings.get(OmSettings.STRICT_NAMES));
        List<Webhook> webhooks = webhooks(LiveSettings.current(settings));
        OmPeers configured = OmPeers.of(settings);
        Supplier<OmPeers> current = settings.isFollowing() ? settings.follow(OmPeers::of) : () -> configured;
        KnownPeers scmAddresses = KnownPeers.following(settings.follow(ScmEndpoints.BLOCK::of));
        this.settings = settings;
        OmIdentity loaded = OmIdentity.load(settings);
        loaded.requireNode(configured.self().nodeId());
        identity = loaded.takeOverAfterRestore(settings, onWait);
        security = parts.add(OmIdentity.openSecurity(settings, configured));
        try {
            Authorizer authorizer = parts.add(new Authorization(settings)).authorizer();
            metrics = parts.add(new Metrics());
            tracing = parts.add(new Tracing(settings, "om"));
            audit = new AuditedCalls(
                    new AuditLog(AuditLog.OM, settings.get(OmSettings.QUIET_AUDITS), metrics), OF_DAEMONS);

            // The namespace and its Raft log.
            admin = parts.add(new RaftAdminService(
                    identity.version().clusterId(),
                    configured.self().raftPeer(),
                    member -> current.get().addressOf(member)));
            group = parts.add(new GroupCalls(
                    identity.version().clusterId(),
                    configured.self().raftPeer(),
                    () -> current.get().otherAddresses(),
                    security.credentials()));
            group.refuseOlderPeers(identity.version().clusterVersion());
            scm = parts.add(new ScmCalls(
                    identity.version().clusterId(),
                    scmAddresses,
                    settings.get(OmSettings.SCM_DEADLINE),
                    security.credentials()));
            lane = parts.add(new OmLane(settings, current, security, metrics));
            node = parts.add(new OmReplica(settings, identity, configured, group, clock, security, lane)
                    .start(() -> formsGroup(configured, group, onWait), onFailure, () -> onLeading.run()));
            node.expect(configured.raftPeers());

            admin.name(() -> OmFamily.furtherGroups(node));
            admin.serve(node);
            members = new GroupMembers(
                    "OM",
                    node,
                    () -> current.get().all().size(),
                    member -> current.get().addresses().containsKey(member.id()));

            // Blocks and their locations, from SCM.

            claim = new ServiceClaim(identity.claim(configured), node, scm, founded, Clock.SYSTEM);
            versions = new VersionFollower(
                    node, group::statuses, scm, identity.claim(configured).hasReplaces());
            node.refuseCommands(this::obstacle);
            scm.guardWith(claim);
            ContainerLocations locations = new ContainerLocations(
                    scm, settings.get(OmSettings.LOCATION_CACHE_SIZE), settings.get(OmSettings.LOCATION_CACHE_TTL));
            blocks = newBlockSource(settings, scm, locations, node::version);

            // The gRPC server for clients. Its calls never block, so they run on the network threads.
            KeyAdmission keys = new KeyAdmission(
                    names, limits, replications, blocks, () -> node.store().reader());
            ServiceDirectory services = new ServiceDirectory(
                    node, identity.version().clusterId(), replications.serverDefault(), blocks.blockSize());
            Map<String, String> addresses = new ConcurrentHashMap<>(configured.addresses());
            listThreads = DaemonThreads.pool("om-lists", settings.get(OmSettings.LIST_THREADS));
            parts.add(listThreads::shutdownNow);
            joining = parts.add(Joining.begin(
                    node,
                    identity.raftDirectory(settings),
                    group,
                    identity.version().entry() == Entry.FORCED_BOOTSTRAP));
            secrets = security.isOn()
                    ? new StoredSecrets(security.sealingKeys(), Clock.SYSTEM)
                    : StoredSecrets.plain(Clock.SYSTEM);

            BlockTokens tokens = blockTokens(settings, security);
            Channels channels = parts.add(new Channels(security.credentials()));
            BlockEnds ends = new BlockEnds(locations, channels, tokens);
            FileLeases leases = new FileLeases(settings.get(OmSettings.FILE_LEASE), System::nanoTime, node::term);
            FileRecovery recovery = new FileRecovery(node, ends, leases);
            Proposals proposals = new Proposals(node);
            Notifier notifier = parts.add(newNotifier(settings, proposals));
            notifier.prepare(webhooks).run();
            LiveSettings.follow(settings, next -> notifier.prepare(webhooks(next)));
            NotificationTargets targets =
                    new NotificationTargets(notifier.names(), settings.get(OmSettings.NOTIFICATION_LIMIT));
            OmService service = new OmService(
                    node,
                    new Admission(authorizer, names, limits, keys, targets),
                    authorizer,
                    new OmQueries(
                            settings.get(OmSettings.LIST_MAX_SIZE),
                            () -> services.list().toBuilder()
                                    .setLeastStripedLength(settings.get(OmSettings.LEAST_STRIPED))
                                    .build()),
                    new BlockLocator(locations, ends),
                    recovery,
                    tokens,
                    secrets,
                    addresses,
                    listThreads,
                    metrics);
            ExecutorService readers = DaemonThreads.pool("om-reads", READ_THREADS);
            parts.add(readers::shutdownNow);
            CallThreads callThreads = new CallThreads(() -> node.store().exceedsCache(), readers);
            service.beginCallsOn(callThreads);
            OmFamily family = parts.add(
                    new OmFamily(settings, identity.version().clusterId(), node, claim, clock, channels, addresses));
            service.belongTo(family.forClients());
            RewriteWork work = new RewriteWork(
                    proposals,
                    new RewriteSearch(Clock.SYSTEM, settings.get(OmSettings.REWRITE_LEASE)),
                    scm,
                    blocks,
                    locations,
                    tokens,
                    OmSettings.defaultReplication(settings),
                    service::countKeyCalls);
            work.describe(metrics);
            ExecutorService rewriteThreads = DaemonThreads.pool("om-rewrites", REWRITE_THREADS);
            parts.add(rewriteThreads::shutdownNow);
            parts.add(lane::stopServing);
            server = parts.add(openServer(
                    configured,
                    OmLogins.addTo(
                            List.of(
                                    admin,
                                    service,
                                    lane.serve(service, interceptors(), node),
                                    new ConsolePassService(security),
                                    new BackupService(
                                            node, backupConstants(configured), addresses, family::confirmOthers),
                                    new RewriteService(node, work, addresses, rewriteThreads),
                                    family.service(leases, targets),
                                    withoutTokens(new LogFeedService(
                                            identity.version().clusterId(),
                                            node,
                                            admin::leaderAddress,
                                            listThreads,
                                            security::keyFiles))),
                            settings,
                            security,
                            node,
                            configured.serviceId(),
                            clock,
                            addresses,
                            secrets,
                            listThreads)));
            peers = configured.withOwnAddress(server.address());
            addresses.putAll(peers.addresses());

            // Background work, which the leader does.
            tasks = parts.add(new PeriodicTasks("om", TASK_THREADS, Clock.SYSTEM, metrics));
            new OmTasks(tasks, node, group, clock, scm, proposals, notifier.everConfigured())
                    .schedule(settings, recovery, listThreads, metrics);
            service.onSnapshotWork(() -> {
                tasks.trigger(OmTasks.SNAPSHOT_RESTORE);
                tasks.trigger(OmTasks.SNAPSHOT_SCHEDULE);
            });
            family.schedule(tasks);
            tasks.add(STORE_SIZE, Duration.ofMinutes(1), callThreads::update);
            tasks.trigger(STORE_SIZE);
            tasks.add(SERVICE_CLAIM, CLAIM_INTERVAL, claim::renew);
            LinkRecording links = new LinkRecording(proposals, authorizer, node::version);
            tasks.add(CLUSTER_VERSION, VERSION_INTERVAL, () -> {
                followVersion();
                links.run();
            });
            onLeading = () -> {
                leases.renew(List.of());
                claimSoon();
            };
            onLeading.run();
            security.schedule(tasks, metrics);
            if (security.isOn()) {
                tasks.add(
                        "secret-sealing",
                        SEALING_INTERVAL,
                        new SecretSealing(proposals, security.sealingKeys(), secrets));
            }
            console = parts.add(newConsole(security.http(settings)));
            services.know(peers, console.address());
            parts.add(settings.onUpdate(latest -> {
                OmPeers listed = OmPeers.of(latest).withOwnAddress(server.address());
                addresses.putAll(listed.addresses());
                addresses.keySet().retainAll(listed.addresses().keySet());
                services.know(listed, console.address());
            }));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
        LOG.info(
                "{} of cluster {} serves clients at {}",
                this,
                identity.version().clusterId(),
                address());
    }

    /** See {@link GrpcServer#serveLocally}. */
    public void serveLocally() {
        server.serveLocally();
    }

    /** host:port that serves clients. */
    public String address() {
        return server.address();
    }

    /** host:port of the HTTP console; empty when it is off. */
    public String httpAddress() {
        return console.address();
    }

    /** Whether this OM leads its group and can serve writes. */
    public boolean isLeader() {
        return node.isLeader() && obstacle().isEmpty();
    }

    /** For the process that runs the leading OM; see {@link StoredSecrets#usersWith}. */
    public Map<String, String> usersWithS3Secret(String secret) {
        node.readBarrier().join();
        return secrets.usersWith(secret, node.store().reader());
    }

    public GroupMembers members() {
        return members;
    }

    /** The Raft replica, for the administration of the group and for tests. */
    public RaftNode<OmCommand, OmReply> node() {
        return node;
    }

    /** Runs the background task of that name in {@link OmTasks} now, in the calling thread. */
    void runTask(String name) throws Exception {
        if (obstacle().isPresent()) {
            // An OM that has just started takes no commands before it has asked SCM.
            claim.renew();
        }
        tasks.runNow(name);
    }

    /**
     * Hands leadership over, answers the calls in progress, flushes everything to stable storage and frees all
     * resources.
     */
    @Override
    public void close() {
        handOver();
        parts.close();
    }

    /** The first step of a planned stop. */
    public void handOver() {
        claim.stopRenewing();
        node.handOver();
    }

    /** Stops like a killed process: no call gets an answer any more, and nothing more reaches the disk. */
    public void kill() {
        server.kill();
        lane.close();
        node.kill();
        parts.remove(server);
        parts.remove(node);
        parts.close();
    }

    @Override
    public String toString() {
        return "OM " + peers.self().nodeId() + " of " + peers.serviceId();
    }

    static BlockTokens blockTokens(Settings settings, ServerSecurity security) {
        return security.isOn()
                ? new BlockTokens(security.keys(), settings.get(OmSettings.BLOCK_TOKEN_LIFETIME), Clock.SYSTEM)
                : BlockTokens.none();
    }

    private static Limits limits(Settings settings) {
        return new Limits(
                settings.get(OmSettings.USER_MAX_VOLUMES),
                settings.get(OmSettings.MAX_BUCKETS),
                settings.get(OmSettings.FIRST_BLOCKS),
                settings.get(OmSettings.METADATA_MAX_SIZE),
                OmSettings.defaultLayout(settings),
                settings.get(OmSettings.DEFAULT_SPACE_QUOTA));
    }

    private boolean formsGroup(OmPeers group, GroupCalls calls, Consumer<String> onWait) {
        int size = group.all().size();
        Founding founding = new Founding(identity.claim(group), size, scm);
        // The other OMs ask this one at the same time, so it has to answer before its replica starts.
        Stream<NotServed> later = Stream.of(
                        OzoneManagerGrpc.getServiceDescriptor(),
                        LoginGrpc.getServiceDescriptor(),
                        ConsolesGrpc.getServiceDescriptor(),
                        OmBackupsGrpc.getServiceDescriptor(),
                        OmRewritesGrpc.getServiceDescriptor(),
                        OmGroupsGrpc.getServiceDescriptor(),
                        LogFeedGrpc.getServiceDescriptor())
                .map(service -> new NotServed(service, "This OM waits for its group"));
        List<BindableService> services =
                Stream.<BindableService>concat(Stream.of(admin), later).toList();
        try (GrpcServer early = size == 1 ? null : openServer(group, services)) {
            founded = calls.awaitGroupFormation(size, founding::obstacle, onWait);
            return founded;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("OM was stopped while it waited for the others of its group");
        }
    }

    /** A new group needs SCM's consent for the version, and the version for its first epoch. */
    private void followVersion() throws InterruptedException {
        if (node.version() < ClusterVersion.LATEST) {
            claim.renew();
            versions.run();
            claim.renew();
        }
    }

    private void claimSoon() {
        tasks.trigger(SERVICE_CLAIM);
        tasks.trigger(CLUSTER_VERSION);
    }

    private static BindableService withoutTokens(LogFeedService feed) {
        return () -> ServerInterceptors.intercept(feed, new NoTokens(LogFeedGrpc.getGetKeyFilesMethod()::equals));
    }

    /** Why this OM takes no commands as the leader; empty = it does. */
    private Optional<OzoneException> obstacle() {
        return claim.obstacle().or(versions::obstacle);
    }

    private BackupStatus backupConstants(OmPeers group) {
        return BackupStatus.newBuilder()
                .setClusterId(identity.version().clusterId())
                .setService(group.serviceId())
                .setLongestHoldMillis(settings.get(OmSettings.LONGEST_HOLD).toMillis())
                .build();
    }

    private static BlockSource newBlockSource(
            Settings settings, ScmCalls scm, ContainerLocations locations, IntSupplier version) {
        return new BlockSource(
                scm,
                locations,
                settings.get(OmSettings.BLOCK_SIZE),
                settings.get(OmSettings.BLOCK_PREFETCH),
                settings.get(OmSettings.BLOCK_PREFETCH_AGE),
                Clock.SYSTEM,
                version);
    }

    private GrpcServer openServer(OmPeers group, List<? extends BindableService> services) {
        return GrpcServer.open(
                "OM client service (" + OmSettings.ADDRESS.name() + ")",
                group.self().address().getHostString(),
                group.self().address().getPort(),
                Runnable::run,
                services,
                interceptors(),
                security,
                settings);
    }

    private List<ServerInterceptor> interceptors() {
        return List.of(metrics.calls(), audit, tracing);
    }

    private static List<Webhook> webhooks(Settings settings) {
        return settings.get(OmSettings.WEBHOOK_NAMES).stream()
                .distinct()
                .map(name -> new Webhook(
                        name,
                        settings.get(OmSettings.WEBHOOK_ENDPOINT.named(name)),
                        settings.get(OmSettings.WEBHOOK_TOKEN.named(name)),
                        settings.get(OmSettings.WEBHOOK_TIMEOUT.named(name))))
                .toList();
    }

    private Notifier newNotifier(Settings settings, Proposals proposals) {
        return new Notifier(
                proposals,
                settings.get(OmSettings.NOTIFICATION_INTERVAL),
                new DeliveryOptions(
                        settings.get(OmSettings.NOTIFICATION_LIMIT),
                        settings.get(OmSettings.NOTIFICATION_BATCH),
                        settings.get(OmSettings.NOTIFICATION_FIRST_RETRY),
                        settings.get(OmSettings.NOTIFICATION_LAST_RETRY),
                        settings.get(OmSettings.NOTIFICATION_REGION)),
                () -> node.store().reader(),
                Clock.SYSTEM,
                metrics);
    }

    private HttpConsole newConsole(Settings settings) {
        HttpConsole started = new HttpConsole("Ozone Manager", settings, OmSettings.ALL, metrics)
                .readiness(this::notReady)
                .securedBy(security)
                .remarks(members::lines)
                .auditTo(audit.log())
                .routeAudited(
                        "/dbCheckpoint",
                        "DB_CHECKPOINT",
                        new CheckpointPage(node, identity.storeDirectory(), settings.get(OmSettings.CHECKPOINT_TOKEN)));
        OmConsole page = new OmConsole(node, members, peers, identity.version().clusterId());
        page.describe(started);
        page.describe(metrics, clock, claim, blocks);
        return settings.get(OmSettings.HTTP_ENABLED)
                ? started.start(OmSettings.HTTP_ADDRESS.name(), peers.self().console())
                : started;
    }

    /** Why this OM does not serve now; empty when it does. */
    public Optional<String> notReady() {
        return node.failure()
                .map(cause -> "the replica has stopped itself: " + cause)
                .or(joining::obstacle)
                .or(() -> obstacle().filter(reason -> node.isLeader()).map(Throwable::getMessage))
                .or(members::findLeaderObstacle);
    }
}
