package io.ozone.om;

import io.ozone.common.erasure.InfrequentAccess;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.server.HttpListeners;
import io.ozone.server.security.ProxyUsers;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketLayout;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The settings of OM. Addresses of a group's members are read by {@link OmPeers}. */
public final class OmSettings {
    public static final Setting<InetSocketAddress> ADDRESS = Setting.address(
            "ozone.om.address",
            "0.0.0.0",
            9862,
            "OM serves clients at this address. Clients connect to it when the cluster has a single OM.");

    public static final Setting<String> HTTPS_ADDRESS =
            Setting.text("ozone.om.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "ozone.om.http-address",
            "0.0.0.0",
            9874,
            "OM serves its HTTP console at this address. The host 'off' disables the console.");

    public static final Setting<Boolean> HTTP_ENABLED =
            Setting.flag("ozone.om.http.enabled", true, "If false, OM has no HTTP console.");

    public static final Setting<Integer> RATIS_PORT = Setting.integer(
            "ozone.om.ratis.port",
            9872,
            0,
            65535,
            "The OMs exchange Raft messages on this port. 0 selects a free port, which works only for a single"
                    + " OM.");

    public static final Setting<Integer> LANE_PORT = Setting.integer(
            "ozone.om.lane.port",
            9853,
            0,
            65535,
            "OM accepts lane connections from S3 gateways and other OMs on this port. 0 selects a free port. OM also"
                    + " selects a free port if this setting is not set and the default port is in use.");
    public static final Setting<Integer> LANE_CONNECTIONS = Setting.integer(
            "ozone.om.lane.connections",
            256,
            0,
            16_384,
            "OM accepts at most this many lane connections, and uses one thread for each. Further callers use gRPC"
                    + " instead.");

    public static final Setting<List<String>> SERVICE_IDS = Setting.list(
            "ozone.om.service.ids",
            "",
            "This list names the OM services (Raft groups). ozone.om.nodes.SERVICE lists the OMs of a service,"
                    + " and ozone.om.address.SERVICE.NODE gives each address. If empty, the cluster has a single OM at"
                    + " ozone.om.address.");

    public static final Setting<Boolean> RATIS_ENABLE = Setting.flag(
            "ozone.om.ratis.enable",
            true,
            "If false, a single OM runs at ozone.om.address, even if ozone.om.service.ids is set. That OM still"
                    + " keeps a Raft log.");

    public static final Setting<String> INTERNAL_SERVICE_ID = Setting.text(
            "ozone.om.internal.service.id",
            "",
            "If ozone.om.service.ids lists several services, this OM or client uses the service named here.");

    public static final Setting<String> NODE_ID = Setting.text(
            "ozone.om.node.id",
            "",
            "This OM has this node id, one of ozone.om.nodes.SERVICE. If empty, OM finds its node by its host"
                    + " name.");

    public static final Setting<List<Path>> DB_DIRS = Setting.paths(
            "ozone.om.db.dirs",
            "",
            "OM stores its identity, its database and its Raft log in this directory. If empty, OM uses"
                    + " ozone.metadata.dirs.");

    public static final Setting<List<Path>> RATIS_STORAGE_DIR = Setting.paths(
            "ozone.om.ratis.storage.dir",
            "",
            "OM stores its Raft log in this directory, which must be on the same file system as"
                    + " ozone.om.db.dirs. If empty, the log is stored next to the database.");

    public static final Setting<Long> RATIS_SEGMENT_SIZE = Setting.size(
            "ozone.om.ratis.segment.size",
            "4MB",
            "Each segment file of OM's Raft log holds at most this many bytes. OM also keeps the latest three"
                    + " segments in memory.");

    public static final Setting<Long> RATIS_PREALLOCATED_SIZE = Setting.size(
            "ozone.om.ratis.segment.preallocated.size",
            "4MB",
            "OM extends a segment file of its Raft log with zeros in steps of this size, which makes syncs"
                    + " cheaper.");

    public static final Setting<Duration> RATIS_MINIMUM_TIMEOUT = Setting.duration(
                    "ozone.om.ratis.minimum.timeout",
                    "1500ms",
                    "An OM follower waits at least this long without hearing from a leader before it starts an election."
                            + " The longest wait is a third more.")
            .alias("ozone.om.leader.election.minimum.timeout.duration");

