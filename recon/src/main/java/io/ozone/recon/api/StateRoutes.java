package io.ozone.recon.api;

import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.om.state.DeletionHolds;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.copy.NamespaceCopy;
import io.ozone.recon.problem.Problems;
import io.ozone.recon.sums.NamespaceView;
import io.ozone.recon.sums.Source;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.server.status.BackupProblems;
import io.ozone.server.status.DaemonVersions;
import io.ozone.server.status.GroupWatch;
import io.ozone.server.status.Problem;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The cluster as a whole. */
final class StateRoutes {
    private static final Parameter<Long> DAYS = Parameter.number("days", 90, "How far back; at most 3650");

    private final Copies namespace;
    private final ScmWatch scm;
    private final Supplier<List<GroupWatch>> groups;
    private final CapacityHistory history;
    private final Problems problems;
    private final Clock clock;

    StateRoutes(
            Copies namespace,
            ScmWatch scm,
            Supplier<List<GroupWatch>> groups,
            CapacityHistory history,
            Problems problems,
            Clock clock) {
        this.namespace = namespace;
        this.scm = scm;
        this.groups = groups;
        this.history = history;
        this.problems = problems;
        this.clock = clock;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of(
                        "/problems",
                        "What is wrong, in the order of damage",
                        ProblemList.class,
                        this::problems,
                        Parameter.LIMIT),
                Route.of(
                        "/clusterState",
                        "Sizes of the cluster; those of the namespace are null until it is counted",
                        ClusterState.class,
                        request -> state()),
                Route.of(
                        "/groups",
                        "The members of OM and SCM, and how far each is",
                        GroupInfo[].class,
                        request -> groups()),
                Route.of(
                        "/capacity",
                        "Space over time, and when it will be used up",
                        Capacity.class,
                        this::capacity,
                        DAYS),
                Route.of(
                        "/versions",
                        "The cluster versions of Recon and of each daemon that answers",
                        ClusterVersions.class,
                        request -> versions()),
                Route.of(
                        "/backups",
                        "The backups that OM knows, with the age of each",
                        BackupState[].class,
                        request -> backups()),
                Route.of("/task/status", "How old Recon's data is", Freshness[].class, request -> freshness()));
    }

    record ProblemList(long totalCount, List<ProblemInfo> problems) {}

    record ProblemInfo(
            Problem.Severity severity,
            Problem.Kind kind,
            String title,
            String detail,
            String nextStep,
            long since,
            String page) {}

    private ProblemList problems(Map<String, String> request) {
        List<Problems.Noticed> all = problems.current();
        return new ProblemList(
                all.size(),
                all.stream()
                        .limit(Parameter.LIMIT.in(request))
                        .map(noticed -> describe(noticed.problem(), noticed.sinceMillis()))
                        .toList());
    }

    private static ProblemInfo describe(Problem problem, long since) {
        return new ProblemInfo(
                problem.kind().severity(),
                problem.kind(),
                problem.title(),
                problem.detail(),
                problem.nextStep(),
                since,
                problem.page());
    }

    record ClusterState(
            long pipelines,
            long totalDatanodes,
            long healthyDatanodes,
            Space storageReport,
            boolean allReported,
            long containers,
            long missingContainers,
            Optional<Long> volumes,
            Optional<Long> buckets,
            Optional<Long> keys,
            Optional<Long> keysPendingDeletion,
            Optional<Long> deletedDirs,
            Optional<Long> snapshotUsedBytes) {}

    private ClusterState state() {
        ScmOverview overview = scm.overview();
        return new ClusterState(
                overview.getPipelinesCount(),
                overview.getDatanodesCount(),
                overview.getDatanodesList().stream()
                        .filter(node -> node.getHealth() == NodeHealth.HEALTHY)
                        .count(),
                Space.of(overview.getDatanodesList()),
                Space.isKnown(overview.getDatanodesList()),
                overview.getContainers().getContainers(),
                ContainerRoutes.count(overview.getContainers(), ContainerHealth.CONTAINER_MISSING),
                count(Source.VOLUMES),
                count(Source.BUCKETS),
                namespace.tryRead(NamespaceView::keyCount),
                count(Source.DELETED_KEYS),
                count(Source.DELETED_DIRECTORIES),
                namespace.tryRead(view -> view.snapshotBytes(view.root())));
    }

    private Optional<Long> count(Source source) {
        return namespace.tryRead(view -> view.total(source).getCount());
    }

    record GroupInfo(String name, List<GroupWatch.Member> members) {}

    private GroupInfo[] groups() {
        return groups.get().stream()
                .map(group -> new GroupInfo(group.name(), group.members()))
                .toArray(GroupInfo[]::new);
    }

    record ClusterVersions(DaemonVersions recon, List<DaemonVersions> daemons) {}

    private ClusterVersions versions() {
        return new ClusterVersions(
                DaemonVersions.of("Recon", "", ClusterVersion.report(0)),
                DaemonVersions.all(groups.get(), scm.datanodes()));
    }

    record BackupState(
            String id, String destination, Optional<Long> backedUp, boolean overdue, long holdsDeletionsSince) {}

    private BackupState[] backups() {
        long asOf = namespace.status().asOfMillis();
        return namespace.read(view -> DeletionHolds.all(view.rows())).stream()
                .map(hold -> new BackupState(
                        hold.getId(),
                        hold.getDestination(),
                        Optional.of(hold.getBackedUpMillis()).filter(millis -> millis > 0),
                        BackupProblems.isOverdue(hold, asOf),
                        hold.getFromMillis()))
                .toArray(BackupState[]::new);
    }

    record Capacity(
            Space now, boolean allReported, Optional<CapacityHistory.Forecast> forecast, List<Sample> samples) {}

    record Sample(long time, long capacity, long used, long remaining) {}

    private Capacity capacity(Map<String, String> request) {
        ScmOverview overview = scm.overview();
        Space now = Space.of(overview.getDatanodesList());
        boolean allReported = Space.isKnown(overview.getDatanodesList());
        return new Capacity(
                now,
                allReported,
                allReported ? history.forecast(now) : Optional.empty(),
                history.last(Duration.ofDays(Math.min(DAYS.in(request), 3650))).stream()
                        .map(row ->
                                new Sample(row.getTimeMillis(), row.getCapacity(), row.getUsed(), row.getRemaining()))
                        .toList());
    }

    /** @param now by Recon's clock, since a browser's may be wrong */
    record Freshness(
            String taskName,
            long lastUpdatedTimestamp,
            Optional<Long> lastUpdatedSeqNumber,
            String obstacle,
            long now) {}

    private Freshness[] freshness() {
        NamespaceCopy.Status om = namespace.status();
        ScmWatch.Status blocks = scm.status();
        return new Freshness[] {
            new Freshness("OmDeltaRequest", om.asOfMillis(), Optional.of(om.index()), om.obstacle(), clock.millis()),
            new Freshness(
                    "ContainerHealthTask", blocks.asOfMillis(), Optional.empty(), blocks.obstacle(), clock.millis())
        };
    }
}
