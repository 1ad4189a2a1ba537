package io.ozone.scm.repair;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.scm.health.HealthCheck;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes datanodes out of service and back.
 *
 * <p>A datanode that is being decommissioned serves reads and is copied from, but gets no new data. It is
 * decommissioned once all that it holds is elsewhere in full. One that enters maintenance is released earlier: a
 * minimum of other copies is enough, since it will return.
 */
public final class ServiceChanges {
    private static final int MOST_BLOCKERS = 20;

    private record Start(long millis, long remaining) {}

    private final BlockSpace space;
    private final Nodes nodes;
    private final HealthCheck health;
    private final ContainerRepair repair;
    private final Clock clock;
    /** When a datanode's departure was first looked at, and how much remained then. */
    private final Map<String, Start> starts = new HashMap<>();

    ServiceChanges(BlockSpace space, Nodes nodes, HealthCheck health, ContainerRepair repair, Clock clock) {
        this.space = space;
        this.nodes = nodes;
        this.health = health;
        this.repair = repair;
        this.clock = clock;
    }

    /** Completes departures that nothing hinders any more, and ends maintenance whose time is over. */
    public void run() {
        for (NodeRow row : List.copyOf(space.datanodes().values())) {
            String uuid = row.getDatanode().getUuid();
            switch (row.getState()) {
                case DECOMMISSIONING -> complete(uuid, OperationalState.DECOMMISSIONED, 0);
                case ENTERING_MAINTENANCE -> {
                    if (!endMaintenance(row)) {
                        complete(uuid, OperationalState.IN_MAINTENANCE, row.getMaintenanceEndMillis());
                    }
                }
                case IN_MAINTENANCE -> endMaintenance(row);
                default -> {
                    // Nothing changes by itself.
                }
            }
        }
    }

    private boolean endMaintenance(NodeRow row) {
        boolean over = row.getMaintenanceEndMillis() > 0 && clock.millis() >= row.getMaintenanceEndMillis();
        if (over) {
            space.setOperationalState(row.getDatanode().getUuid(), OperationalState.IN_SERVICE, 0);
        }
        return over;
    }

    private void complete(String uuid, OperationalState done, long endMillis) {
        boolean blocked = pipelines(uuid) > 0
                || (!isRegistered(uuid) && !repair.hasCheckedAll())
                || containers(uuid).stream().anyMatch(id -> blocker(uuid, id).isPresent());
        if (!blocked) {
            space.setOperationalState(uuid, done, endMillis);
        }
    }

    private boolean isRegistered(String uuid) {
        return nodes.datanode(uuid).isPresent();
    }

    /**
     * Containers of the datanode. One that has not registered since this SCM started may have a replica of any
     * container that is not healthy or quasi-closed. Those that are being closed still have their pipeline.
     */
    private List<Long> containers(String uuid) {
        if (isRegistered(uuid)) {
            return nodes.containersOf(uuid);
        }
        List<Long> containers = repair.unhealthy();
        space.inTransition().stream()
                .filter(id -> space.container(id)
                        .filter(row -> row.getState() == ContainerState.CONTAINER_QUASI_CLOSED)
                        .isPresent())
                .forEach(containers::add);
        return containers;
    }

    /** Why this container still needs the datanode; empty = it does not. */
    private Optional<ContainerFinding> blocker(String uuid, long id) {
        ContainerRow row = space.container(id).orElse(null);
        if (row == null) {
            return Optional.empty();
        }
        switch (row.getState()) {
            case CONTAINER_OPEN, CONTAINER_CLOSING -> {
                return Optional.of(ContainerFinding.newBuilder()
                        .setContainerId(id)
                        .setHealth(ContainerHealth.CONTAINER_HEALTHY)
                        .setReason("it is open for writing")
                        .setNextStep("SCM closes it when another pipeline can take the writes")
                        .build());
            }
            case CONTAINER_DELETING, CONTAINER_DELETED -> {
                return Optional.empty();
            }
            default -> {
                Verdict verdict = health.check(row);
                if (row.getState() == ContainerState.CONTAINER_QUASI_CLOSED && verdict.isHealthy()) {
                    // How many copies it lacks is known once it is closed.
                    return Optional.of(ContainerFinding.newBuilder()
                            .setContainerId(id)
                            .setHealth(verdict.health())
                            .setReason("its replicas are being closed")
                            .setNextStep("SCM waits for them")
                            .build());
                }
                return lacksCopies(verdict) || (isAtRisk(verdict.health()) && holds(uuid, id))
                        ? Optional.of(repair.describe(row, verdict))
                        : Optional.empty();
            }
        }
    }

    private boolean lacksCopies(Verdict verdict) {
        // With fewer datanodes than copies, as many copies as there are datanodes must do.
        boolean full =
                verdict.lives() > 0 && verdict.whole().size() >= nodes.usable().size();
        return !full
                && switch (verdict.health()) {
                    case CONTAINER_MIS_REPLICATED -> false;
                    case CONTAINER_UNDER_REPLICATED -> true;
                    default -> verdict.missing() > 0;
                };
    }

