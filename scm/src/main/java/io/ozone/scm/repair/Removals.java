package io.ozone.scm.repair;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Replicas that datanodes are told to delete.
 *
 * <p>A whole replica counts as deleted from the moment of the command until its datanode reports that it is gone. So
 * that two leaders never delete different copies, a replica is deleted only when enough others are on datanodes that
 * obey this leader: they carry out no command of an earlier one any more, and their reports show what those did.
 *
 * <p>Only the task thread uses this.
 */
final class Removals {
    private static final int LEAST_LEFT = 2;

    private final Nodes nodes;
    private final Placement placement;
    private final CommandQueues commands;
    private final LongSupplier term;
    private final int perDatanode;
    private final Map<Long, Set<String>> running = new HashMap<>();
    private final Map<String, Integer> load = new HashMap<>();

    /** By container: the datanode from which the balancer moves it. */
    private final Map<Long, String> preferred = new HashMap<>();

    private volatile int count;

    /**
     * @param term in which this SCM leads
     * @param perDatanode most deletions at a datanode at a time
     */
    Removals(Nodes nodes, Placement placement, CommandQueues commands, LongSupplier term, int perDatanode) {
        this.nodes = nodes;
        this.placement = placement;
        this.commands = commands;
        this.term = term;
        this.perDatanode = perDatanode;
    }

    void clear() {
        running.clear();
        preferred.clear();
        load.clear();
        count = 0;
    }

    int count() {
        return count;
    }

    /** Has useless replicas and copies beyond the needed number deleted. */
    void reconcile(ContainerRow row, Verdict verdict) {
        Set<String> leaving = running.getOrDefault(row.getId(), Set.of());
        leaving.forEach(uuid -> send(row.getId(), uuid, false));
        List<Replica> staying = new ArrayList<>(verdict.whole().stream()
                .filter(replica -> !leaving.contains(replica.uuid()))
                .toList());
        int factor = row.getReplication().getFactor();
        if (countSure(row, staying) < factor) {
            return;
        }
        verdict.surplus().forEach(replica -> start(row.getId(), replica.uuid(), false));
        int alreadyLeaving = verdict.whole().size() - staying.size();
        for (int extra = verdict.extra() - alreadyLeaving; extra > 0; extra--) {
            Optional<Replica> chosen = mostDispensable(row, staying)
                    .filter(replica -> crowding(row, without(staying, replica)) <= crowding(row, staying))
                    .filter(replica -> countSure(row, without(staying, replica)) >= factor);
            if (chosen.isEmpty()) {
                return;
            }
            staying.remove(chosen.get());
            start(row.getId(), chosen.get().uuid(), false);
        }
    }

    /** Copies, or different indexes, that no earlier command can delete. */
    private long countSure(ContainerRow row, List<Replica> replicas) {
        Stream<Integer> indexes = replicas.stream().filter(this::isSure).map(Replica::index);
        return (Schemes.isStriped(row.getReplication()) ? indexes.distinct() : indexes).count();
    }

    /** @param uuid whose replica is deleted first when there is one too many; null = nobody's */
    void prefer(long containerId, String uuid) {
        preferred.compute(containerId, (id, before) -> uuid);
    }

    /**
     * Has one useless replica deleted, so that its datanode can receive a copy. One at a time, and only when two others
     * stay: also a damaged replica may be the last one with some block.
     */
    void makeRoom(ContainerRow row, Verdict verdict) {
        long containerId = row.getId();
        Set<String> leaving = running.getOrDefault(containerId, Set.of());
        leaving.forEach(uuid -> send(containerId, uuid, false));
        List<Replica> useless = verdict.surplus().stream().filter(this::isSure).toList();
        long whole = countSure(row, verdict.whole());
        boolean enough = Schemes.isStriped(row.getReplication())
                ? whole >= row.getReplication().getCode().getData()
                : whole > 0 && whole + useless.size() > LEAST_LEFT;
        if (Schemes.isStriped(row.getReplication()) && verdict.extra() > 0) {
            // The second replica of an index may be on the only datanode that could take a missing one.
            useless =
                    mostDispensable(row, verdict.whole())
                            .filter(replica -> countSure(row, without(verdict.whole(), replica)) == whole)
                            .stream()
                            .toList();
        }
        if (leaving.isEmpty() && !useless.isEmpty() && enough) {
            start(containerId, useless.get(0).uuid(), false);
        }
    }

