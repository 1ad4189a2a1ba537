package io.ozone.om.background;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Snapshot;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.server.PeriodicTasks;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeleteSnapshotCommand;
import io.ozone.wire.om.Follower;
import io.ozone.wire.om.OmCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drops the hidden snapshots that hold too much for too long, so that a dead mirror can't fill its source. */
@NullMarked
public final class FollowerExpiry implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerExpiry.class);

    private static final Duration LONGEST_ROUND = Duration.ofDays(30);

    private final Proposals proposals;
    private final LongSupplier millis;
    private final long mostBytes;

    public FollowerExpiry(Proposals proposals, LongSupplier millis, long mostBytes) {
        this.proposals = proposals;
        this.millis = millis;
        this.mostBytes = mostBytes;
    }

    @Override
    public void run() throws InterruptedException {
        for (DeleteSnapshotCommand delete : proposals.isLeader() ? due() : List.<DeleteSnapshotCommand>of()) {
            OmCommand command = OmCommand.newBuilder().setDeleteSnapshot(delete).build();
            if (proposals.propose(command, ErrorCode.BUCKET_NOT_FOUND)) {
                LOG.info(
                        "Dropped the snapshots that {}/{} has kept for the mirror '{}'",
                        delete.getVolume(),
                        delete.getBucket(),
                        delete.getFollower());
            }
        }
    }

    private List<DeleteSnapshotCommand> due() {
        List<DeleteSnapshotCommand> due = new ArrayList<>();
        try (Snapshot rows = proposals.rows();
                Cursor<String, Follower> followers = rows.scan(OmTables.FOLLOWERS, null, null)) {
            while (followers.next()) {
                String id = Followers.idOf(followers.key());
                Bucket bucket = rows.get(OmTables.BUCKETS, Rows.bucketOf(followers.key()))
                        .orElseThrow();
                if (followers.value().getSnapshotsCount() > 0 && isDue(rows, bucket, id, followers.value())) {
                    due.add(DeleteSnapshotCommand.newBuilder()
                            .setVolume(bucket.getVolume())
                            .setBucket(bucket.getName())
                            .setFollower(id)
                            .setLimit(PurgeSnapshot.BATCH)
                            .build());
                }
            }
        }
        return due;
    }

    private boolean isDue(Snapshot rows, Bucket bucket, String id, Follower follower) {
        if (id.equals(Followers.OWN)) {
            return !bucket.getMirrored();
        }
        // The saved rows of an emptied bucket would keep its owner from deleting it.
        boolean isEmptied = bucket.getUsedNamespace() == 0
                && Snapshots.hasChanges(
                        rows, Rows.bucket(bucket.getVolume(), bucket.getName()), follower.getSnapshots(0));
        return isEmptied
                || bucket.getSnapshots().getUsedBytes() - follower.getHeldBytes() > mostBytes
                || millis.getAsLong() - follower.getSinceMillis() > LONGEST_ROUND.toMillis();
    }
}
