package io.ozone.scm.repair;

import static io.ozone.scm.repair.LeaveMode.DECOMMISSION;
import static io.ozone.scm.repair.LeaveMode.FORCED_DECOMMISSION;
import static io.ozone.scm.repair.LeaveMode.FORCED_MAINTENANCE;
import static io.ozone.scm.repair.LeaveMode.MAINTENANCE;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Why a readable container still needs a datanode, with the ways of leaving that each reason holds up. The operator is
 * told the first that applies.
 */
@NullMarked
enum Obstacle {
    /** The datanode's replica is not intact, and a merge can still save its blocks. */
    UNMERGED_BLOCKS(DECOMMISSION, FORCED_DECOMMISSION),
    /** The datanode's replica is not intact, and only its deletion would prove that its blocks are elsewhere. */
    UNPROVED_BLOCKS(DECOMMISSION),
    /** The container is quasi-closed, and no intact copy in service has what this member has written. */
    LAST_WRITES(DECOMMISSION),
    DIFFERENT_COPIES(DECOMMISSION, FORCED_DECOMMISSION),
    /** The copies have applied different deletions, so they can't be compared. */
    DIFFERENT_DELETIONS(DECOMMISSION),
    /** The verdict counts a copy that may be being deleted, so it does not show whether another can be made. */
    COPY_IN_DELETION(DECOMMISSION, FORCED_DECOMMISSION),
    /** Repair wants another copy, and a datanode can take it. */
    COPY_PENDING(MAINTENANCE, FORCED_MAINTENANCE, DECOMMISSION, FORCED_DECOMMISSION),
    /** The container can't be read from the datanodes in service. */
    UNREADABLE(DECOMMISSION, FORCED_DECOMMISSION),
    TOO_FEW_COPIES(MAINTENANCE, DECOMMISSION);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<LeaveMode> heldUp;

    Obstacle(LeaveMode... heldUp) {
        this.heldUp = List.of(heldUp);
    }

    boolean holdsUp(LeaveMode mode) {
        return heldUp.contains(mode);
    }
}
