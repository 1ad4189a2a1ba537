package io.ozone.scm.repair;

import io.ozone.common.erasure.Schemes;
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
import io.ozone.wire.scm.PipelineRow;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether containers still need a datanode that leaves service.
 *
 * <p>A container releases the datanode when repair wants no more copies, and enough intact copies are on healthy
 * datanodes in service. Copies on datanodes in maintenance never count as being in service, because these may be
 * stopped together. Fewer copies are enough only when the operator has forced the departure and no datanode is left
 * that could take another copy. Even then, a datanode is decommissioned only if the container can be read without it.
 */
final class ReleaseCheck {
    /** A datanode on its way out of service. */
    record Leaver(String uuid, LeaveMode mode) {
        /** Whether all that the datanode may hold must be elsewhere. */
        boolean needsProof() {
            return mode == LeaveMode.DECOMMISSION;
        }
    }

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final ContainerRepair repair;
    private final Removals removals;
    private final int maintenanceMinimum;

    /** @param maintenanceMinimum copies that must be in service while others are in maintenance */
    ReleaseCheck(
            BlockSpace space,
            Nodes nodes,
            HealthCheck health,
            ContainerRepair repair,
            Removals removals,
            int maintenanceMinimum) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.repair = repair;
        this.removals = removals;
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
                        || !(nodes.disks(leaver.uuid).anyFailed()
                                || nodes.finishesLog(leaver.uuid)
                                || !nodes.keptLogs(leaver.uuid).isEmpty()));
    }

    /**
     * Containers of the datanode. A datanode that has not reported all its replicas may have a replica of any container
     * that is not healthy or is quasi-closed. Any member of a closed pipeline may have one of its containers.
     */
    Set<Long> containers(Leaver leaver) {
        Set<Long> containers = new LinkedHashSet<>(nodes.containersOf(leaver.uuid));
        containers.addAll(nodes.disks(leaver.uuid).unusedReplicas());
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
                    .filter(id -> space.hasState(id, ContainerState.CONTAINER_QUASI_CLOSED))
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
        if (leaver.needsProof() && nodes.disks(leaver.uuid).keepUnusedReplica(row.getId())) {
            return finding(
                    row,
                    verdict.health(),
                    "this datanode keeps an unused replica of it, which may have blocks that the others lack",
                    "See diskProblems in 'ozone admin datanode list', or repeat the command with --force and"
                            + " keep the disk");
        }

        List<Replica> replicas = health.replicas(row.getId());
        boolean givenUp =
                row.getSuppressed() && leaver.mode.isForced() && verdict.health() == ContainerHealth.CONTAINER_MISSING;
        if (verdict.isAtRisk() && (verdict.missing() == 0 || !Schemes.isStriped(row.getReplication()) || givenUp)) {
            return findRemains(leaver, row, verdict, replicas);
        }
        boolean closesOrMerges =
                verdict.health() == ContainerHealth.CONTAINER_UNDER_REPLICATED && verdict.missing() == 0;
        if (verdict.isAtRisk() || closesOrMerges) {
            return Optional.of(repair.describe(row, verdict));
        }
        return verdict.health() == ContainerHealth.CONTAINER_EMPTY
                ? Optional.empty()
                : findShortage(leaver, row, verdict, replicas);
    }

    /** What is left of a lost container is given up only when the operator has suppressed the container. */
    private Optional<ContainerFinding> findRemains(
            Leaver leaver, ContainerRow row, Verdict verdict, List<Replica> replicas) {
        Optional<Replica> own = replicas.stream()
                .filter(replica -> replica.uuid().equals(leaver.uuid))
                .findAny();
        boolean blocked = row.getSuppressed()
                ? !leaver.mode.isForced()
                        && own.filter(ReleaseCheck::mayHaveBlocks).isPresent()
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
            Leaver leaver, ContainerRow row, Verdict verdict, List<Replica> replicas) {
        RemainingCopies copies = new RemainingCopies(
                leaver.uuid, row, verdict, replicas, replica -> removals.mayBeDeleted(row.getId(), replica));
        long bytes = CopyCommands.neededBytes(row, verdict, replicas);
        return copies.findObstacle(
                        leaver.mode, neededInService(row.getReplication()), held -> isEverywhere(bytes, held))
                .flatMap(obstacle -> describe(obstacle, row, verdict, copies));
    }

    private Optional<ContainerFinding> describe(
            Obstacle obstacle, ContainerRow row, Verdict verdict, RemainingCopies copies) {
        ContainerHealth health = verdict.health();
        String few = "only " + copies.inService() + " of its copies are on healthy datanodes in service";
        return switch (obstacle) {
            case UNMERGED_BLOCKS, UNPROVED_BLOCKS ->
                finding(
                        row,
                        health,
                        "this datanode's replica may have blocks that the copies in service lack",
                        "SCM has it copied or compared; 'ozone admin container report' shows what delays that");
            case LAST_WRITES ->
                finding(
                        row,
                        health,
                        "this datanode's replica is damaged or not reported, and may have the container's last writes",
                        "Start the other members of its pipeline with their disks, so that the container closes. If they"
                                + " are lost, repeat the command with --force and keep this datanode's disks");
            case DIFFERENT_COPIES ->
                finding(
                        row,
                        health,
                        "its copies have different blocks",
                        "SCM has datanodes merge them; their logs say what delays that");
            case DIFFERENT_DELETIONS ->
                finding(
                        row,
                        health,
                        "its copies can't be compared yet, because they have applied different deletions",
                        "SCM waits for their next reports. If this lasts, repeat the command with --force and keep this"
                                + " datanode's disks");
            case COPY_IN_DELETION ->
                finding(
                        row,
                        health,
                        "one of its copies may be being deleted",
                        "SCM waits until the deletion has ended or is refused");
            case COPY_PENDING -> Optional.of(repair.describe(row, verdict));
            case UNREADABLE ->
                copies.lacksCopy()
                        ? Optional.of(repair.describe(row, verdict))
                        : finding(row, health, few, "Start, recommission or add datanodes");
            case TOO_FEW_COPIES ->
                finding(
                        row,
                        health,
                        few,
                        "Start, recommission or add datanodes, or repeat the command with --force to continue with fewer"
                                + " copies");
        };
    }

    /** Whether no datanode is left, or is expected soon, that could take another copy. */
    private boolean isEverywhere(long bytes, List<Replica> replicas) {
        return !nodes.awaitsMore()
                && nodes.usable().stream()
                        .filter(datanode -> nodes.disks(datanode.getUuid()).haveRoom(bytes))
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
