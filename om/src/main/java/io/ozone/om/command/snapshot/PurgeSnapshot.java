package io.ozone.om.command.snapshot;

import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.SavedRows;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PurgeSnapshotCommand;
import io.ozone.wire.om.SnapshotRow;
import java.util.ArrayDeque;
import java.util.Deque;

/** Takes the next batch of saved rows from a deleted snapshot, and removes the snapshot with the last. */
public final class PurgeSnapshot {
    /** The rows and blocks of a batch that leaders propose. Other commands wait for it. */
    public static final int BATCH = 500;

    private PurgeSnapshot() {}

    public static OmReply apply(Tx tx, Stamp stamp, PurgeSnapshotCommand command) {
        tx.get(OmTables.DELETED_SNAPSHOTS, command.getRow())
                .ifPresent(snapshot ->
                        purge(TreeTx.of(tx).stored(), stamp, command.getRow(), snapshot, command.getLimit()));
        return OmReply.getDefaultInstance();
    }

    static void purge(Tx stored, Stamp stamp, String row, SnapshotRow snapshot, int limit) {
        String bucketRow = Rows.bucketOf(row);
        String last = snapshot.getPurgedRow();
        Deque<String> next = new ArrayDeque<>();
        try (Cursor<String, String> index = stored.scan(OmTables.CHANGED_ROWS, row + "/", last)) {
            // One more shows whether this batch is the last.
            while (next.size() <= limit && index.next()) {
                next.add(index.key());
            }
        }
        long previous = Snapshots.before(stored, bucketRow, snapshot.getNumber());
        for (int left = limit; left > 0 && !next.isEmpty(); ) {
            last = next.remove();
            left -= 1 + SavedRows.purge(stored, stamp, RowName.Indexed.parse(last), previous);
        }
        if (next.isEmpty()) {
            stored.delete(OmTables.DELETED_SNAPSHOTS, row);
            Snapshots.changeSummary(stored, bucketRow, summary -> summary.setDeleting(summary.getDeleting() - 1));
        } else {
            stored.put(
                    OmTables.DELETED_SNAPSHOTS,
                    row,
                    snapshot.toBuilder().setPurgedRow(last).build());
        }
    }
}
