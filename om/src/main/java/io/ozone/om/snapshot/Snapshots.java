package io.ozone.om.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.SnapshotSummary;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the snapshots of a bucket, and keeps their summary in the bucket's row. */
public final class Snapshots {
    private Snapshots() {}

    /** The number is inverted, because cursors move only forward, and the next older snapshot is often needed. */
    public static String row(String bucketRow, long number) {
        return bucketRow + "/" + HexFormat.of().toHexDigits(~number);
    }

    public static String nameRow(String bucketRow, String name) {
        return bucketRow + "/" + name;
    }

    public static Optional<SnapshotRow> find(Reader rows, String bucketRow, String name) {
        return rows.get(OmTables.SNAPSHOT_NAMES, nameRow(bucketRow, name))
                .map(number ->
                        rows.get(OmTables.SNAPSHOTS, row(bucketRow, number)).orElseThrow());
    }

    public static SnapshotRow require(Reader rows, String bucketRow, String name) {
        return find(rows, bucketRow, name).orElseThrow(() -> missing(ErrorCode.SNAPSHOT_NOT_FOUND, bucketRow, name));
    }

    /** Refuses a number that no hidden snapshot has. */
    public static void requireHidden(Reader rows, String bucketRow, long number) {
        if (rows.get(OmTables.SNAPSHOTS, row(bucketRow, number))
                .filter(snapshot -> snapshot.getName().isEmpty())
                .isEmpty()) {
            throw new Refusal(
                    ErrorCode.SNAPSHOT_NOT_FOUND,
                    "Bucket " + bucketRow + " no longer keeps the snapshot of this round");
        }
    }

    /** Whether a row of the bucket may have changed since this snapshot. */
    public static boolean hasChanges(Reader rows, String bucketRow, long since) {
        try (Cursor<String, String> index = rows.scan(OmTables.CHANGED_ROWS, bucketRow + "/", null)) {
            return index.next() && RowName.Indexed.parse(index.key()).snapshot() >= since;
        }
    }

    public static Refusal missing(ErrorCode code, String bucketRow, String name) {
        return new Refusal(
                code,
                "There is no snapshot '" + name + "'; 'ozone sh snapshot list " + bucketRow + "' shows the names");
    }

    public static Refusal readOnly(String name) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                "'" + name + "' can't be changed: " + SnapshotPath.DIRECTORY
                        + " holds the bucket's snapshots, which are read-only. 'ozone sh snapshot delete' deletes one");
    }

    public static void requireNoRestore(Bucket bucket) {
        if (bucket.getSnapshots().getBeforeRestore() != 0) {
            throw new Refusal(ErrorCode.READ_ONLY, restoreIsRunning(bucket));
        }
    }

    public static String restoreIsRunning(Bucket bucket) {
        return "A snapshot is being restored in bucket " + bucket.getVolume() + "/" + bucket.getName()
                + "; try again when that has finished";
    }

    /** Stores a snapshot under a name that must be free. A hidden snapshot has no name. */
    public static void put(Tx tx, String bucketRow, SnapshotRow snapshot) {
        String nameRow = nameRow(bucketRow, snapshot.getName());
        if (tx.contains(OmTables.SNAPSHOT_NAMES, nameRow)) {
            throw new Refusal(
                    ErrorCode.SNAPSHOT_ALREADY_EXISTS,
                    "There is already a snapshot '" + snapshot.getName() + "' of " + bucketRow
                            + "; choose another name");
        }
        if (!snapshot.getName().isEmpty()) {
            tx.put(OmTables.SNAPSHOT_NAMES, nameRow, snapshot.getNumber());
        }
        tx.put(OmTables.SNAPSHOTS, row(bucketRow, snapshot.getNumber()), snapshot);
    }

    /** The number of the newest snapshot below this number; 0 = none. */
    public static long before(Reader rows, String bucketRow, long number) {
        try (Cursor<String, SnapshotRow> older =
                rows.scan(OmTables.SNAPSHOTS, bucketRow + "/", row(bucketRow, number))) {
            return older.next() ? older.value().getNumber() : 0;
        }
    }

    /** The path of a saved row, for people. In a bucket with directories, {@code ...} stands for the directory. */
    public static String describe(Reader rows, String savedRow) {
        RowName name = RowName.ofSaved(savedRow);
        String snapshot = rows.get(OmTables.SNAPSHOTS, row(name.bucketRow(), RowName.snapshotOf(savedRow)))
                .map(SnapshotRow::getName)
                .filter(shown -> !shown.isEmpty())
                .orElse("...");
        String top = name.bucketRow() + "/" + SnapshotPath.prefixOf(snapshot);
        if (rows.get(OmTables.BUCKETS, name.bucketRow())
                .filter(Directories::areIn)
                .isPresent()) {
            return top + ".../" + Directories.nameOf(name.live());
        }
        return top + (name.isVersion() ? Rows.keyName(name.live()) : name.rest());
    }

    /** All zero for a bucket that does not exist. */
    public static SnapshotSummary summary(Reader rows, String bucketRow) {
        return rows.get(OmTables.BUCKETS, bucketRow)
                .orElse(Bucket.getDefaultInstance())
                .getSnapshots();
    }

    public static void changeSummary(Tx tx, String bucketRow, Consumer<SnapshotSummary.Builder> change) {
        Bucket.Builder bucket = tx.get(OmTables.BUCKETS, bucketRow).orElseThrow().toBuilder();
        change.accept(bucket.getSnapshotsBuilder());
        if (bucket.getSnapshots().getCount() == 0 && bucket.getSnapshots().getDeleting() == 0) {
            bucket.clearSnapshots();
        }
        tx.put(OmTables.BUCKETS, bucketRow, bucket.build());
    }
}
