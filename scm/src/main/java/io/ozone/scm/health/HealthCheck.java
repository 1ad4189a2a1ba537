package io.ozone.scm.health;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.PipelineRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges containers by their rows, their replicas, the state of their datanodes and the placement policy. */
public final class HealthCheck {
    static final String MERGE = "SCM has datanodes merge them; their logs say what delays that";
    static final String REMOVE = "SCM has them deleted once their blocks are on the others";
    static final Verdict HEALTHY = Verdict.of(ContainerHealth.CONTAINER_HEALTHY, "", "");

    private final BlockSpace space;
    private final Nodes nodes;
    private final PipelineWatch watch;
    private final Placement placement;
    private final ClosedCheck closed;
    private final QuasiClosedCheck quasiClosed;

    /** @param maintenanceMinimum copies that must be in service while others are in maintenance */
    public HealthCheck(
            BlockSpace space,
            Nodes nodes,
            PipelineWatch watch,
            Placement placement,
            int maintenanceMinimum,
            QuasiClosedCheck quasiClosed) {
        this.space = space;
        this.nodes = nodes;
        this.watch = watch;
        this.placement = placement;
        this.closed = new ClosedCheck(placement, maintenanceMinimum);
        this.quasiClosed = quasiClosed;
    }

    public Verdict check(ContainerRow row) {
        List<Replica> replicas = replicas(row.getId());
        return switch (row.getState()) {
            case CONTAINER_OPEN, CONTAINER_CLOSING -> writable(row, replicas);
            case CONTAINER_QUASI_CLOSED ->
                areAllDamaged(replicas) ? ClosedCheck.lost(row, replicas) : quasiClosed.check(row, replicas);
            case CONTAINER_CLOSED ->
                Schemes.isStriped(row.getReplication())
                        ? new StripedCheck(row, replicas, placement).verdict()
                        : closed.check(row, replicas);
            case CONTAINER_DELETING -> deleting(replicas);
            case CONTAINER_DELETED -> deleted(row, replicas);
            default -> HEALTHY;
        };
    }

    /** Known replicas, also those on dead datanodes. */
    public List<Replica> replicas(long id) {
        List<Replica> replicas = new ArrayList<>(4);
        for (Map.Entry<String, ContainerReport> entry : nodes.replicas(id).entrySet()) {
            String uuid = entry.getKey();
            nodes.datanode(uuid)
                    .ifPresent(datanode -> replicas.add(new Replica(
                            datanode,
                            entry.getValue(),
                            nodes.health(uuid).orElseThrow(),
                            nodes.operationalState(uuid))));
        }
        return replicas;
    }

    /** A member that is only awaited counts too: an SCM that has just begun to lead can't know that it is lost. */
    public boolean lacksMember(PipelineRow pipeline) {
        return watch.health(pipeline).alive() < pipeline.getMembersCount();
    }