    public static final Setting<Integer> RATIS_SNAPSHOT_THRESHOLD = Setting.integer(
            "ozone.om.ratis.snapshot.auto.trigger.threshold",
            100_000,
            1,
            Integer.MAX_VALUE,
            "OM takes a Raft snapshot after this many commands. A snapshot allows older log entries to be purged.");

    public static final Setting<String> CHECKPOINT_TOKEN = Setting.text(
            "ozone.om.db.checkpoint.token",
            "",
            "Clients must send this bearer token to download OM's database from /dbCheckpoint. If empty,"
                    + " /dbCheckpoint refuses all requests.");

    public static final Setting<Integer> RATIS_KEPT_ENTRIES = Setting.integer(
            "ozone.om.ratis.log.purge.preservation.log.num",
            100_000,
            0,
            Integer.MAX_VALUE,
            "When OM purges its Raft log, it keeps at least this many commands, and more if its store is large. An"
                    + " OM or a backup that lags further than the log reaches needs a complete snapshot.");

    public static final Setting<Integer> RATIS_PENDING_WRITES = Setting.integer(
            "ozone.om.ratis.server.pending.write.element-limit",
            4096,
            1,
            1_000_000,
            "OM has at most this many write commands in progress. Further commands are refused with BUSY.");

    public static final Setting<Long> MIRROR_HELD_LIMIT = Setting.size(
            "ozone.om.mirror.held.limit",
            "1TB",
            "A bucket keeps up to this many deleted bytes, with their copies, for a second site that is behind. Beyond"
                    + " that it frees them, and the site compares all keys again.");

    public static final Setting<Long> STORE_CACHE = Setting.size(
            "ozone.om.db.cache.size",
            "0",
            "OM's store caches this many bytes of rows, indexes and filters outside the heap."
                    + " 0 means a sixteenth of the memory of the machine or cgroup, but at least 128 MB.");

    public static final Setting<Integer> STORE_OPEN_FILES = Setting.integer(
            "ozone.om.db.max.open.files",
            0,
            -1,
            Integer.MAX_VALUE,
            "OM's store keeps at most this many files open. -1 means all."
                    + " 0 means 1/8 of the process's limit of open files, from 1,024 to 65,536.");

    public static final Setting<Integer> UNFLUSHED_ROWS = Setting.integer(
            "ozone.om.unflushed.transaction.max.count",
            10_000,
            1,
            10_000_000,
            "Each half of OM's double buffer holds at most this many changed rows. When the buffer is full,"
                    + " commands wait for the flush to disk.");

    public static final Setting<Integer> LIST_MAX_SIZE = Setting.integer(
            "ozone.om.server.list.max.size",
            1000,
            1,
            10_000,
            "OM returns at most this many items in one page of a listing.");

    public static final Setting<Integer> LIST_THREADS =
            Setting.integer("ozone.om.read.threadpool", 10, 1, 1000, "At most this many threads answer list requests.");

    public static final Setting<Integer> USER_MAX_VOLUMES = Setting.integer(
            "ozone.om.user.max.volume", 1024, 1, 100_000, "One user may own at most this many volumes.");

    public static final Setting<Integer> MAX_BUCKETS = Setting.integer(
            "ozone.om.max.buckets",
            100_000,
            1,
            Integer.MAX_VALUE,
            "All volumes together may hold at most this many buckets.");

    public static final Setting<Long> DEFAULT_SPACE_QUOTA = Setting.size(
            "ozone.om.bucket.default.space.quota",
            "0",
            "A bucket that is created without a space quota gets this one. It counts all copies; 0 = no quota.");

    public static final Setting<Boolean> STRICT_NAMES = Setting.flag(
            "ozone.om.namespace.s3.strict",
            true,
            "If true, volume and bucket names must follow S3's naming rules. If false, names may also contain"
                    + " upper-case letters and underscores.");

    public static final Setting<String> DEFAULT_LAYOUT = Setting.text(
            "ozone.default.bucket.layout",
            "",
            "A new bucket gets this layout if the request names none: OBJECT_STORE or FILE_SYSTEM_OPTIMIZED. If"
                    + " empty, the layout is OBJECT_STORE.");

    public static final Setting<Long> METADATA_MAX_SIZE = Setting.size(
            "ozone.om.metadata.max.size",
            "16KB",
            "The metadata of a key or bucket may have at most this many bytes, counting names and values. The"
                    + " same limit applies to a key's tags.");

