package io.ozone.om.command.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.snapshot.ReservedNames;
import io.ozone.om.snapshot.RowName;
import io.ozone.om.snapshot.RowName.Indexed;
import io.ozone.om.snapshot.SavedRows;
import io.ozone.om.snapshot.SchedulePeriod;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.SyncedEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Takes a snapshot of a bucket, and replies with its row. It copies only the rows of files that are growing. */
public final class CreateSnapshot {
    private static final int MAX_SNAPSHOTS = 10_000;

    private CreateSnapshot() {}

    public static OmReply apply(Tx tx, Stamp stamp, CreateSnapshotCommand command) {
        return command.hasRound()
                ? OmReply.newBuilder()
                        .setRound(Followers.begin(tx, stamp, command))
                        .build()
                : OmReply.newBuilder().setSnapshot(take(tx, stamp, command)).build();
    }

    static SnapshotRow take(Tx tx, Stamp stamp, CreateSnapshotCommand command) {
        Snapshots.requireNoRestore(Namespace.bucket(tx, command.getVolume(), command.getBucket()));
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        if (!command.getPeriod().isEmpty()) {
            makeRoom(tx, stamp, bucketRow, command);
        }
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        Tx stored = TreeTx.of(tx).stored();
        if (bucket.getSnapshots().getCount() == 0) {
            ReservedNames.requireUnused(stored, bucket);
        } else if (bucket.getSnapshots().getCount() >= MAX_SNAPSHOTS) {
            throw new Refusal(
                    ErrorCode.QUOTA_EXCEEDED,
                    "Bucket " + bucketRow + " has " + MAX_SNAPSHOTS + " snapshots, which is the limit; delete some");
        }
        SnapshotRow snapshot = SnapshotRow.newBuilder()
                .setName(command.getSnapshot())
                .setNumber(stamp.index())
                .setPeriod(command.getPeriod())
                .setCreatedMillis(stamp.timeMillis())
                .setUsedBytes(bucket.getUsedBytes())
                .setUsedNamespace(bucket.getUsedNamespace())
                .build();
        Snapshots.put(stored, bucketRow, snapshot);
        Snapshots.changeSummary(
                stored, bucketRow, summary -> summary.setNewest(stamp.index()).setCount(summary.getCount() + 1));
        for (SyncedEnd synced : command.getEndsList()) {
            SyncedFiles.fileOf(stored, synced.getSessionRow())
                    .ifPresent(file -> saveGrown(stored, stamp, bucket, file, synced.getEnd()));
        }
        return snapshot;
    }

    /** Snapshots expire only when newer ones replace them, so neither a wrong clock nor a pause deletes them all. */
    private static void makeRoom(Tx tx, Stamp stamp, String bucketRow, CreateSnapshotCommand command) {
        SchedulePeriod period = SchedulePeriod.valueOf(command.getPeriod());
        int kept =
                tx.get(OmTables.SNAPSHOT_SCHEDULES, bucketRow).map(period::kept).orElse(0);
        if (kept == 0 || Snapshots.find(tx, bucketRow, command.getSnapshot()).isPresent()) {
            throw new Refusal(ErrorCode.SNAPSHOT_ALREADY_EXISTS, "Snapshot " + command.getSnapshot() + " is not due");
        }
        List<Long> numbers = new ArrayList<>();
        try (Cursor<String, Long> names =
                tx.scan(OmTables.SNAPSHOT_NAMES, Snapshots.nameRow(bucketRow, period.prefix()), null)) {
            while (names.next()) {
                numbers.add(names.value());
            }
        }
        List<SnapshotRow> expired = numbers.stream()
                .sorted(Comparator.reverseOrder())
                .map(number -> tx.get(OmTables.SNAPSHOTS, Snapshots.row(bucketRow, number))
                        .orElseThrow())
                .filter(snapshot -> snapshot.getPeriod().equals(command.getPeriod()))
                .skip(kept - 1L)
                .toList();
        expired.forEach(snapshot -> DeleteSnapshot.delete(tx, stamp, bucketRow, snapshot, 0));
    }

    /** The live row must stay as its writer knows it, and earlier snapshots must not see the growth. */
    private static void saveGrown(Tx stored, Stamp stamp, Bucket before, PathEntry file, Block end) {
        for (String path = file.path(); !path.isEmpty(); path = PathEntry.parentOf(path)) {
            PathEntry entry = PathEntry.require(stored, before, path);
            RowName name = RowName.of(OmTables.KEYS, entry.row());
            SavedRows.save(stored, new Indexed(name, before.getSnapshots().getNewest(), false), entry.key());
            SavedRows.save(stored, new Indexed(name, stamp.index(), false), SyncedFiles.grown(entry.key(), end));
        }
    }
}
