package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Census.Copy;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.InspectContainersRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicaInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares what SCM says with the {@link Census}. */
final class Auditor {
    /** A log that a datanode keeps for the operator has another name. */
    private static final Pattern LOG_IN_USE = Pattern.compile("[0-9a-f-]{36}");

    private final Cluster cluster;
    private final Ledger ledger;
    private final Tolerance tolerance;
    private final Destruction destruction;
    private final Journal journal;

    Auditor(Cluster cluster, Ledger ledger, Tolerance tolerance, Destruction destruction) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.tolerance = tolerance;
        this.destruction = destruction;
        this.journal = cluster.journal;
    }

    /** A closed container that SCM calls healthy must have each block on enough of the replicas that SCM lists. */
    void checkHealthy() {
        checkDeletions();
        destruction.noticeRepair();
        Duration start = Scheduler.elapsed();
        InspectContainersReply reply = cluster.ask(scm -> scm.inspectContainers(InspectContainersRequest.newBuilder()
                .addAllIds(ledger.usedContainers())
                .build()));
        // SCM can't tell a missing shard from the rest of a failed write. It says so, and has the shard computed.
        Set<Long> unhealthy = reply.getFindingsList().stream()
                .filter(finding -> finding.getHealth() != ContainerHealth.CONTAINER_HEALTHY
                        || finding.getReason().contains("not on all indexes"))
                .map(ContainerFinding::getContainerId)
                .collect(Collectors.toSet());
        Census census = new Census(cluster);

        List<BlockName> blocks = ledger.liveBlocks();
        blocks.forEach(block -> census.findWrongParity(block)
                .ifPresent(shard -> journal.violation("block %s has wrong parity on %s", block, shard)));
        for (ContainerInfo info : reply.getContainersList()) {
            info.getReplicasList().forEach(listed -> checkAddress(listed, start));
            long id = info.getRow().getId();
            if (info.getRow().getState() == ContainerState.CONTAINER_CLOSED && !unhealthy.contains(id)) {
                blocks.stream()
                        .filter(block -> block.container() == id)
                        .forEach(block -> checkHealthy(info, block, census, start));
            }
        }
    }

    private void checkDeletions() {
        for (BlockName block : ledger.liveBlocks()) {
            cluster.all(Daemon.Role.DATANODE).stream()
                    .filter(datanode -> datanode.hasDeleted(block))
                    .forEach(datanode ->
                            journal.violation("%s has deleted block %s, which a key needs", datanode, block));
        }
    }

    /** The census does not see clones. */
    private boolean isOnClone(ReplicaInfo listed) {
        Daemon original = cluster.datanode(listed.getDatanode().getUuid());
        return !listed.getDatanode().getHost().equals(original.machine.address());
    }

    private void checkAddress(ReplicaInfo listed, Duration start) {
        Daemon datanode = cluster.datanode(listed.getDatanode().getUuid());
        if (isOnClone(listed) && tolerance.wasHeard(datanode, tolerance.lastFault(datanode), start)) {

            journal.violation(
                    "SCM sends the readers of %s to %s",
                    datanode, listed.getDatanode().getHost());
        }
    }

    private void checkHealthy(ContainerInfo info, BlockName block, Census census, Duration start) {
        journal.count("healthy blocks");
        long holders = info.getReplicasList().stream()
                .filter(listed -> listed.getReport().getState() != ContainerState.CONTAINER_UNHEALTHY)
                .filter(listed -> isOnClone(listed)
                        || !lacks(cluster.datanode(listed.getDatanode().getUuid()), block, census, start))
                .map(listed -> listed.getReport().getReplicaIndex() > 0
                        ? listed.getReport().getReplicaIndex()
                        : listed)
                .distinct()
                .count();
        if (holders < info.getRow().getReplication().getFactor()) {
            journal.violation(
                    "SCM calls the container healthy with %d replicas, but block %s is on %s",
                    info.getReplicasCount(), block, census.copies(block));
        }
    }

    /** Whether the datanode does not have the block, and has had the time to tell SCM. */
    private boolean lacks(Daemon datanode, BlockName block, Census census, Duration start) {
        Optional<Duration> loss = datanode.lastLoss(block.container());
        boolean serves = census.replicas().stream()
                .anyMatch(replica ->
                        replica.datanode == datanode && replica.container == block.container() && replica.served);
        return census.copies(block).stream().noneMatch(copy -> copy.replica().datanode == datanode)
                && loss.map(time -> tolerance.wasHeard(datanode, time, start))
                        .orElse(serves || tolerance.wasHeard(datanode, tolerance.lastFault(datanode), start));
    }

    /** The datanodes that SCM has not released must have what SCM has promised with this datanode's state. */
    void checkReleased(Daemon datanode) {
        Duration start = Scheduler.elapsed();
        Map<String, OperationalState> states = new HashMap<>();
        cluster.datanodes().forEach(info -> states.put(info.getDatanode().getUuid(), info.getOperationalState()));
        OperationalState state = states.get(datanode.uuid);
        List<OperationalState> released = List.of(OperationalState.DECOMMISSIONED, OperationalState.IN_MAINTENANCE);
        if (state == null
                || !released.contains(state)
                || cluster.mayReleaseUnchecked
                || Scheduler.elapsed().minus(start).toSeconds() > 0) {
            return;
        }
        journal.count("releases");
        Census census = new Census(cluster);
        Function<Copy, OperationalState> stateOf =
                copy -> states.getOrDefault(copy.replica().datanode.uuid, OperationalState.IN_SERVICE);
        for (BlockName block : ledger.liveBlocks()) {
            boolean held = census.copies(block).stream().anyMatch(copy -> copy.replica().datanode == datanode);
            boolean closed = census.copies(block).stream()
                    .allMatch(copy -> copy.replica().isClosed());
            int inService = census.reserve(block, copy -> !released.contains(stateOf.apply(copy)));
            int kept = census.reserve(block, copy -> stateOf.apply(copy) != OperationalState.DECOMMISSIONED);
            boolean enough = !closed
                    ? inService >= 0
                    : inService >= 1 && (state == OperationalState.IN_MAINTENANCE || kept >= Census.FULL_RESERVE);
            boolean survives = kept >= 0 || !closed || cluster.mayBeBack.contains(block.container());
            // SCM can't know of damage that nobody has found.
            if (held && !(cluster.hasForcedRelease ? survives : enough) && !destruction.hasHit(block.container())) {
                journal.violation(
                        "SCM calls %s %s, but block %s is on %s",
                        datanode,
                        state,
                        block,
                        census.copies(block).stream()
                                .map(copy -> copy + " " + stateOf.apply(copy))
                                .toList());
            }
        }
    }

    Optional<String> findWeakBlock(Predicate<Long> containers) {
        Census census = new Census(cluster, containers);
        return ledger.liveBlocks().stream()
                .filter(block -> containers.test(block.container())
                        && census.reserve(block, copy -> copy.intact() && copy.replica().served) < Census.FULL_RESERVE)
                .findFirst()
                .map(block -> "block %s is on %s".formatted(block, census.copies(block)));
    }

    /** Blocks without a key, and files that nothing needs. Each key must have been read since its last change. */
    List<String> findLeaks() {
        Census census = new Census(cluster, id -> !cluster.mayBeBack.contains(id));
        List<BlockName> blocks = new ArrayList<>(census.blocks());
        // The operator decides about an unused second replica, which its datanode reports.
        Set<Long> unused = cluster.datanodes().stream()
                .flatMap(info -> info.getReport().getVolumesList().stream())
                .flatMap(volume -> volume.getUnusedReplicasList().stream())
                .collect(Collectors.toSet());
        blocks.removeIf(block -> unused.contains(block.container())
                && census.copies(block).stream().noneMatch(copy -> copy.replica().served));
        blocks.removeIf(block ->
                census.copies(block).stream().allMatch(copy -> copy.replica().looksUnfinished()));
        ledger.keys().forEach(key -> blocks.removeAll(key.value.blocks));
        blocks.removeIf(cluster::isContested);
        blocks.removeIf(block -> cluster.hadFlippedChunks
                && census.copies(block).stream().anyMatch(copy -> copy.row().getContested()));

        List<String> leaks = new ArrayList<>();
        blocks.forEach(block -> leaks.add(block + " on " + census.copies(block)));
        List<String> pipelines =
                cluster.pipelines().stream().map(Pipeline::getId).toList();
        for (Daemon datanode : cluster.all(Daemon.Role.DATANODE)) {
            Directories.list(datanode.logs()).stream()
                    .filter(log ->
                            LOG_IN_USE.matcher(log.getFileName().toString()).matches()
                                    && !pipelines.contains(log.getFileName().toString()))
                    .forEach(log -> leaks.add(log.toString()));
            datanode.leftovers().forEach(file -> leaks.add(file.toString()));
        }
        return leaks;
    }
}
