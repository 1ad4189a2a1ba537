package io.ozone.om.command.snapshot;

import io.ozone.kv.Tx;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.DeleteSnapshotCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SnapshotRow;

/** Deletes a snapshot, and purges the first batch of its saved rows. A background task purges the others. */
public final class DeleteSnapshot {
    private DeleteSnapshot() {}

    public static OmReply apply(Tx tx, Stamp stamp, DeleteSnapshotCommand command) {
        Snapshots.requireNoRestore(Namespace.bucket(tx, command.getVolume(), command.getBucket()));
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        if (command.getFollower().isEmpty()) {
            delete(tx, stamp, bucketRow, Snapshots.require(tx, bucketRow, command.getSnapshot()), command.getLimit());
        } else if (!command.getFollower().equals(Followers.OWN) || !tx.contains(OmTables.MIRRORS, bucketRow)) {
            Followers.release(tx, stamp, bucketRow, command.getFollower(), command.getLimit());
        }
        return OmReply.getDefaultInstance();
    }

    static void delete(Tx tx, Stamp stamp, String bucketRow, SnapshotRow snapshot, int limit) {
        String row = Snapshots.row(bucketRow, snapshot.getNumber());
        tx.delete(OmTables.SNAPSHOT_NAMES, Snapshots.nameRow(bucketRow, snapshot.getName()));
        tx.delete(OmTables.SNAPSHOTS, row);
        Snapshots.changeSummary(
                tx,
                bucketRow,
                summary -> summary.setNewest(Snapshots.before(tx, bucketRow, Long.MAX_VALUE))
                        .setCount(summary.getCount() - 1)
                        .setDeleting(summary.getDeleting() + 1));
        PurgeSnapshot.purge(TreeTx.of(tx).stored(), stamp, row, snapshot, limit);
    }
}
