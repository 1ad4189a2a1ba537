package io.ozone.simulation.cluster;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.common.version.ClusterVersion;
import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicaInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What must become true after the last fault. */
final class Recovery {
    private static final Duration LONGEST = Duration.ofMinutes(20);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(30);
    private static final Set<ContainerHealth> WITHOUT_COPIES =
            EnumSet.of(ContainerHealth.CONTAINER_MISSING, ContainerHealth.CONTAINER_UNHEALTHY_UNDER_REPLICATED);

    private final Cluster cluster;
    private final Ledger ledger;
    private final Snapshots snapshots;
    private final Client reader;
    private final Auditor auditor;
    private final Operator operator;
    private final Mistakes mistakes;
    private final Destruction destruction;
    private final Journal journal;

    Recovery(
            Cluster cluster,
            Ledger ledger,
            Snapshots snapshots,
            Client reader,
            Auditor auditor,
            Operator operator,
            Mistakes mistakes,
            Destruction destruction) {
        this.mistakes = mistakes;
        this.destruction = destruction;
        this.cluster = cluster;
        this.ledger = ledger;
        this.snapshots = snapshots;
        this.reader = reader;
        this.auditor = auditor;
        this.operator = operator;
        this.journal = cluster.journal;
    }

    void check(Logs logs, Rewrites rewrites, Moves moves) {
        await("all daemons run", this::findMissingDaemon);
        await("the operator has finished", this::finishOperations);
        await("all daemons have the newest version", this::finalizeUpgrade);
        await("all moves have ended", moves::findUnfinished);
        await("all restores of snapshots have finished", snapshots::findUnfinishedRestore);
        await("all keys can be read", this::findUnreadableKey);
        for (Replication replication : cluster.plan.replications()) {
            await("the cluster takes writes", () -> writeOrSuppress(replication, this::isStriped));
        }
        if (destruction.isUnrepaired()) {
            // Only closed containers are scanned for damage.
            await("all pipelines are closed", this::closePipelines);
        }
        // Beyond that, a container may lack the proof that it is complete, and SCM may lack what it once knew.
        if (!destruction.wasSevere && !mistakes.hasRestoredScm) {
            await("all logs are recovered", logs::finish);
            await("the synced files of snapshots can be read", snapshots::findUnreadableSyncedFile);
            await("all containers are healthy", this::findUnhealthyContainer);
            // A backup holds the replaced blocks, so that on these small disks the rewriter mostly waits for space.
            if (!cluster.plan.faults().contains(Fault.DISTURBED_BACKUP)) {
                awaitConversion(rewrites);
            }
            await("all blocks have their full reserve", () -> auditor.findWeakBlock(any -> true));
            decommissionOne();
            if (!cluster.hasPostponedDeletions && !cluster.plan.faults().contains(Fault.DISTURBED_BACKUP)) {
                deleteSnapshots();
                await("nothing waits for the rewriter", rewrites::findBacklog);
                await("the disks have only blocks of keys", this::findLeak);
                checkFreedSpace();
            }
        } else {
            Scheduler.delay(Duration.ofMinutes(2));
            logs.finish().ifPresent(reason -> journal.note("a log is not recovered: %s", reason));
            if (!mistakes.hasMistypedCode) {
                checkClosedContainers();
            }
        }
        await("all keys can still be read", this::findUnreadableKey);
    }

    /** A gateway with little bandwidth can need an hour, so only a standstill is a violation. */
    private void awaitConversion(Rewrites rewrites) {
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        while (left.get() > 0 && journal.isClean()) {
            await("more keys have the replication that they want", () -> {
                List<String> keys = rewrites.unfinished();
                return keys.size() < left.getAndAccumulate(keys.size(), Math::min)
                        ? Optional.empty()
                        : keys.stream().findFirst();
            });
        }
    }

    /** The other half of the keys stays, so that containers remain, and a hole in a neighbour is noticed. */
    private void checkFreedSpace() {
        if (!journal.isClean()) {
            return;
        }
        SpaceWatch watch = new SpaceWatch(cluster);
        ledger.keys().stream()
                .filter(key -> key.value != Ledger.ABSENT && cluster.random.nextBoolean())
                .forEach(key -> reader.change(key, Ledger.ABSENT));
        await("the blocks of further keys are deleted", this::findLeak);
        await("their pages are freed", watch::findKeptPage);
        await("the other blocks still have their full reserve", () -> auditor.findWeakBlock(any -> true));
    }

