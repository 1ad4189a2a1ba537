package io.ozone.scm.background;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.ScmSettings.UnknownContainerAction;
import io.ozone.scm.health.ClosingProof;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.node.CommandQueues;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.packed.CheckQueue;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerEvent;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.ContainerTransitionCommand;
import io.ozone.wire.scm.PipelineRow;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings containers from open to closed.
 *
 * <p>OPEN becomes CLOSING when a replica is nearly full or lacks a complete deletion, when a datanode or an
 * administrator asks for it, or when the pipeline closes.
 *
 * <p>While the pipeline exists, its members close the container through its Raft log, so all replicas end with the same
 * blocks. The first replica that reports CLOSED closes the container.
 *
 * <p>Without the pipeline, datanodes quasi-close their replicas as they are, and the container is QUASI_CLOSED. Once
 * {@link ClosingProof} shows which replicas have every acknowledged write, SCM force-closes those. A replica that turns
 * up later with as much is closed as well.
 *
 * <p>Each run checks only containers that a report has changed and those that are not in a final state.
 */
public final class ContainerCloser {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerCloser.class);
    /** After a crash, a replica lacks its last deletions until its datanode has applied the log again. */
    private static final Duration LONGEST_REPLAY = Duration.ofMinutes(3);

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final ClosingProof proof;
    private final PipelineWatch watch;
    private final DatanodeCommands commands;
    private final UnknownContainerAction unknownAction;
    private final long fullBytes;
    private final CheckQueue changed = new CheckQueue();
    private final Queue<Long> closeRequests = new ConcurrentLinkedQueue<>();
    /** CLOSED containers with replicas that are not closed yet. */
    private final Set<Long> lagging = ConcurrentHashMap.newKeySet();
    /** OPEN containers with a replica that lacks a complete deletion. */
    private final Map<Long, Long> outdatedSinceNanos = new ConcurrentHashMap<>();

    /** @param fullBytes used bytes of a replica at which its container is closed */
    public ContainerCloser(
            BlockSpace space,
            Nodes nodes,
            HealthCheck health,
            ClosingProof proof,
            PipelineWatch watch,
            CommandQueues commands,
            UnknownContainerAction unknownAction,
            long fullBytes) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.proof = proof;
        this.watch = watch;
        this.commands = new DatanodeCommands(commands);
        this.unknownAction = unknownAction;
        this.fullBytes = fullBytes;
    }

    /** Called when this SCM begins to lead: the next run checks all replicas that may have to be closed. */
    public void begin() {
        closeRequests.clear();
        outdatedSinceNanos.clear();
        Roaring64Bitmap others = nodes.containers().copy();
        others.andNot(space.containers().filled().copy());
        changed.addAll(others);
        changed.addAll(nodes.unclosedContainers().copy());
    }

    /** Makes the next run check the containers of these changed replicas. */
    public void reported(Collection<ContainerReport> reports) {
        for (ContainerReport report : reports) {
            boolean done = report.getState() == ContainerState.CONTAINER_CLOSED
                    && space.containers().filled().contains(report.getContainerId());
            if (!done) {
                changed.add(report.getContainerId());
            }
        }
    }

    /** Makes the next run close these containers, if they are open. */
    public void requestClose(Collection<Long> containerIds) {
        closeRequests.addAll(containerIds);
    }

    public void run() {
        for (Long id = closeRequests.poll(); id != null; id = closeRequests.poll()) {
            space.container(id).filter(ContainerCloser::isOpen).ifPresent(this::startClosing);
        }
        for (OptionalLong id = changed.poll(); id.isPresent(); id = changed.poll()) {
            check(id.getAsLong());
        }
        outdatedSinceNanos.forEach(this::closeIfStillOutdated);
        List.copyOf(space.inTransition()).forEach(this::check);
        List.copyOf(lagging).forEach(this::check);
    }

    /** Closes a container for an administrator; it is at least CLOSING when this returns. */
    public void close(long id) {
        ContainerRow row = space.requireContainer(id);
        if (isOpen(row)) {
            startClosing(row);
        }
    }

    private void check(long id) {
        Optional<ContainerRow> row = space.container(id);
        Map<String, ContainerReport> replicas = nodes.replicas(id);
        if (row.isEmpty()) {
            unknown(id, replicas.keySet());
            return;
        }
        switch (row.get().getState()) {
            case CONTAINER_OPEN -> open(row.get(), replicas.values());
            case CONTAINER_CLOSING -> closing(row.get(), replicas);
            case CONTAINER_QUASI_CLOSED -> quasiClosed(row.get(), replicas);
            // A replica that turns up for a deleted container must be closed before it can be compared.
            case CONTAINER_CLOSED, CONTAINER_DELETING, CONTAINER_DELETED -> closed(row.get(), replicas);
            default -> LOG.debug("Container {} is {}", id, row.get().getState());
        }
    }

    private void unknown(long id, Set<String> holders) {
        if (holders.isEmpty()) {
            return;
        }
        LOG.debug("Datanodes {} report container {}, which this SCM has no row of", holders, id);
        if (unknownAction == UnknownContainerAction.DELETE) {
            holders.forEach(uuid -> commands.deleteIfEmpty(uuid, id));
        }
    }

    private void open(ContainerRow row, Collection<ContainerReport> replicas) {
        boolean full = replicas.stream().anyMatch(replica -> replica.getUsedBytes() >= fullBytes);
        boolean ended = replicas.stream().anyMatch(ContainerCloser::hasEnded);
        if (full || ended) {
            startClosing(row);
        } else if (hasOutdatedReplica(row)) {
            outdatedSinceNanos.putIfAbsent(row.getId(), nodes.watchedNanos());
        }
    }

    private boolean hasOutdatedReplica(ContainerRow row) {
        return nodes.replicas(row.getId()).values().stream()
                .anyMatch(replica -> replica.getDeletedTransaction() < row.getDeletedTransaction());
    }

    /** A replica from a backup refuses all later deletions until a merge, and only closed replicas are merged. */
    private void closeIfStillOutdated(long id, long sinceNanos) {
        Optional<ContainerRow> row =
                space.container(id).filter(ContainerCloser::isOpen).filter(this::hasOutdatedReplica);
        if (row.isEmpty()) {
            outdatedSinceNanos.remove(id);
        } else if (nodes.watchedNanos() - sinceNanos >= LONGEST_REPLAY.toNanos()) {
            LOG.info("Container {} is being closed, because one of its replicas lacks a deletion", id);
            startClosing(row.get());
        }
    }

    private void startClosing(ContainerRow row) {
        apply(row.getId(), ContainerEvent.FINALIZE, ContainerReport.getDefaultInstance());
        space.container(row.getId()).ifPresent(closing -> closing(closing, nodes.replicas(row.getId())));
    }

    private void closing(ContainerRow row, Map<String, ContainerReport> replicas) {
        if (Schemes.isStriped(row.getReplication())) {
            closingStriped(row, replicas);
            return;
        }
        Optional<ContainerReport> closed = furthest(replicas.values(), ContainerState.CONTAINER_CLOSED);
        if (closed.isPresent()) {
            apply(row.getId(), ContainerEvent.CLOSE, closed.get());
            space.container(row.getId()).ifPresent(done -> closed(done, replicas));
            return;
        }
        PipelineRow pipeline = space.pipeline(row.getPipelineId()).orElseThrow();
        List<Datanode> members = pipeline.getMembersList();
        if (members.stream().anyMatch(member -> isThere(pipeline, member))) {
            members.forEach(member -> commands.closeContainer(member.getUuid(), row.getId(), pipeline.getId()));
        } else if (pipeline.getState() == PipelineState.PIPELINE_CLOSED) {
            withoutPipeline(row, pipeline, replicas);
        }
    }

    /**
     * An acknowledged block is in all replicas, so each closes alone and is complete unless its log was damaged. The
     * container closes when enough have to compute the others, or when no more will. Its BCSID says only whether a
     * block may have been acknowledged.
     */
    private void closingStriped(ContainerRow row, Map<String, ContainerReport> replicas) {
        PipelineRow pipeline = space.pipeline(row.getPipelineId()).orElseThrow();
        pipeline.getMembersList().stream()
                .filter(member -> isThere(pipeline, member) && !replicas.containsKey(member.getUuid()))
                .forEach(member -> commands.closeContainer(member.getUuid(), row.getId(), pipeline.getId()));
        closed(row, replicas);
        List<ContainerReport> done = replicas.values().stream()
                .filter(replica -> replica.getState() == ContainerState.CONTAINER_CLOSED)
                .toList();
        List<String> members =
                pipeline.getMembersList().stream().map(Datanode::getUuid).toList();
        boolean ended = pipeline.getState() == PipelineState.PIPELINE_CLOSED;
        List<String> without =
                members.stream().filter(uuid -> !replicas.containsKey(uuid)).toList();
        // After the close, nothing can prove that the container has only a failed write. It would stay missing.
        boolean allHeard = ended
                && !lagging.contains(row.getId())
                && members.stream().allMatch(uuid -> watch.lacks(pipeline.getId(), uuid))
                && (without.size() <= members.size() / 2
                        || without.stream().noneMatch(uuid -> watch.mayReportAllSoon(pipeline.getId(), uuid)));
        // This comes last, so that it sees each heartbeat that has counted above.
        boolean unwritten = ended && watch.provesUnwritten(pipeline, row.getId(), without);
        int needed = row.getReplication().getCode().getData();
        if (done.size() >= needed || unwritten || allHeard || (ended && canBeRepaired(replicas, needed))) {
            ContainerReport largest = done.stream()
                    .max(Comparator.comparingLong(ContainerReport::getUsedBytes))
                    .orElse(ContainerReport.getDefaultInstance());
            apply(
                    row.getId(),
                    ContainerEvent.CLOSE,
                    largest.toBuilder()
                            .setBcsid(unwritten ? 0 : 1)
                            .clearLogTerm()
                            .build());
        }
    }

    /** Damaged and incomplete replicas are sources too. Repair must not wait for a member that may never return. */
    private boolean canBeRepaired(Map<String, ContainerReport> replicas, int needed) {
        long sources = replicas.entrySet().stream()
                .filter(replica -> nodes.healthy(replica.getKey()))
                .map(Map.Entry::getValue)
                .filter(replica -> hasEnded(replica) && !replica.getDiskFailed())
                .count();
        // Only a whole replica tells the container's size, and which blocks the others must have.
        return sources >= needed
                && furthest(replicas.values(), ContainerState.CONTAINER_CLOSED).isPresent();
    }

    private boolean isThere(PipelineRow pipeline, Datanode member) {
        return nodes.healthy(member.getUuid())
                && nodes.pipeline(member.getUuid(), pipeline.getId()).isPresent();
    }

    private void withoutPipeline(ContainerRow row, PipelineRow pipeline, Map<String, ContainerReport> replicas) {
        Optional<ContainerReport> quasiClosed = furthest(replicas.values(), ContainerState.CONTAINER_QUASI_CLOSED);
        List<String> empty = pipeline.getMembersList().stream()
                .map(Datanode::getUuid)
                .filter(uuid -> !replicas.containsKey(uuid))
                .toList();
        if (watch.provesUnwritten(pipeline, row.getId(), empty)) {
            // Without an acknowledged write, any replica is complete.
            apply(row.getId(), ContainerEvent.CLOSE, quasiClosed.orElse(ContainerReport.getDefaultInstance()));
            space.container(row.getId()).ifPresent(closed -> closed(closed, replicas));
            return;
        }
        boolean awaited = empty.stream().anyMatch(uuid -> nodes.healthy(uuid) && !watch.lacks(pipeline.getId(), uuid));
        if (quasiClosed.isPresent() && !awaited) {
            apply(row.getId(), ContainerEvent.QUASI_CLOSE, ContainerReport.getDefaultInstance());
            space.container(row.getId()).ifPresent(quasi -> quasiClosed(quasi, nodes.replicas(row.getId())));
            return;
        }
        replicas.keySet().forEach(uuid -> commands.closeContainer(uuid, row.getId(), ""));
    }

    private void quasiClosed(ContainerRow row, Map<String, ContainerReport> replicas) {
        Optional<ContainerReport> closed = furthest(replicas.values(), ContainerState.CONTAINER_CLOSED);
        if (closed.isPresent()) {
            apply(row.getId(), ContainerEvent.FORCE_CLOSE, closed.get());
            space.container(row.getId()).ifPresent(done -> closed(done, replicas));
            return;
        }
        Optional<ContainerReport> complete = proof.completeReplica(row, health.replicas(row.getId()));
        replicas.forEach((uuid, replica) -> {
            if (isWritable(replica)) {
                commands.closeContainer(uuid, row.getId(), "");
            } else if (complete.isPresent()
                    && replica.getState() == ContainerState.CONTAINER_QUASI_CLOSED
                    && ClosingProof.covers(
                            replica, complete.get().getBcsid(), complete.get().getLogTerm())) {
                commands.forceClose(uuid, row.getId());
            }
        });
    }

    /** Closes the remaining replicas of a closed container, if they hold all its blocks. */
    private void closed(ContainerRow row, Map<String, ContainerReport> replicas) {
        boolean waiting = false;
        for (Map.Entry<String, ContainerReport> replica : replicas.entrySet()) {
            ContainerState state = replica.getValue().getState();
            boolean complete = Schemes.isStriped(row.getReplication())
                    ? !replica.getValue().getIncomplete()
                    : ClosingProof.covers(replica.getValue(), row.getBcsid(), row.getLogTerm());
            switch (state) {
                case CONTAINER_OPEN, CONTAINER_CLOSING -> {
                    waiting = true;
                    commands.closeContainer(
                            replica.getKey(), row.getId(), replica.getValue().getPipelineId());
                }
                case CONTAINER_QUASI_CLOSED -> {
                    if (complete) {
                        waiting = true;
                        commands.forceClose(replica.getKey(), row.getId());
                    }
                }
                default -> LOG.trace("Replica of container {} at {} is {}", row.getId(), replica.getKey(), state);
            }
        }
        if (waiting) {
            lagging.add(row.getId());
        } else {
            lagging.remove(row.getId());
        }
    }

    private void apply(long id, ContainerEvent event, ContainerReport report) {
        space.transition(ContainerTransitionCommand.newBuilder()
                .setId(id)
                .setEvent(event)
                .setUsedBytes(report.getUsedBytes())
                .setKeyCount(report.getKeyCount())
                .setBcsid(report.getBcsid())
                .setLogTerm(report.getLogTerm())
                .build());
    }

    private static Optional<ContainerReport> furthest(Collection<ContainerReport> replicas, ContainerState state) {
        return replicas.stream()
                .filter(replica -> replica.getState() == state)
                .max(Comparator.comparingLong(ContainerReport::getBcsid));
    }

    private static boolean isOpen(ContainerRow row) {
        return row.getState() == ContainerState.CONTAINER_OPEN;
    }

    private static boolean isWritable(ContainerReport replica) {
        return replica.getState() == ContainerState.CONTAINER_OPEN
                || replica.getState() == ContainerState.CONTAINER_CLOSING;
    }

    private static boolean hasEnded(ContainerReport replica) {
        return replica.getState() == ContainerState.CONTAINER_CLOSED
                || replica.getState() == ContainerState.CONTAINER_QUASI_CLOSED
                || replica.getState() == ContainerState.CONTAINER_UNHEALTHY;
    }
}
