package io.ozone.om.command.snapshot;

import io.ozone.kv.Tx;
import io.ozone.om.snapshot.RestoreWalk;
import io.ozone.om.snapshot.RestoreWalk.Difference;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.SavedRows;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.snapshot.SnapshotReader;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.FreedBlocks;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.ContinueRestoreCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SnapshotRestore;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.SnapshotSummary;

/** Restores the next batch of rows, and lets the bucket be written again after the last. */
public final class ContinueRestore {
    /** The rows and blocks of a batch that leaders propose. Other commands wait for it. */
    public static final int BATCH = 200;

    private final TreeTx tree;
    private final Tx stored;
    private final Stamp stamp;
    private final Bucket bucket;
    private final String bucketRow;
    private long moreBytes;
    private long moreKeys;
    private int changedRows;

    private ContinueRestore(TreeTx tree, Stamp stamp, String bucketRow) {
        this.tree = tree;
        this.stored = tree.stored();
        this.stamp = stamp;
        this.bucketRow = bucketRow;
        this.bucket = stored.get(OmTables.BUCKETS, bucketRow).orElseThrow();
    }

    public static OmReply apply(Tx tx, Stamp stamp, ContinueRestoreCommand command) {
        tx.get(OmTables.SNAPSHOT_RESTORES, command.getRow())
                .ifPresent(restore ->
                        new ContinueRestore(TreeTx.of(tx), stamp, command.getRow()).run(restore, command.getLimit()));
        return OmReply.getDefaultInstance();
    }

    private void run(SnapshotRestore restore, int limit) {
        String position = RestoreWalk.of(stored, bucket, restore.getSnapshot(), restore.getScope())
                .run(restore.getPosition(), limit, this::restore);
        // No quota stops a restore halfway.
        stored.put(
                OmTables.BUCKETS,
                bucketRow,
                Quotas.used(stored.get(OmTables.BUCKETS, bucketRow).orElseThrow(), moreBytes, moreKeys));
        String beforeRow = Snapshots.row(bucketRow, bucket.getSnapshots().getBeforeRestore());
        SnapshotRow before = stored.get(OmTables.SNAPSHOTS, beforeRow).orElseThrow();
        stored.put(
                OmTables.SNAPSHOTS,
                beforeRow,
                before.toBuilder()
                        .setRestoredRows(before.getRestoredRows() + changedRows)
                        .build());
        if (position.isEmpty()) {
            stored.delete(OmTables.SNAPSHOT_RESTORES, bucketRow);
            Snapshots.changeSummary(stored, bucketRow, SnapshotSummary.Builder::clearBeforeRestore);
            // The restore of a forced promotion has brought the keys that fit the bucket's rights.
            stored.get(OmTables.BUCKETS, bucketRow)
                    .filter(Bucket::getBetweenRounds)
                    .ifPresent(row -> stored.put(
                            OmTables.BUCKETS,
                            bucketRow,
                            row.toBuilder().clearBetweenRounds().build()));
        } else {
            stored.put(
                    OmTables.SNAPSHOT_RESTORES,
                    bucketRow,
                    restore.toBuilder().setPosition(position).build());
        }
    }

    private void restore(Difference found) {
        RowName row = found.row();
        Key live = found.live();
        Key wanted = found.wanted();
        int had = live.equals(SavedRows.ABSENT) ? 0 : 1;
        int has = wanted.equals(SavedRows.ABSENT) ? 0 : 1;
        if (has == 1) {
            Key.Builder key = renewed(wanted, live);
            if (row.isVersion() && !wanted.getDeleteMarker()) {
                key.setNoncurrentMillis(stamp.timeMillis());
            }
            stored.put(row.table(), row.live(), key.build());
            SharedBlocks.share(stored, bucketRow, wanted);
        } else {
            if (Directories.isDirectory(live)) {
                DeletedDirectories.add(stored, stamp, bucket, live.getDirectoryId());
            }
            stored.delete(row.table(), row.live());
        }
        FreedBlocks.add(stored, stamp, row.live(), live.getReplication(), live.getBlocksList());
        if (Directories.areIn(bucket)) {
            tree.count(bucketRow, found.parentRow(), has - had);
        }
        moreBytes += Quotas.replicatedBytes(wanted) - Quotas.replicatedBytes(live);
        moreKeys += has * Quotas.keys(wanted) - had * Quotas.keys(live);
        changedRows++;
    }

    /** As after a rename, the value has a new generation, and its age for lifecycles counts from now. */
    private Key.Builder renewed(Key wanted, Key live) {
        Key.Builder key = SnapshotReader.closed(wanted).toBuilder()
                .setUpdateId(stamp.index())
                .setRenamedMillis(stamp.timeMillis());
        if (Directories.isDirectory(live)) {
            key.setDirectoryId(live.getDirectoryId()).clearChildren();
            if (live.hasChildren()) {
                key.setChildren(live.getChildren());
            }
        } else if (Directories.isDirectory(wanted)) {
            key.setDirectoryId(tree.newId()).setChildren(0);
        }
        return key;
    }
}
