package io.ozone.om.command.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Tx;
import io.ozone.om.command.key.AbortKey;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.snapshot.RestoreWalk;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RestoreSnapshotCommand;
import io.ozone.wire.om.SnapshotRestore;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Begins a restore: takes a snapshot of the present state, stops writes, and replies with that snapshot. */
public final class RestoreSnapshot {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT);
    private static final LocalDateTime EPOCH = LocalDate.EPOCH.atStartOfDay();

    private RestoreSnapshot() {}

    public static OmReply apply(Tx tx, Stamp stamp, RestoreSnapshotCommand command) {
        Bucket bucket = Namespace.bucket(tx, command.getVolume(), command.getBucket());
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Snapshots.requireNoRestore(bucket);
        long snapshot = Snapshots.require(tx, bucketRow, command.getSnapshot()).getNumber();
        return begin(tx, stamp, bucket, snapshot, command.getScope());
    }

    public static OmReply begin(Tx tx, Stamp stamp, Bucket bucket, long snapshot, String scope) {
        String bucketRow = Rows.bucket(bucket.getVolume(), bucket.getName());
        RestoreWalk.of(TreeTx.of(tx).stored(), bucket, snapshot, scope).check();
        OmReply before = keepPresent(tx, stamp, bucket, "restore");
        Bucket.Builder restoring = Namespace.bucket(tx, bucket.getVolume(), bucket.getName()).toBuilder();
        restoring.setSharesBlocks(true).getSnapshotsBuilder().setBeforeRestore(stamp.index());
        tx.put(OmTables.BUCKETS, bucketRow, restoring.build());
        tx.put(
                OmTables.SNAPSHOT_RESTORES,
                bucketRow,
                SnapshotRestore.newBuilder()
                        .setSnapshot(snapshot)
                        .setScope(scope)
                        .build());
        return before;
    }

    /** Takes the snapshot {@code before-EVENT-TIME} of a bucket whose keys are about to be replaced. */
    public static OmReply keepPresent(Tx tx, Stamp stamp, Bucket bucket, String event) {
        if (Directories.areIn(bucket)) {
            endSyncedSessions(tx, stamp, Rows.bucket(bucket.getVolume(), bucket.getName()));
        }
        String time = NAME.format(EPOCH.plus(stamp.timeMillis(), ChronoUnit.MILLIS));
        return CreateSnapshot.apply(
                tx,
                stamp,
                CreateSnapshotCommand.newBuilder()
                        .setVolume(bucket.getVolume())
                        .setBucket(bucket.getName())
                        .setSnapshot("before-" + event + "-" + time)
                        .build());
    }

    /**
     * Syncs bypass OM, so the writer of an open file could be told of bytes that no snapshot has. A session that has
     * lost its file owns tails of blocks, which it must release while the snapshots still protect them.
     */
    private static void endSyncedSessions(Tx tx, Stamp stamp, String bucketRow) {
        Tx stored = TreeTx.of(tx).stored();
        List<String> synced = new ArrayList<>();
        try (Cursor<String, Key> sessions = stored.scan(OmTables.OPEN_KEYS, bucketRow + "/", null)) {
            while (sessions.next()) {
                if (SessionKind.of(sessions.value()).hasSynced()) {
                    synced.add(sessions.key());
                }
            }
        }
        for (String session : synced) {
            Optional<PathEntry> file = SyncedFiles.fileOf(stored, session);
            if (file.isPresent()) {
                throw new Refusal(
                        ErrorCode.INVALID_BUCKET_STATE,
                        "File " + bucketRow + "/" + file.get().path() + " is being written, so the keys of its"
                                + " bucket can't be replaced. Stop the writer, or take the file from it with 'ozone admin"
                                + " om lease recover'");
            }
            AbortKey.end(tx, stamp, session, Block.getDefaultInstance());
        }
    }
}
