package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.DeleteSnapshotCommand;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.PlanRestoreQuery;
import io.ozone.wire.om.RenameSnapshotCommand;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.SetSnapshotScheduleCommand;
import org.jspecify.annotations.NullMarked;

/**
 * The snapshots of a second site protect against what its source does. So the rights that come from the source don't
 * reach them.
 */
@NullMarked
final class SiteSnapshots {
    private SiteSnapshots() {}

    /** For a caller that is no administrator. */
    static void refuse(Reader rows, Message call) {
        boolean isOfSnapshots = call instanceof CreateSnapshotCommand
                || call instanceof RenameSnapshotCommand
                || call instanceof DeleteSnapshotCommand
                || call instanceof SetSnapshotScheduleCommand
                // It can lower the redundancy of their keys.
                || call instanceof RewriteBucketCommand
                || call instanceof ListChangesQuery
                || call instanceof PlanRestoreQuery;
        if (isOfSnapshots
                && rows.get(OmTables.MIRRORS, Rows.bucket(Demand.text(call, "volume"), Demand.text(call, "bucket")))
                        .filter(Mirror::getSite)
                        .isPresent()) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "Only administrators manage the snapshots and copies of a second site");
        }
    }
}
