package io.ozone.scm.repair;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.Clock;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.NodeHealth;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Copies of containers that datanodes are making. The target fetches from a source, so SCM tells only the target. A
 * datanode has few copies at a time; all others wait here, where a returning datanode makes them superfluous.
 *
 * <p>Only the task thread changes this state. Other threads read the counters.
 */
final class Copies {
    private static final int MOST_FAILURES = 20;

    /** A target that restarts counts its steps from 1 again. One that keeps crashing must lose its copies. */
    private static final int MOST_RESTARTS = 3;

    private static final class Copy {
        final long containerId;
        final Datanode target;
        final String source;
        final long bytes;
        /** Null for a copy that an earlier leader has begun. */
        final DatanodeCommand command;

        long step;
        long advancedNanos;
        int restarts;

        Copy(long containerId, Datanode target, String source, long bytes, DatanodeCommand command, long startedNanos) {
            this.containerId = containerId;
            this.target = target;
            this.source = source;
            this.bytes = bytes;
            this.command = command;
            this.advancedNanos = startedNanos;
        }

        void follow(long reportedStep, long nowNanos) {
            boolean restarted = reportedStep > 0 && reportedStep < step && restarts < MOST_RESTARTS;
            if (restarted) {
                restarts++;
            }
            if (restarted || reportedStep > step) {
                step = reportedStep;
                advancedNanos = nowNanos;
            }
        }

        /** 0 also when it is not known. */
        int index() {
            return command == null ? 0 : command.getCopyContainer().getReplicaIndex();
        }
    }

    private record Attempt(long containerId, String uuid) {}

    private final Nodes nodes;
    private final Placement placement;
    private final CommandQueues commands;
    private final Clock clock;
    private final ToIntFunction<String> perDatanode;
    private final long timeoutNanos;
    private final long retryNanos;
    private final Map<Long, Map<String, Copy>> running = new HashMap<>();
    /** Copies in which a datanode takes part, as target or source. */
    private final Multiset<String> load = HashMultiset.create();
    /** Bytes that datanodes are to receive. */
    private final Map<String, Long> incomingBytes = new HashMap<>();
    /** Datanodes that failed as target or source, until when they are not used again for this container. */
    private final Map<Attempt, Long> avoidUntilNanos = new HashMap<>();

    private final Deque<String> failures = new ArrayDeque<>();
    private volatile int count;
    private volatile long copied;
    private volatile long copiedBytes;
    private volatile long failed;

    /**
     * @param perDatanode most copies in which a datanode takes part at a time
     * @param timeout after which a copy without progress is given up
     * @param retry after which a datanode that has failed is tried again for the same container
     */
    Copies(
            Nodes nodes,
            Placement placement,
            CommandQueues commands,
            Clock clock,
            ToIntFunction<String> perDatanode,
            Duration timeout,
            Duration retry) {
        this.nodes = nodes;
        this.placement = placement;
        this.commands = commands;
        this.clock = clock;
        this.perDatanode = perDatanode;
        this.timeoutNanos = timeout.toNanos();
        this.retryNanos = retry.toNanos();
    }

    /** Starts with the copies that datanodes report, which an earlier leader has begun. */
    void begin() {
        running.clear();
        load.clear();
        incomingBytes.clear();
        avoidUntilNanos.clear();
        count = 0;
        for (String uuid : nodes.uuids()) {
            Datanode target = nodes.datanode(uuid).orElseThrow();
            nodes.copying(uuid).forEach(id -> add(new Copy(id, target, uuid, 0, null, clock.nanos())));
        }
    }

    int count() {
        return count;
    }

    long copied() {
        return copied;
    }

    long copiedBytes() {
        return copiedBytes;
    }

    long failed() {
        return failed;
    }

    List<String> lastFailures() {
        synchronized (failures) {
            return List.copyOf(failures);
        }
    }

    boolean isRunning(long containerId) {
        return running.containsKey(containerId);
    }

    /**
     * Starts as many copies as the verdict wants, and ends those that it does not want any more.
     *
     * @return what copies wait for that could not be started; empty = nothing
     */
    String reconcile(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        Map<String, Copy> own = byTarget(row.getId());
        if (verdict.missing() == 0) {
            List.copyOf(own.values()).forEach(this::cancel);
            return "";
        }
        if (Schemes.isStriped(row.getReplication())) {
            return reconcileIndexes(row, verdict, replicas);
        }
        int wanted = verdict.missing() - own.size();
        if (wanted <= 0) {
            return "";
        }

        List<Replica> sources = sources(row, verdict);
        if (sources.isEmpty()) {
            return "the copy waits until a datanode that has a replica is done with others";
        }
        List<Datanode> existing = new ArrayList<>();
        verdict.whole().forEach(replica -> existing.add(replica.datanode()));
        own.values().forEach(copy -> existing.add(copy.target));
        long bytes = CopyCommands.neededBytes(row, verdict, replicas);
        Set<String> unfit = unfit(row, replicas, own, bytes);
        Set<String> unavailable = new HashSet<>(unfit);
        load.elementSet().stream().filter(uuid -> !isFree(uuid)).forEach(unavailable::add);
        List<Datanode> targets = placement.choose(wanted, existing, unavailable, bytes);
        long crowding = crowding(row, existing, targets);
        if (crowding > 0
                && (verdict.health() == ContainerHealth.CONTAINER_MIS_REPLICATED
                        ? crowding >= crowding(row, existing, List.of())
                        : existing.size() > 1
                                && crowding
                                        > crowding(row, existing, placement.choose(wanted, existing, unfit, bytes)))) {
            // A copy on the same rack would soon be replaced by one on another.
            return "the copy waits for a datanode on another rack that has room and is not busy with others";
        }
        targets.forEach(target -> start(CopyCommands.copy(row, sources, verdict.lives() <= 1), target));
        return targets.size() < wanted
                ? "the copy waits for another datanode in service that has room and is not busy with others"
                : "";
    }

