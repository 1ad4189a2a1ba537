package io.ozone.om;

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
    public static final Setting<InetSocketAddress> ADDRESS =
            Setting.address("ozone.om.address", "0.0.0.0", 9862, "Address that serves clients");

    public static final Setting<String> HTTPS_ADDRESS =
            Setting.text("ozone.om.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> HTTP_ADDRESS =
            Setting.address("ozone.om.http-address", "0.0.0.0", 9874, "Address of the HTTP console; host 'off' = none");

    public static final Setting<Boolean> HTTP_ENABLED =
            Setting.flag("ozone.om.http.enabled", true, "Whether there is an HTTP console");

    public static final Setting<Integer> RATIS_PORT = Setting.integer(
            "ozone.om.ratis.port", 9872, 0, 65535, "Port for Raft between OMs; 0 = any free one (single OM only)");

    public static final Setting<List<String>> SERVICE_IDS =
            Setting.list("ozone.om.service.ids", "", "Logical names of OM groups; empty = one OM at ozone.om.address");

    public static final Setting<Boolean> RATIS_ENABLE = Setting.flag(
            "ozone.om.ratis.enable",
            true,
            "false = one OM at ozone.om.address, even if ozone.om.service.ids lists several; it still keeps a Raft"
                    + " log");

    public static final Setting<String> INTERNAL_SERVICE_ID = Setting.text(
            "ozone.om.internal.service.id",
            "",
            "Which of ozone.om.service.ids this OM belongs to, when there are several");

    public static final Setting<String> NODE_ID = Setting.text(
            "ozone.om.node.id", "", "Which of ozone.om.nodes.<service id> this OM is; empty = found by its host name");

    public static final Setting<List<Path>> DB_DIRS =
            Setting.paths("ozone.om.db.dirs", "", "Directory for OM's identity, rows and Raft log");

    public static final Setting<List<Path>> RATIS_STORAGE_DIR = Setting.paths(
            "ozone.om.ratis.storage.dir",
            "",
            "Directory for OM's Raft log; on the same file system as ozone.om.db.dirs. Empty = beside the rows");

    public static final Setting<Long> RATIS_SEGMENT_SIZE = Setting.size(
            "ozone.om.ratis.segment.size",
            "16MB",
            "Size of one file of the Raft log, in bytes; the latest three are also kept in memory");

    public static final Setting<Long> RATIS_PREALLOCATED_SIZE = Setting.size(
            "ozone.om.ratis.segment.preallocated.size",
            "4MB",
            "How far a file of the Raft log is written ahead with zeroes, so that syncing it costs less");

    public static final Setting<Duration> RATIS_MINIMUM_TIMEOUT = Setting.duration(
                    "ozone.om.ratis.minimum.timeout",
                    "1500ms",
                    "Shortest time without a leader after which a follower starts an election; the longest is a third"
                            + " more")
            .alias("ozone.om.leader.election.minimum.timeout.duration");

    public static final Setting<Integer> RATIS_SNAPSHOT_THRESHOLD = Setting.integer(
            "ozone.om.ratis.snapshot.auto.trigger.threshold",
            100_000,
            1,
            Integer.MAX_VALUE,
            "Log entries between two Raft snapshots, each of which lets the log before it be purged");

    public static final Setting<String> CHECKPOINT_TOKEN = Setting.text(
            "ozone.om.db.checkpoint.token",
            "",
            "Bearer token that clients of /dbCheckpoint must send; empty = nobody gets a checkpoint there");

    public static final Setting<Integer> RATIS_KEPT_ENTRIES = Setting.integer(
            "ozone.om.ratis.log.purge.preservation.log.num",
            10_000,
            0,
            Integer.MAX_VALUE,
            "Log entries kept before a Raft snapshot. An OM that lags by fewer entries catches up from them; others get"
                    + " the whole snapshot");

    public static final Setting<Integer> RATIS_PENDING_WRITES = Setting.integer(
            "ozone.om.ratis.server.pending.write.element-limit",
            4096,
            1,
            1_000_000,
            "Most commands in progress at a time; more are refused with BUSY");

    public static final Setting<Integer> UNFLUSHED_ROWS = Setting.integer(
            "ozone.om.unflushed.transaction.max.count",
            10_000,
            1,
            10_000_000,
            "Changed rows that one half of the double buffer holds before commands wait for the disk");

    public static final Setting<Integer> LIST_MAX_SIZE =
            Setting.integer("ozone.om.server.list.max.size", 1000, 1, 10_000, "Most items in one page of a list");

    public static final Setting<Integer> LIST_THREADS =
            Setting.integer("ozone.om.read.threadpool", 10, 1, 1000, "Most threads that answer list requests");

    public static final Setting<Integer> USER_MAX_VOLUMES =
            Setting.integer("ozone.om.user.max.volume", 1024, 1, 100_000, "Most volumes that one user may own");

    public static final Setting<Integer> MAX_BUCKETS = Setting.integer(
            "ozone.om.max.buckets", 100_000, 1, Integer.MAX_VALUE, "Most buckets in all volumes together");

    public static final Setting<Boolean> STRICT_NAMES = Setting.flag(
            "ozone.om.namespace.s3.strict",
            true,
            "Whether volume and bucket names keep to S3's rules; false also permits upper case and underscores");

    public static final Setting<String> DEFAULT_LAYOUT =
            Setting.text("ozone.default.bucket.layout", "", "Layout of a bucket that names none; empty = OBJECT_STORE");

    public static final Setting<Long> METADATA_MAX_SIZE = Setting.size(
            "ozone.om.metadata.max.size",
            "16KB",
            "Most bytes of a key's or bucket's metadata (names and values together), and of a key's tags");

    public static final Setting<String> DEFAULT_REPLICATION = Setting.text(
            "ozone.server.default.replication",
            "3",
            "Replication of keys whose bucket names none: 1 (ONE) or 3 (THREE) copies, or an erasure code such as rs-6-3-1024k");

    public static final Setting<String> DEFAULT_REPLICATION_TYPE = Setting.text(
            "ozone.server.default.replication.type", "RATIS", "Replication type of keys whose bucket names none");

    public static final Setting<Long> BLOCK_SIZE =
            Setting.size("ozone.scm.block.size", "256MB", "Longest block, in bytes");

    public static final Setting<Integer> FIRST_BLOCKS = Setting.integer(
            "ozone.key.preallocation.max.blocks", 64, 1, 1000, "Most blocks allocated when a key is opened");

    public static final Setting<Integer> BLOCK_PREFETCH = Setting.integer(
            "ozone.om.block.prefetch.count",
            256,
            1,
            100_000,
            "Blocks that OM allocates from SCM in one call, for later keys");

    public static final Setting<Duration> BLOCK_PREFETCH_AGE = Setting.duration(
            "ozone.om.block.prefetch.max.age",
            "1m",
            "How long an allocated block may wait for a key; after that its pipeline may have failed");

    public static final Setting<Duration> BLOCK_TOKEN_LIFETIME = Setting.duration(
            "hdds.block.token.expiry.time",
            "1d",
            "How long a client of a secure cluster may use a block's location before it asks OM again");

    public static final Setting<Duration> SCM_DEADLINE = Setting.duration(
            "ozone.om.scm.call.deadline", "5s", "Timeout of a call to SCM, with the search for its leader");

    public static final Setting<Duration> SCM_INIT_WAIT = Setting.duration(
            "ozone.om.scm.init.wait", "2m", "How long the initialisation of OM waits for SCM to report the cluster id");

    public static final Setting<Integer> LOCATION_CACHE_SIZE = Setting.integer(
            "ozone.om.container.location.cache.size", 100_000, 1, 100_000_000, "Containers whose locations are cached");

    public static final Setting<Duration> LOCATION_CACHE_TTL = Setting.duration(
            "ozone.om.container.location.cache.ttl", "360m", "How long a container's locations are cached");

    public static final Setting<Duration> KEY_DELETION_INTERVAL = Setting.duration(
            "ozone.block.deleting.service.interval", "1m", "How often OM has SCM delete the blocks of deleted keys");

    public static final Setting<Integer> KEY_DELETION_LIMIT = Setting.integer(
            "ozone.key.deleting.limit.per.task", 1_000_000, 1, 10_000_000, "Most deleted keys handled by one run");

    public static final Setting<Duration> UNUSED_BLOCK_DELAY = Setting.duration(
            "ozone.block.deleting.unused.delay",
            "10m",
            "How long blocks are kept that a write has not used in the end: a client may still be sending data of"
                    + " them");

    public static final Setting<Long> LEAST_STRIPED = Setting.size(
            "ozone.om.ec.min.key.size",
            "256KB",
            "Shorter keys are kept in three copies in place of an erasure code; 0 = none");

    public static final Setting<Duration> BLOCK_LEASE_EXPIRE = Setting.duration(
            "ozone.om.block.lease.expire.threshold",
            "1m",
            "Age at which a lease of blocks ends; those that no key has taken are then deleted");

    public static final Setting<Duration> OPEN_KEY_CLEANUP_INTERVAL = Setting.duration(
            "ozone.om.open.key.cleanup.service.interval", "24h", "How often abandoned write sessions are deleted");

    public static final Setting<Integer> OPEN_KEY_CLEANUP_LIMIT = Setting.integer(
            "ozone.om.open.key.cleanup.limit.per.task", 1000, 1, 10_000, "Most write sessions deleted by one command");

    public static final Setting<Duration> OPEN_KEY_EXPIRE =
            Setting.duration("ozone.om.open.key.expire.threshold", "7d", "How long a write session may stand still");

    public static final Setting<Duration> UPLOAD_CLEANUP_INTERVAL = Setting.duration(
            "ozone.om.open.mpu.cleanup.service.interval", "24h", "How often abandoned multipart uploads are aborted");

    public static final Setting<Duration> UPLOAD_EXPIRE =
            Setting.duration("ozone.om.open.mpu.expire.threshold", "30d", "Age at which a multipart upload is aborted");

    public static final Setting<Double> TRASH_INTERVAL = Setting.decimal(
            "ozone.fs.trash.interval",
            0,
            0,
            1e9,
            "Minutes for which the trash of Hadoop's programs keeps what they deleted; 0 = for ever");

    public static final Setting<Double> TRASH_CHECKPOINT_INTERVAL = Setting.decimal(
            "ozone.fs.trash.checkpoint.interval",
            0,
            0,
            1e9,
            "Minutes between two looks into the trash; 0 = as ozone.fs.trash.interval");

    public static final Setting<Boolean> LIFECYCLE_ENABLED =
            Setting.flag("ozone.lifecycle.service.enabled", true, "Whether OM applies the lifecycles of buckets");

    public static final Setting<Duration> LIFECYCLE_INTERVAL = Setting.duration(
            "ozone.lifecycle.service.interval",
            "24h",
            "How often OM applies lifecycles: deletes expired keys and versions, and aborts expired uploads");

    public static final Setting<Integer> LIFECYCLE_BATCH = Setting.integer(
            "ozone.lifecycle.service.delete.batch-size",
            1000,
            1,
            1000,
            "Most keys or versions that one command of a lifecycle deletes");

    public static final Setting<List<String>> WEBHOOK_NAMES = Setting.list(
            "ozone.om.notification.webhook.names",
            "",
            "Names of the targets for event notifications of buckets, the same on all OMs; letters, digits, - and _");

    public static final Setting<String> WEBHOOK_ENDPOINT = Setting.text(
            "ozone.om.notification.webhook.NAME.endpoint",
            "",
            "http or https URL to which events for the target NAME are posted");

    public static final Setting<String> WEBHOOK_TOKEN = Setting.text(
            "ozone.om.notification.webhook.NAME.auth.token",
            "",
            "Value of the Authorization header of requests to the target NAME; empty = no such header");

    public static final Setting<Duration> WEBHOOK_TIMEOUT = Setting.duration(
            "ozone.om.notification.webhook.NAME.timeout",
            "10s",
            "Timeout of a request to the target NAME; after it the same events are posted again");

    public static final Setting<Integer> NOTIFICATION_LIMIT = Setting.integer(
            "ozone.om.notification.queue.limit",
            100_000,
            1,
            100_000_000,
            "Most events queued for one target; further events are dropped");

    public static final Setting<Integer> NOTIFICATION_BATCH =
            Setting.integer("ozone.om.notification.batch.size", 100, 1, 1000, "Most events in one POST to a target");

    public static final Setting<Duration> NOTIFICATION_INTERVAL =
            Setting.duration("ozone.om.notification.interval", "1s", "How often OM checks for queued events");

    public static final Setting<Duration> NOTIFICATION_FIRST_RETRY = Setting.duration(
            "ozone.om.notification.retry.first.delay",
            "1s",
            "Delay after a failed POST; it doubles with each further failure");

    public static final Setting<Duration> NOTIFICATION_LAST_RETRY =
            Setting.duration("ozone.om.notification.retry.max.delay", "1m", "Longest delay after a failed POST");

    public static final Setting<String> NOTIFICATION_REGION = Setting.text(
            "ozone.om.notification.region",
            "us-east-1",
            "Region reported in events; should be that of the S3 gateways");

    public static final Setting<Boolean> ACL_ENABLED =
            Setting.flag("ozone.acl.enabled", false, "Whether users need rights; the S3 gateways read it as well");

    public static final Setting<String> ACL_AUTHORIZER = Setting.text(
            "ozone.acl.authorizer.class",
            "",
            "Class that decides about rights instead of the ACLs that OM stores, an"
                    + " io.ozone.om.security.AccessAuthorizer; empty = ACLs");

    public static final Setting<List<String>> ADMINISTRATOR_GROUPS = Setting.list(
            "ozone.administrators.groups", "", "Groups whose members are as those in ozone.administrators");

    public static final Setting<List<String>> READERS = Setting.list(
            "ozone.readonly.administrators",
            "",
            "Users that may read everything; * = all. Counts with ozone.acl.enabled");

    public static final Setting<List<String>> READER_GROUPS = Setting.list(
            "ozone.readonly.administrators.groups",
            "",
            "Groups whose members are as those in ozone.readonly.administrators");

    public static final Setting<Boolean> LIST_ALL_VOLUMES = Setting.flag(
            "ozone.om.volume.listall.allowed",
            true,
            "Whether all users may list all volumes, not only their own. Counts with ozone.acl.enabled");

    public static final Setting<String> USER_GROUPS = Setting.text(
            "hadoop.user.group.static.mapping.overrides",
            "",
            "Groups of users, as user=group1,group2;user2=; those of other users are asked of the operating system");

    public static final Setting<Integer> USER_GROUPS_SECONDS = Setting.integer(
            "hadoop.security.groups.cache.secs",
            300,
            1,
            86_400,
            "Seconds after which a user's groups are looked up again");

    public static final Setting<List<String>> QUIET_AUDITS = Setting.list(
            "ozone.audit.log.debug.cmd.list.omaudit",
            "",
            "Operations of OM, such as LOOKUP_KEY, that are audited only when they fail");

    private static final List<Setting<?>> OWN = List.of(
            ADDRESS,
            HTTPS_ADDRESS,
            HTTP_ADDRESS,
            HTTP_ENABLED,
            RATIS_PORT,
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
            UNFLUSHED_ROWS,
            LIST_MAX_SIZE,
            LIST_THREADS,
            USER_MAX_VOLUMES,
            MAX_BUCKETS,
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
            OPEN_KEY_CLEANUP_INTERVAL,
            OPEN_KEY_CLEANUP_LIMIT,
            OPEN_KEY_EXPIRE,
            BLOCK_LEASE_EXPIRE,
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
    static Replication defaultReplication(Settings settings) {
        try {
            return Schemes.parse(
                    settings.isSet(DEFAULT_REPLICATION_TYPE) ? settings.get(DEFAULT_REPLICATION_TYPE) : null,
                    settings.get(DEFAULT_REPLICATION));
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
