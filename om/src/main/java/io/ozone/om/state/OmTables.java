package io.ozone.om.state;

import io.ozone.kv.Codec;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.FileClaim;
import io.ozone.wire.om.Follower;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.LinkRecord;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.Notification;
import io.ozone.wire.om.NotificationTarget;
import io.ozone.wire.om.OwnerQuota;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.Prefix;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.om.SnapshotRestore;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.SnapshotSchedule;
import io.ozone.wire.om.StoredRow;
import io.ozone.wire.om.TaskProgress;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.UserVolumes;
import io.ozone.wire.om.Volume;
import java.util.List;

/**
 * All tables of {@code om.db}. Row keys are text, made by {@link Rows}; the messages are in {@code om.proto}.
 *
 * <p>Beside these the store keeps {@code transactionInfoTable}: the term and index up to which the rows are current.
 */
public final class OmTables {
    /** /user → the volumes the user owns. */
    public static final Table<String, UserVolumes> USERS =
            new Table<>("userTable", Codec.TEXT, Codec.message(UserVolumes.parser()));

    /** /volume */
    public static final Table<String, Volume> VOLUMES =
            new Table<>("volumeTable", Codec.TEXT, Codec.message(Volume.parser()));

    /** /volume/bucket */
    public static final Table<String, Bucket> BUCKETS =
            new Table<>("bucketTable", Codec.TEXT, Codec.message(Bucket.parser()));

    /** /owner → the quota of all buckets of an owner, and their usage; see {@link OwnerUsage}. */
    public static final Table<String, OwnerQuota> OWNER_QUOTAS =
            new Table<>("ownerQuotaTable", Codec.TEXT, Codec.message(OwnerQuota.parser()));

    /** The links that may be names of a bucket in S3. */
    public static final Table<String, LinkRecord> LINKS =
            new Table<>("linkTable", Codec.TEXT, Codec.message(LinkRecord.parser()));

    /** /volume/bucket/kind → a configuration of the bucket. */
    public static final Table<String, BucketConfiguration> BUCKET_CONFIGURATIONS =
            new Table<>("bucketConfigurationTable", Codec.TEXT, Codec.message(BucketConfiguration.parser()));

    /** /volume/bucket/key → its value: the newest version, unless that is a delete marker. */
    public static final Table<String, Key> KEYS = new Table<>("keyTable", Codec.TEXT, Codec.message(Key.parser()));

    /** /volume/bucket/key U+0000 version → a noncurrent version or a delete marker. */
    public static final Table<String, Key> VERSIONS =
            new Table<>("keyVersionTable", Codec.TEXT, Codec.message(Key.parser()));

    /** /volume/bucket/key/session → a write session; its object id is the session's number. */
    public static final Table<String, Key> OPEN_KEYS =
            new Table<>("openKeyTable", Codec.TEXT, Codec.message(Key.parser()));

    /** Command number → blocks that a client may write before it names their keys. */
    public static final Table<Long, BlockLease> BLOCK_LEASES =
            new Table<>("blockLeaseTable", Codec.LONG, Codec.message(BlockLease.parser()));

    /** /volume/bucket/key U+0000 upload id → a multipart upload that was neither completed nor aborted. */
    public static final Table<String, Upload> UPLOADS =
            new Table<>("multipartInfoTable", Codec.TEXT, Codec.message(Upload.parser()));

    /** The upload's row/part number → a written part. Each has its own row, so that no row becomes long. */
    public static final Table<String, Part> PARTS =
            new Table<>("multipartPartsTable", Codec.TEXT, Codec.message(Part.parser()));

    /** Row of the former key, part or session/command number → blocks that SCM must be asked to delete. */
    public static final Table<String, DeletedBlocks> DELETED =
            new Table<>("deletedTable", Codec.TEXT, Codec.message(DeletedBlocks.parser()));

    /** /volume/bucket/directory id → a deleted directory whose content is still to be deleted. */
    public static final Table<String, DeletedDirectory> DELETED_DIRECTORIES =
            new Table<>("deletedDirectoryTable", Codec.TEXT, Codec.message(DeletedDirectory.parser()));

    /** /volume/bucket/id of a directory in or below which a file was written → its row in {@link #KEYS}. */
    public static final Table<String, String> DIRECTORY_PATHS =
            new Table<>("directoryPathTable", Codec.TEXT, Codec.TEXT);

    /** As {@link #DIRECTORY_PATHS} before cluster version 4, by the id alone. Ids are unique only within a group. */
    public static final Table<Long, String> DIRECTORY_LINKS = new Table<>("directoryLinkTable", Codec.LONG, Codec.TEXT);

    /** The row that a file will have in {@link #KEYS} → the sessions that are creating it. */
    public static final Table<String, FileClaim> FILE_CLAIMS =
            new Table<>("fileClaimTable", Codec.TEXT, Codec.message(FileClaim.parser()));

    /** /target/sequence number → an event that was not delivered yet; see {@link Notifications}. */
    public static final Table<String, Notification> NOTIFICATIONS =
            new Table<>("notificationTable", Codec.TEXT, Codec.message(Notification.parser()));