    /**
     * Has a replica of a deleted container deleted. The datanode refuses when it has blocks, unless the replica has
     * missed their deletion, or is an index that has too few others to be decoded.
     */
    void remove(ContainerRow row, Replica replica) {
        boolean outdated = replica.report().getDeletedTransaction() < row.getDeletedTransaction();
        start(row.getId(), replica.uuid(), !outdated && !Schemes.isStriped(row.getReplication()));
    }

    private boolean isSure(Replica replica) {
        return nodes.healthy(replica.uuid()) && nodes.obeys(term.getAsLong(), replica.uuid());
    }

    /** The replica without which the others are still spread over racks, on the fullest datanode. */
    private Optional<Replica> mostDispensable(ContainerRow row, List<Replica> staying) {
        return staying.stream()
                .filter(replica -> nodes.healthy(replica.uuid()))
                .filter(replica -> without(staying, replica).stream()
                        .anyMatch(other ->
                                other.index() == replica.index() && other.service() == OperationalState.IN_SERVICE))
                .max(Comparator.comparing((Replica replica) -> -crowding(row, without(staying, replica)))
                        .thenComparing(replica -> replica.uuid().equals(preferred.get(row.getId())))
                        .thenComparing(replica -> nodes.usedShare(replica.uuid()))
                        .thenComparing(Replica::uuid));
    }

    private static List<Replica> without(List<Replica> replicas, Replica one) {
        return replicas.stream()
                .filter(replica -> !replica.uuid().equals(one.uuid()))
                .toList();
    }

    private long crowding(ContainerRow row, List<Replica> copies) {
        return placement
                .of(row.getReplication())
                .crowding(
                        copies.stream().map(Replica::datanode).toList(),
                        row.getReplication().getFactor());
    }

    private void start(long containerId, String uuid, boolean onlyIfEmpty) {
        Set<String> own = running.computeIfAbsent(containerId, id -> new HashSet<>());
        if (!own.contains(uuid)) {
            if (load.getOrDefault(uuid, 0) >= perDatanode || !nodes.copiesReplicas(uuid)) {
                return;
            }
            own.add(uuid);
            load.merge(uuid, 1, Integer::sum);
            count++;
        }
        send(containerId, uuid, onlyIfEmpty);
    }

    private void send(long containerId, String uuid, boolean onlyIfEmpty) {
        commands.offer(
                uuid,
                "remove " + containerId,
                DatanodeCommand.newBuilder()
                        .setDeleteReplica(DeleteReplicaCommand.newBuilder()
                                .setContainerId(containerId)
                                .setOnlyIfEmpty(onlyIfEmpty))
                        .build());
    }

    /** Forgets the replicas of a container that needs them again. */
    void forget(long containerId) {
        Set<String> own = running.remove(containerId);
        if (own != null) {
            own.forEach(this::release);
            own.forEach(uuid -> commands.withdraw(uuid, "remove " + containerId));
        }
    }

    private void release(String uuid) {
        load.computeIfPresent(uuid, (key, some) -> some == 1 ? null : some - 1);
        count--;
    }

    /** Forgets replicas that are gone, and those of dead datanodes: nobody knows what becomes of them. */
    void follow() {
        for (long id : List.copyOf(running.keySet())) {
            Set<String> own = running.get(id);
            for (String uuid : List.copyOf(own)) {
                boolean dead = nodes.health(uuid).orElse(NodeHealth.DEAD) == NodeHealth.DEAD;
                if (dead || !nodes.replicas(id).containsKey(uuid)) {
                    own.remove(uuid);
                    release(uuid);
                }
            }
            if (own.isEmpty()) {
                running.remove(id);
            }
        }
    }
}
