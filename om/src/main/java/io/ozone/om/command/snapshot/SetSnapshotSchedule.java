package io.ozone.om.command.snapshot;

import io.ozone.kv.Tx;
import io.ozone.om.snapshot.ReservedNames;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SetSnapshotScheduleCommand;
import io.ozone.wire.om.SnapshotSchedule;

/** Replaces a bucket's schedule. It deletes no snapshot. */
public final class SetSnapshotSchedule {
    private SetSnapshotSchedule() {}

    public static OmReply apply(Tx tx, Stamp stamp, SetSnapshotScheduleCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        if (command.getSchedule().equals(SnapshotSchedule.getDefaultInstance())) {
            tx.delete(OmTables.SNAPSHOT_SCHEDULES, bucketRow);
        } else {
            ReservedNames.requireUnused(TreeTx.of(tx).stored(), bucket);
            tx.put(OmTables.SNAPSHOT_SCHEDULES, bucketRow, command.getSchedule());
        }
        return OmReply.getDefaultInstance();
    }
}