    public static final Setting<String> DEFAULT_REPLICATION = Setting.text(
            "ozone.server.default.replication",
            "3",
            "Keys get this replication if neither the client nor the bucket specifies one. Use 1 (ONE) or 3"
                    + " (THREE) replicas, or an erasure code such as rs-6-3-1024k.");

    public static final Setting<String> DEFAULT_REPLICATION_TYPE = Setting.text(
            "ozone.server.default.replication.type",
            "RATIS",
            "This is the type of ozone.server.default.replication: RATIS for replicas, or EC for an erasure"
                    + " code. If not set, the type follows from that setting's value.");

    public static final Setting<Long> BLOCK_SIZE = Setting.size(
            "ozone.scm.block.size", "256MB", "A block holds at most this many bytes. A larger key has several blocks.");

    public static final Setting<Integer> FIRST_BLOCKS = Setting.integer(
            "ozone.key.preallocation.max.blocks",
            64,
            1,
            1000,
            "OM allocates at most this many blocks when a client opens a key for writing.");

    public static final Setting<Integer> BLOCK_PREFETCH = Setting.integer(
            "ozone.om.block.prefetch.count",
            256,
            1,
            100_000,
            "OM requests this many blocks from SCM in one call, and keeps them in a pool for new keys.");

    public static final Setting<Duration> BLOCK_PREFETCH_AGE = Setting.duration(
            "ozone.om.block.prefetch.max.age",
            "1m",
            "OM discards a pooled block that no key has used within this time, because the block's pipeline may"
                    + " have failed.");

    public static final Setting<Duration> BLOCK_TOKEN_LIFETIME = Setting.duration(
            "hdds.block.token.expiry.time",
            "1d",
            "In a secure cluster, a block token is valid for this time. The client must then ask OM for the"
                    + " block's location again.");

    public static final Setting<Duration> SCM_DEADLINE = Setting.duration(
            "ozone.om.scm.call.deadline",
            "5s",
            "A call from OM to SCM fails after this time, which includes the search for SCM's leader.");

    public static final Setting<Duration> SCM_INIT_WAIT = Setting.duration(
            "ozone.om.scm.init.wait",
            "2m",
            "'ozone om --init' waits at most this long for SCM to report the cluster id.");

    public static final Setting<Integer> LOCATION_CACHE_SIZE = Setting.integer(
            "ozone.om.container.location.cache.size",
            100_000,
            1,
            100_000_000,
            "OM caches the locations of at most this many containers.");

    public static final Setting<Duration> LOCATION_CACHE_TTL = Setting.duration(
            "ozone.om.container.location.cache.ttl", "360m", "OM caches the locations of a container for this time.");

    public static final Setting<Duration> KEY_DELETION_INTERVAL = Setting.duration(
            "ozone.block.deleting.service.interval",
            "1m",
            "OM passes the blocks of deleted keys to SCM for deletion at this interval.");

    public static final Setting<Integer> KEY_DELETION_LIMIT = Setting.integer(
            "ozone.key.deleting.limit.per.task",
            Integer.MAX_VALUE,
            1,
            Integer.MAX_VALUE,
            "In each ozone.block.deleting.service.interval, OM passes the blocks of at most this many deleted"
                    + " keys to SCM.");

    public static final Setting<Duration> UNUSED_BLOCK_DELAY = Setting.duration(
            "ozone.block.deleting.unused.delay",
            "10m",
            "OM waits this long before it deletes blocks that a write allocated but did not commit. A client may"
                    + " still be sending data to these blocks.");

    public static final Setting<Duration> LONGEST_HOLD = Setting.duration(
            "ozone.om.backup.hold.max.age",
            "30d",
            "OM keeps the blocks of deleted keys for a backup at most this long. The limit protects the disks when a"
                    + " backup has stopped.");

    public static final Setting<Long> LEAST_STRIPED = Setting.size(
            "ozone.om.ec.min.key.size",
            "256KB",
            "Keys smaller than this size are stored as three replicas instead of being erasure-coded. With 0,"
                    + " keys of all sizes are erasure-coded.");

    public static final Setting<Duration> BLOCK_LEASE_EXPIRE = Setting.duration(
            "ozone.om.block.lease.expire.threshold",
            "1m",
            "A gateway's lease of blocks expires after this time. OM then deletes the leased blocks that no key"
                    + " has used.");

    public static final Setting<Duration> REWRITE_LEASE = Setting.duration(
            "ozone.om.rewrite.lease",
            "1h",
            "OM keeps a block that the rewriter has replaced for at least this time, so that its readers can finish. A gateway has the same time for a batch of copies.");

