package io.ozone.cluster.node;

import io.ozone.backup.Archive;
import io.ozone.cluster.node.Founding.Decision;
import io.ozone.cluster.node.Founding.Report;
import io.ozone.cluster.node.Founding.Step;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.ServiceNodes;
import io.ozone.common.settings.SettingUpdates;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.datanode.DatanodeServer;
import io.ozone.om.OmServer;
import io.ozone.raft.admin.GroupMembers;
import io.ozone.s3.S3Gateway;
import io.ozone.scm.ScmServer;
import io.ozone.scm.ScmSettings;
import io.ozone.server.DaemonThreads;
import io.ozone.server.HttpPolicy;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.ServerSettings;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.security.ClusterSecret;
import io.ozone.wire.scm.VolumeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemons of one machine. A peer runs SCM, OM, a datanode and an S3 gateway; any other node runs the last two.
 *
 * <p>A peer starts its other daemons only when its SCM is a member of a group with a leader. So a cluster accepts no
 * write while one disk has its only SCM. And old directories of a peer that has since joined anew stop at their SCM,
 * which was replaced, before their OM could vote with an outdated log.
 *
 * <p>One thread calls {@link #start}. Another may call {@link #close} at any time, which also ends a start.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private static final int STARTING_SECONDS = 5;

    /** @param host by which others reach this node; empty = the node finds it */
    public record Options(
            Peers peers,
            Optional<String> host,
            NodeDirectories directories,
            ClusterSecret secret,
            Optional<FirstAdministrator> administrator,
            boolean recon) {
        /** For {@link #startOnlyScm}. */
        public static Options ofScm(Settings settings) {
            NodeSettings.refuseOwnDirectories(settings);
            if (!settings.get(SecuritySettings.ENABLED)) {
                // Other daemons in the same directory could then make it look used before there is a cluster.
                throw ErrorCode.CONFIGURATION.failure("--found-or-join needs %s=true", SecuritySettings.ENABLED.name());
            }
            ServiceNodes group = ServiceNodes.of(ServiceNodes.Kind.SCM, settings)
                    .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                            "--found-or-join needs the SCMs in ozone.scm.service.ids and ozone.scm.nodes.<service>"));
            Function<ServiceNodes.Node, String> hostOf = node ->
                    Peers.host(node.id(), Units.parseAddress(node.host(), "", 0).getHostString());
            return new Options(
                    Peers.of(group.nodes().stream().map(hostOf).toList()),
                    Optional.of(
                            hostOf.apply(group.self(ScmSettings.NODE_ID.name(), settings.get(ScmSettings.NODE_ID)))),
                    new NodeDirectories(ServerSettings.metadataDirectory(settings, ScmSettings.DB_DIRS), List.of()),
                    ClusterSecret.require(settings),
                    Optional.empty(),
                    false);
        }
    }

    private final Options options;
    private final Peers peers;
    private final NodeDirectories directories;
    private final Progress progress;
    private final Consumer<Throwable> onFailure;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3, DaemonThreads.factory("node"));
    private final CountDownLatch startEnded = new CountDownLatch(1);
    private final OpenParts parts = new OpenParts();
    private final List<Runnable> handOvers = new CopyOnWriteArrayList<>();
    private final List<Supplier<Optional<String>>> obstacles = new CopyOnWriteArrayList<>();

    private final List<GroupMembers> groups = new CopyOnWriteArrayList<>();
    private final CurrentPeers current;
    private final NodeRecon recon = new NodeRecon();
    /** Closed first, because they call this node's daemons. */
    private final OpenParts clients = new OpenParts();

    private volatile @Nullable String host;
    private volatile Supplier<List<VolumeReport>> failedDisks = List::of;
    private volatile Optional<NodeBackup> backup = Optional.empty();
    private volatile boolean up;
    private volatile boolean closed;
    /** Whether the parts were closed; guarded by them. */
    private boolean emptied;

    /**
     * @param onWait gets what the start has waited for since some seconds
     * @param onFailure called when a daemon has stopped itself; the process should then exit and be restarted
     */
    public Node(Options options, Consumer<String> onWait, Consumer<Throwable> onFailure) {
        this.options = options;
        this.peers = options.peers();
        this.directories = options.directories();
        this.current = new CurrentPeers(peers, directories.peersFile());
        this.progress = new Progress(onWait);
        this.onFailure = onFailure;
    }

    /** Returns when this node serves S3. */
    public Addresses start(Settings given) {
        return start(given, settings -> {});
    }

    /** @param setUp runs on a peer when the cluster serves, and before this node opens its S3 port */
    public Addresses start(Settings given, Consumer<Settings> setUp) {
        return untilClosed(() -> startAll(given, setUp));
    }

    private Addresses startAll(Settings given, Consumer<Settings> setUp) {
        Settings common = NodeSettings.withDefaults(given, peers);
        // The lock creates directories, which the next start would take for empty disks.
        boolean isAbsent = lacksDirectories();
        if (!isAbsent) {
            keep(directories.lock());
        }
        PeerReports reports = begin(common);

        String self = findSelf(reports);
        Settings ofOptions = NodeSettings.of(
                common, peers, self, directories, options.administrator().map(FirstAdministrator::accessKey));
        host = self;
        progress.waitsFor("its peers");
        if (isAbsent) {
            progress.until(() -> peers.has(self) && lacksDirectories()
                    ? Founding.checkCreation(directories.missing(), peers, self, askPeers(self, reports))
                    : Optional.empty());
            // Disks that were mounted meanwhile have not been checked.
            keep(NodeDirectories.of(directories.data(), Optional.of(directories.metadata()))
                    .lock());
        }
        boolean isNew = directories.beginStart();
        boolean isPeer = peers.has(self);
        // A start that addGroup refuses must leave the settings for commands as they were.
        boolean isOnlyPeer = isPeer && peers.hosts().size() == 1;
        recon.setFirst(isOnlyPeer);
        Settings settings = isOnlyPeer ? ofOptions : follow(common, ofOptions, isNew, self, reports);

        if (isPeer) {
            startScm(settings, self, reports);
        } else {
            progress.explainWith(
                    () -> Optional.of("if this lasts, check that --peers " + peers + " names running peers"));
        }
        CompletableFuture<Void> om = CompletableFuture.runAsync(isPeer ? () -> startOm(settings) : () -> {}, threads);
        CompletableFuture<Void> datanode = CompletableFuture.runAsync(() -> startDatanode(settings), threads);
        Runnable serving = () -> {
            await(CompletableFuture.anyOf(om, datanode));
            await(om);
            await(datanode);
            new Opening(settings, progress).await(isPeer, isNew, options.administrator());
            directories.endStart();
            if (isPeer) {
                setUp.accept(settings);
            }
        };
        S3Gateway gateway = keep(progress.repeat("SCM's leader", () -> S3Gateway.start(settings, serving)));
        obstacles.add(gateway::obstacle);

        up = true;
        return new Addresses(
                self, gateway.urls(), gateway.consoleUrl(), settings, NodeFiles.writeRoot(directories, settings));
    }

    /** A new node begins with its options alone, because the founders of a group must all have the same list. */
    private Settings follow(Settings given, Settings ofOptions, boolean isNew, String self, PeerReports reports) {
        if (!isNew) {
            current.recall(self);
        }
        Settings recalled = ofOptions;
        for (Map.Entry<String, String> value :
                NodeSettings.updates(given, current.get(), self, directories).entrySet()) {
            recalled = recalled.with(value.getKey(), value.getValue());
        }
        SettingUpdates updates = new SettingUpdates();
        Settings settings = recalled.following(updates);
        keep(settings.onUpdate(latest -> NodeFiles.writeSettings(directories, latest)));
        keep(new PeerFollower(current, self, this::memberHosts, reports, latest -> {
            updates.set(NodeSettings.updates(given, latest, self, directories));
            recon.setFirst(latest.first().equals(self));
        }));
        return settings;
    }

    /** For a separate daemon: only founds or joins, with the SCMs of the settings as peers. */
    public ScmServer startOnlyScm(Settings settings) {
        return untilClosed(() -> {
            keep(directories.lock());
            PeerReports reports = begin(settings);
            String self = options.host().orElseThrow();
            host = self;
            ScmServer scm = startScm(settings, self, reports);
            up = true;
            return scm;
        });
    }

    private <T> T untilClosed(Supplier<T> start) {
        try {
            return start.get();
        } finally {
            startEnded.countDown();
        }
    }

    /** The groups of the SCM and the OM that this node runs. */
    public List<GroupMembers> groups() {
        return List.copyOf(groups);
    }

    /** Names each disk that the node runs without. */
    public List<String> diskWarnings() {
        return failedDisks.get().stream()
                .map(disk -> "This node runs without the disk %s: %s".formatted(disk.getPath(), disk.getReason()))
                .toList();
    }

    public void startRecon(Addresses addresses) {
        if (options.recon()) {
            recon.allow(addresses.settings());
        }
    }

    /** Only a peer has the certificate that a backup needs. */
    public void startBackup(Addresses addresses, String name, Supplier<Archive> destination) {
        synchronized (parts) {
            if (!emptied && peers.has(addresses.host())) {
                NodeBackup started = new NodeBackup(addresses.settings(), name, destination);
                clients.add(started);
                backup = Optional.of(started);
            }
        }
    }

    private void showProgressUntilUp() {
        if (!up && !closed) {
            progress.sayIfDue();
            var unused = threads.schedule(this::showProgressUntilUp, 200, TimeUnit.MILLISECONDS);
        }
    }

    private PeerReports begin(Settings settings) {
        threads.execute(this::showProgressUntilUp);
        PeerReports reports = new PeerReports(
                options.secret(), settings.get(NodeSettings.HTTP_ADDRESS).getPort());
        Settings plain = settings.with(ServerSettings.HTTP_POLICY, HttpPolicy.HTTP_ONLY);
        keep(new HttpConsole("Node", plain, NodeSettings.ALL, keep(new Metrics())))
                .onlyHealth(!settings.get(ServerSettings.HTTP_POLICY).isPlain())
                .readiness(this::findObstacle)
                .remarks(() -> Stream.concat(
                                groups.stream().flatMap(group -> group.lines().stream()), diskWarnings().stream())
                        .toList())
                .routeWithoutLogin(PeerReports.PATH, query -> {
                    String self = host;
                    return self == null
                            ? ConsoleResponse.text(503, "This node does not know its name yet\n")
                            : reports.answer(
                                    query, self, new Report(peers, directories.isEmpty(), Optional.of(memberHosts())));
                })
                .start(NodeSettings.HTTP_ADDRESS.name(), settings.get(NodeSettings.HTTP_ADDRESS));
        return reports;
    }

    private boolean lacksDirectories() {
        return !directories.missing().isEmpty() && directories.isEmpty();
    }

    private Map<String, Founding.Answer> askPeers(String self, PeerReports reports) {
        return peers.without(self).stream().collect(Collectors.toMap(peer -> peer, reports::ask));
    }

    /** Says which hosts in {@code --peers} are no members of the groups. */
    public Optional<String> peersWarning() {
        Peers known = current.get();
        List<String> others =
                peers.hosts().stream().filter(peer -> !known.has(peer)).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("--peers names %s, but the cluster's peers are %s. Correct --peers, unless %1$s will join:"
                                        + " a node that loses its disks knows only that list")
                                .formatted(String.join(",", others), known));
    }

    /** Says if the peers would lose their majority with one zone. */
    public Optional<String> zonesWarning(Addresses addresses) {
        try {
            return Zones.findMajority(current.get(), new Opening(addresses.settings(), progress).datanodes());
        } catch (OzoneException e) {
            LOG.info("The zones of the peers are not checked: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** A group without a leader, or one that this node has not joined yet, may have an outdated list. */
    private List<String> memberHosts() {
        return groups.stream()
                .flatMap(group -> group.current().stream())
                .map(member -> Peers.host("A member", member.address().replaceFirst(":\\d+$", "")))
                .distinct()
                .toList();
    }

    /** A single peer has other defaults, which a larger group must not get. */
    private void addGroup(GroupMembers group) {
        if (peers.hosts().size() == 1 && !group.unlisted().isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is listed as the only peer, but there are more members (%s). List all peers again: nodes"
                            + " can't go back to one peer; see docs/operating/nodes.md",
                    peers, group.summary());
        }
        groups.add(group);
    }

    Optional<String> findObstacle() {
        if (closed || !up) {
            return Optional.of(closed ? "the node stops" : "the node waits for " + progress.awaited());
        }
        return obstacles.stream().flatMap(obstacle -> obstacle.get().stream()).findFirst();
    }

    private String findSelf(PeerReports reports) {
        boolean wasRemoved = directories
                .findUnlistedOm(peers)
                .filter(id -> isNoMember(id, reports))
                .isPresent();
        boolean hasOnlyBlocks = wasRemoved || (!directories.hasScm() && !directories.isEmpty());
        String self = directories
                .findName(peers, options.host())
                .orElseGet(() -> progress.repeat("its own name", () -> OwnName.find(peers, hasOnlyBlocks)));
        // The disks of a removed peer may be needed once more. It then runs without its OM and SCM.
        if (!wasRemoved || peers.has(self)) {
            directories.requireOwner(peers, self);
        }
        return self;
    }

    private boolean isNoMember(String id, PeerReports reports) {
        List<String> members = peers.hosts().stream()
                .map(reports::ask)
                .flatMap(answer -> answer instanceof Report report ? report.members().stream() : Stream.empty())
                .flatMap(List::stream)
                .toList();
        return !members.isEmpty() && members.stream().map(Peers::id).noneMatch(id::equals);
    }

    private ScmServer startScm(Settings settings, String self, PeerReports reports) {
        progress.until(() -> directories.hasScm() ? Optional.empty() : foundOrJoin(settings, self, reports));
        progress.waitsFor("its SCM to start");
        ScmServer scm = keep(ScmServer.start(settings, onFailure));
        handOvers.add(scm.node()::handOver);
        obstacles.add(scm::findOutsideGroup);
        addGroup(scm.members());
        progress.until(() -> scm.findOutsideGroup()
                .map(reason ->
                        "its SCM: %s (%s)".formatted(reason, scm.members().summary())));
        // An unlisted leader must not keep this node's OM and datanode from their groups.
        obstacles.add(scm.members()::findLeaderObstacle);
        progress.explainWith(scm.members()::findLeaderObstacle);
        return scm;
    }

    /** @return what to wait for before the next attempt; empty when SCM is initialised */
    private Optional<String> foundOrJoin(Settings settings, String self, PeerReports reports) {
        Decision decision = Founding.decide(peers, self, directories.isEmpty(), askPeers(self, reports));
        if (decision.step() == Step.WAIT) {
            return Optional.of(decision.awaited());
        }
        if (decision.step() == Step.FOUND) {
            LOG.info("All of {} are empty, so this node founds a cluster", peers);
            progress.waitsFor("its SCM to start");
            ScmServer.init(settings);
        } else {
            progress.repeat("the SCMs of " + peers + " to admit it", () -> ScmServer.bootstrap(settings));
        }
        return Optional.empty();
    }

    /** An initialised OM without a log joins its group if that exists, and SCM lets only the first group be founded. */
    private void startOm(Settings settings) {
        progress.repeat("SCM's leader", () -> OmServer.init(settings));
        OmServer om =
                keep(progress.repeat("its OM to start", () -> OmServer.start(settings, onFailure, progress::waitsFor)));
        om.serveLocally();
        handOvers.add(om::handOver);
        obstacles.add(om::notReady);
        addGroup(om.members());
        if (peers.hosts().size() == 1) {
            NodeFiles.writeSettings(directories, settings);
        }
        progress.until(() -> om.notReady()
                .map(reason -> "its OM: %s (%s)".formatted(reason, om.members().summary())));
    }

    private void startDatanode(Settings settings) {
        DatanodeServer datanode = keep(progress.repeat("SCM's leader", () -> DatanodeServer.start(settings)));
        datanode.serveLocally();
        datanode.runInNode(
                this::findObstacle, () -> backup.flatMap(NodeBackup::due).orElse(""));
        failedDisks = datanode::failedDisks;
        handOvers.add(datanode::handOver);
        Supplier<Optional<String>> obstacle = () -> datanode.findUnreadiness().map(reason -> "its datanode " + reason);
        obstacles.add(obstacle);
    }

    private static void await(CompletableFuture<?> start) {
        try {
            start.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private <T extends AutoCloseable> T keep(T part) {
        synchronized (parts) {
            parts.add(part);
            if (emptied) {
                parts.close();
                throw ErrorCode.INVALID_STATE.failure("The node was stopped during its start");
            }
            return part;
        }
    }

    /** Hands all leaderships over while everything still runs, and then stops the gateway before what it calls. */
    @Override
    public void close() {
        closed = true;
        awaitStart();
        synchronized (parts) {
            emptied = true;
            clients.close();
            recon.close();
            handOvers.parallelStream().forEach(Runnable::run);
            handOvers.clear();
            parts.close();
        }
    }

    /**
     * A daemon that is just starting finishes that, and is then stopped in order. Calls to absent peers take longer.
     */
    private void awaitStart() {
        progress.stop();
        threads.shutdown();
        try {
            if (!startEnded.await(STARTING_SECONDS, TimeUnit.SECONDS)
                    || !threads.awaitTermination(STARTING_SECONDS, TimeUnit.SECONDS)) {
                LOG.info("The node stops while it waits for {}", progress.awaited());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
