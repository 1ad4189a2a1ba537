package io.ozone.simulation.cluster;

import io.ozone.common.error.OzoneException;
import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.cluster.Ledger.BlockName;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedDisk;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.BalancerRequest;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.CloseContainerRequest;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerInfo;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.ExitSafeModeRequest;
import io.ozone.wire.scm.FinalizeUpgradeRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.ReconcileContainersRequest;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.ReplicationManagerRequest.Action;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.SuppressContainersRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands of an administrator. */
final class Operator {
    private static final int MOST_DATANODES = 9;
    private static final int MOST_DISKS = 3;

    private final Cluster cluster;
    private final Ledger ledger;
    private final Auditor auditor;
    private final Random random;
    private final Journal journal;

    private final Set<Long> suppressed = new TreeSet<>();

    Operator(Cluster cluster, Ledger ledger, Auditor auditor) {
        this.ledger = ledger;
        this.cluster = cluster;
        this.auditor = auditor;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    /** Takes a datanode out of service, and stops it as soon as SCM allows that. */
    void release(Daemon datanode, OperationalState goal, Duration span) {
        boolean forGood = goal == OperationalState.DECOMMISSIONED;
        try {
            requestLeave(datanode, forGood);
            for (int tries = random.nextInt(30); tries > 0 && stateOf(datanode) != goal; tries--) {
                Scheduler.delay(Duration.ofSeconds(6));
                if (random.nextInt(15) == 0) {
                    requestLeave(datanode, forGood ^ (random.nextInt(4) == 0));
                }
                DepartureRequest.Builder request = DepartureRequest.newBuilder();
                if (random.nextBoolean()) {
                    request.addDatanodes(nameOf(datanode));
                }
                cluster.ask(scm -> scm.getDepartures(request.build()));
            }
            if (stateOf(datanode) == goal) {
                journal.note("%s is %s", datanode, goal);
                auditor.checkReleased(datanode);

                datanode.stop();
                Scheduler.delay(span);
                if (forGood) {
                    // It reports its replicas even if the recommission fails.
                    cluster.mayBringBack(datanode, ledger.usedContainers());
                }
                datanode.start();
            }
            setState(datanode, OperationalState.IN_SERVICE);
        } catch (OzoneException e) {
            journal.note("the operator gives up on %s: %s", datanode, e.getMessage());
        }
    }

    void releaseFailed(Duration span) {
        anyOf(cluster.all(Role.DATANODE).stream()
                        .filter(datanode -> datanode.busy)
                        .toList())
                .ifPresent(datanode -> {
                    boolean forGood = random.nextInt(4) > 0;
                    journal.note("%s must leave%s", datanode, forGood ? " for good" : "");
                    requestLeave(datanode, forGood);

                    Scheduler.delay(span);
                    auditor.checkReleased(datanode);
                    setState(datanode, OperationalState.IN_SERVICE);
                });
    }

    private void requestLeave(Daemon datanode, boolean forGood) {
        SetOperationalStateRequest request = SetOperationalStateRequest.newBuilder()
                .addDatanodes(nameOf(datanode))
                .setState(forGood ? OperationalState.DECOMMISSIONING : OperationalState.ENTERING_MAINTENANCE)
                .setMaintenanceEndMillis(
                        random.nextBoolean() ? 0 : System.currentTimeMillis() + random.nextInt(200_000))
                .setForce(cluster.plan.severe() && random.nextInt(3) == 0)
                .build();
        cluster.hasForcedRelease |= request.getForce();

        cluster.ask(scm -> scm.setOperationalState(request));
    }

    private String nameOf(Daemon datanode) {
        return Plan.oneOf(random, datanode.uuid, datanode.machine.address(), datanode.machine.address() + ":9859");
    }

    void force(Daemon leaving) {
        cluster.hasForcedRelease = true;
        cluster.ask(scm -> scm.setOperationalState(SetOperationalStateRequest.newBuilder()
                .addDatanodes(leaving.uuid)
                .setState(OperationalState.DECOMMISSIONING)
                .setForce(true)
                .build()));
    }

    void setRepairing(boolean on) {
        journal.note("the replication manager is %s", on ? "started" : "stopped");
        cluster.ask(scm -> scm.controlReplicationManager(ReplicationManagerRequest.newBuilder()
                .setAction(on ? Action.START : Action.STOP)
                .build()));
    }

    /** Hides all containers that are not healthy from SCM's report, or shows them again. */
    void suppressFindings(boolean on) {
        if (on) {
            cluster.findings().forEach(finding -> suppressed.add(finding.getContainerId()));
            journal.note("containers %s are suppressed", suppressed);
        }
        Set<Long> known =
                cluster.containers().stream().map(info -> info.getRow().getId()).collect(Collectors.toSet());
        suppress(suppressed.stream().filter(known::contains).toList(), on);
    }

    void suppress(List<Long> ids, boolean on) {
        cluster.mayBeBack.addAll(ids);
        if (!ids.isEmpty()) {
            cluster.ask(scm -> scm.suppressContainers(SuppressContainersRequest.newBuilder()
                    .addAllIds(ids)
                    .setSuppressed(on)
                    .build()));
        }
    }

    /** Asks what Recon asks, and pages through one class of the report. */
    void lookAround() {
        cluster.ask(scm -> scm.getOverview(OverviewRequest.getDefaultInstance()));
        ContainerReportRequest page = ContainerReportRequest.newBuilder()
                .setHealthValue(random.nextInt(ContainerHealth.values().length - 1))
                .setStartAfter(random.nextInt(3))
                .setSample(1)
                .build();
        cluster.ask(scm -> scm.getContainerReport(page));
        String mistyped = Plan.oneOf(random, "127.30.0.1", "127.30.0.1:9859", "::1");
        try {
            cluster.ask(scm -> scm.getDepartures(
                    DepartureRequest.newBuilder().addDatanodes(mistyped).build()));
            journal.violation("SCM knows a datanode %s", mistyped);
        } catch (OzoneException e) {
            journal.detail("%s", e.getMessage());
        }
    }

    OperationalState stateOf(Daemon datanode) {
        return cluster.describe(datanode).map(DatanodeInfo::getOperationalState).orElse(OperationalState.IN_SERVICE);
    }

    void setState(Daemon datanode, OperationalState state) {
        if (state == OperationalState.IN_SERVICE && stateOf(datanode) == OperationalState.DECOMMISSIONED) {
            cluster.mayBringBack(datanode, ledger.usedContainers());
        }
        cluster.ask(scm -> scm.setOperationalState(SetOperationalStateRequest.newBuilder()
                .addDatanodes(datanode.uuid)
                .setState(state)
                .build()));
    }

    void finalizeUpgrade() {
        journal.note("the upgrade is finalized");
        cluster.ask(scm -> scm.finalizeUpgrade(FinalizeUpgradeRequest.getDefaultInstance()));
    }

    void balance() {
        journal.note("the balancer starts");
        BalancerOptions.Builder options = BalancerOptions.newBuilder()
                .setThreshold(0.5)
                .setIterations(3)
                .setDatanodesPercent(100)
                .setIntervalMillis(10_000);
        cluster.ask(scm -> scm.controlBalancer(BalancerRequest.newBuilder()
                .setAction(Action.START)
                .setOptions(options)
                .build()));
    }

    void closePipeline() {
        anyOf(cluster.pipelines()).ifPresent(pipeline -> {
            journal.note("pipeline %s is closed", pipeline.getId());
            cluster.ask(scm -> scm.changePipelines(
                    ChangePipelinesRequest.newBuilder().addIds(pipeline.getId()).build()));
        });
    }

    void closeAllPipelines() {
        cluster.ask(scm -> scm.changePipelines(
                ChangePipelinesRequest.newBuilder().setAll(true).build()));
    }

    void closeContainer() {
        anyContainer(ContainerState.CONTAINER_OPEN).ifPresent(id -> {
            journal.note("container %d is closed", id);
            cluster.ask(scm -> scm.closeContainer(
                    CloseContainerRequest.newBuilder().setContainerId(id).build()));
        });
    }

    void reconcile() {
        anyContainer(Plan.oneOf(
                        random,
                        ContainerState.CONTAINER_CLOSED,
                        ContainerState.CONTAINER_CLOSED,
                        ContainerState.CONTAINER_QUASI_CLOSED))
                .ifPresent(this::reconcile);
    }

    void reconcile(long container) {
        journal.note("container %d is reconciled", container);
        cluster.ask(scm -> scm.reconcileContainers(
                ReconcileContainersRequest.newBuilder().addIds(container).build()));
    }

    private Optional<Long> anyContainer(ContainerState state) {
        return anyOf(cluster.containers().stream()
                .filter(info -> info.getRow().getState() == state)
                .map(info -> info.getRow().getId())
                .toList());
    }

    private <T> Optional<T> anyOf(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(random.nextInt(list.size())));
    }