    private String reconcileIndexes(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        List<Integer> wanted = new ArrayList<>(verdict.indexes());
        for (Copy copy : List.copyOf(byTarget(row.getId()).values())) {
            if (copy.index() == 0) {
                return "it waits for a copy that an earlier leader has begun";
            }
            if (!wanted.remove((Integer) copy.index())) {
                cancel(copy);
            }
        }
        // There may be datanodes for only some. A damaged or leaving replica still has its index for most blocks.
        wanted.sort(Comparator.comparing(
                index -> replicas.stream().anyMatch(replica -> replica.index() == index && replica.hasBlocks())));
        boolean waits = !canCompute(row, verdict, replicas) && wanted.removeIf(index -> !canCopy(verdict, index));
        for (int index : wanted) {
            String hindrance = startIndex(row, verdict, replicas, index);
            if (!hindrance.isEmpty()) {
                return hindrance;
            }
        }
        return waits ? "the repair waits for replicas that are still closing, or offline" : "";
    }

    /** A copy reads a fraction of what it takes to compute the index. */
    private static boolean canCopy(Verdict verdict, int index) {
        return verdict.sources().stream()
                .anyMatch(source -> source.index() == index && source.health() == NodeHealth.HEALTHY);
    }

    /** Damaged replicas are the last resort, because each block that they lack is then reported as lost. */
    private static boolean canCompute(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        int needed = row.getReplication().getCode().getData();
        List<Replica> online = replicas.stream().filter(Replica::isOnline).toList();
        return Replica.indexes(verdict.sources()).size() >= needed
                || (Replica.indexes(online).size() >= needed && online.stream().noneMatch(Replica::isClosing));
    }

    private String startIndex(ContainerRow row, Verdict verdict, List<Replica> replicas, int index) {
        List<Replica> free = sources(row, verdict);
        List<Replica> same =
                free.stream().filter(source -> source.index() == index).toList();
        boolean copied = canCopy(verdict, index);
        if ((copied ? same : free).isEmpty()) {
            return "the copy waits until a datanode that has a replica is done with others";
        }
        Map<String, Copy> own = byTarget(row.getId());
        List<Datanode> others = new ArrayList<>();
        verdict.whole().stream()
                .filter(replica -> replica.index() != index)
                .forEach(replica -> others.add(replica.datanode()));
        own.values().forEach(copy -> others.add(copy.target));
        long bytes = CopyCommands.neededBytes(row, verdict, replicas);
        Set<String> unavailable = unfit(row, replicas, own, bytes);
        load.elementSet().stream().filter(uuid -> !isFree(uuid)).forEach(unavailable::add);
        Placement racks = placement.of(row.getReplication());
        int factor = row.getReplication().getFactor();
        long crowding = racks.crowding(others, factor);
        List<Datanode> target = racks.choose(1, others, unavailable, bytes);
        others.addAll(target);
        if (target.isEmpty()
                || verdict.health() == ContainerHealth.CONTAINER_MIS_REPLICATED
                        && racks.crowding(others, factor) > crowding) {
            return "the copy waits for another datanode in service that has room, suits the racks and is not busy with others";
        }
        start(
                copied
                        ? CopyCommands.copy(row, same, verdict.lives() <= 1)
                        : CopyCommands.compute(row, index, free, verdict, replicas),
                target.get(0));
        return "";
    }

    /** Sources that can serve one more copy: healthy datanodes first, those with the fewest copies first. */
    private List<Replica> sources(ContainerRow row, Verdict verdict) {
        return verdict.sources().stream()
                .filter(replica -> isFree(replica.uuid()) && !isAvoided(row.getId(), replica.uuid()))
                .sorted(Comparator.comparing((Replica replica) -> replica.health() != NodeHealth.HEALTHY)
                        .thenComparing(replica -> load.count(replica.uuid())))
                .toList();
    }

    private long crowding(ContainerRow row, List<Datanode> existing, List<Datanode> targets) {
        List<Datanode> all = new ArrayList<>(existing);
        all.addAll(targets);
        return placement.crowding(all, row.getReplication().getFactor());
    }

