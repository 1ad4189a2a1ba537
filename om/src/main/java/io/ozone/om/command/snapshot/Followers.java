package io.ozone.om.command.snapshot;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.BeginRound;
import io.ozone.wire.om.BegunRound;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.Follower;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.SnapshotRow;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps hidden snapshots for the mirrors that follow a bucket. Dropping them is always safe, because a mirror then
 * compares all keys. A follower's row outlasts its snapshots, and so proves that the bucket's history is still the one
 * that the mirror has seen.
 */
@NullMarked
public final class Followers {
    /** The follower under which a mirror keeps its own last complete round. */
    public static final String OWN = "own";

    private static final int MAX_FOLLOWERS = 100;

    /** A call that its gateway has given up can still take a snapshot, and must not delete that of the real round. */
    private static final int SPARE_SNAPSHOTS = 2;

    private Followers() {}

    static BegunRound begin(Tx tx, Stamp stamp, CreateSnapshotCommand command) {
        BeginRound round = command.getRound();
        Namespace.bucket(tx, command.getVolume(), command.getBucket());
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Optional<Mirror> mirror = tx.get(OmTables.MIRRORS, bucketRow);
        if (mirror.filter(one -> !one.getWaiting()).isPresent()) {
            throw new Refusal(
                    ErrorCode.INVALID_BUCKET_STATE,
                    "Bucket " + bucketRow + " is a mirror itself, and can be followed after its promotion");
        }
        Follower follower = find(tx, bucketRow, round.getFollower());
        if (follower.getNewest() < round.getKnown()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "Bucket " + bucketRow + " was created anew, or restored from a backup, since the last round");
        }
        if (follower.getNewest() == 0) {
            makeRoom(tx, bucketRow);
        }
        List<Long> others = follower.getSnapshotsList().stream()
                .filter(number -> number > round.getBase())
                .toList();
        List<Long> spare = others.subList(Math.max(0, others.size() - SPARE_SNAPSHOTS), others.size());
        take(tx, stamp, command, round.getFollower(), number -> number == round.getBase() || spare.contains(number));
        return BegunRound.newBuilder()
                .setSnapshot(stamp.index())
                .setHasBase(follower.getSnapshotsList().contains(round.getBase()))
                .setFrozen(mirror.isPresent())
                .build();
    }

    private static void makeRoom(Tx tx, String bucketRow) {
        Map<String, Follower> all = of(tx, bucketRow);
        if (all.size() >= MAX_FOLLOWERS) {
            String idle = all.entrySet().stream()
                    .filter(one -> one.getValue().getSnapshotsCount() == 0)
                    .min(Comparator.comparingLong(one -> one.getValue().getNewest()))
                    .orElseThrow(() -> new Refusal(
                            ErrorCode.QUOTA_EXCEEDED,
                            MAX_FOLLOWERS + " mirrors follow bucket " + bucketRow + ", which is the limit"))
                    .getKey();
            tx.delete(OmTables.FOLLOWERS, row(bucketRow, idle));
        }
    }

    /** Takes a snapshot of a mirror itself. */
    public static void takeOwn(Tx tx, Stamp stamp, Bucket bucket, Predicate<Long> keeps) {
        CreateSnapshotCommand hidden = CreateSnapshotCommand.newBuilder()
                .setVolume(bucket.getVolume())
                .setBucket(bucket.getName())
                .build();
        take(tx, stamp, hidden, OWN, keeps);
    }

    private static void take(Tx tx, Stamp stamp, CreateSnapshotCommand command, String id, Predicate<Long> keeps) {
        String bucketRow = Rows.bucket(command.getVolume(), command.getBucket());
        Follower before = find(tx, bucketRow, id);
        Follower.Builder after = before.toBuilder().clearSnapshots().setNewest(stamp.index());
        // While the older snapshots exist, the bucket's names need no check.
        CreateSnapshot.take(tx, stamp, command.toBuilder().clearSnapshot().build());
        for (long number : before.getSnapshotsList()) {
            if (keeps.test(number)) {
                after.addSnapshots(number);
            } else {
                delete(tx, stamp, bucketRow, number, PurgeSnapshot.BATCH);
            }
        }
        after.addSnapshots(stamp.index());
        if (before.getSnapshotsCount() == 0 || before.getSnapshots(0) != after.getSnapshots(0)) {
            after.setSinceMillis(stamp.timeMillis())
                    .setHeldBytes(Snapshots.summary(tx, bucketRow).getUsedBytes());
        }
        tx.put(OmTables.FOLLOWERS, row(bucketRow, id), after.build());
    }

    /** @param limit as in {@link PurgeSnapshot} */
    public static void release(Tx tx, Stamp stamp, String bucketRow, String id, int limit) {
        tx.get(OmTables.FOLLOWERS, row(bucketRow, id)).ifPresent(follower -> {
            follower.getSnapshotsList().forEach(number -> delete(tx, stamp, bucketRow, number, limit));
            tx.put(
                    OmTables.FOLLOWERS,
                    row(bucketRow, id),
                    follower.toBuilder().clearSnapshots().build());
        });
    }

    /** For a bucket that is being deleted. Its last keys were often deleted a moment ago, and are still saved. */
    public static void removeAll(Tx tx, Stamp stamp, String bucketRow) {
        for (String id : of(tx, bucketRow).keySet()) {
            release(tx, stamp, bucketRow, id, 10 * PurgeSnapshot.BATCH);
            tx.delete(OmTables.FOLLOWERS, row(bucketRow, id));
        }
    }

    private static void delete(Tx tx, Stamp stamp, String bucketRow, long number, int limit) {
        SnapshotRow snapshot =
                tx.get(OmTables.SNAPSHOTS, Snapshots.row(bucketRow, number)).orElseThrow();
        DeleteSnapshot.delete(tx, stamp, bucketRow, snapshot, limit);
    }

    /** By their ids. */
    public static Map<String, Follower> of(Reader rows, String bucketRow) {
        Map<String, Follower> all = new LinkedHashMap<>();
        try (Cursor<String, Follower> found = rows.scan(OmTables.FOLLOWERS, row(bucketRow, ""), null)) {
            while (found.next()) {
                all.put(idOf(found.key()), found.value());
            }
        }
        return all;
    }

    public static String idOf(String row) {
        return row.substring(Rows.bucketOf(row).length() + 1);
    }

    public static void put(Tx tx, String bucketRow, String id, Follower follower) {
        tx.put(OmTables.FOLLOWERS, row(bucketRow, id), follower);
    }

    public static Follower find(Reader rows, String bucketRow, String id) {
        return rows.get(OmTables.FOLLOWERS, row(bucketRow, id)).orElse(Follower.getDefaultInstance());
    }

    private static String row(String bucketRow, String id) {
        return bucketRow + "/" + id;
    }
}
