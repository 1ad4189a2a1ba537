package io.ozone.om;

import com.google.protobuf.ByteString;
import io.ozone.common.erasure.Schemes;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.snapshot.SchedulePeriod;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.KeyValue;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.om.AbortKeyCommand;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.AllocateBlockCommand;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.CompletedPart;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.ContinueRestoreCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.DefaultRetention;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteBucketConfigurationCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.DeletePathCommand;
import io.ozone.wire.om.DeleteSnapshotCommand;
import io.ozone.wire.om.DeleteVolumeCommand;
import io.ozone.wire.om.EndBlockLeasesCommand;
import io.ozone.wire.om.ExpireKeysCommand;
import io.ozone.wire.om.ExpireVersionsCommand;
import io.ozone.wire.om.ExpiredKey;
import io.ozone.wire.om.ExpiredVersion;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.LeaseBlocksCommand;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.LifecycleRule;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.NotificationRule;
import io.ozone.wire.om.NotificationRules;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.RateLimit;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.RestoreSnapshotCommand;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.SetBucketLimitCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import io.ozone.wire.om.SetReadOnlyCommand;
import io.ozone.wire.om.SetSnapshotScheduleCommand;
import io.ozone.wire.om.SettleNotificationsCommand;
import io.ozone.wire.om.SnapshotSchedule;
import io.ozone.wire.om.SyncFileCommand;
import io.ozone.wire.om.Versioning;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds commands as they are in the Raft log, with the fields that the leader fills. */
public final class Commands {
    public static final Replication CODE = Schemes.parse("rs-2-1");
    public static final Supplier<Optional<Conversion>> TO_INFREQUENT_ACCESS =
            () -> Optional.of(new Conversion(CODE, 256 << 10));
    public static final Replication THREE = ratis(3);
    public static final Replication ONE = ratis(1);
    public static final int MANY = 1_000_000;

    private Commands() {}

    public static Replication ratis(int factor) {
        return Replication.newBuilder()
                .setType(ReplicationType.RATIS)
                .setFactor(factor)
                .build();
    }

    public static Block block(long localId, long length) {
        return Block.newBuilder()
                .setId(BlockId.newBuilder().setContainerId(1 + localId / 100).setLocalId(localId))
                .setLength(length)
                .build();
    }

    public static CreateVolumeCommand.Builder volume(String volume) {
        return CreateVolumeCommand.newBuilder()
                .setVolume(volume)
                .setOwner("alice")
                .setMaxVolumes(MANY);
    }

    public static OmCommand of(CreateVolumeCommand.Builder command) {
        return OmCommand.newBuilder().setCreateVolume(command).build();
    }

    public static CreateBucketCommand.Builder bucket(String volume, String bucket) {
        return CreateBucketCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setOwner("alice")
                .setLayout(BucketLayout.OBJECT_STORE)
                .setMaxBuckets(MANY);
    }

    public static OmCommand of(CreateBucketCommand.Builder command) {
        return OmCommand.newBuilder().setCreateBucket(command).build();
    }

    public static CreateKeyCommand.Builder open(String volume, String bucket, String key, Block... blocks) {
        return CreateKeyCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setReplication(THREE)
                .setBlockSize(1 << 20)
                .setOwner("alice")
                .addAllBlocks(List.of(blocks));
    }

    public static OmCommand of(CreateKeyCommand.Builder command) {
        return OmCommand.newBuilder().setCreateKey(command).build();
    }

    public static CommitKeyCommand.Builder commit(
            String volume, String bucket, String key, long session, Block... written) {
        return CommitKeyCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setSession(session)
                .setLength(List.of(written).stream().mapToLong(Block::getLength).sum())
                .addAllBlocks(List.of(written));
    }

    public static OmCommand of(CommitKeyCommand.Builder command) {
        return OmCommand.newBuilder().setCommitKey(command).build();
    }

    public static OmCommand allocate(String volume, String bucket, String key, long session, Block block) {
        return OmCommand.newBuilder()
                .setAllocateBlock(AllocateBlockCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(session)
                        .setBlock(block))
                .build();
    }

    public static OmCommand readOnly(boolean on) {
        return OmCommand.newBuilder()
                .setSetReadOnly(SetReadOnlyCommand.newBuilder().setReadOnly(on))
                .build();
    }