    /** Datanodes that can't receive the copy, however busy they are. */
    private Set<String> unfit(ContainerRow row, List<Replica> replicas, Map<String, Copy> own, long bytes) {
        Set<String> unfit = new HashSet<>(own.keySet());
        replicas.forEach(replica -> unfit.add(replica.uuid()));
        incomingBytes.forEach((uuid, incoming) -> {
            if (!nodes.disks(uuid).haveRoom(incoming + bytes)) {
                unfit.add(uuid);
            }
        });
        avoidUntilNanos.keySet().stream()
                .filter(attempt -> attempt.containerId == row.getId())
                .forEach(attempt -> unfit.add(attempt.uuid));
        return unfit;
    }

    private boolean isFree(String uuid) {
        return load.count(uuid) < perDatanode.applyAsInt(uuid);
    }

    private boolean isAvoided(long containerId, String uuid) {
        return avoidUntilNanos.containsKey(new Attempt(containerId, uuid));
    }

    void start(CopyContainerCommand copy, Datanode target) {
        Datanode source = copy.getSourcesCount() > 0
                ? copy.getSources(0)
                : copy.getShards(0).getDatanode();
        Copy started = new Copy(
                copy.getContainerId(),
                target,
                source.getUuid(),
                copy.getUsedBytes(),
                DatanodeCommand.newBuilder().setCopyContainer(copy).build(),
                clock.nanos());
        add(started);
        send(started);
    }

    boolean isRunning(long containerId, String target) {
        return byTarget(containerId).containsKey(target);
    }

    /** Does nothing when that copy has ended. */
    void cancel(long containerId, String target) {
        if (isRunning(containerId, target)) {
            cancel(byTarget(containerId).get(target));
        }
    }

    private Map<String, Copy> byTarget(long containerId) {
        return running.getOrDefault(containerId, Map.of());
    }

    private void add(Copy copy) {
        running.computeIfAbsent(copy.containerId, id -> new HashMap<>()).put(copy.target.getUuid(), copy);
        load.add(copy.target.getUuid());
        load.add(copy.source);
        incomingBytes.merge(copy.target.getUuid(), copy.bytes, Long::sum);
        count++;
    }

    private void send(Copy copy) {
        if (copy.command == null) {
            // An earlier leader's copy, which the datanode has ended without a result.
            forget(copy);
        } else {
            commands.offer(copy.target.getUuid(), "copy " + copy.containerId, copy.command);
        }
    }

    /** Ends copies whose replica has been reported, whose target has died or that stand still; repeats commands. */
    void follow() {
        long now = clock.nanos();
        avoidUntilNanos.values().removeIf(until -> now - until >= 0);
        for (long id : List.copyOf(running.keySet())) {
            for (Copy copy : List.copyOf(running.get(id).values())) {
                String uuid = copy.target.getUuid();
                copy.follow(nodes.copyStep(uuid, id), now);
                if (nodes.replicas(id).containsKey(uuid)) {
                    copied++;
                    copiedBytes += copy.bytes;
                    forget(copy);
                } else if (nodes.isDead(uuid)) {
                    forget(copy);
                } else if (now - copy.advancedNanos >= timeoutNanos) {
                    fail(copy, "it made no progress in time");
                    cancel(copy);
                } else if (!nodes.copying(uuid).contains(id)) {
                    send(copy);
                }
            }
        }
    }

    /** A datanode could not make a copy. */
    void failed(String uuid, CopyFailure failure) {
        Copy copy = byTarget(failure.getContainerId()).get(uuid);
        if (copy == null) {
            return;
        }
        fail(copy, failure.getReason());
        if (!failure.getDamagedSource().isEmpty()) {
            avoid(failure.getContainerId(), failure.getDamagedSource());
        }
        forget(copy);
    }

    private void fail(Copy copy, String reason) {
        failed++;
        avoid(copy.containerId, copy.target.getUuid());
        synchronized (failures) {
            if (failures.size() == MOST_FAILURES) {
                failures.removeFirst();
            }
            failures.add("Container " + copy.containerId + " could not be copied to " + copy.target.getHost() + ":"
                    + copy.target.getDataPort() + ": " + reason);
        }
    }

    private void avoid(long containerId, String uuid) {
        avoidUntilNanos.put(new Attempt(containerId, uuid), clock.nanos() + retryNanos);
    }

    private void cancel(Copy copy) {
        commands.offer(
                copy.target.getUuid(),
                "cancel " + copy.containerId,
                DatanodeCommand.newBuilder().setCancelCopy(copy.containerId).build());
        forget(copy);
    }

    private void forget(Copy copy) {
        commands.withdraw(copy.target.getUuid(), "copy " + copy.containerId);
        Map<String, Copy> own = running.get(copy.containerId);
        own.remove(copy.target.getUuid());
        if (own.isEmpty()) {
            running.remove(copy.containerId);
        }
        load.remove(copy.target.getUuid());
        load.remove(copy.source);
        incomingBytes.computeIfPresent(
                copy.target.getUuid(), (uuid, bytes) -> load.contains(uuid) ? bytes - copy.bytes : null);
        count--;
    }
}
