package io.ozone.scm.repair;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.packed.CheckQueue;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.ReplicationManagerReply;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds containers that are not healthy and repairs them.
 *
 * <p>A container is checked when its state or the report of a replica changes, when one of its datanodes dies, returns
 * or changes its operational state, and in a full check from time to time, a part of it in each run. Work is handed out
 * only as fast as datanodes finish it, to the containers nearest to loss first.
 *
 * <p>After a start of SCM, repair waits until safe mode has ended and the known datanodes have had time to register:
 * what they hold would else look lost.
 */
public final class ContainerRepair {
    private static final int CHECKS_IN_RUN = 100_000;
    private static final int REPAIRS_IN_RUN = 1_000;

    private record NodeState(NodeHealth health, OperationalState service, String location) {}

    /** When a repair began, and how many copies had been made before it. */
    private record Begin(long nanos, long copied) {}

    private record Failure(String uuid, CopyFailure copy) {}

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final Copies copies;
    private final Removals removals;
    private final Reconciliations reconciliations;
    private final EmptyContainers empty;
    private final Clock clock;
    private final long fullCheckNanos;
    private final Findings findings = new Findings();
    private final CheckQueue changed = new CheckQueue();
    private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    private final Map<String, NodeState> lastStates = new HashMap<>();
    /** Pipelines that lacked a member in the last run. */
    private Set<String> degraded = Set.of();
    /** Container after which the full check goes on. */
    private long checkedUpTo;

    private long fullCheckStartNanos;
    private volatile long fullCheckMillis;
    private volatile boolean stopped;
    /** Empty while nothing is being copied. */
    private volatile Optional<Begin> begin = Optional.empty();
    /** Whether this run begins repairs. */
    private volatile boolean repairing;

    private volatile boolean startOver = true;

