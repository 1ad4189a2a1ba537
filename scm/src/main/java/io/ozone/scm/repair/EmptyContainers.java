package io.ozone.scm.repair;

import static io.ozone.scm.health.Replica.lastDeletion;

import io.ozone.common.time.Clock;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerEvent;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ContainerTransitionCommand;
import io.ozone.wire.scm.OperationalState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Deletes containers that have no blocks. Only empty replicas are deleted, and a replica that turns up with blocks
 * makes the container a closed one again.
 *
 * <p>A datanode may still bring a replica with blocks: an older one, or one with writes that only a deposed leader has.
 * The empty replicas know which blocks were deleted, and SCM keeps the deletions that no replica has taken. So the
 * container is held while a datanode or disk is away, or a pipeline is ending. After {@link #LONGEST_HOLD} it is
 * deleted, and such a replica keeps its blocks.
 *
 * <p>Only the task thread uses this.
 */
final class EmptyContainers {
    private static final Duration LONGEST_HOLD = Duration.ofDays(30);

    private final BlockSpace space;
    private final Nodes nodes;
    private final Removals removals;
    private final Clock clock;
    /** Whether a datanode may have a replica that it has not reported. That may be one of any container. */
    private boolean unheard;
    /** Containers of which a datanode keeps a replica without using it, or receives a copy that may have blocks. */
    private Set<Long> unused = Set.of();

    private final Roaring64Bitmap held = new Roaring64Bitmap();

    EmptyContainers(BlockSpace space, Nodes nodes, Removals removals, Clock clock) {
        this.space = space;
        this.nodes = nodes;
        this.removals = removals;
        this.clock = clock;
    }

    /** Begins a run, and passes on the containers that need not be held any longer. */
    void follow(LongConsumer released) {
        unused = nodes.uuids().stream()
                .flatMap(uuid ->
                        Stream.concat(nodes.disks(uuid).unusedReplicas().stream(), nodes.copying(uuid).stream()))
                .collect(Collectors.toSet());
        unheard = space.datanodes().keySet().stream()
                .filter(uuid -> nodes.operationalState(uuid) != OperationalState.DECOMMISSIONED)
                .anyMatch(uuid -> !nodes.healthy(uuid) || nodes.disks(uuid).anyFailed() || endsPipeline(uuid));
        if (!unheard) {
            held.forEach((long id) -> released.accept(id));
            held.clear();
        }
    }

    /** Whether there is nothing to do about an empty container for now. */
    boolean isHeld(ContainerRow row, List<Replica> replicas) {
        boolean holds = row.getState() == ContainerState.CONTAINER_DELETING
                && clock.millis() - row.getStateChangedMillis() < LONGEST_HOLD.toMillis()
                && replicas.stream().noneMatch(Replica::hasBlocks)
                && (unheard
                        || unused.contains(row.getId())
                        || replicas.stream().anyMatch(replica -> replica.isReachable() && replica.isWritable()));
        if (holds) {
            held.addLong(row.getId());
        }
        return holds;
    }

    /** A member of a closed or failed pipeline may still make a replica from its log. */
    private boolean endsPipeline(String uuid) {
        return nodes.finishesLog(uuid)
                || nodes.pipelinesOf(uuid).stream()
                        .anyMatch(id -> space.unclosedPipeline(id).isEmpty());
    }

    /** Takes the next step for a container whose verdict is EMPTY. */
    void remove(ContainerRow row, Verdict verdict, List<Replica> replicas) {
        List<Replica> reachable = replicas.stream().filter(Replica::isReachable).toList();
        if (row.getState() == ContainerState.CONTAINER_CLOSED) {
            removals.forget(row.getId());
            transition(row.getId(), ContainerEvent.DELETE, lastDeletion(verdict.sources()));
        } else if (reachable.stream().anyMatch(Replica::hasBlocks)) {
            removals.forget(row.getId());
            transition(row.getId(), ContainerEvent.RESTORE, 0);
        } else if (isHeld(row, replicas)) {
            removals.forget(row.getId());
        } else if (!reachable.isEmpty()) {
            reachable.forEach(replica -> removals.remove(row, replica));
        } else if (row.getState() == ContainerState.CONTAINER_DELETING) {
            transition(row.getId(), ContainerEvent.CLEANUP, 0);
        }
    }

    private void transition(long id, ContainerEvent event, long deletedTransaction) {
        space.transition(ContainerTransitionCommand.newBuilder()
                .setId(id)
                .setEvent(event)
                .setDeletedTransaction(deletedTransaction)
                .build());
    }
}
