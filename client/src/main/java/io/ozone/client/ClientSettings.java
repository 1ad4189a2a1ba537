package io.ozone.client;

import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.om.BucketLayout;
import java.time.Duration;
import java.util.List;

/** The client's settings, all of them. */
public final class ClientSettings {
    /** Checksum of chunks, by its name in the site file. */
    public enum ChecksumChoice {
        NONE(ChecksumType.CHECKSUM_NONE),
        CRC32(ChecksumType.CHECKSUM_CRC32),
        CRC32C(ChecksumType.CHECKSUM_CRC32C),
        SHA256(ChecksumType.CHECKSUM_SHA256),
        MD5(ChecksumType.CHECKSUM_MD5);

        private final ChecksumType type;

        ChecksumChoice(ChecksumType type) {
            this.type = type;
        }

        public ChecksumType type() {
            return type;
        }
    }

    public static final int DEFAULT_OM_PORT = 9862;

    public static final Setting<String> OM_ADDRESS = Setting.text(
            "ozone.om.address", "localhost:9862", "host:port of OM's client endpoint, when there is one OM");
    public static final Setting<List<String>> OM_SERVICE_IDS = Setting.list(
            "ozone.om.service.ids",
            "",
            "Names of replicated OM services. ozone.om.nodes.<service> and ozone.om.address.<service>.<node> give"
                    + " their addresses; ozone.om.internal.service.id selects one of several");
    public static final Setting<String> USER = Setting.text(
            "ozone.client.user", "", "User on whose behalf the client calls; empty = the one of the process");

    public static final Setting<Integer> FAILOVER_MAX_ATTEMPTS = Setting.integer(
            "ozone.client.failover.max.attempts", 500, 1, 1_000_000, "Attempts of one call to OM, over all its peers");
    public static final Setting<Duration> OM_TIMEOUT =
            Setting.duration("ozone.om.client.rpc.timeout", "2m", "How long a call to OM is tried, over all attempts");
    public static final Setting<Boolean> FOLLOWER_READ = Setting.flag(
            "ozone.client.follower.read.enabled",
            false,
            "Whether followers of an OM group may answer queries. Their answers are as current as the leader's: a"
                    + " follower asks the leader which log index it must have applied");
    public static final Setting<Duration> OM_ATTEMPT_TIMEOUT = Setting.duration(
            "ozone.client.om.attempt.timeout",
            "20s",
            "Longest timeout of one attempt of a call to OM. The first attempt has an eighth of it; each attempt"
                    + " without an answer doubles it");

    public static final Setting<Integer> MAX_RETRIES = Setting.integer(
            "ozone.client.max.retries",
            5,
            0,
            1000,
            "How many further pipelines the client tries when writing a block fails");
    public static final Setting<Duration> RETRY_INTERVAL =
            Setting.duration("ozone.client.retry.interval", "0", "Wait before a block is written to another pipeline");
    public static final Setting<Duration> WRITE_TIMEOUT = Setting.duration(
            "ozone.client.write.timeout", "30s", "How long a write waits for a datanode to acknowledge a chunk");
    public static final Setting<Duration> PIPELINE_PATIENCE = Setting.duration(
            "ozone.client.pipeline.failover.timeout",
            "12s",
            "How long the client waits for a pipeline to elect a leader before it writes the block to another"
                    + " pipeline");
    public static final Setting<Duration> ALLOCATE_TIMEOUT = Setting.duration(
            "ozone.client.allocate.timeout",
            "5s",
            "How long the client asks OM for a block outside the pipelines that failed. Then it allows them again");

    public static final Setting<Long> BYTES_PER_CHECKSUM =
            Setting.size("ozone.client.bytes.per.checksum", "16KB", "Bytes that one checksum covers");
    public static final Setting<ChecksumChoice> CHECKSUM_TYPE = Setting.choice(
            "ozone.client.checksum.type",
            ChecksumChoice.class,
            ChecksumChoice.CRC32C,
            "Checksum of the data of new keys");
    public static final Setting<Boolean> VERIFY_CHECKSUM = Setting.flag(
            "ozone.client.verify.checksum", true, "Whether data that was read is checked against its checksums");