    /** As the manual says for a stuck container whose keys can be read: removes unused replicas and damaged logs. */
    void unstick(long container) {
        // Empty if the pipeline has ended at an older cluster version, and then all damaged logs go.
        String pipeline = cluster.containers().stream()
                .map(ContainerInfo::getRow)
                .filter(row -> row.getId() == container)
                .map(ContainerRow::getEndedPipelineId)
                .findAny()
                .orElse("");
        List<Census.Replica> replicas = new Census(cluster, id -> id == container).replicas();
        for (Daemon datanode : cluster.all(Role.DATANODE)) {
            Stream<Path> unused = replicas.stream()
                    .filter(replica -> replica.datanode == datanode)
                    .map(replica -> replica.directory)
                    .filter(directory -> datanode.usesOtherThan(container, directory));
            Stream<Path> logs = Directories.list(datanode.logs()).stream()
                    .filter(log -> log.getFileName().toString().startsWith("damaged-" + pipeline));
            List<Path> obstacles = Stream.concat(unused, logs).toList();
            if (!obstacles.isEmpty()) {
                journal.note("container %d is stuck, so %s are removed", container, obstacles);
                datanode.stop();
                datanode.shutDownMachine();
                obstacles.forEach(Directories::delete);
                datanode.start();
            }
        }
    }

