package io.ozone.om.command;

import io.ozone.kv.Tx;
import io.ozone.om.command.acl.ChangeAcl;
import io.ozone.om.command.bucket.CreateBucket;
import io.ozone.om.command.bucket.DeleteBucket;
import io.ozone.om.command.bucket.DeleteBucketConfiguration;
import io.ozone.om.command.bucket.PutBucketConfiguration;
import io.ozone.om.command.bucket.RecordLink;
import io.ozone.om.command.bucket.SetBucketLimit;
import io.ozone.om.command.bucket.SetBucketProperty;
import io.ozone.om.command.bucket.SetOwnerQuota;
import io.ozone.om.command.bucket.Unify;
import io.ozone.om.command.group.AddGroup;
import io.ozone.om.command.group.BucketReports;
import io.ozone.om.command.group.MoveBucket;
import io.ozone.om.command.group.MoveSteps;
import io.ozone.om.command.identity.ChangeIdentities;
import io.ozone.om.command.identity.SecretUsers;
import io.ozone.om.command.key.AbortKey;
import io.ozone.om.command.key.AbortMultipartUpload;
import io.ozone.om.command.key.AllocateBlock;
import io.ozone.om.command.key.AppendFile;
import io.ozone.om.command.key.BlockLeases;
import io.ozone.om.command.key.CommitKey;
import io.ozone.om.command.key.CompleteMultipartUpload;
import io.ozone.om.command.key.ConcatFiles;
import io.ozone.om.command.key.CreateKey;
import io.ozone.om.command.key.CreateMultipartUpload;
import io.ozone.om.command.key.DeleteKey;
import io.ozone.om.command.key.DeleteKeys;
import io.ozone.om.command.key.DeleteOpenKeys;
import io.ozone.om.command.key.ExpireKeys;
import io.ozone.om.command.key.ExpireVersions;
import io.ozone.om.command.key.PurgeKeys;
import io.ozone.om.command.key.RenameKey;
import io.ozone.om.command.key.SetKeyLock;
import io.ozone.om.command.key.SetKeyMetadata;
import io.ozone.om.command.key.SetKeyTags;
import io.ozone.om.command.key.SyncFile;
import io.ozone.om.command.key.TruncateFile;
import io.ozone.om.command.mirror.CopyRow;
import io.ozone.om.command.mirror.CreateMirror;
import io.ozone.om.command.mirror.KeyClaims;
import io.ozone.om.command.mirror.MirrorCommands;
import io.ozone.om.command.mirror.MirroredTx;
import io.ozone.om.command.mirror.UnsettledKeys;
import io.ozone.om.command.notification.SettleNotifications;
import io.ozone.om.command.path.CreateDirectory;
import io.ozone.om.command.path.DeletePath;
import io.ozone.om.command.path.PurgeDirectories;
import io.ozone.om.command.path.RecoverLease;
import io.ozone.om.command.path.RenamePath;
import io.ozone.om.command.path.SetAttributes;
import io.ozone.om.command.path.SetPathTime;
import io.ozone.om.command.rewrite.BeginPass;
import io.ozone.om.command.rewrite.ContinuePass;
import io.ozone.om.command.rewrite.ReplaceBlocks;
import io.ozone.om.command.rewrite.TransitionKeys;
import io.ozone.om.command.secret.CreateEncryptionKey;
import io.ozone.om.command.secret.RevokeS3Secret;
import io.ozone.om.command.secret.SealSecrets;
import io.ozone.om.command.secret.SetS3Secret;
import io.ozone.om.command.snapshot.ContinueRestore;
import io.ozone.om.command.snapshot.CreateSnapshot;
import io.ozone.om.command.snapshot.DeleteSnapshot;
import io.ozone.om.command.snapshot.PurgeSnapshot;
import io.ozone.om.command.snapshot.RenameSnapshot;
import io.ozone.om.command.snapshot.RestoreSnapshot;
import io.ozone.om.command.snapshot.SetSnapshotSchedule;
import io.ozone.om.command.token.CreateDelegationToken;
import io.ozone.om.command.token.DeleteDelegationTokens;
import io.ozone.om.command.token.RenewDelegationToken;
import io.ozone.om.command.volume.CreateVolume;
import io.ozone.om.command.volume.DeleteVolume;
import io.ozone.om.command.volume.SetVolumeProperty;
import io.ozone.om.home.HomeTx;
import io.ozone.om.home.Homes;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.snapshot.SnapshotTx;
import io.ozone.om.state.BucketIds;
import io.ozone.om.state.OwnerUsage;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.om.state.Rows;
import io.ozone.om.state.VersionIndex;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.CommandRegistry;
import io.ozone.raft.state.ReplicatedState;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.raft.SetVersionCommand;
import java.util.Optional;

