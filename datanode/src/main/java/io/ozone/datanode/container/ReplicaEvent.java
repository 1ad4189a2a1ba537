package io.ozone.datanode.container;

import static io.ozone.wire.ContainerState.CONTAINER_CLOSED;
import static io.ozone.wire.ContainerState.CONTAINER_OPEN;
import static io.ozone.wire.ContainerState.CONTAINER_QUASI_CLOSED;
import static io.ozone.wire.ContainerState.CONTAINER_UNHEALTHY;

import io.ozone.wire.ContainerState;
import java.util.Map;
import java.util.Optional;

/**
 * Events of a replica with their state transitions. An event without a transition from the current state changes
 * nothing.
 */
public enum ReplicaEvent {
    /** The pipeline agreed in its log that the container is closed. */
    CLOSE(Map.of(CONTAINER_OPEN, CONTAINER_CLOSED, CONTAINER_QUASI_CLOSED, CONTAINER_CLOSED)),
    /** The pipeline has closed. Storage Container Manager must find out whether this replica has all data. */
    QUASI_CLOSE(Map.of(CONTAINER_OPEN, CONTAINER_QUASI_CLOSED)),
    /** Storage Container Manager found this replica to be complete. */
    FORCE_CLOSE(Map.of(CONTAINER_OPEN, CONTAINER_CLOSED, CONTAINER_QUASI_CLOSED, CONTAINER_CLOSED)),
    /** Something of the replica is lost or damaged. */
    DAMAGE(Map.of(
            CONTAINER_OPEN, CONTAINER_UNHEALTHY,
            CONTAINER_QUASI_CLOSED, CONTAINER_UNHEALTHY,
            CONTAINER_CLOSED, CONTAINER_UNHEALTHY)),
    /** The replica has all blocks of a closed container again, and its data is whole. */
    MEND(Map.of(CONTAINER_UNHEALTHY, CONTAINER_CLOSED)),
    /** Its data is whole again, so it can be copied. Nothing shows that it has all blocks. */
    SALVAGE(Map.of(CONTAINER_UNHEALTHY, CONTAINER_QUASI_CLOSED));

    private final Map<ContainerState, ContainerState> transitions;

    ReplicaEvent(Map<ContainerState, ContainerState> transitions) {
        this.transitions = transitions;
    }

    /** Empty when the event changes nothing. */
    public Optional<ContainerState> next(ContainerState state) {
        return Optional.ofNullable(transitions.get(state));
    }
}
