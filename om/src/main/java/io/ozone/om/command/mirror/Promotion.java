package io.ozone.om.command.mirror;

import io.ozone.common.snapshot.MirrorNames;
import io.ozone.kv.Tx;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import io.ozone.om.command.snapshot.RestoreSnapshot;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.MirrorOrBuilder;
import io.ozone.wire.om.OmReply;
import java.util.Optional;

/** Makes a mirror an ordinary bucket. */
final class Promotion {
    private Promotion() {}

    static OmReply afterLastPass(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        end(tx, mirror);
        Followers.release(tx, stamp, row(mirror), Followers.OWN, PurgeSnapshot.BATCH);
        return OmReply.getDefaultInstance();
    }

    /**
     * Undoes the round that is under way, so the bucket is as its source was at one moment. It then replies with the
     * snapshot that keeps that round. {@code FollowerExpiry} later deletes the snapshot that is restored.
     */
    static OmReply force(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        Optional<Long> lastRound = Followers.findChangedOwn(tx, row(mirror));
        // A restore would delete locked versions.
        if (lastRound.isEmpty() || bucket(tx, mirror).getObjectLock()) {
            return afterLastPass(tx, stamp, mirror);
        }
        end(tx, mirror);
        return RestoreSnapshot.begin(tx, stamp, bucket(tx, mirror), lastRound.get(), "");
    }

    private static void end(Tx tx, MirrorOrBuilder mirror) {
        if (!MirrorNames.isOfAllBuckets(mirror)) {
            tx.put(
                    OmTables.BUCKETS,
                    row(mirror),
                    bucket(tx, mirror).toBuilder().clearMirrored().build());
        }
        tx.delete(OmTables.MIRRORS, row(mirror));
    }

    private static Bucket bucket(Tx tx, MirrorOrBuilder mirror) {
        return Namespace.bucket(tx, mirror.getVolume(), mirror.getBucket());
    }

    private static String row(MirrorOrBuilder mirror) {
        return Rows.bucket(mirror.getVolume(), mirror.getBucket());
    }
}
