package io.ozone.scm.repair;

import io.ozone.common.time.Clock;
import io.ozone.scm.health.Digests;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReconcileContainerCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Has datanodes merge their replicas of a closed container, and repair damaged chunks from each other.
 *
 * <p>A merge only lists blocks and fetches the missing ones. It is repeated, with growing pauses, while replicas differ
 * or one that is not whole may have blocks of its own. A repair also takes a scan of each replica. So SCM itself asks
 * for that at most once a day for a container, and for a limited number of them.
 *
 * <p>Only the task thread uses this, except for {@link #replicas} and {@link #scan}.
 */
final class Reconciliations {
    private static final long SCAN_AGAIN_NANOS = Duration.ofDays(1).toNanos();
    private static final int MOST_SCANS = 100;
    /** Most differences pass by themselves within this time, as replicas are closed or deleted. */
    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long LONGEST_PAUSE_NANOS = Duration.ofHours(1).toNanos();
    /** Merges after which a container that still lacks copies has its damaged replicas repaired in place. */
    private static final int MERGES_BEFORE_SCAN = 5;

    private static final int MOST_WAITING = 100_000;
    private static final int MERGES_IN_RUN = 200;

    /** @param holders the datanodes and the states of their replicas; when these change, the pauses begin again */
    private record Waiting(Map<String, ContainerState> holders, int merges, long dueNanos) {}

    private final HealthCheck health;
    private final Nodes nodes;
    private final CommandQueues commands;
    private final Clock clock;
    /** When SCM has asked for a scan, by container. */
    private final Map<Long, Long> scannedNanos = new HashMap<>();

    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    private int mergesInRun;

    Reconciliations(HealthCheck health, Nodes nodes, CommandQueues commands, Clock clock) {
        this.health = health;
        this.nodes = nodes;
        this.commands = commands;
        this.clock = clock;
    }

    void clear() {
        scannedNanos.clear();
        waiting.clear();
    }

    /** Begins a run, and returns the containers whose next merge is due. */
    List<Long> follow() {
        long now = clock.nanos();
        scannedNanos.values().removeIf(started -> now - started >= SCAN_AGAIN_NANOS);
        mergesInRun = 0;
        return waiting.entrySet().stream()
                .filter(entry -> now - entry.getValue().dueNanos >= 0)
                .limit(MERGES_IN_RUN)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** @param copying whether a copy of the container is being made */
    void consider(ContainerRow row, Verdict verdict, boolean copying) {
        boolean settled = row.getState() != ContainerState.CONTAINER_CLOSED
                || verdict.isHealthy() && verdict.reason().isEmpty();
        List<Replica> replicas = settled ? List.of() : replicas(row);
        if (!replicas.isEmpty() && hasLostData(verdict)) {
            scanOnce(row, replicas);
        }
        if (replicas.size() < 2 || !mayDiffer(verdict, replicas)) {
            waiting.remove(row.getId());
            return;
        }
        long now = clock.nanos();
        Map<String, ContainerState> holders = replicas.stream()
                .collect(Collectors.toMap(
                        Replica::uuid, replica -> replica.report().getState()));
        Waiting before = waiting.get(row.getId());
        if (before == null || !before.holders.equals(holders)) {
            if (before != null || waiting.size() < MOST_WAITING) {
                waiting.put(row.getId(), new Waiting(holders, 0, now + FIRST_PAUSE_NANOS));
            }
        } else if (now - before.dueNanos >= 0 && mergesInRun++ < MERGES_IN_RUN) {
            long pause = Math.min(LONGEST_PAUSE_NANOS, FIRST_PAUSE_NANOS << Math.min(before.merges + 1, 20));
            waiting.put(row.getId(), new Waiting(holders, before.merges + 1, now + pause));
            merge(row, verdict, replicas);
            if (before.merges >= MERGES_BEFORE_SCAN
                    && verdict.missing() > 0
                    && !copying
                    && replicas.stream().anyMatch(Replica::isDamaged)) {
                scanOnce(row, replicas);
            }
        }
    }

    private static boolean hasLostData(Verdict verdict) {
        return switch (verdict.health()) {
            case CONTAINER_UNHEALTHY, CONTAINER_UNHEALTHY_UNDER_REPLICATED, CONTAINER_UNHEALTHY_OVER_REPLICATED -> true;
            default -> false;
        };
    }

    private static boolean mayDiffer(Verdict verdict, List<Replica> replicas) {
        List<Replica> whole =
                replicas.stream().filter(replica -> isWhole(verdict, replica)).toList();
        return whole.size() < replicas.size()
                || Digests.differ(whole)
                || verdict.extra() > 0 && !Digests.areSame(whole);
    }

    private static boolean isWhole(Verdict verdict, Replica replica) {
        return verdict.sources().stream().anyMatch(source -> source.uuid().equals(replica.uuid()));
    }

    /**
     * Replicas that will be deleted only give their blocks. Their deletion waits for holders in maintenance, so a
     * replica that is being decommissioned is completed too, and can then be compared.
     */
    private void merge(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        boolean enough = verdict.health() == ContainerHealth.CONTAINER_OVER_REPLICATED;
        replicas.stream()
                .filter(replica -> !replica.isDamaged())
                .filter(replica ->
                        !enough || isWhole(verdict, replica) || replica.service() == OperationalState.DECOMMISSIONING)
                .forEach(replica -> send(row, replica, replicas, true));
    }

    private void scanOnce(ContainerRow row, List<Replica> replicas) {
        if (scannedNanos.size() < MOST_SCANS && scannedNanos.putIfAbsent(row.getId(), clock.nanos()) == null) {
            scan(row, replicas);
        }
    }

    /** The replicas that can take part: those that get no more writes, on datanodes that answer. */
    List<Replica> replicas(ContainerRow row) {
        return health.replicas(row.getId()).stream()
                .filter(replica -> replica.health() == NodeHealth.HEALTHY
                        && !replica.isWritable()
                        && !replica.report().getDiskFailed())
                .toList();
    }

    void scan(ContainerRow row, List<Replica> replicas) {
        replicas.forEach(replica -> send(row, replica, replicas, false));
    }

    private void send(ContainerRow row, Replica replica, List<Replica> replicas, boolean mergeOnly) {
        ReconcileContainerCommand.Builder command = ReconcileContainerCommand.newBuilder()
                .setContainerId(row.getId())
                .setBcsid(row.getBcsid())
                .setMergeOnly(mergeOnly)
                .setCode(row.getReplication().getCode());
        replicas.stream()
                .filter(peer -> !peer.uuid().equals(replica.uuid()))
                .forEach(peer -> command.addPeers(peer.datanode()).addPeerIndexes(peer.index()));
        // Merges have pauses of their own, which are shorter at first than the queue's.
        String key =
                mergeOnly ? "merge " + row.getId() + "/" + waiting.get(row.getId()).merges : "reconcile " + row.getId();
        commands.offer(
                replica.uuid(),
                key,
                DatanodeCommand.newBuilder().setReconcileContainer(command).build());
    }
}