    /** A restore gives the keys of its time, and new writes and the deletions of garbage harm none of them. */
    void checkRestore(Backups backups, Moves moves) {
        long now = System.currentTimeMillis();
        await("the backup is current", () -> backups.stopAfter(now));
        if (!journal.isClean()) {
            return;
        }
        backups.restore(moves.stepMillis, () -> {
            await("all daemons run again", this::findMissingDaemon);
            await("the restored groups are compared", backups::tryToConfirm);
            return !backups.isRefused;
        });
        await("all daemons run again", this::findMissingDaemon);
        await("the restored keys can be read", this::readAllKeys);
        await("the restore is confirmed", backups::confirm);
        await("the restored moves have ended", moves::findUnfinished);
        await("the restored keys can be read after that", this::findUnreadableKey);

        for (Replication replication : cluster.plan.replications()) {
            await("the restored cluster takes writes", () -> writeOrSuppress(replication, id -> true));
        }
        Scheduler.delay(Duration.ofMinutes(4));
        await("the restored keys can still be read", this::findUnreadableKey);
    }

    /**
     * Safe mode also waits for missing containers without keys: those with only a failed erasure-coded write, and after
     * a restore of SCM those that were deleted or suppressed since its backup.
     */
    private Optional<String> writeOrSuppress(Replication replication, Predicate<Long> mayBeMissing) {
        Optional<String> failure = write(replication);
        failure.ifPresent(any -> suppressMissing(mayBeMissing));
        return failure;
    }

    private boolean isStriped(long containerId) {
        return cluster.containers().stream()
                .anyMatch(info -> info.getRow().getId() == containerId
                        && Schemes.isStriped(info.getRow().getReplication()));
    }

    private void suppressMissing(Predicate<Long> mayBeMissing) {
        Set<Long> used = ledger.usedContainers();
        operator.suppress(
                cluster.findings().stream()
                        .filter(one -> one.getHealth() == ContainerHealth.CONTAINER_MISSING)
                        .map(ContainerFinding::getContainerId)
                        .filter(id -> !used.contains(id) && mayBeMissing.test(id))
                        .toList(),
                true);
    }

    private Optional<String> finalizeUpgrade() {
        operator.finalizeUpgrade();
        return cluster.datanodes().stream()
                .filter(info -> info.getVersions().getActive() < ClusterVersion.LATEST)
                .findFirst()
                .map(info -> cluster.datanode(info.getDatanode().getUuid()) + " has not");
    }

    /** While a block of three copies is lost, the other blocks of its container get no new copies. */
    private void checkClosedContainers() {
        await("erasure codes have their full reserve", () -> findWeakClosedBlock(true));
        await("SCM reports the lost blocks", this::findUnreportedLoss);
        await("the lost keys are deleted", this::deleteLostKeys);
        if (!cluster.plan.faults().contains(Fault.DISTURBED_BACKUP)) {
            deleteSnapshots();
        }
        await("closed containers have their full reserve", () -> findWeakClosedBlock(false));
    }

    private void deleteSnapshots() {
        await("the snapshots can still be read", this::findUnreadableSnapshot);
        await("the snapshots and their buckets' keys are deleted", snapshots::deleteAll);
    }

    private Optional<String> findUnreadableSnapshot() {
        return snapshots.findUnreadableKey(block -> {
            if (destruction.wasSevere) {
                operator.recoverFromUnusedReplica(block);
            }
        });
    }

    private Optional<String> findUnreportedLoss() {
        Set<Long> reported = cluster.findings().stream()
                .map(ContainerFinding::getContainerId)
                .collect(Collectors.toSet());
        Census census = new Census(cluster);
        return ledger.keys().stream()
                .filter(key -> key.pending == null && ledger.isGivenUp(key))
                .flatMap(key -> key.value.blocks.stream())
                .filter(block ->
                        census.reserve(block, Census.Copy::intact) < 0 && !reported.contains(block.container()))
                .findFirst()
                .map(block -> "block %s is on %s".formatted(block, census.copies(block)));
    }

    private Optional<String> deleteLostKeys() {
        ledger.keys().stream().filter(ledger::isGivenUp).forEach(key -> reader.change(key, Ledger.ABSENT));
        return ledger.keys().stream().filter(ledger::isGivenUp).findFirst().map(key -> key.name + " is still there");
    }

    private Optional<String> findMissingDaemon() {

        return cluster.daemons.stream()
                .filter(daemon -> !daemon.isUp()
                        || (daemon.role == Role.DATANODE
                                && cluster.describe(daemon)
                                        .filter(info -> info.getHealth() == NodeHealth.HEALTHY)
                                        .isEmpty()))
                .findFirst()
                .map(daemon -> daemon + (daemon.isUp() ? " sends no heartbeats" : " does not start"));
    }