/**
 * OM's state machine: it dispatches every command to its {@code apply}, and turns a {@link Refusal} into an error
 * reply.
 */
public final class OmStateMachine implements ReplicatedState<OmCommand, OmReply> {
    private final CommandRegistry<OmCommand, CommandCase, OmReply> commands =
            CommandRegistry.<OmCommand, CommandCase, OmReply>of(CommandCase.class, OmCommand::getCommandCase)
                    .on(CommandCase.CREATE_VOLUME, OmCommand::getCreateVolume, CreateVolume::apply)
                    .on(CommandCase.SET_VOLUME_PROPERTY, OmCommand::getSetVolumeProperty, SetVolumeProperty::apply)
                    .on(CommandCase.DELETE_VOLUME, OmCommand::getDeleteVolume, DeleteVolume::apply)
                    .on(CommandCase.CREATE_BUCKET, OmStateMachine::createBucket)
                    .on(CommandCase.RECORD_LINK, OmCommand::getRecordLink, RecordLink::apply)
                    .on(CommandCase.UNIFY, OmCommand::getUnify, Unify::apply)
                    .on(CommandCase.SET_BUCKET_PROPERTY, OmCommand::getSetBucketProperty, SetBucketProperty::apply)
                    .on(CommandCase.SET_BUCKET_LIMIT, OmCommand::getSetBucketLimit, SetBucketLimit::apply)
                    .on(CommandCase.SET_OWNER_QUOTA, OmCommand::getSetOwnerQuota, SetOwnerQuota::apply)
                    .on(CommandCase.DELETE_BUCKET, OmCommand::getDeleteBucket, DeleteBucket::apply)
                    .on(CommandCase.PUT_BUCKET_CONFIGURATION, PutBucketConfiguration::apply)
                    .on(
                            CommandCase.DELETE_BUCKET_CONFIGURATION,
                            OmCommand::getDeleteBucketConfiguration,
                            DeleteBucketConfiguration::apply)
                    .on(CommandCase.CREATE_KEY, CreateKey::apply)
                    .on(CommandCase.ALLOCATE_BLOCK, OmCommand::getAllocateBlock, AllocateBlock::apply)
                    .on(CommandCase.LEASE_BLOCKS, BlockLeases::begin)
                    .on(CommandCase.END_BLOCK_LEASES, OmCommand::getEndBlockLeases, BlockLeases::end)
                    .on(CommandCase.COMMIT_KEY, CommitKey::apply)
                    .on(CommandCase.ABORT_KEY, OmCommand::getAbortKey, AbortKey::apply)
                    .on(
                            CommandCase.CREATE_MULTIPART_UPLOAD,
                            OmCommand::getCreateMultipartUpload,
                            CreateMultipartUpload::apply)
                    .on(CommandCase.COMPLETE_MULTIPART_UPLOAD, CompleteMultipartUpload::apply)
                    .on(
                            CommandCase.ABORT_MULTIPART_UPLOAD,
                            OmCommand::getAbortMultipartUpload,
                            AbortMultipartUpload::apply)
                    .on(CommandCase.RENAME_KEY, RenameKey::apply)
                    .on(CommandCase.SET_KEY_TAGS, SetKeyTags::apply)
                    .on(CommandCase.SET_KEY_METADATA, SetKeyMetadata::apply)
                    .on(CommandCase.SET_KEY_LOCK, OmCommand::getSetKeyLock, SetKeyLock::apply)
                    .on(CommandCase.DELETE_KEY, DeleteKey::apply)
                    .on(CommandCase.DELETE_KEYS, DeleteKeys::apply)
                    .on(CommandCase.DELETE_OPEN_KEYS, OmCommand::getDeleteOpenKeys, DeleteOpenKeys::apply)
                    .on(CommandCase.EXPIRE_KEYS, OmCommand::getExpireKeys, ExpireKeys::apply)
                    .on(CommandCase.EXPIRE_VERSIONS, OmCommand::getExpireVersions, ExpireVersions::apply)
                    .on(CommandCase.PURGE_KEYS, OmCommand::getPurgeKeys, PurgeKeys::apply)
                    .on(CommandCase.CREATE_DIRECTORY, OmCommand::getCreateDirectory, CreateDirectory::apply)
                    .on(CommandCase.RENAME_PATH, RenamePath::apply)
                    .on(CommandCase.DELETE_PATH, DeletePath::apply)
                    .on(CommandCase.SET_PATH_TIME, OmCommand::getSetPathTime, SetPathTime::apply)
                    .on(CommandCase.SYNC_FILE, OmCommand::getSyncFile, SyncFile::apply)
                    .on(CommandCase.RECOVER_LEASE, OmCommand::getRecoverLease, RecoverLease::apply)
                    .on(CommandCase.APPEND_FILE, AppendFile::apply)
                    .on(CommandCase.TRUNCATE_FILE, TruncateFile::apply)
                    .on(CommandCase.CONCAT_FILES, ConcatFiles::apply)
                    .on(CommandCase.SET_ATTRIBUTES, SetAttributes::apply)
                    .on(CommandCase.CHANGE_ACL, OmCommand::getChangeAcl, ChangeAcl::apply)
                    .on(CommandCase.SET_READ_ONLY, OmCommand::getSetReadOnly, ReadOnly::apply)
                    .on(CommandCase.PURGE_DIRECTORIES, OmCommand::getPurgeDirectories, PurgeDirectories::apply)
                    .on(CommandCase.SETTLE_NOTIFICATIONS, OmCommand::getSettleNotifications, SettleNotifications::apply)
                    .on(CommandCase.SET_S3_SECRET, OmCommand::getSetS3Secret, SetS3Secret::apply)
                    .on(CommandCase.REVOKE_S3_SECRET, OmCommand::getRevokeS3Secret, RevokeS3Secret::apply)
                    .on(
                            CommandCase.CREATE_ENCRYPTION_KEY,
                            OmCommand::getCreateEncryptionKey,
                            CreateEncryptionKey::apply)
                    .on(CommandCase.SEAL_SECRETS, OmCommand::getSealSecrets, SealSecrets::apply)
                    .on(
                            CommandCase.CREATE_DELEGATION_TOKEN,
                            OmCommand::getCreateDelegationToken,
                            CreateDelegationToken::apply)
                    .on(
                            CommandCase.RENEW_DELEGATION_TOKEN,
                            OmCommand::getRenewDelegationToken,
                            RenewDelegationToken::apply)
                    .on(
                            CommandCase.DELETE_DELEGATION_TOKENS,
                            OmCommand::getDeleteDelegationTokens,
                            DeleteDelegationTokens::apply)
                    .on(CommandCase.SET_VERSION, OmCommand::getSetVersion, OmStateMachine::onVersion)
                    .on(CommandCase.CHANGE_IDENTITIES, OmCommand::getChangeIdentities, ChangeIdentities::apply)
                    .on(CommandCase.RECORD_KEY_USE, OmCommand::getRecordKeyUse, ChangeIdentities::recordUse)
                    .on(CommandCase.HOLD_DELETIONS, OmCommand::getHoldDeletions, HoldCommands::hold)
                    .on(CommandCase.RELEASE_HOLD, OmCommand::getReleaseHold, HoldCommands::release)
                    .on(CommandCase.LIMIT_HOLDS, OmCommand::getLimitHolds, HoldCommands::limit)
                    .on(CommandCase.CONFIRM_RESTORE, ReadOnly::confirmRestore)
                    .on(CommandCase.FREE_ORPHANS, OmCommand::getFreeOrphans, FreeOrphans::apply)
                    .on(CommandCase.RECORD_TASK, OmCommand::getRecordTask, RecordTask::apply)
                    .on(CommandCase.CREATE_SNAPSHOT, OmCommand::getCreateSnapshot, CreateSnapshot::apply)
                    .on(CommandCase.RENAME_SNAPSHOT, OmCommand::getRenameSnapshot, RenameSnapshot::apply)
                    .on(CommandCase.DELETE_SNAPSHOT, OmCommand::getDeleteSnapshot, DeleteSnapshot::apply)
                    .on(CommandCase.PURGE_SNAPSHOT, OmCommand::getPurgeSnapshot, PurgeSnapshot::apply)
                    .on(CommandCase.RESTORE_SNAPSHOT, OmCommand::getRestoreSnapshot, RestoreSnapshot::apply)
                    .on(CommandCase.CONTINUE_RESTORE, OmCommand::getContinueRestore, ContinueRestore::apply)
                    .on(
                            CommandCase.SET_SNAPSHOT_SCHEDULE,
                            OmCommand::getSetSnapshotSchedule,
                            SetSnapshotSchedule::apply)
                    .on(CommandCase.REWRITE_BUCKET, OmCommand::getRewriteBucket, BeginPass::rewriteBucket)
                    .on(
                            CommandCase.NOTE_DEFAULT_REPLICATION,
                            OmCommand::getNoteDefaultReplication,
                            BeginPass::noteDefault)
                    .on(CommandCase.SWEEP_CONTAINERS, OmCommand::getSweepContainers, BeginPass::sweep)
                    .on(CommandCase.CONTINUE_REWRITE_PASS, OmCommand::getContinueRewritePass, ContinuePass::apply)
                    .on(CommandCase.TRANSITION_KEYS, OmCommand::getTransitionKeys, TransitionKeys::apply)
                    .on(CommandCase.LEASE_COPIES, OmCommand::getLeaseCopies, ReplaceBlocks::lease)
                    .on(CommandCase.REPLACE_BLOCKS, OmCommand::getReplaceBlocks, ReplaceBlocks::apply)
                    .on(CommandCase.PAUSE_REWRITES, OmCommand::getPauseRewrites, ReplaceBlocks::pause)
                    .on(CommandCase.SET_REMOTE, OmCommand::getSetRemote, MirrorCommands::setRemote)
                    .on(CommandCase.CREATE_MIRROR, CreateMirror::apply)
                    .on(CommandCase.CHANGE_MIRROR, OmCommand::getChangeMirror, MirrorCommands::change)
                    .on(CommandCase.REPORT_MIRROR, OmCommand::getReportMirror, MirrorCommands::report)
                    .on(CommandCase.COPY_SETTINGS, MirrorCommands::copySettings)
                    .on(CommandCase.COPY_ROW, CopyRow::apply)
                    .on(CommandCase.CLAIM_KEY, OmCommand::getClaimKey, KeyClaims::apply)
                    .on(CommandCase.PURGE_SETTLED_KEYS, OmCommand::getPurgeSettledKeys, KeyClaims::purge)
                    .on(CommandCase.ADD_GROUP, OmCommand::getAddGroup, AddGroup::add)
                    .on(CommandCase.JOIN_ROOT, OmCommand::getJoinRoot, AddGroup::join)
                    .on(CommandCase.MOVE_BUCKET, OmCommand::getMoveBucket, MoveBucket::apply)
                    .on(CommandCase.MOVE_STEP, OmCommand::getMoveStep, MoveSteps::apply)
                    .on(CommandCase.REPORT_BUCKETS, OmCommand::getReportBuckets, BucketReports::take)
                    .on(CommandCase.ROOT_NEWS, OmCommand::getRootNews, BucketReports::learn)
                    .on(CommandCase.NOTE_OLD_CLIENT, OmCommand::getNoteOldClient, MoveBucket::noteOldClient)
                    .build();

