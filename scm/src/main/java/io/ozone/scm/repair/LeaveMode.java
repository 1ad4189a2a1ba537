package io.ozone.scm.repair;

import org.jspecify.annotations.NullMarked;

/** The ways in which a datanode leaves service. */
@NullMarked
enum LeaveMode {
    MAINTENANCE,
    /** Accepts fewer copies in service, once no datanode can take another. */
    FORCED_MAINTENANCE,
    /** The datanode's disks may be discarded, so all that it may hold must be proved to be elsewhere. */
    DECOMMISSION,
    /** Accepts fewer copies and open questions, but not the loss of blocks that SCM can still save. */
    FORCED_DECOMMISSION;

    static LeaveMode of(boolean returns, boolean forced) {
        if (returns) {
            return forced ? FORCED_MAINTENANCE : MAINTENANCE;
        }
        return forced ? FORCED_DECOMMISSION : DECOMMISSION;
    }

    boolean returns() {
        return this == MAINTENANCE || this == FORCED_MAINTENANCE;
    }

    boolean isForced() {
        return this == FORCED_MAINTENANCE || this == FORCED_DECOMMISSION;
    }
}