    public static final Setting<Duration> SWEEP_INTERVAL = Setting.duration(
            "ozone.om.rewrite.sweep.interval",
            "7d",
            "OM asks SCM for sparse containers at this interval. If ten are new, it reads all keys, and has the rewriter empty the containers.");

    public static final Setting<Duration> OPEN_KEY_CLEANUP_INTERVAL = Setting.duration(
            "ozone.om.open.key.cleanup.service.interval",
            "24h",
            "OM cleans up expired write sessions (open keys) at this interval.");

    public static final Setting<Integer> OPEN_KEY_CLEANUP_LIMIT = Setting.integer(
            "ozone.om.open.key.cleanup.limit.per.task",
            1000,
            1,
            10_000,
            "One cleanup command removes at most this many expired write sessions.");

    public static final Setting<Duration> FILE_LEASE = Setting.duration(
            "ozone.om.lease.soft.limit",
            "60s",
            "The writer of a file counts as dead after this time without renewing its lease. Other clients can then"
                    + " create the file, append to it or truncate it.");
    public static final Setting<Duration> OPEN_KEY_EXPIRE = Setting.duration(
            "ozone.om.open.key.expire.threshold",
            "7d",
            "A write session (open key) expires after this time without a sync or a new block. OM then deletes"
                    + " the data that was not synced. The session of a file stays while its writer renews its lease.");

    public static final Setting<Duration> UPLOAD_CLEANUP_INTERVAL = Setting.duration(
            "ozone.om.open.mpu.cleanup.service.interval",
            "24h",
            "OM aborts expired multipart uploads at this interval.");

    public static final Setting<Duration> UPLOAD_EXPIRE = Setting.duration(
            "ozone.om.open.mpu.expire.threshold",
            "30d",
            "An incomplete multipart upload expires at this age. OM then aborts the upload and deletes its"
                    + " parts.");

    public static final Setting<Double> TRASH_INTERVAL = Setting.decimal(
            "ozone.fs.trash.interval",
            0,
            0,
            1e9,
            "OM deletes files that have been in the trash of the Hadoop file systems for this many minutes. With"
                    + " 0, OM never empties the trash.");

    public static final Setting<Double> TRASH_CHECKPOINT_INTERVAL = Setting.decimal(
            "ozone.fs.trash.checkpoint.interval",
            0,
            0,
            1e9,
            "OM checks the trash for expired files every this many minutes. With 0 or a value above"
                    + " ozone.fs.trash.interval, OM uses ozone.fs.trash.interval.");

    public static final Setting<Boolean> LIFECYCLE_ENABLED = Setting.flag(
            "ozone.lifecycle.service.enabled", true, "If true, OM applies the lifecycle rules of buckets.");

    public static final Setting<Duration> LIFECYCLE_INTERVAL = Setting.duration(
            "ozone.lifecycle.service.interval",
            "24h",
            "OM applies lifecycle rules at this interval. Each run deletes expired keys and versions, and aborts"
                    + " expired uploads.");

    public static final Setting<Integer> LIFECYCLE_BATCH = Setting.integer(
            "ozone.lifecycle.service.delete.batch-size",
            1000,
            1,
            1000,
            "One command of a lifecycle run deletes at most this many keys or versions.");

    public static final Setting<List<String>> WEBHOOK_NAMES = Setting.list(
                    "ozone.om.notification.webhook.names",
                    "",
                    "This list names the webhook targets to which buckets can send event notifications. Names consist of"
                            + " letters, digits, - and _. All OMs need the same list.")
            .reloadable();

    public static final Setting<String> WEBHOOK_ENDPOINT = Setting.text(
                    "ozone.om.notification.webhook.NAME.endpoint",
                    "",
                    "OM posts the events for the target NAME to this http or https URL.")
            .reloadable();

    public static final Setting<String> WEBHOOK_TOKEN = Setting.text(
                    "ozone.om.notification.webhook.NAME.auth.token",
                    "",
                    "OM sends this value as the Authorization header to the target NAME. If empty, OM sends no such"
                            + " header.")
            .reloadable();

    public static final Setting<Duration> WEBHOOK_TIMEOUT = Setting.duration(
                    "ozone.om.notification.webhook.NAME.timeout",
                    "10s",
                    "A request to the target NAME times out after this time. OM then posts the same events again.")
            .reloadable();

