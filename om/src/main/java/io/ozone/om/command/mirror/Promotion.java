package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.kv.Tx;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorOrBuilder;
import io.ozone.wire.om.OmReply;

/** Makes a mirror an ordinary bucket. */
final class Promotion {
    private Promotion() {}

    static OmReply afterLastPass(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        end(tx, mirror);
        return hasRounds(mirror) ? OwnRounds.end(tx, stamp, mirror) : OmReply.getDefaultInstance();
    }

    /** The mirror of a site undoes the round that is under way, so it is as its source was at one moment. */
    static OmReply force(Tx tx, Stamp stamp, MirrorOrBuilder mirror) {
        end(tx, mirror);
        return hasRounds(mirror) ? OwnRounds.returnToLast(tx, stamp, mirror) : OmReply.getDefaultInstance();
    }

    private static boolean hasRounds(MirrorOrBuilder mirror) {
        return mirror.getSite() && !MirrorNames.isOfAllBuckets(mirror);
    }

    /** Gives the bucket to the clients. The mirror continues, for the keys that are not settled. */
    static void readThrough(Tx tx, Stamp stamp, Mirror.Builder mirror) {
        if (mirror.getSite() || MirrorNames.isOfAllBuckets(mirror)) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Reading through is implemented only for single buckets of a remote without --site. Promote "
                            + row(mirror) + " without --read-through");
        }
        if (mirror.getState().getFileTree()) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Reading through is not implemented for a source that lists keys in another order than S3. Promote "
                            + row(mirror) + " without --read-through");
        }
        // Only then is the order of the source's listings known. The settings are copied again after the switch.
        if (!mirror.getState().getHasSettings()) {
            throw new Refusal(
                    ErrorCode.INVALID_STATE,
                    "No gateway has copied the settings of " + row(mirror) + " yet; see 'ozone mirror status'");
        }
        if (mirror.getSwitchedMillis() == 0) {
            mirror.setSwitchedMillis(stamp.timeMillis());
            tx.put(
                    OmTables.BUCKETS,
                    row(mirror),
                    bucket(tx, mirror).toBuilder().setReadThrough(stamp.index()).build());
        }
    }

    private static void end(Tx tx, MirrorOrBuilder mirror) {
        if (!MirrorNames.isOfAllBuckets(mirror)) {
            tx.put(
                    OmTables.BUCKETS,
                    row(mirror),
                    bucket(tx, mirror).toBuilder()
                            .clearMirrored()
                            .clearReadThrough()
                            .build());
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