    /** /target → the number of its queued events, and their limit. */
    public static final Table<String, NotificationTarget> NOTIFICATION_TARGETS =
            new Table<>("notificationTargetTable", Codec.TEXT, Codec.message(NotificationTarget.parser()));

    /** Access id → its secret. */
    public static final Table<String, S3Secret> S3_SECRETS =
            new Table<>("s3SecretTable", Codec.TEXT, Codec.message(S3Secret.parser()));

    /** A user, group, role, policy, provider or access key of the S3 endpoint, named by {@code IdentityNames}. */
    public static final Table<String, IdentityRow> IDENTITIES =
            new Table<>("identityTable", Codec.TEXT, Codec.message(IdentityRow.parser()));

    /** Id → a delegation token that was given out and has neither expired nor been cancelled. */
    public static final Table<String, DelegationTokenRow> DELEGATION_TOKENS =
            new Table<>("dTokenTable", Codec.TEXT, Codec.message(DelegationTokenRow.parser()));

    /** Name → a key that encrypts the data keys of objects. */
    public static final Table<String, EncryptionKey> ENCRYPTION_KEYS =
            new Table<>("encryptionKeyTable", Codec.TEXT, Codec.message(EncryptionKey.parser()));

    /** /volume/bucket/prefix/ → its ACL, in a bucket without directories. */
    public static final Table<String, Prefix> PREFIXES =
            new Table<>("prefixTable", Codec.TEXT, Codec.message(Prefix.parser()));

    /** Id of a backup → the deleted blocks that it needs; see {@link DeletionHolds}. */
    public static final Table<String, DeletionHold> DELETION_HOLDS =
            new Table<>("deletionHoldTable", Codec.TEXT, Codec.message(DeletionHold.parser()));

    /** /volume/bucket/inverted number → a snapshot; the newest comes first. */
    public static final Table<String, SnapshotRow> SNAPSHOTS =
            new Table<>("snapshotInfoTable", Codec.TEXT, Codec.message(SnapshotRow.parser()));

    /** /volume/bucket/name → the number of that snapshot. */
    public static final Table<String, Long> SNAPSHOT_NAMES = new Table<>("snapshotNameTable", Codec.TEXT, Codec.LONG);

    /** As {@link #SNAPSHOTS} → a deleted snapshot that may still have saved rows. */
    public static final Table<String, SnapshotRow> DELETED_SNAPSHOTS =
            new Table<>("deletedSnapshotTable", Codec.TEXT, Codec.message(SnapshotRow.parser()));

    /** A key's or version's row and a snapshot → the value before its first change since; empty = it was absent. */
    public static final Table<String, Key> SAVED_ROWS =
            new Table<>("savedRowTable", Codec.TEXT, Codec.message(Key.parser()));

    /** The index of {@link #SAVED_ROWS} by snapshot. It has no values. */
    public static final Table<String, String> CHANGED_ROWS = new Table<>("changedRowTable", Codec.TEXT, Codec.TEXT);

    /** /volume/bucket → the restore of a snapshot that is running there. */
    public static final Table<String, SnapshotRestore> SNAPSHOT_RESTORES =
            new Table<>("snapshotRestoreTable", Codec.TEXT, Codec.message(SnapshotRestore.parser()));

    /** /volume/bucket → the snapshots that OM takes and keeps there. */
    public static final Table<String, SnapshotSchedule> SNAPSHOT_SCHEDULES =
            new Table<>("snapshotScheduleTable", Codec.TEXT, Codec.message(SnapshotSchedule.parser()));

    /** Container/local id → the references to a block, unless it is not forwarded and has only one live row. */
    public static final Table<String, SharedBlock> SHARED_BLOCKS =
            new Table<>("sharedBlockTable", Codec.TEXT, Codec.message(SharedBlock.parser()));

    /** The name of a backlog/table and row → nothing. It lists the rows that have marked blocks. */
    public static final Table<String, String> REWRITES = new Table<>("rewriteTable", Codec.TEXT, Codec.TEXT);

    /** /volume/bucket/replication → the sum of its rows in {@link #REWRITES}. */
    public static final Table<String, RewriteBacklog> REWRITE_BACKLOGS =
            new Table<>("rewriteBacklogTable", Codec.TEXT, Codec.message(RewriteBacklog.parser()));

    /** Name → a walk that marks blocks for the rewriter. */
    public static final Table<String, RewritePass> REWRITE_PASSES =
            new Table<>("rewritePassTable", Codec.TEXT, Codec.message(RewritePass.parser()));

    /** Name → another S3 store. */
    public static final Table<String, Remote> REMOTES =
            new Table<>("remoteTable", Codec.TEXT, Codec.message(Remote.parser()));

    /** /volume/bucket → what the bucket follows, and how far it is. */
    public static final Table<String, Mirror> MIRRORS =
            new Table<>("mirrorTable", Codec.TEXT, Codec.message(Mirror.parser()));

