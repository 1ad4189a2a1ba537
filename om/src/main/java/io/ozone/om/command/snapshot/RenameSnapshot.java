package io.ozone.om.command.snapshot;

import io.ozone.kv.Tx;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RenameSnapshotCommand;
import io.ozone.wire.om.SnapshotRow;

/** Gives a snapshot another name. No schedule deletes it afterwards. */
public final class RenameSnapshot {
    private RenameSnapshot() {}

    public static OmReply apply(Tx tx, Stamp stamp, RenameSnapshotCommand command) {
        Snapshots.requireNoRestore(Namespace.bucket(tx, command.getVolume(), command.getBucket()));
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        SnapshotRow snapshot = Snapshots.require(tx, bucketRow, command.getFromSnapshot());
        tx.delete(OmTables.SNAPSHOT_NAMES, Snapshots.nameRow(bucketRow, snapshot.getName()));
        Snapshots.put(
                tx,
                bucketRow,
                snapshot.toBuilder()
                        .setName(command.getToSnapshot())
                        .clearPeriod()
                        .build());
        return OmReply.getDefaultInstance();
    }
}