    private Optional<String> write(Replication replication) {
        Ledger.Key key = ledger.newKey();
        reader.change(key, ledger.newValue(), replication, Duration.ZERO);
        if (key.pending == null) {
            return Optional.empty();
        }
        if (destruction.wasSevere) {
            // Safe mode also waits for the containers that are lost.
            operator.exitSafeMode();
        }
        return Optional.of("a write has failed");
    }

    private void await(String goal, Supplier<Optional<String>> findObstacle) {
        Duration deadline = Scheduler.elapsed().plus(LONGEST);
        while (journal.isClean()) {
            Optional<String> obstacle;
            try {
                obstacle = findObstacle.get();
            } catch (OzoneException e) {
                obstacle = Optional.of(e.getMessage());
            }
            if (obstacle.isEmpty()) {
                journal.note("%s", goal);
                return;
            }
            if (Scheduler.elapsed().compareTo(deadline) > 0) {
                journal.violation("it is never true that %s: %s", goal, obstacle.get());
                noteReplicas(obstacle.get());
            }
            Scheduler.delay(BETWEEN_CHECKS);
        }
    }

    private void noteReplicas(String obstacle) {
        Journal.containerIn(obstacle).ifPresent(id -> {
            Census census = new Census(cluster, other -> other.equals(id));
            census.blocks().forEach(block -> journal.note("block %s is on %s", block, census.copies(block)));
            try {
                cluster.containers().stream()
                        .filter(info -> info.getRow().getId() == id)
                        .forEach(this::noteReplicas);
                cluster.findings().stream()
                        .filter(one -> one.getContainerId() == id)
                        .forEach(one -> journal.note("SCM says %s", oneLine(one)));
            } catch (OzoneException e) {
                journal.note("SCM does not answer: %s", e.getMessage());
            }
        });
    }

    private void noteReplicas(ContainerInfo info) {
        journal.note("SCM has %s", oneLine(info.getRow()));
        info.getReplicasList()
                .forEach(replica -> journal.note(
                        "%s reports %s",
                        cluster.datanode(replica.getDatanode().getUuid()), oneLine(replica.getReport())));
    }

    private static String oneLine(Object message) {
        return message.toString().replaceAll("\\s+", " ");
    }

    private Optional<String> finishOperations() {
        operator.setRepairing(true);
        operator.suppressFindings(false);
        for (Daemon datanode : cluster.all(Role.DATANODE)) {

            if (operator.stateOf(datanode) != OperationalState.IN_SERVICE) {
                operator.setState(datanode, OperationalState.IN_SERVICE);
            }
        }
        return Optional.empty();
    }

    private Optional<String> closePipelines() {
        operator.closeAllPipelines();
        return Optional.empty();
    }

    private Optional<String> findUnreadableKey() {
        if (mistakes.hasRestoredScm) {
            operator.adoptContainers(cluster.plan.code());
            operator.exitSafeMode();
        }
        return readAllKeys();
    }

    private Optional<String> readAllKeys() {

        for (Ledger.Key key : ledger.keys()) {
            Optional<String> failure = reader.read(key, false);
            if (failure.isPresent() && !ledger.isGivenUp(key)) {
                if (destruction.wasSevere && key.value.blocks != null) {
                    key.value.blocks.forEach(operator::recoverFromUnusedReplica);
                }
                return failure;
            }
        }
        return findUnreadableSnapshot();
    }

    private Optional<String> findUnhealthyContainer() {
        Set<Long> used = ledger.usedContainers();
        // Only the operator can tell that a container was never written while its datanodes lacked disks or logs.
        boolean lackedDisks =
                !Collections.disjoint(cluster.plan.faults(), EnumSet.range(Fault.DISK_ERRORS, Fault.RESTORED_DATANODE));
        List<ContainerFinding> findings = cluster.findings();
        findings.stream()
                .filter(one -> one.getHealth() == ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK)
                .forEach(one -> operator.unstick(one.getContainerId()));
        operator.suppress(
                findings.stream()
                        .filter(one -> cluster.mayBeBack.contains(one.getContainerId())
                                || (lackedDisks && WITHOUT_COPIES.contains(one.getHealth())))
                        .map(ContainerFinding::getContainerId)
                        .filter(id -> !used.contains(id))
                        .toList(),
                true);
        return findings.stream()
                .filter(one -> !cluster.mayBeBack.contains(one.getContainerId()) || used.contains(one.getContainerId()))
                .filter(one -> !keepsContestedShard(one))
                .findFirst()
                .map(one -> "container %d is %s: %s".formatted(one.getContainerId(), one.getHealth(), one.getReason()));
    }