    @Override
    public OmReply apply(Tx tx, Stamp logged, OmCommand command) {
        try {
            Optional<Homes> homes = Homes.find(tx);
            long offset = homes.map(found -> found.state().getNumberOffset()).orElse(0L);
            Stamp stamp =
                    offset == 0 ? logged : new Stamp(logged.index() + offset, logged.timeMillis(), logged.version());
            if (isBetweenGroups(command)) {
                ReadOnly.check(tx, stamp, command);
                return commands.apply(tx, stamp, command);
            }
            // A group that has lost the bucket gives no other answer, because the client would not repeat the call.
            Tx own =
                    homes.map(found -> HomeTx.around(tx, found, stamp, command)).orElse(tx);
            ReadOnly.check(tx, stamp, command);
            return applyInLayers(own, stamp, command);
        } catch (Refusal refusal) {
            return OmReply.newBuilder()
                    .setError(refusal.code().name())
                    .setMessage(refusal.getMessage())
                    .build();
        }
    }

    /** These write rows as they are stored, also those of buckets that this group does not serve. */
    private static boolean isBetweenGroups(OmCommand command) {
        return switch (command.getCommandCase()) {
            case ADD_GROUP, JOIN_ROOT, MOVE_BUCKET, MOVE_STEP, REPORT_BUCKETS, ROOT_NEWS -> true;
            default -> false;
        };
    }

