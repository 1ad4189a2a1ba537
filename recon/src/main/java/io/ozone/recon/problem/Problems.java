package io.ozone.recon.problem;

import io.ozone.common.rpc.Channels;
import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.recon.copy.Copies;
import io.ozone.recon.copy.NamespaceCopy;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.server.console.Ages;
import io.ozone.server.status.ClusterProblems;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.ClusterWatch;
import io.ozone.server.status.DatanodeWatch;
import io.ozone.server.status.Deployment;
import io.ozone.server.status.GroupWatch;
import io.ozone.server.status.Marks;
import io.ozone.server.status.Problem;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.scm.Redundancy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** All that is wrong now, in the order of damage. What Recon can't see is a problem too. */
public final class Problems {
    private static final Duration OLD = Duration.ofMinutes(1);

    private final Copies namespace;
    private final ScmWatch scm;
    private final Supplier<List<GroupWatch>> groups;
    private final DatanodeWatch datanodes;
    private final CapacityHistory history;
    private final Clock clock;
    private Map<String, Long> firstSeen = Map.of();
    private volatile List<Noticed> current;
    private volatile List<Problem> ofNamespace = List.of();
    private volatile Optional<Redundancy> redundancy = Optional.empty();

    /** @param sinceMillis when this process has first seen it */
    public record Noticed(Problem problem, long sinceMillis) {}

    public Problems(
            Copies namespace,
            ScmWatch scm,
            Supplier<List<GroupWatch>> groups,
            CapacityHistory history,
            Deployment guess,
            Clock clock) {
        this.datanodes = new DatanodeWatch(guess);
        this.namespace = namespace;
        this.scm = scm;
        this.groups = groups;
        this.history = history;
        this.clock = clock;
        refresh();
    }

    public List<Noticed> current() {
        return current;
    }

    /** The problems that a status without Recon lacks, or knows less exactly. */
    public List<Problem> ofNamespace() {
        return ofNamespace;
    }

    /** Waits for silent datanodes, so it needs a thread of its own. */
    public void askDatanodes(Channels channels) throws InterruptedException {
        datanodes.refresh(channels, scm.datanodes());
        DatanodeWatch.Seen seen = datanodes.seen();
        redundancy = seen.silent().isEmpty() ? Optional.empty() : scm.redundancy(ClusterWatch.withoutSilent(seen));
    }

    public synchronized void refresh() {
        long now = clock.millis();
        ScmWatch.Status status = scm.status();
        ClusterView view = new ClusterView(
                groups.get(),
                status.overview(),
                scm.datanodes(),
                datanodes.seen(),
                redundancy,
                backups(),
                Marks.NONE,
                status.asOfMillis());
        // Before the namespace is read: that can take long, and another thread changes the groups.
        Set<Problem> known = Set.copyOf(ClusterProblems.of(view));
        List<Problem> found = new ArrayList<>(ClusterProblems.of(
                view,
                id -> isCurrent(now) ? namespace.tryRead(rows -> rows.whole().inContainer(id)) : Optional.empty(),
                status.overview()
                        .flatMap(overview -> history.forecast(Space.of(overview.getDatanodesList())))
                        .flatMap(CapacityHistory.Forecast::fullAtMillis)));
        NamespaceProblems.ofVanished(scm.vanished()).ifPresent(found::add);
        addNamespace(found, now);
        // An outdated verdict on containers must not replace the current one of the status.
        ofNamespace = status.obstacle().isEmpty()
                ? found.stream().filter(problem -> !known.contains(problem)).toList()
                : List.of(unseen("datanodes and containers", status.obstacle()));
        addGapsOfScm(found, status);
        Map<String, Long> before = firstSeen;
        Map<String, Long> seen = new HashMap<>();
        current = found.stream()
                .sorted(Comparator.comparing(Problem::kind))
                .map(problem -> new Noticed(
                        problem,
                        seen.computeIfAbsent(problem.kind() + problem.subject(), id -> before.getOrDefault(id, now))))
                .toList();
        firstSeen = seen;
    }

    private Optional<BackupStatus> backups() {
        try {
            return namespace.tryRead(view -> BackupStatus.newBuilder()
                    .addAllHolds(DeletionHolds.all(view.rows()))
                    .setRestoredMillis(DeletionHolds.restoredMillis(view.rows()))
                    .setReadOnly(view.rows().contains(OmTables.META, OmTables.READ_ONLY))
                    .setTimeMillis(namespace.status().asOfMillis())
                    .build());
        } catch (RuntimeException e) {
            return Optional.empty(); // addNamespace reports the damage to the copy
        }
    }

    private static void addGapsOfScm(List<Problem> found, ScmWatch.Status status) {
        if (!status.obstacle().isEmpty()) {
            found.add(unseen("datanodes and containers", status.obstacle()));
        } else if (status.overview().orElseThrow().getContainers().getCheckedMillis() == 0) {
            found.add(unseen("containers", "SCM has not checked all of them since it began to lead"));
        }
    }

    private void addNamespace(List<Problem> found, long now) {
        NamespaceCopy.Status status = namespace.status();
        try {
            found.addAll(namespace.read(view -> NamespaceProblems.of(view, status.asOfMillis())));
            if (!isCurrent(now)) {
                found.add(unseen(
                        "the namespace",
                        status.obstacle().isEmpty()
                                ? "It applies OM's log, and is " + Ages.of(Duration.ofMillis(now - status.asOfMillis()))
                                        + " behind"
                                : status.obstacle()));
            }
        } catch (RuntimeException e) {
            // Damage to the copy must not hide the cluster's problems.
            found.add(unseen("the namespace", String.valueOf(e.getMessage())));
        }
    }

    private boolean isCurrent(long now) {
        NamespaceCopy.Status status = namespace.status();
        return status.obstacle().isEmpty() && now - status.asOfMillis() < OLD.toMillis();
    }

    private static Problem unseen(String what, String reason) {
        return new Problem(
                Kind.RECON_BEHIND,
                what,
                "Recon has no current view of " + what,
                reason,
                "Recon catches up by itself once OM and SCM answer; until then this list may be incomplete",
                "groups");
    }
}