    public static final Setting<Integer> NOTIFICATION_LIMIT = Setting.integer(
            "ozone.om.notification.queue.limit",
            100_000,
            1,
            100_000_000,
            "OM queues at most this many events for each target, and drops further events.");

    public static final Setting<Integer> NOTIFICATION_BATCH = Setting.integer(
            "ozone.om.notification.batch.size",
            100,
            1,
            1000,
            "OM sends at most this many events in one POST to a target.");

    public static final Setting<Duration> NOTIFICATION_INTERVAL =
            Setting.duration("ozone.om.notification.interval", "1s", "OM checks for queued events at this interval.");

    public static final Setting<Duration> NOTIFICATION_FIRST_RETRY = Setting.duration(
            "ozone.om.notification.retry.first.delay",
            "1s",
            "OM waits this long before it retries a failed POST. The delay doubles with each further failure.");

    public static final Setting<Duration> NOTIFICATION_LAST_RETRY = Setting.duration(
            "ozone.om.notification.retry.max.delay",
            "1m",
            "The delay between retries of a failed POST grows to at most this time.");

    public static final Setting<String> NOTIFICATION_REGION = Setting.text(
            "ozone.om.notification.region",
            "us-east-1",
            "Events report this region. Use the same value as ozone.s3g.region.");

    public static final Setting<Boolean> ACL_ENABLED = Setting.flag(
            "ozone.acl.enabled",
            false,
            "If true, users need permission from an ACL, a bucket policy or ownership. If false, OM checks no"
                    + " ACLs, and S3 users may do everything that no policy explicitly denies. Set the same value for OM"
                    + " and the S3 gateways.");

    public static final Setting<String> S3_VOLUME = Setting.text(
            "ozone.s3g.volume.name",
            "s3v",
            "This volume holds the S3 buckets. The gateway creates the volume when it is first needed. Set the same"
                    + " value for OM and the S3 gateways.");

    public static final Setting<String> ACL_AUTHORIZER = Setting.text(
            "ozone.acl.authorizer.class",
            "",
            "This class makes access decisions instead of the ACLs that OM stores. It must implement"
                    + " io.ozone.om.security.AccessAuthorizer. If empty, the ACLs apply.");

    public static final Setting<List<String>> ADMINISTRATOR_GROUPS = Setting.list(
            "ozone.administrators.groups",
            "",
            "OM's permission checks treat the members of these groups like the users in ozone.administrators.");

    public static final Setting<List<String>> READERS = Setting.list(
            "ozone.readonly.administrators",
            "",
            "These users may read everything; * means all users. The setting applies only if ozone.acl.enabled"
                    + " is true.");

    public static final Setting<List<String>> READER_GROUPS = Setting.list(
            "ozone.readonly.administrators.groups",
            "",
            "The members of these groups have the same permissions as the users in"
                    + " ozone.readonly.administrators.");

    public static final Setting<Boolean> LIST_ALL_VOLUMES = Setting.flag(
            "ozone.om.volume.listall.allowed",
            true,
            "If true, every user may list all volumes. If false, users may list only their own volumes. The"
                    + " setting applies only if ozone.acl.enabled is true.");

    public static final Setting<String> USER_GROUPS = Setting.text(
            "hadoop.user.group.static.mapping.overrides",
            "",
            "This mapping assigns groups to users, in the form user1=group1,group2;user2= (user2 has no groups)."
                    + " OM asks the operating system for the groups of all other users.");

    public static final Setting<Integer> USER_GROUPS_SECONDS = Setting.integer(
            "hadoop.security.groups.cache.secs",
            300,
            1,
            86_400,
            "OM caches the groups of a user for this many seconds.");

    public static final Setting<List<String>> QUIET_AUDITS = Setting.list(
            "ozone.audit.log.debug.cmd.list.omaudit",
            "",
            "OM writes these operations, such as LOOKUP_KEY, to its audit log only when they fail.");