    public static final Setting<Long> BLOCK_SIZE =
            Setting.size("ozone.scm.block.size", "256MB", "Longest block of a key");
    public static final Setting<Long> CHUNK_SIZE = Setting.size(
            "ozone.scm.chunk.size",
            "4MB",
            "Longest chunk, the unit in which data is sent, stored and acknowledged; at most 16 MB");
    public static final Setting<Long> STREAM_CHUNK_SIZE = Setting.size(
            "ozone.client.datastream.min.packet.size",
            "1MB",
            "Length of the first chunks of a key that is longer than one chunk, and of all chunks while memory is"
                    + " short");
    public static final Setting<Long> WRITE_WINDOW = Setting.size(
            "ozone.client.stream.buffer.flush.size", "16MB", "Bytes of one key that may be sent and not acknowledged");
    public static final Setting<Long> WRITE_RETENTION = Setting.size(
            "ozone.client.stream.buffer.max.size",
            "64MB",
            "Bytes of one key that the client keeps in memory to write them again after a failure. It commits a block"
                    + " after half of them");
    public static final Setting<Long> WRITE_MEMORY = Setting.size(
            "ozone.client.elastic.byte.buffer.pool.max.size",
            "256MB",
            "Memory for all keys being written, at most an eighth of the heap. When it is used up, streams continue"
                    + " with small buffers and shorter blocks");

    public static final Setting<Duration> READ_TIMEOUT = Setting.duration(
            "ozone.client.read.timeout",
            "30s",
            "How long a read waits for the next bytes before it tries another replica");
    public static final Setting<Integer> READ_MAX_RETRIES = Setting.integer(
            "ozone.client.read.max.retries",
            3,
            0,
            1000,
            "How often the client asks OM again for a block's replicas when none can serve it");
    public static final Setting<Duration> READ_RETRY_INTERVAL = Setting.duration(
            "ozone.client.read.retry.interval", "1s", "Wait before the client asks OM again for a block's replicas");
    public static final Setting<Long> READ_AHEAD = Setting.size(
            "ozone.client.stream.read.pre-read-size", "4MB", "Bytes of one key that are read ahead of its reader");

    public static final Setting<Integer> LEASED_BLOCKS = Setting.integer(
            "ozone.s3g.block.lease.blocks",
            64,
            0,
            256,
            "Most blocks that a gateway leases at a time, so that a small object takes one command at OM; 0 = none");

    public static final Setting<Integer> MAX_STRIPE_RETRIES = Setting.integer(
            "ozone.client.max.ec.stripe.write.retries",
            10,
            0,
            1000,
            "How many further blocks the client tries for the same erasure-coded data");

    public static final Setting<Boolean> READ_NEAREST = Setting.flag(
            "ozone.network.topology.aware.read",
            true,
            "Whether replicas on the client's own host, and then those on its rack, are read first");
    public static final Setting<Duration> BAD_REPLICA_EXPIRY = Setting.duration(
            "ozone.client.exclude.nodes.expiry.time",
            "10m",
            "How long the client reads a replica that sent bad data only when all others fail");

    public static final Setting<BucketLayout> DEFAULT_BUCKET_LAYOUT = Setting.choice(
            "ozone.client.fs.default.bucket.layout",
            BucketLayout.class,
            BucketLayout.FILE_SYSTEM_OPTIMIZED,
            "Layout of buckets that Hadoop's file system ofs creates");

    public static final Setting<Boolean> SHARED_TMP = Setting.flag(
            "ozone.om.enable.ofs.shared.tmp.dir",
            false,
            "Whether /tmp of Hadoop's file system ofs is the same for all users");

    public static final List<Setting<?>> ALL = List.of(
            OM_ADDRESS,
            OM_SERVICE_IDS,
            USER,
            FAILOVER_MAX_ATTEMPTS,
            OM_TIMEOUT,
            OM_ATTEMPT_TIMEOUT,
            FOLLOWER_READ,
            MAX_RETRIES,
            RETRY_INTERVAL,
            WRITE_TIMEOUT,
            PIPELINE_PATIENCE,
            ALLOCATE_TIMEOUT,
            BYTES_PER_CHECKSUM,
            CHECKSUM_TYPE,
            VERIFY_CHECKSUM,
            BLOCK_SIZE,
            CHUNK_SIZE,
            STREAM_CHUNK_SIZE,
            WRITE_WINDOW,
            WRITE_RETENTION,
            WRITE_MEMORY,
            READ_TIMEOUT,
            READ_MAX_RETRIES,
            READ_RETRY_INTERVAL,
            READ_AHEAD,
            READ_NEAREST,
            MAX_STRIPE_RETRIES,
            LEASED_BLOCKS,
            BAD_REPLICA_EXPIRY,
            DEFAULT_BUCKET_LAYOUT,
            SHARED_TMP,
            KerberosSettings.OM_PRINCIPAL,
            KerberosSettings.CLIENT_PRINCIPAL,
            KerberosSettings.CLIENT_KEYTAB);

    private ClientSettings() {}

    /** host:port of each OM peer's client endpoint. */
    public static List<String> omAddresses(Settings settings) {
        List<String> named = OmEndpoints.named(settings);
        return named.isEmpty() ? List.of(settings.get(OM_ADDRESS)) : named;
    }

    static String user(Settings settings) {
        String user = settings.get(USER);
        return user.isEmpty() ? System.getProperty("user.name") : user;
    }
}
