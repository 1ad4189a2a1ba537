package io.ozone.scm.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.Clock;
import io.ozone.scm.block.StripedPipelines;
import io.ozone.scm.block.WritablePipelines;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerEvent;
import io.ozone.wire.scm.ContainerTransitionCommand;
import io.ozone.wire.scm.PipelineRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the wanted and the reported state of every pipeline, and takes the next step for each.
 *
 * <ul>
 *   <li>ALLOCATED: members are sent the command to create it. It becomes OPEN when all report it and one leads, or
 *       CLOSED when that takes too long or a member is gone or leaves service.
 *   <li>OPEN with all members: nothing to do.
 *   <li>OPEN with a majority of its members, but not all: stays open, because it still takes writes and may be the only
 *       one. (Two of three datanodes can't form a new RATIS/THREE pipeline.) It no longer counts against the datanodes'
 *       limits, so a replacement is created once enough datanodes are healthy; then it becomes CLOSED.
 *   <li>OPEN without a majority: becomes CLOSED.
 *   <li>OPEN with its members on too few racks: becomes CLOSED when there are new ones on more racks.
 *   <li>OPEN with an erasure code: needs all members; see {@link StripedPipelines}.
 *   <li>DORMANT: as OPEN. An administrator has taken it out of the choice for new blocks.
 *   <li>CLOSED: its containers are closed through its Raft log. When all are closed, the quorum is lost or the time is
 *       over, members are sent the command to remove it. Its row is deleted when no healthy member reports it and no
 *       container needs it.
 * </ul>
 *
 * <p>A pipeline that a datanode reports but that has no row is a leftover, and is removed there.
 *
 * <p>Rejected: closing a pipeline as soon as one member is gone, which would stop all writes on a small cluster.
 */
public final class PipelineReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(PipelineReconciler.class);

    private final BlockSpace space;
    private final Nodes nodes;
    private final PipelineWatch watch;
    private final DatanodeCommands commands;
    private final WritablePipelines writable;
    private final PipelineCreation creation;
    private final StripedPipelines striped;
    private final Clock clock;
    private final LeaderBalance leaders;
    private final long allocatedTimeoutMillis;
    private final long destroyNanos;
    /** When this SCM first saw a pipeline CLOSED. */
    private final Map<String, Long> closedNanos = new HashMap<>();

    /**
     * @param allocatedTimeout within which all members must report a new pipeline
     * @param destroyTimeout longest time that a closed pipeline is kept to close its containers
     */
    public PipelineReconciler(
            BlockSpace space,
            Nodes nodes,
            PipelineWatch watch,
            CommandQueues commands,
            WritablePipelines writable,
            PipelineCreation creation,
            StripedPipelines striped,
            Clock clock,
            Duration allocatedTimeout,
            Duration destroyTimeout) {
        this.space = space;
        this.nodes = nodes;
        this.watch = watch;
        this.commands = new DatanodeCommands(commands);
        this.writable = writable;
        this.creation = creation;
        this.striped = striped;
        this.clock = clock;
        this.leaders = new LeaderBalance(space, nodes, this.commands, clock);
        this.allocatedTimeoutMillis = allocatedTimeout.toMillis();
        this.destroyNanos = destroyTimeout.toNanos();
    }

    public void run() {
        for (PipelineRow row : List.copyOf(space.pipelines())) {
            switch (row.getState()) {
                case PIPELINE_ALLOCATED -> allocated(row);
                case PIPELINE_OPEN, PIPELINE_DORMANT -> open(row);
                case PIPELINE_CLOSED -> closed(row);
                default -> LOG.debug("Pipeline {} is {}", row.getId(), row.getState());
            }
        }
        creation.run().forEach(this::tellMembers);
        striped.run().forEach(this::tellMembers);
        dropUnknown();
        writable.refresh();
    }

    private void allocated(PipelineRow row) {
        PipelineWatch.Health health = watch.health(row);
        if (health.complete()) {
            space.setPipelineState(row.getId(), PipelineState.PIPELINE_OPEN);
            LOG.info("Pipeline {} of {} is open", row.getId(), Schemes.name(row.getReplication()));
            if (!Schemes.isStriped(row.getReplication())) {
                leaders.opened(row);
            }
            return;
        }
        // In the pipeline's health a member that has not created it yet soon counts as gone, so that can't decide here.
        boolean late = clock.millis() - row.getCreatedMillis() > allocatedTimeoutMillis;
        boolean unhealthy =
                health.leaving() > 0 || row.getMembersList().stream().anyMatch(member -> isLost(row, member));
        if (late || unhealthy) {
            nodes.creationFailed(row.getId());
            close(
                    row,
                    late
                            ? "was not reported by all members in time"
                            : "lost a member, or one leaves service, before it was open");
        } else {
            tellMembers(row);
        }
    }

    private boolean isLost(PipelineRow row, Datanode member) {
        boolean registered = nodes.datanode(member.getUuid()).isPresent();
        return nodes.failures(row.getId()).containsKey(member.getUuid())
                || registered && !nodes.healthy(member.getUuid());
    }

    private void tellMembers(PipelineRow row) {
        for (Datanode member : row.getMembersList()) {
            if (nodes.pipeline(member.getUuid(), row.getId()).isEmpty()) {
                commands.createPipeline(member.getUuid(), writable.describe(row));
            }
        }
    }

    private void open(PipelineRow row) {
        PipelineWatch.Health health = watch.health(row);
        if (health.lost()) {
            close(
                    row,
                    "has lost " + health.gone() + " of its " + row.getMembersCount() + " members "
                            + nodes.failures(row.getId()));
        } else if (Schemes.isStriped(row.getReplication())) {
            striped.findFault(row, health).ifPresent(fault -> close(row, fault));
        } else if (health.isToBeReplaced() && hasReplacement(row)) {
            close(row, "lost a member, or has one that leaves service, and has a replacement");
        } else if (creation.isReplaced(row) && hasReplacement(row)) {
            close(row, "has its members on too few racks, and has a replacement");
        }
    }

    private boolean hasReplacement(PipelineRow row) {
        return space.pipelines().stream()
                .anyMatch(other -> !other.getId().equals(row.getId())
                        && other.getState() == PipelineState.PIPELINE_OPEN
                        && other.getReplication().equals(row.getReplication())
                        && watch.health(other).complete());
    }

    private void close(PipelineRow row, String reason) {
        LOG.info("Pipeline {} of {} is closed: it {}", row.getId(), Schemes.name(row.getReplication()), reason);
        space.setPipelineState(row.getId(), PipelineState.PIPELINE_CLOSED);
        space.pipeline(row.getId()).ifPresent(this::closed);
    }

    private void closed(PipelineRow row) {
        finalizeContainers(row);
        long since = closedNanos.computeIfAbsent(row.getId(), id -> clock.nanos());
        boolean containers = !space.containersOf(row.getId()).isEmpty();
        boolean keep = containers
                && (Schemes.isStriped(row.getReplication())
                        ? watch.health(row).alive() > 0
                        : watch.health(row).quorum())
                && clock.nanos() - since < destroyNanos;
        if (keep) {
            return;
        }
        boolean reported = false;
        for (Datanode member : row.getMembersList()) {
            boolean there = nodes.pipeline(member.getUuid(), row.getId()).isPresent();
            reported |= there && nodes.healthy(member.getUuid());
            if (there || nodes.failures(row.getId()).containsKey(member.getUuid())) {
                commands.closePipeline(member.getUuid(), row.getId());
            }
        }
        if (!reported && !containers) {
            space.removePipeline(row.getId());
            closedNanos.remove(row.getId());
            nodes.forgetPipeline(row.getId());
            watch.forget(row);
        }
    }

    private void finalizeContainers(PipelineRow row) {
        for (long id : space.containersOf(row.getId())) {
            if (space.hasState(id, ContainerState.CONTAINER_OPEN)) {
                space.transition(ContainerTransitionCommand.newBuilder()
                        .setId(id)
                        .setEvent(ContainerEvent.FINALIZE)
                        .build());
            }
        }
    }

    private void dropUnknown() {
        for (String id : nodes.failedPipelines()) {
            if (space.pipeline(id).isEmpty()) {
                nodes.failures(id).keySet().forEach(uuid -> commands.closePipeline(uuid, id));
                nodes.forgetPipeline(id);
            }
        }
        for (String uuid : nodes.uuids()) {
            for (String id : nodes.pipelinesOf(uuid)) {
                if (space.pipeline(id).isEmpty()) {
                    commands.closePipeline(uuid, id);
                }
            }
        }
    }
}