    /** {@link ReadThrough#row} → whether the key is settled, or which gateway copies it. */
    public static final Table<String, SettledKey> SETTLED_KEYS =
            new Table<>("settledKeyTable", Codec.TEXT, Codec.message(SettledKey.parser()));

    /** /volume/bucket/follower → the hidden snapshots that the bucket keeps for a mirror. */
    public static final Table<String, Follower> FOLLOWERS =
            new Table<>("followerTable", Codec.TEXT, Codec.message(Follower.parser()));

    /** {@link Rows#versionId} → the number of each row in {@link #VERSIONS} that stores its id. */
    public static final Table<String, Long> VERSION_IDS = new Table<>("versionIdTable", Codec.TEXT, Codec.LONG);

    /** One row: this group's name, and the other groups. */
    public static final Table<String, GroupState> GROUPS =
            new Table<>("groupTable", Codec.TEXT, Codec.message(GroupState.parser()));

    /** /volume/bucket → which group serves the bucket, and this group's part in its move. */
    public static final Table<String, Home> HOMES = new Table<>("homeTable", Codec.TEXT, Codec.message(Home.parser()));

    /** /volume/bucket → the move that the root runs. */
    public static final Table<String, Move> MOVES = new Table<>("moveTable", Codec.TEXT, Codec.message(Move.parser()));

    /** /volume/bucket/sequence number → the name of a row that has changed during a move. */
    public static final Table<String, StoredRow> MOVE_LOG =
            new Table<>("moveLogTable", Codec.TEXT, Codec.message(StoredRow.parser()));

    /** Name → when a background task with a long interval has last run, or how far it is. */
    public static final Table<String, TaskProgress> TASKS =
            new Table<>("taskTable", Codec.TEXT, Codec.message(TaskProgress.parser()));

    /** Name → a number of the whole namespace; see {@link #BUCKET_COUNT} and {@link #READ_ONLY}. */
    public static final Table<String, Long> META = new Table<>("metaTable", Codec.TEXT, Codec.LONG);

    /** Row of {@link #META}: number of buckets in all volumes. */
    public static final String BUCKET_COUNT = "#BUCKETS";

    /** Row of {@link #META}: exists while an administrator has switched writes off. */
    public static final String READ_ONLY = "#READ_ONLY";
    /** Exists while new buckets are unified. */
    public static final String UNIFIES_NEW_BUCKETS = "#UNIFIES_NEW_BUCKETS";

    /** Row of {@link #META}: the time of the restored state, until an administrator confirms the restore. */
    public static final String RESTORED = "#RESTORED";

    /**
     * Row of {@link #META}: the time of the last restore. Keys that are deleted here may be alive in a history that it
     * has left.
     */
    public static final String LEFT_HISTORY = "#LEFT_HISTORY";

    /** Exists while an administrator has paused the rewriter. */
    public static final String REWRITES_PAUSED = "#REWRITES_PAUSED";

    /** Exists while OM's default is one replica. */
    public static final String DEFAULT_IS_ONE = "#DEFAULT_IS_ONE";

    /** Row of {@link #META}: the lengths of all blocks that were ever replaced. */
    public static final String REWRITTEN_BYTES = "#REWRITTEN_BYTES";

    /** Row of {@link #META}: what replaced blocks take on the disks until OM passes them to SCM. */
    public static final String UNFREED_BYTES = "#UNFREED_BYTES";

    /** Prefix of the rows of {@link #META} that {@code VacatedNames} keeps. */
    public static final String VACATED = "#VACATED/";

    public static final Schema SCHEMA = new Schema(
            "om",
            List.of(
                    USERS,
                    VOLUMES,
                    BUCKETS,
                    BUCKET_CONFIGURATIONS,
                    KEYS,
                    VERSIONS,
                    OPEN_KEYS,
                    BLOCK_LEASES,
                    UPLOADS,
                    PARTS,
                    DELETED,
                    DELETED_DIRECTORIES,
                    NOTIFICATIONS,
                    NOTIFICATION_TARGETS,
                    S3_SECRETS,
                    DELEGATION_TOKENS,
                    ENCRYPTION_KEYS,
                    PREFIXES,
                    DELETION_HOLDS,
                    TASKS,
                    DIRECTORY_LINKS,
                    FILE_CLAIMS,
                    SNAPSHOTS,
                    SNAPSHOT_NAMES,
                    DELETED_SNAPSHOTS,
                    SAVED_ROWS,
                    CHANGED_ROWS,
                    SHARED_BLOCKS,
                    SNAPSHOT_RESTORES,
                    SNAPSHOT_SCHEDULES,
                    IDENTITIES,
                    OWNER_QUOTAS,
                    LINKS,
                    REWRITES,
                    REWRITE_BACKLOGS,
                    REWRITE_PASSES,
                    REMOTES,
                    MIRRORS,
                    FOLLOWERS,
                    VERSION_IDS,
                    SETTLED_KEYS,
                    DIRECTORY_PATHS,
                    GROUPS,
                    HOMES,
                    MOVES,
                    MOVE_LOG,
                    META));

    private OmTables() {}
}
