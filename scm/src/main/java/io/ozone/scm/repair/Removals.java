package io.ozone.scm.repair;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.health.Digests;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.OperationalState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Replicas that datanodes are told to delete.
 *
 * <p>Each command names the survivors: whole replicas that stay. The datanode deletes its replica only after it has
 * found all its blocks on them. A whole replica is chosen only when its digest equals theirs. A command is repeated
 * only while the present verdict would give it again.
 *
 * <p>A whole replica counts as deleted from the moment of the command until its datanode reports that it is gone. So
 * that two leaders never delete different copies, a replica is deleted only when enough others are on datanodes that
 * obey this leader: they carry out no command of an earlier one any more, and their reports show what those did.
 *
 * <p>Only the task thread uses this, except for {@link #mayBeDeleted}.
 */
final class Removals {
    private static final int LEAST_LEFT = 2;
    /** How long a datanode may still work on a command that is no longer repeated. */
    private static final long LINGER_NANOS = TimeUnit.MINUTES.toNanos(2);

    private record Order(long containerId, String uuid) {}

    private final Nodes nodes;
    private final Placement placement;
    private final CommandQueues commands;
    private final LongSupplier term;
    private final int perDatanode;
    private final Map<Long, Set<String>> running = new HashMap<>();
    private final Map<String, Integer> load = new HashMap<>();

    /** When each command was last given, as the time of its datanode's last heartbeat. */
    private final Map<Order, Long> orderedNanos = new ConcurrentHashMap<>();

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

    /**
     * Whether the datanode may be deleting its replica, or may still do so on an earlier leader's command. Withdrawing
     * a command does not stop one that has arrived.
     */
    boolean mayBeDeleted(long containerId, Replica replica) {
        return replica.report().getLeaving()
                || orderedNanos.containsKey(new Order(containerId, replica.uuid()))
                || (replica.serves() && !nodes.obeys(term.getAsLong(), replica.uuid()));
    }

    /** Has useless replicas and copies beyond the needed number deleted. */
    void reconcile(ContainerRow row, Verdict verdict) {
        Set<String> leaving = Set.copyOf(running.getOrDefault(row.getId(), Set.of()));
        List<Replica> staying = new ArrayList<>(verdict.whole().stream()
                .filter(replica -> !leaving.contains(replica.uuid()))
                .toList());
        int factor = row.getReplication().getFactor();
        if (countSure(row, staying) < factor) {
            forget(row.getId());
            return;
        }
        List<Replica> surplus = new ArrayList<>(verdict.whole().stream()
                .filter(replica -> leaving.contains(replica.uuid()))
                .toList());
        for (int extra = verdict.extra() - surplus.size(); extra > 0; extra--) {
            Optional<Replica> chosen = mostDispensable(row, staying)
                    .filter(replica -> crowding(row, without(staying, replica)) <= crowding(row, staying))
                    .filter(replica -> countSure(row, without(staying, replica)) >= factor)
                    .filter(replica -> isSameAsSurvivors(replica, without(staying, replica)));
            if (chosen.isEmpty()) {
                break;
            }
            staying.remove(chosen.get());
            surplus.add(chosen.get());
        }
        surplus.addAll(verdict.surplus());
        surplus.forEach(replica -> start(row.getId(), replica, survivors(replica, staying)));
    }

    /** A replica with an index is kept by those with the same one; any other by all. */
    private List<Replica> survivors(Replica leaving, List<Replica> staying) {
        return staying.stream()
                .filter(this::isSure)
                .filter(survivor -> leaving.index() == 0 || survivor.index() == leaving.index())
                .toList();
    }

    private boolean isSameAsSurvivors(Replica leaving, List<Replica> staying) {
        return Digests.areSame(Stream.concat(Stream.of(leaving), survivors(leaving, staying).stream())
                .toList());
    }

    /** Copies, or different indexes, that no earlier command can delete. */
    private long countSure(ContainerRow row, List<Replica> replicas) {
        return Replica.count(row.getReplication(), replicas.stream().filter(this::isSure));
    }

    /** @param uuid whose replica is deleted first when there is one too many; null = nobody's */
    void prefer(long containerId, String uuid) {
        preferred.compute(containerId, (id, before) -> uuid);
    }

    /**
     * Has one damaged replica deleted, so that its datanode can receive a copy. One at a time, and only when two others
     * stay: a damaged replica may still be the last one with some chunk.
     */
    void makeRoom(ContainerRow row, Verdict verdict) {
        boolean striped = Schemes.isStriped(row.getReplication());
        Set<String> leaving = running.getOrDefault(row.getId(), Set.of());
        List<Replica> sure = verdict.whole().stream().filter(this::isSure).toList();
        long whole = countSure(row, sure);
        long needed = striped ? row.getReplication().getCode().getData() : 1;
        if (striped && verdict.extra() > 0) {
            // The second replica of an index may be on the only datanode that could take a missing one.
            Optional<Replica> second = sure.stream()
                    .filter(replica -> leaving.contains(replica.uuid()))
                    .findFirst()
                    .or(() -> mostDispensable(row, verdict.whole()))
                    .filter(replica -> whole >= needed
                            && countSure(row, without(sure, replica)) == whole
                            && isSameAsSurvivors(replica, without(sure, replica)));
            only(row.getId(), second);
            second.ifPresent(replica -> start(row.getId(), replica, survivors(replica, without(sure, replica))));
            return;
        }
        List<Replica> damaged = verdict.surplus().stream()
                .filter(replica -> replica.isDamaged() && isSure(replica))
                .toList();
        boolean enough = striped || whole + damaged.size() > LEAST_LEFT;
        // Nothing on a failed disk is erased.
        Optional<Replica> chosen = damaged.stream()
                .filter(replica ->
                        whole >= needed && (enough || replica.report().getDiskFailed()))
                .max(Comparator.comparing((Replica replica) -> leaving.contains(replica.uuid()))
                        .thenComparing(replica -> replica.report().getDiskFailed()));
        only(row.getId(), chosen);
        // What has damaged this replica may have damaged the survivors too, and no scan may have found that yet.
        chosen.ifPresent(replica -> start(
                row.getId(),
                replica,
                sure,
                DeleteReplicaCommand.newBuilder().setOnlyIfDamaged(true).setReadSurvivors(true)));
    }

    /** Forgets the container's deletions, unless there is only this one. */
    private void only(long containerId, Optional<Replica> replica) {
        if (!replica.map(one -> Set.of(one.uuid()).equals(running.get(containerId)))
                .orElse(false)) {
            forget(containerId);
        }
    }

    /** Has an empty replica of a deleted container deleted. The datanode refuses when it has blocks. */
    void remove(ContainerRow row, Replica replica) {
        start(row.getId(), replica, List.of());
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
                        .thenComparing(replica -> nodes.disks(replica.uuid()).usedShare())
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

    private void start(long containerId, Replica replica, List<Replica> survivors) {
        start(containerId, replica, survivors, DeleteReplicaCommand.newBuilder());
    }

    private void start(
            long containerId, Replica replica, List<Replica> survivors, DeleteReplicaCommand.Builder command) {
        String uuid = replica.uuid();
        Set<String> own = running.computeIfAbsent(containerId, id -> new HashSet<>());
        if (!own.contains(uuid)) {
            if (load.getOrDefault(uuid, 0) >= perDatanode) {
                return;
            }
            own.add(uuid);
            load.merge(uuid, 1, Integer::sum);
            count++;
        }
        orderedNanos.put(new Order(containerId, uuid), nodes.heardNanos(uuid).orElse(0));
        command.setContainerId(containerId).setOnlyIfEmpty(survivors.isEmpty());
        survivors.forEach(survivor -> command.addSurvivorsBuilder()
                .setDatanode(survivor.datanode())
                .setReplicaIndex(survivor.index())
                .setWhole(true));
        commands.offer(
                uuid,
                "remove " + containerId,
                DatanodeCommand.newBuilder().setDeleteReplica(command).build());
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
        orderedNanos.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue()));
        for (long id : List.copyOf(running.keySet())) {
            Set<String> own = running.get(id);
            for (String uuid : List.copyOf(own)) {
                if (nodes.isDead(uuid) || !nodes.replicas(id).containsKey(uuid)) {
                    own.remove(uuid);
                    release(uuid);
                }
            }
            if (own.isEmpty()) {
                running.remove(id);
            }
        }
    }

    private boolean isOver(Order order, long sinceNanos) {
        return !nodes.replicas(order.containerId).containsKey(order.uuid)
                || nodes.heardNanos(order.uuid).orElse(sinceNanos) - sinceNanos >= LINGER_NANOS;
    }
}