    private static final List<Setting<?>> OWN = List.of(
            ADDRESS,
            HTTPS_ADDRESS,
            HTTP_ADDRESS,
            HTTP_ENABLED,
            RATIS_PORT,
            LANE_PORT,
            LANE_CONNECTIONS,
            SERVICE_IDS,
            RATIS_ENABLE,
            INTERNAL_SERVICE_ID,
            NODE_ID,
            DB_DIRS,
            RATIS_STORAGE_DIR,
            RATIS_SEGMENT_SIZE,
            RATIS_PREALLOCATED_SIZE,
            RATIS_MINIMUM_TIMEOUT,
            RATIS_SNAPSHOT_THRESHOLD,
            RATIS_KEPT_ENTRIES,
            CHECKPOINT_TOKEN,
            RATIS_PENDING_WRITES,
            MIRROR_HELD_LIMIT,
            STORE_CACHE,
            STORE_OPEN_FILES,
            UNFLUSHED_ROWS,
            LIST_MAX_SIZE,
            LIST_THREADS,
            USER_MAX_VOLUMES,
            MAX_BUCKETS,
            DEFAULT_SPACE_QUOTA,
            STRICT_NAMES,
            DEFAULT_LAYOUT,
            METADATA_MAX_SIZE,
            DEFAULT_REPLICATION,
            DEFAULT_REPLICATION_TYPE,
            BLOCK_SIZE,
            FIRST_BLOCKS,
            BLOCK_PREFETCH,
            BLOCK_PREFETCH_AGE,
            BLOCK_TOKEN_LIFETIME,
            SCM_DEADLINE,
            SCM_INIT_WAIT,
            LOCATION_CACHE_SIZE,
            LOCATION_CACHE_TTL,
            KEY_DELETION_INTERVAL,
            KEY_DELETION_LIMIT,
            UNUSED_BLOCK_DELAY,
            LONGEST_HOLD,
            OPEN_KEY_CLEANUP_INTERVAL,
            OPEN_KEY_CLEANUP_LIMIT,
            FILE_LEASE,
            OPEN_KEY_EXPIRE,
            BLOCK_LEASE_EXPIRE,
            REWRITE_LEASE,
            SWEEP_INTERVAL,
            InfrequentAccess.CODE,
            LEAST_STRIPED,
            UPLOAD_CLEANUP_INTERVAL,
            UPLOAD_EXPIRE,
            TRASH_INTERVAL,
            TRASH_CHECKPOINT_INTERVAL,
            LIFECYCLE_ENABLED,
            LIFECYCLE_INTERVAL,
            LIFECYCLE_BATCH,
            WEBHOOK_NAMES,
            WEBHOOK_ENDPOINT,
            WEBHOOK_TOKEN,
            WEBHOOK_TIMEOUT,
            NOTIFICATION_LIMIT,
            NOTIFICATION_BATCH,
            NOTIFICATION_INTERVAL,
            NOTIFICATION_FIRST_RETRY,
            NOTIFICATION_LAST_RETRY,
            NOTIFICATION_REGION,
            ACL_ENABLED,
            S3_VOLUME,
            ACL_AUTHORIZER,
            ADMINISTRATOR_GROUPS,
            READERS,
            READER_GROUPS,
            LIST_ALL_VOLUMES,
            USER_GROUPS,
            USER_GROUPS_SECONDS,
            QUIET_AUDITS);

    public static final List<Setting<?>> ALL = Stream.of(
                    OWN, TokenSettings.OF_OM, KerberosSettings.OF_OM, ProxyUsers.ALL)
            .<Setting<?>>flatMap(List::stream)
            .toList();

    private OmSettings() {}

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when it is not supported */
    public static Replication defaultReplication(Settings settings) {
        try {
            return Schemes.parse(
                    settings.isSet(DEFAULT_REPLICATION_TYPE) ? settings.get(DEFAULT_REPLICATION_TYPE) : null,
                    settings.isSet(DEFAULT_REPLICATION) ? settings.get(DEFAULT_REPLICATION) : null);
        } catch (OzoneException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s with %s: %s", DEFAULT_REPLICATION.name(), DEFAULT_REPLICATION_TYPE.name(), e.getMessage());
        }
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when it is not supported */
    static BucketLayout defaultLayout(Settings settings) {
        String layout = settings.get(DEFAULT_LAYOUT);
        if (layout.equalsIgnoreCase(BucketLayout.FILE_SYSTEM_OPTIMIZED.name())) {
            return BucketLayout.FILE_SYSTEM_OPTIMIZED;
        }
        if (!layout.isEmpty() && !layout.equalsIgnoreCase(BucketLayout.OBJECT_STORE.name())) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: '%s' is not served; use OBJECT_STORE or FILE_SYSTEM_OPTIMIZED", DEFAULT_LAYOUT.name(), layout);
        }
        return BucketLayout.OBJECT_STORE;
    }
}