    /** Only the indexes that a second writer has reached keep the block. No new replica can get its shard then. */
    private boolean keepsContestedShard(ContainerFinding finding) {
        if (finding.getHealth() != ContainerHealth.CONTAINER_OVER_REPLICATED) {
            return false;
        }
        Census census = new Census(cluster, id -> id == finding.getContainerId());
        return census.blocks().stream()
                .filter(cluster::isContested)
                .anyMatch(block -> census.copies(block).stream().anyMatch(copy -> copy.replica().index > 0)
                        && census.reserve(block, Census.Copy::intact) < 0);
    }

    /** SCM has a container repaired in place only once a day, so the operator asks for it. */
    private Optional<String> findWeakClosedBlock(boolean onlyStriped) {
        Set<Long> closed = cluster.containers().stream()
                .filter(info -> info.getRow().getState() == ContainerState.CONTAINER_CLOSED)
                .filter(info -> !onlyStriped || (Schemes.isStriped(info.getRow().getReplication()) && hasRoom(info)))
                .map(info -> info.getRow().getId())
                .collect(Collectors.toSet());
        if (!onlyStriped && cluster.plan.faults().contains(Fault.DISTURBED_BACKUP)) {
            // A backup holds the blocks of deleted keys, also the lost ones.
            Census census = new Census(cluster, closed::contains);
            census.blocks().stream()
                    .filter(block -> census.reserve(block, Census.Copy::intact) < 0)
                    .forEach(block -> closed.remove(block.container()));
        }
        Optional<String> weak = auditor.findWeakBlock(closed::contains);
        if (weak.isPresent() && cluster.random.nextInt(3) == 0) {
            cluster.findings().stream()
                    .map(ContainerFinding::getContainerId)
                    .filter(closed::contains)
                    .forEach(operator::reconcile);
        }
        return weak;
    }

    /**
     * SCM deletes a damaged index for a new one only while enough others are intact to compute it, and none of these
     * reports a lost block.
     */
    private boolean hasRoom(ContainerInfo info) {
        List<ContainerReport> intact = info.getReplicasList().stream()
                .map(ReplicaInfo::getReport)
                .filter(report -> report.getState() == ContainerState.CONTAINER_CLOSED)
                .toList();
        return info.getReplicasCount() < cluster.all(Role.DATANODE).size()
                || (intact.size() >= cluster.plan.code().getCode().getData()
                        && intact.stream().allMatch(report -> report.getLostBlocksCount() == 0));
    }

    private void decommissionOne() {
        List<Daemon> datanodes = cluster.all(Role.DATANODE);
        if (cluster.plan.faults().contains(Fault.DECOMMISSION)
                && datanodes.size() > cluster.plan.replications().get(0).getFactor()) {
            Daemon leaving = datanodes.get(0);
            await(leaving + " is decommissioned", () -> {
                if (operator.stateOf(leaving) == OperationalState.IN_SERVICE) {
                    operator.setState(leaving, OperationalState.DECOMMISSIONING);
                }
                return Optional.of(operator.stateOf(leaving))
                        .filter(state -> state != OperationalState.DECOMMISSIONED)
                        .map(state -> "it is " + state + ": " + findBlockers(leaving));
            });
            if (journal.isClean()) {
                auditor.checkReleased(leaving);
            }
        }
    }

    /** Only the operator can tell that an unused second replica or a container without keys is not needed. */
    private String findBlockers(Daemon leaving) {
        Departure departure = cluster.ask(scm -> scm.getDepartures(
                        DepartureRequest.newBuilder().addDatanodes(leaving.uuid).build()))
                .getDepartures(0);
        if (departure.getRemaining() > 0
                && departure.getBlockersList().stream()
                        .allMatch(one -> one.getReason().contains("unused replica")
                                || ((one.getNextStep().contains("--suppress") || isStuckEverywhere(one))
                                        && !ledger.usedContainers().contains(one.getContainerId())))) {
            operator.force(leaving);
        }
        return departure.getPipelines() + " pipelines; "
                + departure.getBlockersList().stream()
                        .map(one ->
                                "container " + one.getContainerId() + ": " + one.getReason() + "; " + one.getNextStep())
                        .toList();
    }

    /** SCM deletes no copy of a quasi-closed container, so no datanode may be left for a copy of another origin. */
    private static boolean isStuckEverywhere(ContainerFinding finding) {
        return finding.getHealth() == ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK_UNDER_REPLICATED
                && finding.getNextStep().contains("--force to continue with fewer copies");
    }

    private Optional<String> findLeak() {
        // A write that has failed may have taken effect.
        ledger.keys().stream().filter(key -> key.pending != null).forEach(key -> reader.read(key, false));
        List<String> leaks = auditor.findLeaks();
        return leaks.isEmpty()
                ? Optional.empty()
                : Optional.of(leaks.size() + " more, such as " + leaks.subList(0, Math.min(4, leaks.size())));
    }
}
