package io.ozone.recon.problem;

import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.recon.copy.NamespaceCopy;
import io.ozone.recon.problem.Problem.Kind;
import io.ozone.recon.watch.CapacityHistory;
import io.ozone.recon.watch.DaemonVersions;
import io.ozone.recon.watch.GroupWatch;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.server.console.Ages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All that is wrong now, in the order of damage. What Recon can't see is a problem too. */
public final class Problems {
    private static final Duration OLD = Duration.ofMinutes(1);

    private final NamespaceCopy namespace;
    private final ScmWatch scm;
    private final List<GroupWatch> groups;
    private final CapacityHistory history;
    private final Clock clock;
    private Map<String, Long> firstSeen = Map.of();
    private volatile List<Noticed> current;

    /** @param sinceMillis when this process has first seen it */
    public record Noticed(Problem problem, long sinceMillis) {}

    public Problems(
            NamespaceCopy namespace, ScmWatch scm, List<GroupWatch> groups, CapacityHistory history, Clock clock) {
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

    public synchronized void refresh() {
        long now = clock.millis();
        List<Problem> found = new ArrayList<>();
        groups.forEach(group -> found.addAll(GroupProblems.of(group)));
        GroupProblems.ofVersions(DaemonVersions.all(groups, scm)).ifPresent(found::add);
        addBlocks(found, now);
        addNamespace(found, now);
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

    private void addBlocks(List<Problem> found, long now) {
        ScmWatch.Status status = scm.status();
        status.overview().ifPresent(overview -> {
            found.addAll(BlockProblems.of(
                    overview,
                    id -> isCurrent(now) ? namespace.tryRead(view -> view.inContainer(id)) : Optional.empty(),
                    status.asOfMillis()));
            SpaceProblems.of(
                            overview,
                            history.forecast(Space.of(overview.getDatanodesList()))
                                    .flatMap(CapacityHistory.Forecast::fullAtMillis),
                            now)
                    .ifPresent(found::add);
        });
        BlockProblems.ofVanished(scm.vanished()).ifPresent(found::add);
        if (!status.obstacle().isEmpty()) {
            found.add(unseen("datanodes and containers", status.obstacle()));
        } else if (status.overview().orElseThrow().getContainers().getCheckedMillis() == 0) {
            found.add(unseen("containers", "SCM has not checked all of them since it began to lead"));
        }
    }

    private void addNamespace(List<Problem> found, long now) {
        NamespaceCopy.Status status = namespace.status();
        try {
            found.addAll(namespace.read(view -> SpaceProblems.of(view, status.asOfMillis())));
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
                "Mend the problems above first. Recon catches up by itself; until then this list may lack something",
                "groups");
    }
}
