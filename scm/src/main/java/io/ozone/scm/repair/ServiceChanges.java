package io.ozone.scm.repair;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Takes datanodes out of service and back.
 *
 * <p>A datanode that is being decommissioned serves reads and is copied from, but gets no new data. It is
 * decommissioned once all that it holds is elsewhere in full. One that enters maintenance is released earlier: a
 * minimum of other copies is enough, since it will return. {@link ReleaseCheck} decides both.
 *
 * <p>Decommissioning and maintenance never replace each other: an operator returns the datanode to service in between.
 * Requests and SCM's own changes hold this object's lock, so that neither acts on states that the other has changed.
 */
public final class ServiceChanges {
    private static final int MOST_BLOCKERS = 20;

    private record Start(long millis, long remaining) {}

    private final BlockSpace space;
    private final Nodes nodes;
    private final ReleaseCheck release;
    private final Clock clock;
    /** When a datanode's departure was first looked at, and how much remained then. */
    private final Map<String, Start> starts = new HashMap<>();
    /**
     * Forced departures, each with the time of its change of state, so that a later departure is not forced as well.
     * Another leader does not know them: it waits, and its status asks for the command again.
     */
    private final Map<String, Long> forced = new ConcurrentHashMap<>();

    ServiceChanges(BlockSpace space, Nodes nodes, ReleaseCheck release, Clock clock) {
        this.space = space;
        this.nodes = nodes;
        this.release = release;
        this.clock = clock;
    }

    /** Completes departures that nothing hinders any more, and ends maintenance whose time is over. */
    public synchronized void run() {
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
        if (release.isReleased(leaver(uuid))) {
            boolean wasForced = leaver(uuid).mode().isForced();
            space.setOperationalState(uuid, done, endMillis);
            setForced(uuid, wasForced);
        }
    }

    private ReleaseCheck.Leaver leaver(String uuid) {
        return new ReleaseCheck.Leaver(
                uuid,
                LeaveMode.of(
                        wayOf(space.operationalState(uuid)) == OperationalState.ENTERING_MAINTENANCE,
                        Long.valueOf(changedMillis(uuid)).equals(forced.get(uuid))));
    }

    private void setForced(String uuid, boolean force) {
        forced.compute(uuid, (key, before) -> force ? Long.valueOf(changedMillis(uuid)) : null);
    }

    private long changedMillis(String uuid) {
        NodeRow row = space.datanodes().get(uuid);
        return row == null ? 0 : row.getStateChangedMillis();
    }

    /** The state that an operator requests to reach this one. */
    private static OperationalState wayOf(OperationalState state) {
        return switch (state) {
            case DECOMMISSIONING, DECOMMISSIONED -> OperationalState.DECOMMISSIONING;
            case ENTERING_MAINTENANCE, IN_MAINTENANCE -> OperationalState.ENTERING_MAINTENANCE;
            default -> OperationalState.IN_SERVICE;
        };
    }

    // ---------------------------------------------------------------- for administrators

    /**
     * Begins a departure, or returns datanodes to service. All datanodes are found before any is changed.
     *
     * @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT for an unknown datanode, NOT_ENOUGH_DATANODES when
     *     too few would stay in service, INVALID_STATE for a datanode that leaves in the other way
     */
    public synchronized List<DatanodeInfo> change(SetOperationalStateRequest request) {
        List<DatanodeInfo> chosen = new DatanodeNames(nodes.describe()).find(request.getDatanodesList());
        OperationalState state = request.getState();
        if (state != OperationalState.IN_SERVICE
                && state != OperationalState.DECOMMISSIONING
                && state != OperationalState.ENTERING_MAINTENANCE) {
            throw ErrorCode.INVALID_ARGUMENT.failure("A datanode can't be set to %s; SCM does that itself", state);
        }
        if (state != OperationalState.IN_SERVICE) {
            chosen.forEach(info -> requireSameWay(info, state));
            boolean repeated = chosen.stream().allMatch(info -> wayOf(info.getOperationalState()) == state);
            if (!repeated && !request.getForce()) {
                requireEnough(chosen, state);
            }
        }
        long end = state == OperationalState.ENTERING_MAINTENANCE ? request.getMaintenanceEndMillis() : 0;
        for (DatanodeInfo info : chosen) {
            String uuid = info.getDatanode().getUuid();
            if (wayOf(info.getOperationalState()) != state) {
                space.setOperationalState(uuid, state, end);
                starts.remove(uuid);
            } else if (state == OperationalState.ENTERING_MAINTENANCE && info.getMaintenanceEndMillis() != end) {
                // A repeated request does not take back what is done already.
                space.setOperationalState(uuid, info.getOperationalState(), end);
            }
            setForced(uuid, request.getForce());
        }
        return new DatanodeNames(nodes.describe()).find(request.getDatanodesList());
    }

    /** The end of a maintenance would return a decommissioned datanode to service, and its replicas would count. */
    private void requireSameWay(DatanodeInfo info, OperationalState wanted) {
        OperationalState way = wayOf(info.getOperationalState());
        if (way != OperationalState.IN_SERVICE && way != wanted) {
            String uuid = info.getDatanode().getUuid();
            throw ErrorCode.INVALID_STATE.failure(
                    "Datanode %s is %s; no datanode was changed. To change that, run 'ozone admin datanode recommission"
                            + " %s' first",
                    nodes.name(uuid), info.getOperationalState(), uuid);
        }
    }

    /** How many datanodes the containers and pipelines of this datanode need in service during its maintenance. */
    private int neededInService(String uuid) {
        return Stream.concat(
                        nodes.containersOf(uuid).stream()
                                .flatMap(id -> space.container(id).stream())
                                .map(ContainerRow::getReplication),
                        release.pipelines(uuid).stream().map(PipelineRow::getReplication))
                .mapToInt(release::neededInService)
                .max()
                .orElse(0);
    }

    private void requireEnough(List<DatanodeInfo> leaving, OperationalState state) {
        int factor = space.containers().highestFactor();
        long staying = nodes.usable().stream()
                .filter(datanode -> leaving.stream()
                        .noneMatch(info -> info.getDatanode().getUuid().equals(datanode.getUuid())))
                .count();
        int needed = state == OperationalState.DECOMMISSIONING
                ? factor
                : leaving.stream()
                        .mapToInt(info -> neededInService(info.getDatanode().getUuid()))
                        .reduce(Math.min(factor, 2), Math::max);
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
        ReleaseCheck.Leaver leaver = leaver(uuid);
        long bytes = 0;
        long remaining = 0;
        for (long id : release.containers(leaver)) {
            Optional<ContainerFinding> blocker = release.blocker(leaver, id);
            if (blocker.isPresent()) {
                remaining++;
                bytes += space.container(id).map(ContainerRow::getUsedBytes).orElse(0L);
                if (departure.getBlockersCount() < MOST_BLOCKERS) {
                    departure.addBlockers(blocker.get());
                }
            }
        }
        return departure
                .setContainers(nodes.containersOf(uuid).size())
                .setRemaining(remaining)
                .setRemainingBytes(bytes)
                .setPipelines(release.pipelines(uuid).size())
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
