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
            "ozone.om.address",
            "localhost:9862",
            "The client connects to this host:port when the cluster has a single OM.");
    public static final Setting<List<String>> OM_SERVICE_IDS = Setting.list(
            "ozone.om.service.ids",
            "",
            "This list names the OM services (Raft groups). ozone.om.nodes.SERVICE lists the OMs of a service,"
                    + " and ozone.om.address.SERVICE.NODE gives each address. ozone.om.internal.service.id selects one of"
                    + " several services.");
    public static final Setting<String> USER = Setting.text(
            "ozone.client.user",
            "",
            "The client makes its calls as this user. If empty, the client uses the user that runs the process.");

    public static final Setting<Integer> FAILOVER_MAX_ATTEMPTS = Setting.integer(
            "ozone.client.failover.max.attempts",
            500,
            1,
            1_000_000,
            "The client attempts a call to OM at most this many times, counted over all OMs.");
    public static final Setting<Duration> OM_TIMEOUT = Setting.duration(
            "ozone.om.client.rpc.timeout", "2m", "A call to OM fails after this time, which includes all attempts.");
    public static final Setting<Boolean> FOLLOWER_READ = Setting.flag(
            "ozone.client.follower.read.enabled",
            false,
            "If true, OM followers may answer the client's reads. Their answers are as current as the leader's,"
                    + " because a follower first asks the leader which log index it must have applied.");
    public static final Setting<Duration> OM_ATTEMPT_TIMEOUT = Setting.duration(
            "ozone.client.om.attempt.timeout",
            "20s",
            "One attempt of a call to OM waits at most this long. The first attempt waits an eighth of this"
                    + " time, and the timeout doubles after each attempt that gets no answer.");

    public static final Setting<Integer> MAX_RETRIES = Setting.integer(
            "ozone.client.max.retries",
            5,
            0,
            1000,
            "When writing a block fails, the client tries at most this many other pipelines.");
    public static final Setting<Duration> RETRY_INTERVAL = Setting.duration(
            "ozone.client.retry.interval",
            "0",
            "The client waits this long before it writes a failed block to another pipeline.");
    public static final Setting<Duration> WRITE_TIMEOUT = Setting.duration(
            "ozone.client.write.timeout",
            "30s",
            "A write waits at most this long for a datanode to acknowledge a chunk.");
    public static final Setting<Duration> PIPELINE_PATIENCE = Setting.duration(
            "ozone.client.pipeline.failover.timeout",
            "12s",
            "The client waits this long for a pipeline to elect a leader. The client then writes the block to"
                    + " another pipeline.");
    public static final Setting<Duration> ALLOCATE_TIMEOUT = Setting.duration(
            "ozone.client.allocate.timeout",
            "5s",
            "After a failed write, the client spends at most this time asking OM for a block on a pipeline that"
                    + " has not failed. The client then accepts the failed pipelines again.");

    public static final Setting<Long> BYTES_PER_CHECKSUM = Setting.size(
            "ozone.client.bytes.per.checksum",
            "16KB",
            "The client computes one checksum for each range of this many bytes that it writes.");
    public static final Setting<ChecksumChoice> CHECKSUM_TYPE = Setting.choice(
            "ozone.client.checksum.type",
            ChecksumChoice.class,
            ChecksumChoice.CRC32C,
            "The client protects the data of new keys with this checksum: CRC32C, CRC32, SHA256, MD5 or NONE.");
    public static final Setting<Boolean> VERIFY_CHECKSUM = Setting.flag(
            "ozone.client.verify.checksum",
            true,
            "If true, the client verifies the data that it reads against the stored checksums.");

    public static final Setting<Long> BLOCK_SIZE = Setting.size(
            "ozone.scm.block.size", "256MB", "A block holds at most this many bytes. A larger key has several blocks.");
    public static final Setting<Long> CHUNK_SIZE = Setting.size(
            "ozone.scm.chunk.size",
            "4MB",
            "A chunk holds at most this many bytes; the limit is 16 MB. A chunk is the unit in which data is"
                    + " sent, stored and acknowledged.");
    public static final Setting<Long> STREAM_CHUNK_SIZE = Setting.size(
            "ozone.client.datastream.min.packet.size",
            "1MB",
            "The client sends the first 16 MB of a large key in chunks of this size, unless it knows that the key has"
                    + " 32 MB or more, or writes a part of an upload. While memory is short, the client also uses"
                    + " this size for later chunks.");
    public static final Setting<Long> WRITE_WINDOW = Setting.size(
            "ozone.client.stream.buffer.flush.size",
            "16MB",
            "For each key, the client sends at most this many bytes before it waits for an acknowledgement.");
    public static final Setting<Long> WRITE_RETENTION = Setting.size(
            "ozone.client.stream.buffer.max.size",
            "64MB",
            "For each key, the client keeps at most this many bytes in memory so that it can resend them after a"
                    + " failure. The client commits a segment each time it has written half of this amount.");
    public static final Setting<Long> WRITE_MEMORY = Setting.size(
            "ozone.client.elastic.byte.buffer.pool.max.size",
            "256MB",
            "The client uses at most this much memory, and at most an eighth of the heap, for all keys that it"
                    + " is writing. When this memory is used up, writes continue with small buffers. Erasure-coded"
                    + " writes may use half as much again to complete their stripes.");

    public static final Setting<Duration> READ_TIMEOUT = Setting.duration(
            "ozone.client.read.timeout",
            "30s",
            "A read waits this long for the next bytes, and then tries another replica.");
    public static final Setting<Integer> READ_MAX_RETRIES = Setting.integer(
            "ozone.client.read.max.retries",
            3,
            0,
            1000,
            "When no replica can serve a block, the client asks OM for the block's locations again, at most this"
                    + " many times.");
    public static final Setting<Duration> READ_RETRY_INTERVAL = Setting.duration(
            "ozone.client.read.retry.interval",
            "1s",
            "The client waits this long before it asks OM again for a block's locations.");
    public static final Setting<Long> READ_AHEAD = Setting.size(
            "ozone.client.stream.read.pre-read-size",
            "4MB",
            "The client reads this many bytes of a key ahead of the application.");

    public static final Setting<Integer> LEASED_BLOCKS = Setting.integer(
            "ozone.s3g.block.lease.blocks",
            64,
            0,
            256,
            "An S3 gateway leases at most this many blocks at a time. With a leased block, writing a small"
                    + " object takes one OM command instead of two. 0 disables leases.");

    public static final Setting<Integer> MAX_STRIPE_RETRIES = Setting.integer(
            "ozone.client.max.ec.stripe.write.retries",
            10,
            0,
            1000,
            "When writing erasure-coded data fails, the client tries at most this many other blocks for the same"
                    + " data.");

    public static final Setting<Boolean> READ_NEAREST = Setting.flag(
            "ozone.network.topology.aware.read",
            true,
            "If true, the client prefers replicas in its own process, then on its host, and then on its rack."
                    + " If all pipelines have the same members, it writes to one that a datanode on its host leads.");
    public static final Setting<String> LOCATION = Setting.text(
            "ozone.client.location",
            "",
            "The client is located on this rack or zone, such as /eu-1a. It reads replicas there first, even before the"
                    + " leader of an open pipeline. If empty, the client has the rack of a datanode on its host.");
    public static final Setting<Duration> BAD_REPLICA_EXPIRY = Setting.duration(
            "ozone.client.exclude.nodes.expiry.time",
            "10m",
            "After a replica has sent corrupt data, the client avoids that replica for this time. The client"
                    + " still reads it if all other replicas fail.");

    public static final Setting<String> REPLICATION = Setting.text(
            "ozone.replication",
            "",
            "Replication of this client's new keys if neither the write nor the bucket specifies a"
                    + " replication: 1 (ONE),"
                    + " 3 (THREE), or an erasure code such as rs-6-3-1024k. If empty, OM's"
                    + " ozone.server.default.replication applies");

    public static final Setting<String> REPLICATION_TYPE = Setting.text(
            "ozone.replication.type",
            "",
            "Type of ozone.replication: RATIS, EC, or STAND_ALONE for one copy. If empty, the type follows from"
                    + " ozone.replication");

    public static final Setting<BucketLayout> DEFAULT_BUCKET_LAYOUT = Setting.choice(
            "ozone.client.fs.default.bucket.layout",
            BucketLayout.class,
            BucketLayout.FILE_SYSTEM_OPTIMIZED,
            "The Hadoop file system ofs creates buckets with this layout. Only FILE_SYSTEM_OPTIMIZED buckets"
                    + " have real directories.");

    public static final Setting<Boolean> SHARED_TMP = Setting.flag(
            "ozone.om.enable.ofs.shared.tmp.dir",
            false,
            "If true, all users share one bucket for /tmp in the Hadoop file system ofs. If false, each user has"
                    + " a separate bucket.");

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
            LOCATION,
            MAX_STRIPE_RETRIES,
            LEASED_BLOCKS,
            BAD_REPLICA_EXPIRY,
            REPLICATION,
            REPLICATION_TYPE,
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
