package io.ozone.recon;

import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.recon.api.Api;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.copy.WriteLoad;
import io.ozone.recon.problem.Problems;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.recon.watch.RewriteWatch;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.recon.watch.VanishedContainers;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.ServerSettings;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.console.OtherConsoles;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.server.status.Deployment;
import io.ozone.server.status.GroupWatch;
import io.ozone.server.status.Problem;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;

/** The daemon. The constructor wires its components in reading order. */
public final class Recon implements AutoCloseable {
    private static final Clock CLOCK = Clock.SYSTEM;
    /** One for each task that waits for another daemon, and one for the rest. */
    private static final int TASK_THREADS = 7;

    private final OpenParts parts = new OpenParts();
    private final CapacityHistory history;
    private final Copies namespace;
    private final ScmWatch scm;
    private final List<GroupWatch> groups;
    private final Problems problems;
    private final HttpConsole console;

    /**
     * Returns without waiting for OM and SCM: that they are away is something to show.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when it can't start; the message says what to do
     */
    public static Recon start(Settings settings) {
        settings.check(ReconSettings.ALL);
        return new Recon(settings);
    }

    private Recon(Settings settings) {
        Path directory = ServerSettings.metadataDirectory(settings, ReconSettings.DIRECTORY);
        InetSocketAddress address = settings.get(ReconEndpoint.ADDRESS);
        String host = address.getHostString();
        KnownPeers oms = KnownPeers.following(settings.follow(OmEndpoints::namedOrLocal));
        KnownPeers scms = KnownPeers.following(settings.follow(ScmEndpoints.CLIENT::of));
        try {
            // First, since its lock keeps a second Recon out of the directory.
            history = parts.add(new CapacityHistory(directory.resolve("recon.db"), CLOCK));
            ServerSecurity security =
                    parts.add(ServerSecurity.open(settings, OwnCertificate.of(directory, Role.RECON, host), CLOCK));
            Metrics metrics = parts.add(new Metrics());
            Channels channels = parts.add(security.newChannels());

            // What it knows.
            WriteLoad load = new WriteLoad(CLOCK);
            namespace = parts.add(new Copies(directory, channels, oms, load, CLOCK, metrics));
            scm = new ScmWatch(channels, scms, new VanishedContainers(namespace, CLOCK), CLOCK);
            groups = List.of(GroupWatch.ofOm(settings, CLOCK), GroupWatch.ofScm(settings, CLOCK));
            problems = new Problems(namespace, scm, this::allGroups, history, Deployment.guess(settings), CLOCK);
            PeriodicTasks tasks = parts.add(new PeriodicTasks("recon", TASK_THREADS, CLOCK, metrics));
            security.schedule(tasks, metrics);
            schedule(tasks, settings.get(ReconSettings.INTERVAL), channels);
            measure(metrics);

            // Whom it tells.
            RewriteWatch rewriter = new RewriteWatch(channels, oms, namespace);
            Api api = new Api(namespace, load, scm, rewriter, this::allGroups, history, problems, CLOCK);
            ExecutorService calls = DaemonThreads.pool("recon-calls", 4);
            parts.add(calls::shutdownNow);
            parts.add(GrpcServer.open(
                    "Recon service (" + ReconEndpoint.ADDRESS.name() + ")",
                    host,
                    address.getPort(),
                    calls,
                    List.of(new ReconService(api, problems)),
                    List.of(metrics.calls()),
                    security,
                    settings));
            PageAccess access = new PageAccess(settings, directory);
            String consoleUrl = OtherConsoles.url(settings, OtherConsoles.S3_GATEWAY)
                    .map(gateway -> gateway + "console/")
                    .orElse("");
            Pages pages = new Pages(api, access, consoleUrl);
            console = parts.add(new HttpConsole("Recon", security.http(settings), ReconSettings.ALL, metrics))
                    .securedBy(security)
                    .auditTo(new AuditLog(AuditLog.RECON, List.of(), metrics))
                    .route("/", pages)
                    .routeOthers(pages);
            if (access.hasPassword()) {
                console.password(access::refusal);
            }
            String http = ReconSettings.HTTP_ADDRESS.name();
            console.start(
                    http, Units.parseAddress(settings.text(http).orElse("").strip(), host, ReconSettings.HTTP_PORT));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** host:port of the pages. */
    public String httpAddress() {
        return console.address();
    }

    private List<GroupWatch> allGroups() {
        return Stream.concat(groups.stream(), groups.getFirst().further().stream())
                .toList();
    }

    private void schedule(PeriodicTasks tasks, Duration interval, Channels channels) {
        tasks.add("problems", interval, problems::refresh);
        namespace.schedule(tasks);
        tasks.add("blocks", interval, () -> {
            scm.refresh();
            tasks.trigger("problems");
            // After a start of SCM, datanodes are still missing.
            if (scm.status().obstacle().isEmpty()
                    && !scm.overview().getSafeMode().getOn()
                    && Space.isKnown(scm.overview().getDatanodesList())) {
                history.record(Space.of(scm.overview().getDatanodesList()));
            }
        });
        tasks.add("datanodes", interval, () -> problems.askDatanodes(channels));
        groups.forEach(group -> tasks.add(group.name(), interval, () -> group.refresh(channels)));
        tasks.add("OM groups", interval, () -> {
            for (GroupWatch group : groups.getFirst().further()) {
                group.refresh(channels);
            }
        });
        Stream.concat(Stream.of("blocks"), groups.stream().map(GroupWatch::name))
                .forEach(tasks::trigger);
    }

    private void measure(Metrics metrics) {
        for (Problem.Kind kind : Problem.Kind.values()) {
            metrics.gauge(
                    "ozone.recon.problems",
                    "Shows the number of problems on Recon's overview page.",
                    () -> problems.current().stream()
                            .filter(noticed -> noticed.problem().kind() == kind)
                            .count(),
                    "kind",
                    kind.name(),
                    "severity",
                    kind.severity().name());
        }
        metrics.gauge(
                "ozone.recon.namespace.age.seconds",
                "Shows the age, in seconds, of Recon's copy of the namespace. The value is NaN until Recon has a"
                        + " copy.",
                () -> namespace.status().asOfMillis() == 0
                        ? Double.NaN
                        : (CLOCK.millis() - namespace.status().asOfMillis()) / 1000.0);
        Map.<String, Function<Space, Number>>of(
                        "capacity",
                        Space::capacity,
                        "used",
                        Space::used,
                        "remaining",
                        Space::remaining,
                        "other",
                        Space::otherUsed)
                .forEach((kind, figure) -> metrics.gauge(
                        "ozone.recon.space.bytes",
                        "Shows the cluster's space in bytes. The kind is used (blocks), remaining, capacity (their sum)"
                                + " or other (other files on the same file systems).",
                        () -> scm.status()
                                .overview()
                                .filter(overview -> Space.isKnown(overview.getDatanodesList()))
                                .map(overview -> Space.of(overview.getDatanodesList()))
                                .map(figure)
                                .orElse(Double.NaN),
                        "kind",
                        kind));
    }

    @Override
    public void close() {
        parts.close();
    }
}
