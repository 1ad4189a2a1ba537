package io.ozone.om.command.mirror;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.snapshot.PortableRights;
import io.ozone.kv.Tx;
import io.ozone.om.command.bucket.CopySettings;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import io.ozone.om.command.snapshot.RestoreSnapshot;
import io.ozone.om.site.Portable;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Follower;
import io.ozone.wire.om.MirrorOrBuilder;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PortableSettings;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.SnapshotRow;
import java.util.List;

/**
 * Keeps the last complete round of a site's mirror, with its settings, for a forced promotion. While rounds fail to
 * copy keys, it also keeps the round before these. A renamed directory whose files the source has lost would otherwise
 * be deleted here too.
 */
final class OwnRounds {
    private OwnRounds() {}

    static void keep(Tx tx, Stamp stamp, MirrorOrBuilder mirror, ReportMirrorCommand end) {
        boolean lacksNothing = end.getState().getRunning().getFindingCount() == 0;
        String row = rowOf(mirror);
        List<Long> kept = find(tx, mirror).getSnapshotsList();
        if (kept.isEmpty() || Snapshots.hasChanges(tx, row, kept.getLast()) || (lacksNothing && kept.size() > 1)) {
            Followers.takeOwn(tx, stamp, bucket(tx, mirror), number -> !lacksNothing && number.equals(kept.getFirst()));
        }
        ByteString settings = Portable.settings(tx, bucket(tx, mirror)).toByteString();
        Follower own = find(tx, mirror);
        if (!own.getSettings().equals(settings)) {
            Followers.put(
                    tx,
                    row,
                    Followers.OWN,
                    own.toBuilder().setSettings(settings).build());
        }
        setBetweenRounds(tx, mirror, end.getStaysClosed());
    }

    /** Gives the mirror the settings of a new round, whose keys it does not have yet. */
    static void beginNext(Tx tx, Stamp stamp, MirrorOrBuilder mirror, OmCommand command) {
        if (!command.getCopySettings().hasSettings()) {
            setBetweenRounds(tx, mirror, true);
            return;
        }
        Bucket before = bucket(tx, mirror);
        if (before.getUsedNamespace() > 0
                && !PortableRights.areEqual(
                        Portable.settings(tx, before), command.getCopySettings().getSettings())) {
            setBetweenRounds(tx, mirror, true);
        }
        CopySettings.apply(tx, stamp, command);
    }

    /**
     * Makes a bucket that was just promoted what it was after its last complete round. {@code FollowerExpiry} later
     * deletes the snapshot that is restored.
     *
     * @return with the snapshot that keeps the round which is undone, if there is one
     */
    static OmReply returnToLast(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        Follower own = find(tx, mirror);
        // A restore would delete locked versions.
        if (own.getSnapshotsCount() == 0 || bucket(tx, mirror).getObjectLock()) {
            return end(tx, stamp, mirror);
        }
        OmCommand.Builder earlier = OmCommand.newBuilder();
        earlier.getCopySettingsBuilder()
                .setVolume(mirror.getVolume())
                .setBucket(mirror.getBucket())
                .setSettings(settingsOf(own));
        CopySettings.apply(tx, stamp, earlier.build());
        long last = own.getSnapshotsList().getLast();
        if (!Snapshots.hasChanges(tx, rowOf(mirror), last)) {
            return end(tx, stamp, mirror);
        }
        showEarlier(tx, mirror);
        return RestoreSnapshot.begin(tx, stamp, bucket(tx, mirror), last, "");
    }

    /** For a bucket that was just promoted, and stays as it is. */
    static OmReply end(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        showEarlier(tx, mirror);
        Followers.release(tx, stamp, rowOf(mirror), Followers.OWN, PurgeSnapshot.BATCH);
        setBetweenRounds(tx, mirror, false);
        return OmReply.getDefaultInstance();
    }

    /** The round before the failures becomes an ordinary snapshot. */
    private static void showEarlier(Tx tx, MirrorOrBuilder mirror) {
        Follower own = find(tx, mirror);
        if (own.getSnapshotsCount() > 1) {
            String row = rowOf(mirror);
            SnapshotRow hidden = tx.get(OmTables.SNAPSHOTS, Snapshots.row(row, own.getSnapshots(0)))
                    .orElseThrow();
            Snapshots.put(
                    tx,
                    row,
                    hidden.toBuilder()
                            .setName("before-losses-" + hidden.getNumber())
                            .build());
            Followers.put(
                    tx,
                    row,
                    Followers.OWN,
                    own.toBuilder()
                            .clearSnapshots()
                            .addSnapshots(own.getSnapshots(1))
                            .build());
        }
    }

    private static void setBetweenRounds(Tx tx, MirrorOrBuilder mirror, boolean value) {
        Bucket bucket = bucket(tx, mirror);
        if (bucket.getBetweenRounds() != value) {
            tx.put(
                    OmTables.BUCKETS,
                    rowOf(mirror),
                    bucket.toBuilder().setBetweenRounds(value).build());
        }
    }

    private static PortableSettings settingsOf(Follower own) {
        try {
            return PortableSettings.parseFrom(own.getSettings());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("OM has written these settings", e);
        }
    }

    private static Follower find(Tx tx, MirrorOrBuilder mirror) {
        return Followers.find(tx, rowOf(mirror), Followers.OWN);
    }

    private static Bucket bucket(Tx tx, MirrorOrBuilder mirror) {
        return Namespace.bucket(tx, mirror.getVolume(), mirror.getBucket());
    }

    private static String rowOf(MirrorOrBuilder mirror) {
        return Rows.bucket(mirror.getVolume(), mirror.getBucket());
    }
}
