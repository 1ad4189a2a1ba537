package io.ozone.datanode.pipeline;

import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.datanode.DatanodeSettings;
import io.ozone.raft.ratis.DurableReplies;
import io.ozone.raft.ratis.ManualPurge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Ratis' properties for pipelines: few threads and buffers for each of many groups, no work while idle, low latency
 * for each entry, and a log that is kept until every member has it.
 */
final class RaftTuning {
    /** The largest chunk, its checksums and envelope. */
    static final int MAX_ENTRY_BYTES = 5 << 20;
    /** Fewest entries that a purge removes. */
    static final int PURGE_GAP = 256;
    /** Timeout of a new group's first election. Shorter ones make every round time out on a busy machine. */
    private static final int FIRST_ELECTION_MIN_MILLIS = 150;

    private static final int FIRST_ELECTION_MAX_MILLIS = 900;

    /** Shortest time between appends to a follower, so that one append carries the entries of many clients. */
    private static final int GATHER_MICROS = 300;

    /**
     * Pairs of pause and count. After the last pair Ratis would retry without a pause, so its count is never reached.
     */
    private static final String RETRY_DEAD_PEER = "10ms,5, 200ms,20, 1s," + Integer.MAX_VALUE;

    private RaftTuning() {}

    static RaftProperties properties(Settings settings, String host, int port, List<Path> directories) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, DurableReplies.RPC);
        // By default Ratis closes its server when the process was suspended for a minute, and the process runs on
        // without it.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(10_000, TimeUnit.DAYS));
        RaftServerConfigKeys.setStorageDir(
                properties, directories.stream().map(Path::toFile).toList());
        transport(properties, settings, host, port);
        elections(properties, settings);
        log(properties, settings);
        snapshots(properties, settings);
        threads(properties);
        return properties;
    }

    private static void transport(RaftProperties properties, Settings settings, String host, int port) {
        GrpcConfigKeys.Server.setHost(properties, host);
        GrpcConfigKeys.Server.setPort(properties, port);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES * 2L));
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf(8L << 20));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 8);
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, time(settings, DatanodeSettings.REQUEST_TIMEOUT));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, TimeDuration.valueOf(300, TimeUnit.SECONDS));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(
                properties, TimeDuration.valueOf(GATHER_MICROS, TimeUnit.MICROSECONDS));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRY_DEAD_PEER);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    }

    private static void elections(RaftProperties properties, Settings settings) {
        long shortest = settings.get(DatanodeSettings.ELECTION_TIMEOUT).toMillis();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(shortest, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, TimeDuration.valueOf(shortest * 3 / 2, TimeUnit.MILLISECONDS));
        // By default a leader that has lost its majority does not stand for ten seconds, although only its log may be
        // long enough to win.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, RaftServerConfigKeys.Rpc.timeoutMax(properties));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, TimeDuration.valueOf(FIRST_ELECTION_MIN_MILLIS, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, TimeDuration.valueOf(FIRST_ELECTION_MAX_MILLIS, TimeUnit.MILLISECONDS));
    }

    private static void log(RaftProperties properties, Settings settings) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, size(settings, DatanodeSettings.SEGMENT_SIZE));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, size(settings, DatanodeSettings.SEGMENT_PREALLOCATED));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + 8));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(32L << 20));
        // A log entry for each advance of the commit index would double the syncs of a single client.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.StateMachineData.setSync(properties, true);
        RaftServerConfigKeys.Log.StateMachineData.setCachingEnabled(properties, true);
        RaftServerConfigKeys.Log.StateMachineData.setReadTimeout(
                properties, TimeDuration.valueOf(30, TimeUnit.SECONDS));
        // Without sync, the log may stay in the page cache, as the chunks do.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, !settings.get(DatanodeSettings.WRITE_SYNC));
        RaftServerConfigKeys.Write.setByteLimit(
                properties, SizeInBytes.valueOf(settings.get(DatanodeSettings.PENDING_BYTES)));
    }

    private static void snapshots(RaftProperties properties, Settings settings) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
                properties, settings.get(DatanodeSettings.SNAPSHOT_THRESHOLD));
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        ManualPurge.enable(properties);
        RaftServerConfigKeys.Log.setPurgeGap(properties, PURGE_GAP);
    }

    private static void threads(RaftProperties properties) {
        // See FollowerAppends.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // No size for the event loops: Ratis then uses those that all its servers in the process share.
    }

    private static TimeDuration time(Settings settings, Setting<Duration> setting) {
        return TimeDuration.valueOf(settings.get(setting).toMillis(), TimeUnit.MILLISECONDS);
    }

    private static SizeInBytes size(Settings settings, Setting<Long> setting) {
        return SizeInBytes.valueOf(settings.get(setting));
    }
}