    private OmReply applyInLayers(Tx tx, Stamp stamp, OmCommand command) {
        Tx stored = new RewriteQueue(new OwnerUsage(RememberedRows.of(tx)), stamp);
        if (command.hasContinueRewritePass() || command.hasTransitionKeys() || command.hasReplaceBlocks()) {
            // A saved value would keep the old blocks.
            return commands.apply(stored, stamp, command);
        }
        SnapshotTx rows = new SnapshotTx(stored, command);
        if (command.getBucketId() != 0) {
            BucketIds.check(rows, command);
        }
        TreeTx tree = MirroredTx.around(new VersionIndex(rows), stamp, command);
        OmReply reply = UnsettledKeys.before(stored, command).orElseGet(() -> commands.apply(tree, stamp, command));
        tree.finish();
        rows.finish();
        return reply;
    }

    private static OmReply createBucket(Tx tx, Stamp stamp, OmCommand command) {
        OmReply reply = CreateBucket.apply(tx, stamp, command);
        if (!command.getPlacement().isEmpty()) {
            Bucket created = reply.getBucket();
            MoveBucket.place(tx, stamp, Rows.bucket(created.getVolume(), created.getName()), command.getPlacement());
        }
        return reply;
    }

    private static OmReply onVersion(Tx tx, Stamp stamp, SetVersionCommand command) {
        Unify.onVersion(tx, stamp, command);
        return SecretUsers.onVersion(tx, stamp, command);
    }

