package io.ozone.scm.repair;

import io.ozone.common.erasure.Zones;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.BalancerMove;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.NodeHealth;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves replicas for the balancer. A move is a copy and nothing else: repair then finds one replica too many, and has
 * the source's deleted by its usual rules. So however a move ends, the container keeps as many as it needs. Only the
 * task thread uses this.
 */
public final class Moves {
    public enum State {
        UNDER_WAY,
        DONE,
        FAILED
    }

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final Placement placement;
    private final ContainerRepair repair;
    private final Copies copies;
    private final Removals removals;

    Moves(
            BlockSpace space,
            Nodes nodes,
            HealthCheck health,
            Placement placement,
            ContainerRepair repair,
            Copies copies,
            Removals removals) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.placement = placement;
        this.repair = repair;
        this.copies = copies;
        this.removals = removals;
    }

    /** Why no move may begin now. */
    public Optional<String> hindrance(List<BalancerMove> underWay) {
        if (!repair.isRepairing()) {
            return Optional.of("the replication manager, which is stopped or has not begun");
        }
        long own = underWay.stream()
                .filter(move -> copies.isRunning(move.getContainerId(), move.getTarget()))
                .count();
        return copies.count() > own ? Optional.of("repairs, which go first") : Optional.empty();
    }

    /** Bytes of a replica that may leave its datanode; 0 = it may not. */
    public long movableBytes(long containerId, String source) {
        boolean settled = space.container(containerId)
                        .filter(row -> row.getState() == ContainerState.CONTAINER_CLOSED
                                && health.check(row).needsNoRepair())
                        .isPresent()
                && health.replicas(containerId).stream()
                        .allMatch(replica -> replica.health() == NodeHealth.HEALTHY
                                || replica.health() == NodeHealth.DEAD && !replica.rests());
        return settled
                ? nodes.replicas(containerId)
                        .getOrDefault(source, ContainerReport.getDefaultInstance())
                        .getUsedBytes()
                : 0;
    }

    /** Whether the target can have the replica in place of the source, with the replicas still spread over racks. */
    public boolean suits(long containerId, String source, Datanode target) {
        Replication replication = space.container(containerId).orElseThrow().getReplication();
        List<Datanode> before = health.replicas(containerId).stream()
                .filter(Replica::stays)
                .map(Replica::datanode)
                .toList();
        List<Datanode> after = Stream.concat(
                        Stream.of(target),
                        health.replicas(containerId).stream()
                                .filter(replica -> !replica.uuid().equals(source) && replica.stays())
                                .map(Replica::datanode))
                .toList();
        return !nodes.replicas(containerId).containsKey(target.getUuid())
                && placement.of(replication).isSpread(after, replication.getFactor())
                // The demanded spread relaxes while a datanode is away, and a move must not exploit that.
                && (survivesZone(replication, after) || !survivesZone(replication, before));
    }

    private boolean survivesZone(Replication replication, List<Datanode> holders) {
        return Zones.suffice(replication, holders.size(), placement.countByZone(holders));
    }

    public void begin(BalancerMove move, boolean urgent) {
        long id = move.getContainerId();
        List<Replica> source = health.replicas(id).stream()
                .filter(replica -> replica.uuid().equals(move.getSource()))
                .toList();
        if (!source.isEmpty()) {
            removals.prefer(id, move.getSource());
            copies.start(
                    CopyCommands.copy(space.container(id).orElseThrow(), source, urgent),
                    nodes.datanode(move.getTarget()).orElseThrow());
        }
    }

    /** Also of a move that an earlier leader has begun. */
    public State follow(BalancerMove move) {
        long id = move.getContainerId();
        Set<String> holders = nodes.replicas(id).keySet();
        removals.prefer(id, move.getSource());
        if (!holders.contains(move.getTarget())) {
            return copies.isRunning(id, move.getTarget()) ? State.UNDER_WAY : State.FAILED;
        }
        if (!holders.contains(move.getSource())) {
            return State.DONE;
        }
        return health.check(space.container(id).orElseThrow()).extra() > 0 ? State.UNDER_WAY : State.FAILED;
    }

    /** Has the target give up its copy, if it still makes it. */
    public void end(BalancerMove move) {
        copies.cancel(move.getContainerId(), move.getTarget());
        removals.prefer(move.getContainerId(), null);
    }
}
