package io.ozone.scm.repair;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.health.Digests;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.PipelineRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether containers still need a datanode that leaves service.
 *
 * <p>A container releases the datanode when repair wants no more copies, and enough intact copies are on healthy
 * datanodes in service. Copies on datanodes in maintenance never count as being in service, because these may be
 * stopped together. Fewer copies are enough only when the operator has forced the departure and no datanode is left
 * that could take another copy. Even then, a datanode is decommissioned only if the container can be read without it.
 */
final class ReleaseCheck {
    /**
     * A datanode on its way out of service.
     *
     * @param returns whether it enters maintenance; otherwise it is decommissioned
     */
    record Leaver(String uuid, boolean returns, boolean forced) {
        /** Whether all that the datanode may hold must be elsewhere. */
        boolean needsProof() {
            return !returns && !forced;
        }
    }

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final ContainerRepair repair;
    private final int maintenanceMinimum;

    /** @param maintenanceMinimum copies that must be in service while others are in maintenance */
    ReleaseCheck(BlockSpace space, Nodes nodes, HealthCheck health, ContainerRepair repair, int maintenanceMinimum) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.repair = repair;
        this.maintenanceMinimum = maintenanceMinimum;
    }

    /** Copies, or different indexes, that must be in service while the others are in maintenance. */
    int neededInService(Replication replication) {
        return Schemes.isStriped(replication)
                ? replication.getCode().getData() + 1
                : Math.min(replication.getFactor(), maintenanceMinimum);
    }

    boolean isReleased(Leaver leaver) {
        // Only the datanode's own report shows its unused and damaged replicas.
        return !(leaver.needsProof() && nodes.isAwaited(leaver.uuid))
                && pipelines(leaver.uuid).stream().allMatch(this::onlyWaitsForContainers)
                && (reportsAll(leaver) || repair.hasCheckedAll())
                && containers(leaver).stream()
                        .allMatch(id -> blocker(leaver, id).isEmpty());
    }

    /** Pipelines of the datanode, also closed ones: it may have replicas of theirs that it has not reported yet. */
    List<PipelineRow> pipelines(String uuid) {
        return space.pipelines().stream()
                .filter(row -> row.getMembersList().stream()
                        .anyMatch(member -> member.getUuid().equals(uuid)))
                .toList();
    }

    /** Such a pipeline stays for ever when too many members are lost, so its containers decide about the others. */
    private boolean onlyWaitsForContainers(PipelineRow pipeline) {
        return pipeline.getState() == PipelineState.PIPELINE_CLOSED
                && !space.containersOf(pipeline.getId()).isEmpty();
    }

    /** A failed disk or an unfinished log may have the last copy of a block, and is discarded with its datanode. */
    private boolean reportsAll(Leaver leaver) {
        return nodes.datanode(leaver.uuid).isPresent()
                && (!leaver.needsProof()
                        || !(nodes.hasFailedDisk(leaver.uuid)
                                || nodes.finishesLog(leaver.uuid)
                                || !nodes.keptLogs(leaver.uuid).isEmpty()));
    }

    /**
     * Containers of the datanode. A datanode that has not reported all its replicas may have a replica of any container
     * that is not healthy or is quasi-closed. Any member of a closed pipeline may have one of its containers.
     */
    Set<Long> containers(Leaver leaver) {
        Set<Long> containers = new LinkedHashSet<>(nodes.containersOf(leaver.uuid));
        containers.addAll(nodes.unusedReplicas(leaver.uuid));
        pipelines(leaver.uuid).stream()
                .filter(this::onlyWaitsForContainers)
                .forEach(pipeline -> containers.addAll(space.containersOf(pipeline.getId())));
        if (!reportsAll(leaver)) {
            // Only members write a container, and their pipelines are considered above.
            repair.unhealthy().stream()
                    .filter(id -> space.container(id)
                            .filter(row -> isWritable(row) && !health.check(row).isAtRisk())
                            .isEmpty())
                    .forEach(containers::add);
            space.inTransition().stream()
                    .filter(id -> space.container(id)
                            .filter(row -> row.getState() == ContainerState.CONTAINER_QUASI_CLOSED)
                            .isPresent())
                    .forEach(containers::add);
        }
        return containers;
    }

    /** Why this container still needs the datanode; empty = it does not. */
    Optional<ContainerFinding> blocker(Leaver leaver, long id) {
        if (space.container(id).isEmpty() && nodes.replicas(id).containsKey(leaver.uuid)) {
            return finding(
                    ContainerRow.newBuilder().setId(id).build(),
                    ContainerHealth.CONTAINER_MISSING,
                    "SCM does not know it, so it makes no copies",
                    "Run 'ozone admin container adopt'");
        }
        return space.container(id).flatMap(row -> switch (row.getState()) {
            case CONTAINER_DELETING, CONTAINER_DELETED -> Optional.empty();
            default -> blocker(leaver, row, health.check(row));
        });
    }

    private Optional<ContainerFinding> blocker(Leaver leaver, ContainerRow row, Verdict verdict) {
        if (isWritable(row) && !verdict.isAtRisk()) {
            return finding(
                    row,
                    ContainerHealth.CONTAINER_HEALTHY,
                    "it is open for writing",
                    "SCM closes it when another pipeline can take the writes. If there are too few datanodes for one,"
                            + " add a datanode, or stop writes with 'ozone admin pipeline close'");
        }
        if (leaver.needsProof() && nodes.keepsUnusedReplica(leaver.uuid, row.getId())) {
            return finding(
                    row,
                    verdict.health(),
                    "this datanode keeps an unused replica of it, which may have blocks that the others lack",
                    "See diskProblems in 'ozone admin datanode list', or repeat the command with --force and"
                            + " keep the disk");
        }

        List<Replica> replicas = health.replicas(row.getId());
        Optional<Replica> own = replicas.stream()
                .filter(replica -> replica.uuid().equals(leaver.uuid))
                .findAny();
        boolean blocked;
        boolean givenUp = row.getSuppressed() && leaver.forced && verdict.health() == ContainerHealth.CONTAINER_MISSING;
        if (verdict.isAtRisk() && (verdict.missing() == 0 || !Schemes.isStriped(row.getReplication()) || givenUp)) {
            return findRemains(leaver, row, verdict, own);
        } else if (verdict.isAtRisk()) {
            blocked = true;
        } else if (verdict.health() == ContainerHealth.CONTAINER_UNDER_REPLICATED && verdict.missing() == 0) {
            // Replicas are being closed or merged.
            blocked = true;
        } else if (verdict.health() == ContainerHealth.CONTAINER_EMPTY) {
            blocked = false;
        } else {
            return findShortage(leaver, row, verdict, replicas, own);
        }
        return blocked ? Optional.of(repair.describe(row, verdict)) : Optional.empty();
    }

    /** What is left of a lost container is given up only when the operator has suppressed the container. */
    private Optional<ContainerFinding> findRemains(
            Leaver leaver, ContainerRow row, Verdict verdict, Optional<Replica> own) {
        boolean blocked = row.getSuppressed()
                ? !leaver.forced && own.filter(ReleaseCheck::mayHaveBlocks).isPresent()
                : isWritable(row) || own.map(ReleaseCheck::mayHaveBlocks).orElse(!reportsAll(leaver));
        return blocked
                ? finding(
                        row,
                        verdict.health(),
                        verdict.reason(),
                        verdict.nextStep()
                                + ". Once no key has data there, run 'ozone admin container report --suppress "
                                + row.getId() + "'; if the datanode still waits, repeat the command with --force")
                : Optional.empty();
    }

    private static boolean isWritable(ContainerRow row) {
        return row.getState() == ContainerState.CONTAINER_OPEN || row.getState() == ContainerState.CONTAINER_CLOSING;
    }

    private Optional<ContainerFinding> findShortage(
            Leaver leaver, ContainerRow row, Verdict verdict, List<Replica> replicas, Optional<Replica> own) {
        Replication replication = row.getReplication();
        boolean closed = row.getState() == ContainerState.CONTAINER_CLOSED;
        List<Replica> counted = closed ? intact(verdict, replicas) : ofSameOrigin(own, replicas);
        List<Replica> intact = counted.stream()
                .filter(replica -> !repair.mayBeDeleted(row.getId(), replica))
                .filter(replica -> !(replica.serves() && repair.mayObeyEarlierLeader(replica.uuid())))
                .toList();
        List<Replica> serving = intact.stream()
                .filter(replica -> replica.serves() && replica.health() == NodeHealth.HEALTHY)
                .toList();
        // A replica that is not intact is deleted only on proof, so its deletion shows that its blocks are elsewhere.
        boolean unproved = own.filter(replica -> replica.merges()
                        && replica.hasBlocks()
                        && verdict.surplus().stream()
                                .anyMatch(surplus -> surplus.uuid().equals(leaver.uuid)))
                .isPresent();
        // Force accepts fewer copies, but not the loss of blocks that a merge can still save.
        boolean unmerged = closed
                && own.filter(replica -> replica.merges() && replica.hasBlocks() && !replica.isDamaged())
                        .filter(replica -> unproved || awaitsMerge(replica, verdict))
                        .isPresent();
        if ((leaver.needsProof() && unproved) || (!leaver.returns && unmerged)) {
            return finding(
                    row,
                    verdict.health(),
                    "this datanode's replica may have blocks that the copies in service lack",
                    "SCM has it copied or compared; 'ozone admin container report' shows what delays that");
        }
        if (leaver.needsProof() && !closed && hasLastOfOrigin(leaver, row, own, serving)) {
            return finding(
                    row,
                    verdict.health(),
                    "this datanode's replica is damaged or not reported, and may have the container's last writes",
                    "Start the other members of its pipeline with their disks, so that the container closes. If they"
                            + " are lost, repeat the command with --force and keep this datanode's disks");
        }
        if (!leaver.returns && closed && Digests.differInIndex(verdict.sources())) {
            return finding(
                    row,
                    verdict.health(),
                    "its copies have different blocks",
                    "SCM has datanodes merge them; their logs say what delays that");
        }
        if (leaver.needsProof()
                && closed
                && own.filter(replica -> replica.isReachable()
                                && (verdict.isHealthy() ? counted : verdict.sources()).contains(replica))
                        .filter(replica -> Digests.awaitsDeletions(replica, serving))
                        .isPresent()) {
            return finding(
                    row,
                    verdict.health(),
                    "its copies can't be compared yet, because they have applied different deletions",
                    "SCM waits for their next reports. If this lasts, repeat the command with --force and keep this"
                            + " datanode's disks");
        }
        long inService = count(replication, serving.stream());
        long kept = count(
                replication, Stream.concat(serving.stream(), intact.stream().filter(Replica::rests)));
        int needed = closed ? neededInService(replication) : 1;
        boolean lacks = verdict.missing() > 0 && verdict.health() != ContainerHealth.CONTAINER_MIS_REPLICATED;
        if (!lacks && inService >= needed && (leaver.returns || !closed || kept >= replication.getFactor())) {
            return Optional.empty();
        }
        if (!leaver.returns && counted.stream().anyMatch(replica -> replica.serves() && !intact.contains(replica))) {
            // The verdict counts that replica, so it does not show whether another copy can be made.
            return finding(
                    row,
                    verdict.health(),
                    "one of its copies may be being deleted",
                    "SCM waits until the deletion has ended or is refused");
        }
        boolean readable = inService >= Math.max(1, replication.getCode().getData());
        boolean forceHelps = (leaver.returns || readable) && (!lacks || isEverywhere(row, closed ? intact : replicas));
        if (forceHelps && leaver.forced) {
            return Optional.empty();
        }
        return lacks && !forceHelps
                ? Optional.of(repair.describe(row, verdict))
                : finding(
                        row,
                        verdict.health(),
                        "only " + inService + " of its copies are on healthy datanodes in service",
                        "Start, recommission or add datanodes"
                                + (forceHelps
                                        ? ", or repeat the command with --force to continue with fewer copies"
                                        : ""));
    }

    /** While a container lacks copies, SCM completes a copy that is not whole instead of deleting it. */
    private static boolean awaitsMerge(Replica replica, Verdict verdict) {
        return replica.index() == 0
                && !verdict.isHealthy()
                && verdict.sources().stream().noneMatch(source -> source.uuid().equals(replica.uuid()));
    }

    /** A verdict lists the intact replicas only when something is to be repaired. */
    private static List<Replica> intact(Verdict verdict, List<Replica> replicas) {
        return verdict.isHealthy()
                ? replicas.stream()
                        .filter(replica -> replica.report().getState() == ContainerState.CONTAINER_CLOSED)
                        .toList()
                : verdict.whole();
    }

    /** Each pipeline member's replica of a quasi-closed container may have writes that the others lack. */
    private static List<Replica> ofSameOrigin(Optional<Replica> own, List<Replica> replicas) {
        Optional<String> origin = own.filter(replica -> !replica.isDamaged()).map(ReleaseCheck::origin);
        return replicas.stream()
                .filter(replica -> !replica.isDamaged()
                        && origin.map(origin(replica)::equals).orElse(true))
                .toList();
    }

    /** Whether the leaver's replica can't be copied, and no intact copy from the same member's log is in service. */
    private static boolean hasLastOfOrigin(
            Leaver leaver, ContainerRow row, Optional<Replica> own, List<Replica> serving) {
        String origin = own.map(ReleaseCheck::origin).orElse(leaver.uuid);
        return own.map(Replica::isDamaged).orElse(true)
                && row.getOriginsList().contains(origin)
                && serving.stream().map(ReleaseCheck::origin).noneMatch(origin::equals);
    }

    private static String origin(Replica replica) {
        return replica.report().getOrigin().isEmpty()
                ? replica.uuid()
                : replica.report().getOrigin();
    }

    private static long count(Replication replication, Stream<Replica> replicas) {
        Stream<Integer> indexes = replicas.map(Replica::index);
        return (Schemes.isStriped(replication) ? indexes.distinct() : indexes).count();
    }

    /** Whether no datanode is left, or is expected soon, that could take another copy. */
    private boolean isEverywhere(ContainerRow row, List<Replica> replicas) {
        return !nodes.awaitsMore()
                && nodes.usable().stream()
                        .filter(datanode -> nodes.hasRoom(datanode.getUuid(), row.getUsedBytes()))
                        .allMatch(datanode -> replicas.stream()
                                .anyMatch(replica -> replica.uuid().equals(datanode.getUuid())));
    }

    /** The log of an open or incomplete replica may have blocks that its report does not count. */
    private static boolean mayHaveBlocks(Replica replica) {
        return replica.report().getKeyCount() > 0
                || replica.isDamaged()
                || replica.isWritable()
                || replica.report().getIncomplete();
    }

    private static Optional<ContainerFinding> finding(
            ContainerRow row, ContainerHealth health, String reason, String nextStep) {
        return Optional.of(ContainerFinding.newBuilder()
                .setContainerId(row.getId())
                .setHealth(health)
                .setReason(reason)
                .setNextStep(nextStep)
                .build());
    }
}