    private Verdict writable(ContainerRow row, List<Replica> replicas) {
        boolean served = space.unclosedPipeline(row.getPipelineId()).isPresent();
        List<String> unheard = unheardMembers(row, replicas);
        if (mayHaveOnlyCopies(row, replicas, unheard, served)) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_MISSING,
                    "it can't be read, and may have been written on datanodes that are dead or have a failed disk"
                            + " or an unapplied log: "
                            + unheard.stream().map(nodes::name).collect(Collectors.joining(", ")),
                    "Start these datanodes with their disks. If they are lost, Recon shows whether keys are affected");
        }
        List<Replica> ended =
                replicas.stream().filter(replica -> !replica.isWritable()).toList();
        if (row.getState() == ContainerState.CONTAINER_OPEN && !served) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE,
                    "its pipeline is closed",
                    "SCM closes the container");
        }
        if (row.getState() == ContainerState.CONTAINER_OPEN && !ended.isEmpty()) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_OPEN_UNHEALTHY,
                    "the replica at " + names(ended) + " takes no more writes",
                    "SCM closes the container");
        }
        if (Schemes.isStriped(row.getReplication())) {
            return writableStriped(row, replicas, served);
        }
        if (!served && areAllDamaged(replicas)) {
            return ClosedCheck.lost(row, replicas);
        }
        List<Replica> damaged = replicas.stream().filter(Replica::isDamaged).toList();
        return damaged.isEmpty()
                ? judgeMembers(row, served)
                : Verdict.of(
                        ContainerHealth.CONTAINER_OPEN_UNHEALTHY,
                        "the replica at " + names(damaged) + " is damaged",
                        "SCM closes the container, and then has it copied");
    }

    private Verdict writableStriped(ContainerRow row, List<Replica> replicas, boolean served) {
        List<Replica> lost = replicas.stream().filter(HealthCheck::isLost).toList();
        // With a dead member or a replica that does not close, the container never gets to StripedCheck.
        List<String> emptied = served || replicas.isEmpty() ? List.of() : emptiedMembers(row, replicas);
        if (lost.size() + emptied.size() > row.getReplication().getCode().getParity()) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_MISSING,
                    "more of its replicas than it has parity are damaged, absent or on dead datanodes: "
                            + Stream.concat(
                                            lost.stream().map(Replica::describe),
                                            emptied.stream().map(nodes::name))
                                    .collect(Collectors.joining(", ")),
                    "Start these datanodes with their disks. If they are lost, Recon shows whether keys are affected");
        }
        List<Replica> online = replicas.stream().filter(Replica::isOnline).toList();
        if (!served
                && online.size() >= row.getReplication().getCode().getData()
                && online.stream()
                        .noneMatch(one -> one.isClosing() || one.state() == ContainerState.CONTAINER_CLOSED)) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_UNHEALTHY,
                    "none of its replicas is whole",
                    "Start dead datanodes, and mount failed disks again. Restore the keys that still can't be read from a backup");
        }
        return lost.isEmpty()
                ? judgeMembers(row, served)
                : Verdict.of(
                        ContainerHealth.CONTAINER_OPEN_UNHEALTHY,
                        "the replica at " + names(lost) + " is lost",
                        "SCM closes the container, and then has it computed");
    }

    /** Members that have ended the pipeline without a replica, unless so many have that nothing was acknowledged. */
    private List<String> emptiedMembers(ContainerRow row, List<Replica> replicas) {
        String pipelineId = row.getPipelineId();
        List<String> emptied = membersWithoutReplica(row, replicas)
                .filter(uuid -> watch.lacks(pipelineId, uuid))
                .toList();
        boolean unwritten = space.pipeline(pipelineId)
                .filter(pipeline -> watch.provesUnwritten(pipeline, row.getId(), emptied))
                .isPresent();
        boolean awaited = emptied.stream().anyMatch(uuid -> watch.mayReportAllSoon(pipelineId, uuid));
        return unwritten || awaited ? List.of() : emptied;
    }

    private Stream<String> membersWithoutReplica(ContainerRow row, List<Replica> replicas) {
        return space.pipeline(row.getPipelineId()).stream()
                .flatMap(pipeline -> pipeline.getMembersList().stream())
                .map(Datanode::getUuid)
                .filter(uuid ->
                        replicas.stream().noneMatch(replica -> replica.uuid().equals(uuid)));
    }

    /** Also without any replica: the next write gets too few, and a later loss would hide whether there was one. */
    private Verdict judgeMembers(ContainerRow row, boolean served) {
        if (space.pipeline(row.getPipelineId()).filter(this::lacksMember).isEmpty()) {
            return HEALTHY;
        }
        return served
                ? Verdict.of(
                        ContainerHealth.CONTAINER_OPEN_UNHEALTHY,
                        "its pipeline lacks a member, so its latest writes may have too few replicas",
                        "Start that datanode, or add one. SCM closes the container once there is another pipeline")
                : Verdict.of(
                        ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE,
                        "its pipeline has ended",
                        "SCM closes the container, and then replaces lost replicas");
    }

    /** Members of the container's pipeline that have reported no replica, and may have one. */
    private List<String> unheardMembers(ContainerRow row, List<Replica> replicas) {
        return membersWithoutReplica(row, replicas)
                .filter(uuid -> nodes.isDead(uuid)
                        || nodes.disks(uuid).anyFailed()
                        || nodes.keptLogs(uuid).contains(row.getPipelineId())
                        || watch.isStuckInLog(row.getPipelineId(), uuid))
                .toList();
    }

    /**
     * Containers are created in advance, so many are never written. A write is acknowledged only by a majority of the
     * members, or by all of an erasure code; when fewer may have a replica, nothing is missing.
     */
    private static boolean mayHaveOnlyCopies(
            ContainerRow row, List<Replica> replicas, List<String> unheard, boolean served) {
        int factor = row.getReplication().getFactor();
        int holders = replicas.size() + unheard.size();
        if (unheard.isEmpty()) {
            return false;
        }
        if (!Schemes.isStriped(row.getReplication())) {
            return replicas.isEmpty() && holders > factor / 2;
        }
        long readable = replicas.stream()
                .filter(replica -> replica.isReachable() && !replica.isDamaged())
                .count();
        // As in ContainerCloser, only a majority without a replica proves it: a few may have lost their disks.
        boolean mayBeWritten = !replicas.isEmpty() || holders >= factor || (!served && factor - holders <= factor / 2);
        return readable < row.getReplication().getCode().getData() && mayBeWritten;
    }

    /** Or on dead datanodes. Such a container never closes. */
    private static boolean areAllDamaged(List<Replica> replicas) {
        return !replicas.isEmpty() && replicas.stream().allMatch(HealthCheck::isLost);
    }

    private static boolean isLost(Replica replica) {
        return !replica.isReachable() || replica.isDamaged();
    }

    private static Verdict deleted(ContainerRow row, List<Replica> replicas) {
        long indexes = replicas.stream()
                .filter(Replica::hasBlocks)
                .map(Replica::index)
                .distinct()
                .count();
        if (indexes > 0 && indexes < row.getReplication().getCode().getData()) {
            return Verdict.of(
                    ContainerHealth.CONTAINER_HEALTHY,
                    "it is deleted, and too few shards have turned up to read a block",
                    "SCM keeps them, and restores the container if more turn up");
        }
        return replicas.stream().anyMatch(Replica::isReachable) ? deleting(replicas) : HEALTHY;
    }

    private static Verdict deleting(List<Replica> replicas) {
        List<Replica> reachable = replicas.stream().filter(Replica::isReachable).toList();
        return new Verdict(
                ContainerHealth.CONTAINER_EMPTY,
                "all its blocks are deleted",
                "SCM has its " + reachable.size()
                        + " replicas deleted, unless an absent datanode may need them to learn of the deletions",
                List.of(),
                0,
                List.of(),
                reachable,
                0);
    }

    static Verdict missing(List<Replica> replicas) {
        return Verdict.of(
                ContainerHealth.CONTAINER_MISSING,
                replicas.isEmpty()
                        ? "no datanode has reported a replica"
                        : "its replicas are on dead datanodes: " + names(replicas),
                replicas.isEmpty()
                        ? "Start the datanodes that 'ozone admin datanode list' shows as STALE or DEAD, and mount the disks that it"
                                + " shows as failed. If they are lost, restore the container's keys from a backup"
                        : "Start one of these datanodes with its disks");
    }

    static String names(List<Replica> replicas) {
        return replicas.stream().map(Replica::describe).collect(Collectors.joining(", "));
    }

    static List<Datanode> datanodes(List<Replica> replicas) {
        return replicas.stream().map(Replica::datanode).toList();
    }
}
