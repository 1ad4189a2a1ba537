package io.ozone.datanode.container;

import io.ozone.wire.ContainerState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The life cycle of a replica: its states, and in {@link Event} all transitions. docs/design/replica-states.md has the
 * diagram, and a test compares the two.
 *
 * <p>The compiler asks for a new state's case in each switch here. Other code compares with single states, such as
 * {@code CLOSED} for a complete replica, and so takes a new state for none of them.
 */
@NullMarked
public enum ReplicaState {
    /** Its pipeline writes it. */
    OPEN,
    /** It takes no writes, and may lack the last blocks that other members have. */
    QUASI_CLOSED,
    /** It has all blocks of the container. */
    CLOSED,
    /** Some of its data or rows are lost. It serves the rest, and can be repaired in place. */
    DAMAGED,

    /** It is damaged, but its descriptor still has the earlier state. */
    DAMAGE_UNRECORDED,
    /** Its descriptor is missing or can't be read, so its real state is unknown. */
    NO_DESCRIPTOR,
    /** It is open on disk, but its log is missing or can't be applied. Closing it would shut out logged writes. */
    AWAITING_LOG,
    /** Its disk has failed, and the replica may be open there. */
    AWAITING_DISK,
    /** Its disk has failed after the replica had stopped taking writes. */
    DISK_FAILED;

    /** What can happen to a replica. In a state that an event does not list, the event changes nothing. */
    public enum Event {
        /** The pipeline has agreed on the end in its log, or SCM has found the replica complete. */
        CLOSE,
        /** The pipeline has ended without such an agreement. */
        QUASI_CLOSE,
        /** Takes effect at once, because the disk that has the damage may never finish the descriptor. */
        DAMAGE,
        /** The descriptor gets the damage. */
        RECORD,
        /** The replica has all blocks of a closed container again, and its data is intact. */
        REPAIR,
        /** Its data is intact again, so it can be copied. Nothing shows that it has all blocks. */
        SALVAGE,
        LOSE_LOG,
        /** Happens to all replicas of a disk at once, so {@link Container#state} derives it from the disk. */
        LOSE_DISK
    }

    /** Empty when the event changes nothing. */
    Optional<ReplicaState> after(Event event) {
        return switch (event) {
            case CLOSE -> to(CLOSED, OPEN, QUASI_CLOSED);
            case QUASI_CLOSE -> to(QUASI_CLOSED, OPEN);
            case DAMAGE -> to(DAMAGE_UNRECORDED, OPEN, QUASI_CLOSED, CLOSED);
            case RECORD -> to(DAMAGED, DAMAGE_UNRECORDED, NO_DESCRIPTOR);
            case REPAIR -> to(CLOSED, DAMAGED);
            case SALVAGE -> to(QUASI_CLOSED, DAMAGED);
            case LOSE_LOG -> to(AWAITING_LOG, OPEN);
            case LOSE_DISK ->
                to(AWAITING_DISK, OPEN, DAMAGE_UNRECORDED, NO_DESCRIPTOR)
                        .or(() -> to(DISK_FAILED, QUASI_CLOSED, CLOSED, DAMAGED));
        };
    }

    private Optional<ReplicaState> to(ReplicaState next, ReplicaState... from) {
        return List.of(from).contains(this) ? Optional.of(next) : Optional.empty();
    }

    /** What SCM and other datanodes are told, and what a descriptor stores. */
    public ContainerState reported() {
        return switch (this) {
            case OPEN -> ContainerState.CONTAINER_OPEN;
            case QUASI_CLOSED -> ContainerState.CONTAINER_QUASI_CLOSED;
            case CLOSED -> ContainerState.CONTAINER_CLOSED;
            case DAMAGED, DAMAGE_UNRECORDED, NO_DESCRIPTOR, AWAITING_LOG, AWAITING_DISK, DISK_FAILED ->
                ContainerState.CONTAINER_UNHEALTHY;
        };
    }

    /** Whether it must be neither repaired nor erased, so that it continues as it was when its disk or log returns. */
    public boolean isOffline() {
        return switch (this) {
            case AWAITING_LOG, AWAITING_DISK, DISK_FAILED -> true;
            case OPEN, QUASI_CLOSED, CLOSED, DAMAGED, DAMAGE_UNRECORDED, NO_DESCRIPTOR -> false;
        };
    }

    /** Whether it takes no entries now, but the next start may find it open. Its pipeline must keep the log. */
    boolean mayReopen() {
        return switch (this) {
            case DAMAGE_UNRECORDED, NO_DESCRIPTOR, AWAITING_LOG, AWAITING_DISK -> true;
            case OPEN, QUASI_CLOSED, CLOSED, DAMAGED, DISK_FAILED -> false;
        };
    }

    /** Whether it takes no writes, and its data is intact, synced and on this disk. */
    public boolean isSealed() {
        return switch (this) {
            case QUASI_CLOSED, CLOSED -> true;
            case OPEN, DAMAGED, DAMAGE_UNRECORDED, NO_DESCRIPTOR, AWAITING_LOG, AWAITING_DISK, DISK_FAILED -> false;
        };
    }

    /** Whether a descriptor can have it, as {@link #reported}. Other states last until the datanode restarts. */
    boolean isStored() {
        return switch (this) {
            case OPEN, QUASI_CLOSED, CLOSED, DAMAGED -> true;
            case DAMAGE_UNRECORDED, NO_DESCRIPTOR, AWAITING_LOG, AWAITING_DISK, DISK_FAILED -> false;
        };
    }

    /** The state of a replica whose descriptor says {@code stored}. */
    static ReplicaState of(ContainerState stored) {
        return switch (stored) {
            case CONTAINER_OPEN -> OPEN;
            case CONTAINER_QUASI_CLOSED -> QUASI_CLOSED;
            case CONTAINER_CLOSED -> CLOSED;
            default -> DAMAGED;
        };
    }
}