    @Override
    public boolean failed(OmReply reply) {
        return !reply.getError().isEmpty();
    }

    @Override
    public boolean takesBatches() {
        return true;
    }

    @Override
    public boolean isBulky(OmCommand command) {
        return switch (command.getCommandCase()) {
            case COMPLETE_MULTIPART_UPLOAD, ABORT_MULTIPART_UPLOAD, DELETE_KEYS, DELETE_BUCKET, CONCAT_FILES -> true;
            case CREATE_SNAPSHOT, DELETE_SNAPSHOT, RESTORE_SNAPSHOT, SET_OWNER_QUOTA, SET_REMOTE -> true;
            case CONTINUE_REWRITE_PASS, TRANSITION_KEYS, REPLACE_BLOCKS -> true;
            case CREATE_MIRROR, CHANGE_MIRROR, REPORT_MIRROR, COPY_SETTINGS, PURGE_SETTLED_KEYS -> true;
            // Whoever sees a frozen bucket must also find the replies of all earlier commands.
            case MOVE_STEP, REPORT_BUCKETS, ROOT_NEWS -> true;
            case CREATE_KEY -> !command.getCreateKey().getSourceKey().isEmpty();
            default -> false;
        };
    }

    @Override
    public int versionSetBy(OmCommand command) {
        return command.getSetVersion().getVersion();
    }
}