    /**
     * As the manual says for a block that can't be read and is in an unused replica: its datanode runs without the disk
     * of the replica in use, until the other replicas are repaired.
     */
    void recoverFromUnusedReplica(BlockName block) {
        Census census = new Census(cluster, id -> id == block.container());
        Optional<Census.Replica> unused = census.copies(block).stream()
                .filter(Census.Copy::intact)
                .map(Census.Copy::replica)
                .filter(replica -> replica.datanode.usesOtherThan(replica.container, replica.directory))
                .findFirst();
        if (unused.isEmpty() || census.reserve(block, copy -> copy.intact() && copy.replica().served) >= 0) {
            return;
        }
        Daemon datanode = unused.get().datanode;
        List<Path> others = datanode.dataDisks.stream()
                .map(SimulatedDisk::root)
                .filter(root -> !unused.get().directory.startsWith(root))
                .toList();
        journal.note("block %s is in an unused replica, so %s runs without its other disks", block, datanode);
        datanode.stop();
        datanode.shutDownMachine();
        others.forEach(root -> Directories.move(root, Daemon.unmounted(root)));
        datanode.start();
        try {
            Scheduler.delay(Duration.ofMinutes(1));
            reconcile(block.container());
            Scheduler.delay(Duration.ofMinutes(2));
        } finally {
            datanode.stop();
            datanode.shutDownMachine();
            others.forEach(root -> Directories.move(Daemon.unmounted(root), root));
            datanode.start();
        }
    }

    void addDisk(Daemon datanode) {
        if (datanode.dataDisks.size() < MOST_DISKS) {
            datanode.stop();
            datanode.addDisk();
            datanode.start();
        }
    }

    void addDatanode() {
        if (cluster.all(Role.DATANODE).size() < MOST_DATANODES) {
            Daemon added = cluster.addDatanode();
            journal.note("%s is added", added);
            added.start();
        }
    }

    void adoptContainers(Replication code) {
        cluster.ask(scm -> scm.adoptContainers(
                AdoptContainersRequest.newBuilder().setReplication(code).build()));
        cluster.ask(scm -> scm.adoptContainers(AdoptContainersRequest.getDefaultInstance()));
    }

    void exitSafeMode() {

        cluster.ask(scm -> scm.exitSafeMode(ExitSafeModeRequest.getDefaultInstance()));
    }
}
