package io.ozone.om.command.bucket;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Tx;
import io.ozone.om.state.LinkRecords;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.om.Volume;

/** Creates a bucket and replies with its row. A bucket with object lock keeps versions from the start. */
public final class CreateBucket {
    private CreateBucket() {}

    public static OmReply apply(Tx tx, Stamp stamp, OmCommand whole) {
        CreateBucketCommand command = whole.getCreateBucket();
        Volume volume = Namespace.volume(tx, command.getVolume());
        String row = Rows.bucket(command.getVolume(), command.getBucket());
        if (tx.contains(OmTables.BUCKETS, row)) {
            throw new Refusal(
                    ErrorCode.BUCKET_ALREADY_EXISTS,
                    "There is already a bucket " + command.getBucket() + " in volume " + volume.getName());
        }
        checkLimits(tx, volume, command);
        Bucket.Builder bucket = Bucket.newBuilder()
                .setVolume(command.getVolume())
                .setName(command.getBucket())
                .setOwner(command.getOwner())
                .setObjectId(stamp.index())
                .setCreatedMillis(stamp.timeMillis())
                .setModifiedMillis(stamp.timeMillis())
                .setLayout(command.getLayout())
                .setSpaceQuota(command.getSpaceQuota())
                .setNamespaceQuota(command.getNamespaceQuota())
                .addAllMetadata(command.getMetadataList());
        if (command.getLayout() == BucketLayout.FILE_SYSTEM_OPTIMIZED) {
            bucket.setRootDirectory(TreeTx.of(tx).newId());
        } else {
            DeletedDirectories.purgeBucket(TreeTx.of(tx).stored(), stamp, row);
        }
        if (command.hasSource()) {
            bucket.setSource(command.getSource());
        }
        if (command.hasReplication()) {
            bucket.setReplication(command.getReplication());
        }
        if (command.getConfigurationsList().stream()
                .anyMatch(one -> one.getKind() == BucketConfigurationKind.OBJECT_LOCK)) {
            if (command.getLayout() == BucketLayout.FILE_SYSTEM_OPTIMIZED) {
                throw new Refusal(
                        ErrorCode.NOT_IMPLEMENTED,
                        "Bucket " + command.getBucket() + " can't have directories and an object lock, which needs"
                                + " versions; give it the layout OBJECT_STORE");
            }
            bucket.setObjectLock(true).setVersioning(Versioning.ENABLED);
        }
        Bucket created =
                stamp.version() < ClusterVersion.ONE_ACCESS_MODEL ? bucket.build() : withAccessModel(tx, whole, bucket);
        tx.put(OmTables.BUCKETS, row, created);
        BucketCounts.change(tx, BucketCounts.withChangedEntries(volume, stamp), 1, created.getSpaceQuota());
        command.getConfigurationsList().forEach(one -> Configurations.put(tx, stamp, created, one));
        return OmReply.newBuilder().setBucket(created).build();
    }

    private static Bucket withAccessModel(Tx tx, OmCommand whole, Bucket.Builder bucket) {
        CreateBucketCommand command = whole.getCreateBucket();
        Caller creator = whole.getCaller();
        LinkRecords.passTo(tx, bucket.build(), creator.getUser(), command.getByAdministrator());
        if (command.hasSource()) {
            return command.hasTarget() ? LinkRecords.add(tx, bucket.build(), command.getTarget()) : bucket.build();
        }
        return bucket.setUnified(tx.contains(OmTables.META, OmTables.UNIFIES_NEW_BUCKETS))
                .build();
    }

    private static void checkLimits(Tx tx, Volume volume, CreateBucketCommand command) {
        Quotas.checkLimit("space quota", command.getSpaceQuota(), 0);
        Quotas.checkLimit("namespace quota", command.getNamespaceQuota(), 0);
        Quotas.checkBucketCount(volume);
        if (!command.hasSource()) {
            Quotas.checkBucketQuota(volume, 0, command.getSpaceQuota());
        }
        if (BucketCounts.all(tx) >= command.getMaxBuckets()) {
            throw new Refusal(
                    ErrorCode.TOO_MANY_BUCKETS,
                    "There are " + command.getMaxBuckets() + " buckets already, as many as there may be");
        }
    }
}
