package io.ozone.om.command.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.kv.Tx;
import io.ozone.om.command.bucket.CreateBucket;
import io.ozone.om.command.snapshot.Followers;
import io.ozone.om.command.snapshot.RestoreSnapshot;
import io.ozone.om.snapshot.Snapshots;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketTemplate;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;

/** Creates a mirror. A mirror deletes what its source lacks, so its bucket is a new one, or a snapshot keeps it. */
public final class CreateMirror {
    private CreateMirror() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CreateMirrorCommand command = whole.getCreateMirror();
        Mirror.Builder mirror = Mirror.newBuilder()
                .setVolume(command.getCreate().getVolume())
                .setBucket(command.getCreate().getBucket())
                .setRemote(command.getRemote())
                .setSourceBucket(command.getSourceBucket())
                .setBytesPerSecond(command.getBytesPerSecond())
                .setSite(Namespace.remote(tx, command.getRemote()).getSite())
                .setWaiting(command.getReverse())
                .setIdentities(command.getIdentities())
                // No gateway can take a later mirror of this name by what it has read of an earlier one.
                .setChanges(stamp.index())
                .setCreated(stamp.index())
                .setDue(true);
        String row = Rows.bucket(mirror.getVolume(), mirror.getBucket());
        if (tx.contains(OmTables.MIRRORS, row)) {
            throw new Refusal(ErrorCode.BUCKET_ALREADY_EXISTS, mirror.getBucket() + " is a mirror already");
        }
        if (!mirror.getSite()
                && (command.getReverse()
                        || command.getIdentities()
                        || command.getSourceBucket().contains("/"))) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Remote " + command.getRemote() + " was added without --site, so it has no volumes, identities or"
                            + " reverse mirrors");
        }
        if (command.getIdentities() && FollowedIdentities.find(tx).isPresent()) {
            throw new Refusal(ErrorCode.INVALID_STATE, "This cluster follows the identities of another site already");
        }
        OmReply reply = OmReply.getDefaultInstance();
        if (MirrorNames.isOfAllBuckets(mirror)) {
            mirror.setTemplate(BucketTemplate.newBuilder()
                    .setOwner(command.getCreate().getOwner())
                    .setReplication(command.getCreate().getReplication()));
        } else {
            reply = command.getReverse()
                    ? keepPresent(tx, stamp, mirror)
                    : CreateBucket.apply(
                            tx,
                            stamp,
                            whole.toBuilder()
                                    .setCreateBucket(command.getCreate())
                                    .build());
            Bucket.Builder bucket = Namespace.bucket(tx, mirror.getVolume(), mirror.getBucket()).toBuilder();
            if (bucket.getIdSuffix().isEmpty()) {
                bucket.setIdSuffix(command.getIdSuffix());
            }
            tx.put(OmTables.BUCKETS, row, bucket.setMirrored(true).build());
        }
        MirrorCommands.store(tx, mirror);
        return reply;
    }

    /** The snapshot has the writes that never reached the other site. */
    private static OmReply keepPresent(Tx tx, Stamp stamp, Mirror.Builder mirror) {
        Bucket bucket = Namespace.bucket(tx, mirror.getVolume(), mirror.getBucket());
        Snapshots.requireNoRestore(bucket);
        String row = Rows.bucket(mirror.getVolume(), mirror.getBucket());
        Followers.release(tx, stamp, row, Followers.OWN, 0);
        return RestoreSnapshot.keepPresent(tx, stamp, bucket, "mirror");
    }
}
