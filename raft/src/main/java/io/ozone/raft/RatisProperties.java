package io.ozone.raft;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.common.settings.Units;
import io.ozone.raft.ratis.DurableReplies;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** All of Ratis' properties that differ from their defaults, each with the reason. */
public final class RatisProperties {
    /**
     * Largest log entry, and largest payload of a message to a follower. Each log keeps a direct buffer of this size,
     * so it also bounds memory. The largest known command completes a multipart upload with 10,000 parts.
     */
    static final int MAX_ENTRY_BYTES = 4 << 20;
    /** Space in an entry for the stamp, ids and framing beside the command. */
    static final int ENTRY_OVERHEAD_BYTES = 256;
    /**
     * Share of the shortest election timeout for which a leader trusts its lease. Heartbeats are sent at half of the
     * timeout, so an idle leader keeps its lease. The rest of the timeout covers clocks of different speed.
     */
    static final double LEASE_RATIO = 0.7;

    private static final double LEASE_MARGIN = 0.05;

    private static final int CLOSED_SEGMENTS_CACHED = 2;

    private RatisProperties() {}

    public static RaftProperties of(RaftOptions options) {
        RaftProperties properties = new RaftProperties();
        storage(properties, options);
        log(properties, options);
        replication(properties);
        elections(properties, options);
        reads(properties, options);
        snapshots(properties);
        network(properties, options);
        return properties;
    }

    private static void storage(RaftProperties properties, RaftOptions options) {
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(options.raftDirectory().toFile()));
    }

    private static void log(RaftProperties properties, RaftOptions options) {
        // Durability keeps Ratis' defaults: every entry is synced before it counts (no unsafe or async flush).
        int segment = options.segmentBytes();
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segment));
        // Zeroes are written ahead of the entries, so that a sync need not record a new file length.
        RaftServerConfigKeys.Log.setPreallocatedSize(
                properties, SizeInBytes.valueOf(Math.min(segment, options.preallocatedBytes())));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + 1024));
        // The default syncs at least every 128 entries, which splits the group commit of a busy leader.
        RaftServerConfigKeys.Log.setForceSyncNum(properties, RaftLogFiles.MOST_UNSYNCED_ENTRIES);
        // Entries of closed segments are kept decoded for followers that lag a little; older ones come from the files.
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, CLOSED_SEGMENTS_CACHED);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(
                properties, SizeInBytes.valueOf(CLOSED_SEGMENTS_CACHED * (long) segment));
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf(options.maxPendingBytes()));
        // A log entry for each advance of the commit index doubles the syncs of a single writer. It would only let a
        // restarted follower apply a few entries before it hears from the leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // The queue holds all pending commands, so that appending one never waits for the log's writer.
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, Math.max(4_096, 2 * options.maxPendingCommands()));
        RaftServerConfigKeys.Write.setElementLimit(properties, options.maxPendingCommands());
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf(options.maxPendingBytes()));
        // A few seconds, because ReplyCache keeps replies for longer, within a bounded size.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, SECONDS));
    }

    private static void replication(RaftProperties properties) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        // See FollowerAppends.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // By default a leader soon retries a lost follower only once a second, later once in five seconds. That is
        // longer than the follower's election timeout.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 50ms,100, 500ms," + Integer.MAX_VALUE);
        // When a peer dies while it receives a snapshot, the leader sends it nothing, not even heartbeats, for this
        // timeout times the chunks in flight. That is ten seconds, which a busy disk may need for them.
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, 8);
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, millis(1_250));
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(4L * MAX_ENTRY_BYTES));
    }

    private static void elections(RaftProperties properties, RaftOptions options) {
        long min = options.electionTimeoutMin().toMillis();
        long max = options.electionTimeoutMax().toMillis();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(min));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(max));
        // A starting group has no leader, so a long first timeout only delays it. Pre-votes protect an existing
        // leader.
        boolean singlePeer = options.isSinglePeer();
        // Founders start at the same moment, and a JVM that has not warmed up needs long for a vote. So they take
        // turns.
        long turn = options.isNewGroup() ? Math.max(0, options.firstMembers().indexOf(options.self())) * min / 2 : 0;
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, millis(singlePeer ? 1 : Math.min(min, 200) + turn));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, millis(singlePeer ? 10 : Math.min(max, 600) + turn));
        // Time after which a leader reports that a follower does not answer.
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, TimeDuration.valueOf(10, SECONDS));
        // By default Ratis closes its server when the process was suspended for a minute, and the process runs on
        // without it.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(10_000, DAYS));
        // By default a leader that has lost the majority does not stand for election for ten seconds, and often no
        // other peer can be elected. The same value decides after which pause a leader steps down, which a single
        // peer need not do.
        if (!singlePeer) {
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(max));
        }
        // Allows a group of one peer to grow, one peer at a time.
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
    }

    private static void reads(RaftProperties properties, RaftOptions options) {
        Read.setOption(properties, Read.Option.LINEARIZABLE);
        Read.setLeaderLeaseEnabled(properties, true);
        Read.setLeaderLeaseTimeoutRatio(properties, LEASE_RATIO);
        Read.setTimeout(properties, millis(5 * options.electionTimeoutMax().toMillis()));
    }

    /** Time after which a leader that has lost the majority serves no more reads, with a margin for its clock. */
    static Duration lease(RaftOptions options) {
        return Duration.ofMillis((long) (options.electionTimeoutMin().toMillis() * (LEASE_RATIO + LEASE_MARGIN)));
    }

    /** Ratis takes no snapshot and purges nothing by itself: see {@link StoreStateMachine#snapshot}. */
    private static void snapshots(RaftProperties properties) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static void network(RaftProperties properties, RaftOptions options) {
        RaftConfigKeys.Rpc.setType(properties, DurableReplies.RPC);
        InetSocketAddress address = Units.parseAddress(options.self().address(), "", 0);
        GrpcConfigKeys.Server.setHost(
                properties, options.bindHost().isEmpty() ? address.getHostString() : options.bindHost());
        GrpcConfigKeys.Server.setPort(properties, address.getPort());
        // No size for the event loops: Ratis then uses those that all channels of the process share, and closing does
        // not wait for their quiet period of two seconds.
    }

    private static TimeDuration millis(long value) {
        return TimeDuration.valueOf(value, MILLISECONDS);
    }
}