    /** @param blocks new ones, whose lengths are those of the data */
    public static OmCommand sync(String volume, String bucket, String key, long session, Block... blocks) {
        return OmCommand.newBuilder()
                .setSyncFile(SyncFileCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(session)
                        .addAllBlocks(List.of(blocks)))
                .build();
    }

    public static OmCommand abort(String volume, String bucket, String key, long session) {
        return OmCommand.newBuilder()
                .setAbortKey(AbortKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setSession(session))
                .build();
    }

    public static OmCommand delete(String volume, String bucket, String key) {
        return OmCommand.newBuilder()
                .setDeleteKey(DeleteKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key))
                .build();
    }

    public static OmCommand of(DeleteKeyCommand.Builder command) {
        return OmCommand.newBuilder().setDeleteKey(command).build();
    }

    public static Condition ifExists() {
        return Condition.newBuilder().setExists(true).build();
    }

    public static Condition ifAbsent() {
        return Condition.newBuilder().setAbsent(true).build();
    }

    public static Condition ifEtag(String etag) {
        return Condition.newBuilder().setEtag(etag).build();
    }

    public static Condition ifNotEtag(String etag) {
        return Condition.newBuilder().setNotEtag(etag).build();
    }

    public static Condition ifModified(long seconds) {
        return Condition.newBuilder().setModifiedSeconds(seconds).build();
    }

    public static Condition ifSize(long bytes) {
        return Condition.newBuilder().setSize(bytes).build();
    }

    public static Condition ifUpdateId(long updateId) {
        return Condition.newBuilder().setUpdateId(updateId).build();
    }

    public static OmCommand deleteAll(String volume, String bucket, List<String> keys) {
        return OmCommand.newBuilder()
                .setDeleteKeys(DeleteKeysCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .addAllKeys(keys))
                .build();
    }

    public static OmCommand deleteVersion(String volume, String bucket, String key, String versionId) {
        return OmCommand.newBuilder()
                .setDeleteKey(DeleteKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setVersionId(versionId))
                .build();
    }

    public static OmCommand versioning(String volume, String bucket, Versioning versioning) {
        return OmCommand.newBuilder()
                .setSetBucketProperty(SetBucketPropertyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setVersioning(versioning))
                .build();
    }

    public static OmCommand rename(String volume, String bucket, String from, String to) {
        return OmCommand.newBuilder()
                .setRenameKey(RenameKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setFromKey(from)
                        .setToKey(to))
                .build();
    }

    public static OmCommand tag(String volume, String bucket, String key, KeyValue... tags) {
        return tagVersion(volume, bucket, key, "", tags);
    }

    public static OmCommand tagVersion(String volume, String bucket, String key, String versionId, KeyValue... tags) {
        return OmCommand.newBuilder()
                .setSetKeyTags(SetKeyTagsCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setVersionId(versionId)
                        .addAllTags(List.of(tags)))
                .build();
    }

    /** @param value empty = the entry is removed */
    public static OmCommand annotate(
            String volume, String bucket, String key, String versionId, String name, String value) {
        return OmCommand.newBuilder()
                .setSetKeyMetadata(SetKeyMetadataCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setVersionId(versionId)
                        .setEntry(pair(name, value)))
                .build();
    }

    public static KeyValue pair(String key, String value) {
        return KeyValue.newBuilder().setKey(key).setValue(value).build();
    }

    public static OmCommand snapshot(String volume, String bucket, String name) {
        return OmCommand.newBuilder()
                .setCreateSnapshot(CreateSnapshotCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setSnapshot(name))
                .build();
    }

    /** With all that is below the path. */
    public static OmCommand deletePath(String volume, String bucket, String path) {
        return OmCommand.newBuilder()
                .setDeletePath(DeletePathCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setRecursive(true))
                .build();
    }

    public static OmCommand renamePath(String volume, String bucket, String from, String to) {
        return OmCommand.newBuilder()
                .setRenamePath(RenamePathCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setFromPath(from)
                        .setToPath(to))
                .build();
    }

    public static OmCommand hourlySnapshot(String volume, String bucket, String name) {
        OmCommand.Builder command = snapshot(volume, bucket, name).toBuilder();
        command.getCreateSnapshotBuilder().setPeriod(SchedulePeriod.HOURLY.name());
        return command.build();
    }

    public static OmCommand schedule(String volume, String bucket, int hourly) {
        return OmCommand.newBuilder()
                .setSetSnapshotSchedule(SetSnapshotScheduleCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setSchedule(SnapshotSchedule.newBuilder().setHourly(hourly)))
                .build();
    }

    public static OmCommand restore(String volume, String bucket, String name, String scope) {
        return OmCommand.newBuilder()
                .setRestoreSnapshot(RestoreSnapshotCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setSnapshot(name)
                        .setScope(scope))
                .build();
    }

    public static OmCommand continueRestore(String bucketRow, int limit) {
        return OmCommand.newBuilder()
                .setContinueRestore(
                        ContinueRestoreCommand.newBuilder().setRow(bucketRow).setLimit(limit))
                .build();
    }

    public static CreateKeyCommand.Builder copy(String volume, String bucket, String from, Key source, String to) {
        CreateKeyCommand.Builder copy = open(volume, bucket, to)
                .setReplication(source.getReplication())
                .setSourceKey(from)
                .setSourceGeneration(source.getUpdateId())
                .setCommit(commit(volume, bucket, to, 0).setLength(source.getLength()));
        return source.hasEncryption() ? copy.setEncryption(source.getEncryption()) : copy;
    }

    public static OmCommand deleteSnapshot(String volume, String bucket, String name, int limit) {
        return OmCommand.newBuilder()
                .setDeleteSnapshot(DeleteSnapshotCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setSnapshot(name)
                        .setLimit(limit))
                .build();
    }

    public static OmCommand limit(String volume, String bucket, long requestsPerSecond) {
        return OmCommand.newBuilder()
                .setSetBucketLimit(SetBucketLimitCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setRateLimit(RateLimit.newBuilder().setRequestsPerSecond(requestsPerSecond)))
                .build();
    }

    public static OmCommand deleteBucket(String volume, String bucket) {
        return OmCommand.newBuilder()
                .setDeleteBucket(
                        DeleteBucketCommand.newBuilder().setVolume(volume).setBucket(bucket))
                .build();
    }

    public static BucketConfiguration tagging(String document) {
        return BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.TAGGING)
                .setDocument(ByteString.copyFromUtf8(document))
                .build();
    }

    public static LifecycleRule.Builder rule(String id, String prefix) {
        return LifecycleRule.newBuilder().setId(id).setPrefix(prefix).setEnabled(true);
    }

    public static BucketConfiguration lifecycle(LifecycleRule.Builder... rules) {
        Lifecycle.Builder lifecycle = Lifecycle.newBuilder();
        List.of(rules).forEach(lifecycle::addRules);
        return BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.LIFECYCLE)
                .setLifecycle(lifecycle)
                .build();
    }

    public static OmCommand configure(String volume, String bucket, String user, BucketConfiguration configuration) {
        return OmCommand.newBuilder()
                .setPutBucketConfiguration(PutBucketConfigurationCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setUser(user)
                        .setConfiguration(configuration))
                .build();
    }

    public static OmCommand unconfigure(String volume, String bucket, String user, BucketConfigurationKind kind) {
        return OmCommand.newBuilder()
                .setDeleteBucketConfiguration(DeleteBucketConfigurationCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setUser(user)
                        .setKind(kind))
                .build();
    }

    public static NotificationRule.Builder notice(String id, String target, NotificationEvent... events) {
        return NotificationRule.newBuilder().setId(id).setTarget(target).addAllEvents(List.of(events));
    }

    public static BucketConfiguration notification(NotificationRule.Builder... rules) {
        NotificationRules.Builder notification = NotificationRules.newBuilder();
        List.of(rules).forEach(notification::addRules);
        return BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.NOTIFICATION)
                .setNotification(notification)
                .build();
    }

    /** @param limit most events queued for a target */
    public static OmCommand notify(String volume, String bucket, long limit, NotificationRule.Builder... rules) {
        OmCommand command = configure(volume, bucket, "alice", notification(rules));
        return command.toBuilder()
                .setPutBucketConfiguration(
                        command.getPutBucketConfiguration().toBuilder().setNotificationLimit(limit))
                .build();
    }

    public static SettleNotificationsCommand.Builder settle(String target, long limit, String... rows) {
        return SettleNotificationsCommand.newBuilder()
                .setTarget(target)
                .setLimit(limit)
                .addAllRows(List.of(rows));
    }

    public static OmCommand of(SettleNotificationsCommand.Builder command) {
        return OmCommand.newBuilder().setSettleNotifications(command).build();
    }

    public static ExpireKeysCommand.Builder expire(String volume, String bucket, long lifecycleId) {
        return ExpireKeysCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setLifecycleId(lifecycleId);
    }

    public static OmCommand of(ExpireKeysCommand.Builder command) {
        return OmCommand.newBuilder().setExpireKeys(command).build();
    }

    public static ExpiredKey expired(String key, long updateId) {
        return ExpiredKey.newBuilder().setKey(key).setUpdateId(updateId).build();
    }

    public static ExpireVersionsCommand.Builder expireVersions(String volume, String bucket, long lifecycleId) {
        return ExpireVersionsCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setLifecycleId(lifecycleId);
    }

    public static OmCommand of(ExpireVersionsCommand.Builder command) {
        return OmCommand.newBuilder().setExpireVersions(command).build();
    }

    public static ExpiredVersion expired(Key version, int newerNoncurrent) {
        return ExpiredVersion.newBuilder()
                .setVersion(version.getVersion())
                .setUpdateId(version.getUpdateId())
                .setNewerNoncurrent(newerNoncurrent)
                .build();
    }

    /** @param days 0 = without a default retention */
    public static BucketConfiguration objectLock(RetentionMode mode, int days) {
        BucketConfiguration.Builder configuration =
                BucketConfiguration.newBuilder().setKind(BucketConfigurationKind.OBJECT_LOCK);
        if (days > 0) {
            configuration.setDefaultRetention(
                    DefaultRetention.newBuilder().setMode(mode).setDays(days));
        }
        return configuration.build();
    }

    public static KeyLock retained(RetentionMode mode, long untilMillis) {
        return KeyLock.newBuilder()
                .setRetention(Retention.newBuilder().setMode(mode).setUntilMillis(untilMillis))
                .build();
    }

    public static KeyLock held(boolean hold) {
        return KeyLock.newBuilder().setLegalHold(hold).build();
    }

    public static SetKeyLockCommand.Builder lock(
            String volume, String bucket, String key, String versionId, KeyLock lock) {
        return SetKeyLockCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setVersionId(versionId)
                .setLock(lock);
    }

    public static OmCommand of(SetKeyLockCommand.Builder command) {
        return OmCommand.newBuilder().setSetKeyLock(command).build();
    }

    public static OmCommand deleteVolume(String volume) {
        return OmCommand.newBuilder()
                .setDeleteVolume(DeleteVolumeCommand.newBuilder().setVolume(volume))
                .build();
    }

    public static CreateMultipartUploadCommand.Builder upload(String volume, String bucket, String key) {
        return CreateMultipartUploadCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setReplication(THREE)
                .setOwner("alice");
    }

    public static OmCommand of(CreateMultipartUploadCommand.Builder command) {
        return OmCommand.newBuilder().setCreateMultipartUpload(command).build();
    }

    public static CreateKeyCommand.Builder openPart(
            String volume, String bucket, String key, String uploadId, int number, Block... blocks) {
        return open(volume, bucket, key, blocks).setUploadId(uploadId).setPartNumber(number);
    }

    public static CompleteMultipartUploadCommand.Builder complete(
            String volume, String bucket, String key, String uploadId, CompletedPart... parts) {
        return CompleteMultipartUploadCommand.newBuilder()
                .setVolume(volume)
                .setBucket(bucket)
                .setKey(key)
                .setUploadId(uploadId)
                .addAllParts(List.of(parts));
    }

    public static OmCommand of(CompleteMultipartUploadCommand.Builder command) {
        return OmCommand.newBuilder().setCompleteMultipartUpload(command).build();
    }

    public static CompletedPart part(int number, String etag) {
        return CompletedPart.newBuilder().setNumber(number).setEtag(etag).build();
    }

    public static OmCommand abortUpload(String volume, String bucket, String key, String uploadId) {
        return OmCommand.newBuilder()
                .setAbortMultipartUpload(AbortMultipartUploadCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key)
                        .setUploadId(uploadId))
                .build();
    }

    /** An MD5 that depends only on the number. */
    public static String md5(int number) {
        return "%032x".formatted(number);
    }

    public static OmCommand lease(String volume, String bucket, Block... blocks) {
        return OmCommand.newBuilder()
                .setLeaseBlocks(LeaseBlocksCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setReplication(THREE)
                        .addAllBlocks(List.of(blocks)))
                .build();
    }

    public static OmCommand endLease(long lease) {
        return OmCommand.newBuilder()
                .setEndBlockLeases(EndBlockLeasesCommand.newBuilder().addLeases(lease))
                .build();
    }
}