    /** @param fullCheck time between two checks of all containers */
    ContainerRepair(
            BlockSpace space,
            Nodes nodes,
            HealthCheck health,
            Copies copies,
            Removals removals,
            Reconciliations reconciliations,
            Clock clock,
            Duration fullCheck) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.copies = copies;
        this.removals = removals;
        this.reconciliations = reconciliations;
        this.empty = new EmptyContainers(space, nodes, removals, clock);
        this.clock = clock;
        this.fullCheckNanos = fullCheck.toNanos();
        space.onTransition(changed::add);
    }

    /** Called when this SCM begins to lead. */
    public void begin() {
        startOver = true;
    }

    public void reported(Collection<ContainerReport> reports) {
        reports.forEach(report -> changed.add(report.getContainerId()));
    }

    /** Replicas that a datanode has deleted. */
    public void gone(Collection<Long> containers) {
        containers.forEach(changed::add);
    }

    /** Whether a copy of the container is being made; for the task thread. */
    public boolean isCopied(long containerId) {
        return copies.isRunning(containerId);
    }

    /** Whether all containers were checked since this SCM began to lead. */
    boolean hasCheckedAll() {
        return !startOver && fullCheckMillis > 0;
    }

    /** Whether replicas are being copied and deleted as the verdicts say; for the task thread. */
    boolean isRepairing() {
        return repairing && hasCheckedAll();
    }

    /** Containers that were not healthy when they were last checked. */
    List<Long> unhealthy() {
        return findings.all();
    }

    List<Long> nearestToLoss(int perLevel) {
        return findings.firstOfEachLevel(perLevel);
    }

    public void copyFailed(String uuid, Collection<CopyFailure> failed) {
        failed.forEach(failure -> failures.add(new Failure(uuid, failure)));
    }

    /**
     * @param active whether repairs may begin; containers are checked in any case
     * @return whether it should run again at once: there is more to check than one run does
     */
    public boolean run(boolean active) {
        if (startOver) {
            fullCheckMillis = 0;
            startOver = false;
            findings.clear();
            copies.begin();
            removals.clear();
            reconciliations.clear();
            lastStates.clear();
            checkedUpTo = 0;
            fullCheckStartNanos = clock.nanos();
        }
        noticeNodes();
        for (Failure failure = failures.poll(); failure != null; failure = failures.poll()) {
            copies.failed(failure.uuid, failure.copy);
        }
        copies.follow();
        removals.follow();
        empty.follow(changed::add);
        repairing = active && !stopped;
        if (repairing) {
            reconciliations.follow().forEach(changed::add);
        }
        // Their verdicts depend on their pipelines, whose end no report of a replica tells.
        List.copyOf(space.inTransition()).forEach(id -> check(id));
        checkDegraded();
        checkChanged();
        checkNext();
        if (repairing) {
            findings.mostUrgent(REPAIRS_IN_RUN).forEach(this::repair);
        }
        begin = copies.count() == 0
                ? Optional.empty()
                : begin.or(() -> Optional.of(new Begin(clock.nanos(), copies.copied())));
        return !changed.isEmpty() || fullCheckMillis == 0;
    }

    /** Checks the containers of datanodes whose state has changed. */
    private void noticeNodes() {
        for (String uuid : nodes.uuids()) {
            NodeState now = new NodeState(
                    nodes.health(uuid).orElseThrow(),
                    nodes.operationalState(uuid),
                    nodes.datanode(uuid).orElseThrow().getLocation());
            NodeState before = lastStates.put(uuid, now);
            // A new datanode has reported all of its replicas, and after a change of the leader all are checked.
            if (before != null && !now.equals(before)) {
                nodes.containersOf(uuid).forEach(changed::add);
            }
        }
    }

    /** Checks the containers of pipelines that lack a member or have just regained it, which no replica reports. */
    private void checkDegraded() {
        Set<String> before = degraded;
        degraded = space.pipelines().stream()
                .filter(row -> row.getState() != PipelineState.PIPELINE_CLOSED && health.lacksMember(row))
                .map(PipelineRow::getId)
                .collect(Collectors.toSet());
        Stream.concat(before.stream(), degraded.stream())
                .distinct()
                .forEach(pipeline -> List.copyOf(space.containersOf(pipeline)).forEach(id -> check(id)));
    }

    private void checkChanged() {
        for (int i = 0; i < CHECKS_IN_RUN; i++) {
            OptionalLong id = changed.poll();
            if (id.isEmpty()) {
                return;
            }
            check(id.getAsLong());
        }
    }

    private void checkNext() {
        if (checkedUpTo == 0 && fullCheckMillis > 0 && clock.nanos() - fullCheckStartNanos < fullCheckNanos) {
            return;
        }
        if (checkedUpTo == 0) {
            fullCheckStartNanos = clock.nanos();
        }
        for (int i = 0; i < CHECKS_IN_RUN; i++) {
            Optional<ContainerRow> next = space.containers().higher(checkedUpTo);
            if (next.isEmpty()) {
                checkedUpTo = 0;
                fullCheckMillis = clock.millis();
                return;
            }
            check(next.get());
            checkedUpTo = next.get().getId();
        }
    }

    private void check(long id) {
        space.container(id).ifPresentOrElse(this::check, () -> settle(id));
    }

    private Verdict check(ContainerRow row) {
        Verdict verdict = health.check(row);
        // Repair goes by the findings, so one that can be copied or deleted stays among them.
        boolean idle = verdict.health() == ContainerHealth.CONTAINER_EMPTY
                ? empty.isHeld(row, health.replicas(row.getId()))
                : row.getSuppressed() && (verdict.sources().isEmpty() || verdict.isAtRisk() && verdict.missing() == 0);
        if (idle || verdict.isHealthy()) {
            settle(row.getId());
        } else {
            findings.put(row.getId(), verdict);
        }
        if (repairing) {
            reconciliations.consider(row, verdict, copies.isRunning(row.getId()));
        }
        return verdict;
    }

    /** No repair looks at the container again, so its deletions would keep their datanodes from getting others. */
    private void settle(long id) {
        findings.remove(id);
        removals.forget(id);
    }

    private void repair(long id) {
        Optional<ContainerRow> found = space.container(id);
        if (found.isEmpty()) {
            settle(id);
            return;
        }
        ContainerRow row = found.get();
        Verdict verdict = check(row);
        List<Replica> replicas = health.replicas(id);
        switch (verdict.health()) {
            case CONTAINER_EMPTY -> empty.remove(row, verdict, replicas);
            case CONTAINER_OVER_REPLICATED -> removals.reconcile(row, verdict);
            case CONTAINER_UNDER_REPLICATED -> makeRoom(row, verdict, replicas);
            default -> removals.forget(id);
        }
        findings.setHindrance(id, copies.reconcile(row, verdict, replicas));
    }

    /** In a cluster of three datanodes, the copy that replaces a damaged replica can only be where that one is. */
    private void makeRoom(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        long bytes = CopyCommands.neededBytes(row, verdict, replicas);
        boolean everywhere = nodes.usable().stream()
                .filter(datanode -> nodes.disks(datanode.getUuid()).haveRoom(bytes))
                .allMatch(datanode ->
                        replicas.stream().anyMatch(replica -> replica.datanode().equals(datanode)));
        if (everywhere && !copies.isRunning(row.getId())) {
            removals.makeRoom(row, verdict);
        } else {
            removals.forget(row.getId());
        }
    }

    // ---------------------------------------------------------------- for administrators

    /** @throws io.ozone.common.error.OzoneException CONTAINER_NOT_FOUND */
    public void suppress(List<Long> ids, boolean suppressed) {
        ids.forEach(space::requireContainer);
        space.suppress(ids, suppressed);
        ids.forEach(changed::add);
    }

    public void setStopped(boolean stop) {
        stopped = stop;
    }

    public ReplicationManagerReply status() {
        long lacking = Stream.of(
                        ContainerHealth.CONTAINER_UNDER_REPLICATED,
                        ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK_UNDER_REPLICATED)
                .mapToLong(findings::count)
                .sum();
        return ReplicationManagerReply.newBuilder()
                .setLacking(lacking)
                .setEstimatedMillis(estimateMillis(lacking))
                .setRunning(!stopped)
                .setWaiting(!stopped && !repairing)
                .setQueued(Math.max(0, findings.count() - copies.count()))
                .setCopying(copies.count())
                .setDeleting(removals.count())
                .setCopied(copies.copied())
                .setCopiedBytes(copies.copiedBytes())
                .setFailed(copies.failed())
                .addAllLastFailures(copies.lastFailures())
                .build();
    }

    private long estimateMillis(long containers) {
        Optional<Begin> began = begin;
        long done = began.map(first -> copies.copied() - first.copied).orElse(0L);
        return done <= 0
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(clock.nanos() - began.orElseThrow().nanos) * containers / done;
    }

    /** @param only this class; unspecified = all */
    public ContainerReportReply report(int sample, ContainerHealth only, long startAfter) {
        int total = space.containers().countExisting();
        long checkedMillis = startOver ? 0 : fullCheckMillis;
        // Until all are checked, a container without a finding may only be unchecked.
        int healthy = checkedMillis == 0 ? 0 : Math.max(0, total - findings.count());
        ContainerReportReply.Builder reply = ContainerReportReply.newBuilder()
                .setContainers(total)
                .setDeleted(space.containers().size() - total)
                .setCheckedMillis(checkedMillis);
        for (ContainerHealth one : ContainerHealth.values()) {
            boolean wanted = one != ContainerHealth.UNRECOGNIZED
                    && one != ContainerHealth.CONTAINER_HEALTH_UNSPECIFIED
                    && (only == ContainerHealth.CONTAINER_HEALTH_UNSPECIFIED || only == one);
            if (wanted) {
                ContainerHealthCount.Builder count = ContainerHealthCount.newBuilder()
                        .setHealth(one)
                        .setCount(one == ContainerHealth.CONTAINER_HEALTHY ? healthy : findings.count(one));
                findings.sample(one, startAfter, sample).forEach(id -> count.addSample(inspect(id)));
                reply.addClasses(count);
            }
        }
        return reply.build();
    }

    /** @throws io.ozone.common.error.OzoneException CONTAINER_NOT_FOUND */
    public ContainerFinding inspect(long id) {
        ContainerRow row = space.requireContainer(id);
        return describe(row, health.check(row));
    }

    /**
     * Has datanodes compare their replicas of these containers and mend them.
     *
     * @throws io.ozone.common.error.OzoneException CONTAINER_NOT_FOUND, or INVALID_STATE when one is not closed or has
     *     no replica on a live datanode; none is started then
     */
    public void reconcile(List<Long> ids) {
        Map<ContainerRow, List<Replica>> found = new LinkedHashMap<>();
        for (long id : ids) {
            ContainerRow row = space.requireContainer(id);
            if (row.getState() != ContainerState.CONTAINER_CLOSED) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Container %d is %s; only replicas of a closed one can be compared", id, row.getState());
            }

            List<Replica> replicas = reconciliations.replicas(row);
            if (replicas.isEmpty()) {
                throw ErrorCode.INVALID_STATE.failure(
                        "No live datanode has a closed replica of container %d: start one that had", id);
            }
            found.put(row, replicas);
        }
        found.forEach(reconciliations::scan);
    }

    ContainerFinding describe(ContainerRow row, Verdict verdict) {
        String hindrance = verdict.sources().isEmpty() ? "" : findings.hindrance(row.getId());
        return ContainerFinding.newBuilder()
                .setContainerId(row.getId())
                .setHealth(verdict.health())
                .setReason(verdict.reason())
                .setNextStep(hindrance.isEmpty() ? verdict.nextStep() : verdict.nextStep() + "; " + hindrance)
                .build();
    }
}