    /** Whether the datanode may have the only copy that is left of some blocks. */
    private static boolean isAtRisk(ContainerHealth health) {
        return health == ContainerHealth.CONTAINER_MISSING
                || health == ContainerHealth.CONTAINER_UNHEALTHY
                || health == ContainerHealth.CONTAINER_UNHEALTHY_UNDER_REPLICATED
                || health == ContainerHealth.CONTAINER_UNHEALTHY_OVER_REPLICATED;
    }

    /** Whether the datanode's replica has blocks, or may have some. */
    private boolean holds(String uuid, long id) {
        return !isRegistered(uuid)
                || health.replicas(id).stream()
                        .filter(replica -> replica.uuid().equals(uuid))
                        .map(Replica::report)
                        .anyMatch(report ->
                                report.getKeyCount() > 0 || report.getState() == ContainerState.CONTAINER_UNHEALTHY);
    }

    /** Pipelines of the datanode, also closed ones: it may have replicas of theirs that it has not reported yet. */
    private int pipelines(String uuid) {
        return (int) space.pipelines().stream()
                .filter(row -> row.getMembersList().stream()
                        .anyMatch(member -> member.getUuid().equals(uuid)))
                .count();
    }

    // ---------------------------------------------------------------- for administrators

    /**
     * Begins a departure, or returns datanodes to service. All datanodes are found before any is changed.
     *
     * @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT for an unknown datanode, NOT_ENOUGH_DATANODES when
     *     too few would stay in service
     */
    public List<DatanodeInfo> change(SetOperationalStateRequest request) {
        List<DatanodeInfo> chosen = new DatanodeNames(nodes.describe()).find(request.getDatanodesList());
        OperationalState state = request.getState();
        if (state != OperationalState.IN_SERVICE
                && state != OperationalState.DECOMMISSIONING
                && state != OperationalState.ENTERING_MAINTENANCE) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A datanode can't be set to %s; SCM does that itself", state);
        }
        if (state != OperationalState.IN_SERVICE && !request.getForce()) {
            requireEnough(chosen, state);
        }
        for (DatanodeInfo info : chosen) {
            if (isNew(info.getOperationalState(), state)) {
                space.setOperationalState(info.getDatanode().getUuid(), state, request.getMaintenanceEndMillis());
                starts.remove(info.getDatanode().getUuid());
            }
        }
        return new DatanodeNames(nodes.describe()).find(request.getDatanodesList());
    }

    /** A repeated request does not take back what is done already. */
    private static boolean isNew(OperationalState now, OperationalState wanted) {
        return switch (wanted) {
            case DECOMMISSIONING -> now != OperationalState.DECOMMISSIONING && now != OperationalState.DECOMMISSIONED;
            case ENTERING_MAINTENANCE -> now != OperationalState.IN_MAINTENANCE;
            default -> now != wanted;
        };
    }

    private void requireEnough(List<DatanodeInfo> leaving, OperationalState state) {
        int factor = space.containers().highestFactor();
        long staying = nodes.usable().stream()
                .filter(datanode -> leaving.stream()
                        .noneMatch(info -> info.getDatanode().getUuid().equals(datanode.getUuid())))
                .count();
        int needed = state == OperationalState.DECOMMISSIONING ? factor : Math.min(factor, 2);
        if (staying < needed) {
            throw ErrorCode.NOT_ENOUGH_DATANODES.failure(
                    "%d datanodes would stay in service, and the containers need %d. Add datanodes first, or repeat with"
                            + " --force to go on with fewer copies",
                    staying, needed);
        }
    }

    /** @param names empty = all datanodes that are not in service */
    public List<Departure> departures(List<String> names) {
        List<DatanodeInfo> all = nodes.describe();
        List<DatanodeInfo> chosen = names.isEmpty()
                ? all.stream()
                        .filter(info -> info.getOperationalState() != OperationalState.IN_SERVICE)
                        .toList()
                : new DatanodeNames(all).find(names);
        return chosen.stream().map(this::departure).toList();
    }

    private Departure departure(DatanodeInfo info) {
        String uuid = info.getDatanode().getUuid();
        Departure.Builder departure = Departure.newBuilder().setDatanode(info);
        List<Long> containers = containers(uuid);
        List<ContainerFinding> blockers = new ArrayList<>();
        long bytes = 0;
        long remaining = 0;
        for (long id : containers) {
            Optional<ContainerFinding> blocker = blocker(uuid, id);
            if (blocker.isPresent()) {
                remaining++;
                bytes += space.container(id).map(ContainerRow::getUsedBytes).orElse(0L);
                if (blockers.size() < MOST_BLOCKERS) {
                    blockers.add(blocker.get());
                }
            }
        }
        return departure
                .setContainers(nodes.containersOf(uuid).size())
                .setRemaining(remaining)
                .setRemainingBytes(bytes)
                .setPipelines(pipelines(uuid))
                .addAllBlockers(blockers)
                .setEstimatedMillis(estimate(uuid, remaining))
                .build();
    }

    /** Time for the rest at the pace since the first look; 0 = not known. */
    private synchronized long estimate(String uuid, long remaining) {
        long now = clock.millis();
        Start start = starts.computeIfAbsent(uuid, key -> new Start(now, remaining));
        long done = start.remaining - remaining;
        return done <= 0 ? 0 : (now - start.millis) * remaining / done;
    }
}
