package io.ozone.datanode;

import io.ozone.common.settings.Setting;
import io.ozone.server.HttpListeners;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The datanode's settings. */
public final class DatanodeSettings {
    // Identity and directories
    public static final Setting<String> HOSTNAME = Setting.text(
            "hdds.datanode.hostname",
            "",
            "Clients and other datanodes reach this datanode at this host name or IP address. If empty, the"
                    + " datanode uses the host's own name.");
    public static final Setting<List<String>> DATA_DIRS = Setting.list(
            "hdds.datanode.dir",
            "",
            "The datanode stores block data in these directories. List one directory for each disk, optionally"
                    + " preceded by its storage type, such as [SSD]. If empty, the datanode uses a directory under"
                    + " ozone.metadata.dirs.");
    public static final Setting<List<Path>> ID_DIR = Setting.paths(
            "ozone.scm.datanode.id.dir",
            null,
            "The datanode stores its identity, the file datanode.id, in this directory. If not set, the datanode"
                    + " uses ozone.metadata.dirs.");
    public static final Setting<List<Path>> RATIS_DIR = Setting.paths(
            "hdds.container.ratis.datanode.storage.dir",
            null,
            "The datanode stores the Raft logs of its pipelines in these directories, each log in one of them."
                    + " If not set, the datanode uses a directory under"
                    + " ozone.metadata.dirs.");
    public static final Setting<String> LOCATION = Setting.text(
            "ozone.datanode.location",
            "/default-rack",
            "The datanode is located on this rack. The value applies only if SCM has neither a topology table"
                    + " nor a topology script.");

    // Ports
    public static final Setting<Integer> DATA_PORT = Setting.integer(
                    "hdds.container.ipc.port",
                    9859,
                    0,
                    65535,
                    "The datanode serves clients' gRPC reads and writes on this port. 0 selects a free port, which the"
                            + " datanode records in datanode.id and reuses.")
            .alias("dfs.container.ipc");
    public static final Setting<Integer> RATIS_PORT = Setting.integer(
                    "hdds.container.ratis.ipc.port",
                    9858,
                    0,
                    65535,
                    "The datanodes of a pipeline exchange Raft messages on this port. 0 selects a free port, which the"
                            + " datanode records in datanode.id and reuses.")
            .alias("dfs.container.ratis.ipc");
    public static final Setting<String> HTTPS_ADDRESS =
            Setting.text("hdds.datanode.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "hdds.datanode.http-address",
            "0.0.0.0",
            9882,
            "The datanode serves its HTTP console at this address. The host 'off' disables the console.");
    public static final Setting<Boolean> LANE_ENABLED = Setting.flag(
            "hdds.container.ratis.datastream.enabled",
            true,
            "If true, the datanode offers the lane: TCP or TLS connections that carry block data with less CPU"
                    + " time than gRPC.");
    public static final Setting<Integer> LANE_PORT = Setting.integer(
            "hdds.container.ratis.datastream.port",
            9855,
            0,
            65535,
            "The datanode accepts lane connections from clients and other datanodes on this port. 0 selects a"
                    + " free port. The datanode also selects a free port if this setting is not set and the default port"
                    + " is in use.");
    public static final Setting<Integer> LANE_CONNECTIONS = Setting.integer(
            "ozone.datanode.lane.connections",
            256,
            1,
            16_384,
            "The datanode accepts at most this many lane connections, and uses one thread for each. Further"
                    + " clients use gRPC instead.");
    public static final Setting<Integer> HANDLERS = Setting.integer(
            "hdds.datanode.handler.count",
            10,
            1,
            1000,
            "At most this many threads serve clients' gRPC reads and writes. Idle threads exit.");

    // Storage Container Manager
    public static final Setting<List<String>> SCM_NAMES =
            Setting.list("ozone.scm.names", "", "This list names the hosts of all SCMs, each optionally with a port.");
    public static final Setting<List<String>> SCM_ADDRESS = Setting.list(
            "ozone.scm.datanode.address",
            "",
            "The datanode sends its heartbeats to the SCMs at these addresses. If empty, the addresses come from"
                    + " ozone.scm.names.");
    public static final Setting<Integer> SCM_PORT =
            Setting.integer("ozone.scm.datanode.port", 9861, 1, 65535, "The SCMs serve datanodes on this port.");
    public static final Setting<Duration> HEARTBEAT_INTERVAL = Setting.duration(
            "hdds.heartbeat.interval",
            "30s",
            "The datanode sends heartbeats at this interval until SCM tells it which interval to use.");
    public static final Setting<Duration> FULL_REPORT_INTERVAL = Setting.duration(
            "hdds.container.report.interval",
            "60m",
            "The datanode sends SCM a full report of its container replicas at this interval.");
    public static final Setting<Duration> NODE_REPORT_INTERVAL = Setting.duration(
            "hdds.node.report.interval", "60s", "The datanode reports the space on its disks to SCM at this interval.");
    public static final Setting<Duration> HEARTBEAT_TIMEOUT = Setting.duration(
            "ozone.scm.heartbeat.rpc-timeout",
            "10s",
            "A heartbeat call times out after this time plus the heartbeat interval, during which SCM may hold"
                    + " the call open.");

    // Space
    public static final Setting<Long> CONTAINER_SIZE =
            Setting.size("ozone.scm.container.size", "5GB", "A container is full at this size.");
    public static final Setting<Double> CLOSE_THRESHOLD = Setting.decimal(
            "hdds.container.close.threshold",
            0.9,
            0.01,
            1,
            "The datanode asks SCM to close a container when the container reaches this fraction of"
                    + " ozone.scm.container.size.");
    public static final Setting<String> MIN_FREE_SPACE = Setting.text(
            "hdds.datanode.volume.min.free.space",
            "-1",
            "A disk with less free space than this size, such as 5GB, accepts no new containers, and its open"
                    + " containers are closed. With -1, hdds.datanode.volume.min.free.space.percent applies instead.");
    public static final Setting<Double> MIN_FREE_SPACE_PERCENT = Setting.decimal(
            "hdds.datanode.volume.min.free.space.percent",
            0.02,
            0,
            1,
            "The minimum free space of a disk is this fraction of its capacity (0.02 is 2 %), but at most 20 GB."
                    + " A size in hdds.datanode.volume.min.free.space takes precedence.");
    public static final Setting<Double> HARD_LIMIT_PERCENT = Setting.decimal(
            "hdds.datanode.volume.min.free.space.hard.limit.percent",
            0.015,
            0,
            1,
            "A disk rejects all writes when its free space falls below a hard limit. The hard limit is the"
                    + " minimum free space, multiplied by this fraction and divided by"
                    + " hdds.datanode.volume.min.free.space.percent. With the defaults, it is three quarters of the"
                    + " minimum free space.");
    public static final Setting<Long> RESERVED = Setting.size(
            "hdds.datanode.dir.du.reserved", "0", "The datanode leaves this much space on each disk for other uses.");

    // Writing
    public static final Setting<Boolean> WRITE_SYNC = Setting.flag(
            "hdds.container.chunk.write.sync",
            true,
            "If true, a write is acknowledged only after a majority of the pipeline's datanodes has synced it to"
                    + " disk. If false, writes are faster, but a power failure can lose acknowledged data.");
    public static final Setting<Long> SMALL_CHUNK_LIMIT = Setting.size(
            "ozone.datanode.small.chunk.limit",
            "64KB",
            "Chunks up to this size are replicated inside the Raft log. Larger chunks are written directly to"
                    + " the container's data file.");
    public static final Setting<Long> PENDING_BYTES = Setting.size(
            "hdds.container.ratis.leader.pending.bytes.limit",
            "1GB",
            "At most this many bytes of chunks may wait for replication on the datanode. The datanode lowers the"
                    + " limit to a sixteenth of the Java heap if that is less.");
    public static final Setting<Duration> REQUEST_TIMEOUT = Setting.duration(
            "hdds.ratis.raft.server.rpc.request.timeout",
            "60s",
            "A pipeline's leader resends log entries if a follower does not answer within this time.");

    // Raft
    public static final Setting<Duration> ELECTION_TIMEOUT = Setting.duration(
            "hdds.ratis.leader.election.minimum.timeout.duration",
            "2s",
            "A pipeline member waits at least this long without hearing from a leader before it starts an"
                    + " election. The leader sends heartbeats at half this interval.");
    public static final Setting<Long> SEGMENT_SIZE = Setting.size(
            "hdds.container.ratis.segment.size",
            "4MB",
            "Each segment file of a pipeline's Raft log holds at most this many bytes. A datanode also keeps"
                    + " the latest segments in memory.");
    public static final Setting<Long> SEGMENT_PREALLOCATED = Setting.size(
            "hdds.container.ratis.segment.preallocated.size",
            "1MB",
            "A segment file of a pipeline's Raft log grows in steps of this size.");
    public static final Setting<Integer> SNAPSHOT_THRESHOLD = Setting.integer(
            "hdds.ratis.snapshot.threshold",
            100_000,
            1,
            Integer.MAX_VALUE,
            "A pipeline takes a snapshot after it has applied this many log entries. A snapshot allows older"
                    + " entries to be purged.");
    public static final Setting<Long> SNAPSHOT_BYTES = Setting.size(
            "ozone.datanode.snapshot.bytes",
            "256MB",
            "A pipeline takes a snapshot after its log has grown by this many bytes.");
    public static final Setting<Duration> SNAPSHOT_INTERVAL = Setting.duration(
            "ozone.datanode.snapshot.interval",
            "60s",
            "A pipeline with new log entries takes a snapshot after this time, so that a restart has few entries"
                    + " to replay.");
    public static final Setting<Integer> LOG_KEPT_ENTRIES = Setting.integer(
            "ozone.datanode.raft.log.kept.entries",
            500_000,
            1,
            Integer.MAX_VALUE,
            "A pipeline keeps at most this many log entries for a member that is down. A member that falls"
                    + " further behind leaves the pipeline.");
    public static final Setting<Long> LOG_KEPT_BYTES = Setting.size(
            "ozone.datanode.raft.log.kept.bytes",
            "2GB",
            "A pipeline keeps at most this many bytes of log for a member that is down, and as many bytes of"
                    + " deleted blocks on each disk. A member that falls further behind leaves the pipeline.");
    public static final Setting<Duration> DEAD_NODE_INTERVAL = Setting.duration(
            "ozone.scm.dead.node.interval",
            "10m",
            "A pipeline keeps deleted blocks for at least this long for a member that is down and lacks them.");

    // Copies of containers
    public static final Setting<Integer> REPLICATION_PORT = Setting.integer(
            "hdds.datanode.replication.port",
            9886,
            0,
            65535,
            "Other datanodes copy containers from this datanode through this port. 0 selects a free port. The"
                    + " datanode also selects a free port if this setting is not set and the default port is in use.");
    public static final Setting<Boolean> DISK_BALANCER = Setting.flag(
            "hdds.datanode.disk.balancer.enabled",
            true,
            "If true, the datanode moves closed containers from its fuller disks to its emptier disks.");
    public static final Setting<Double> DISK_BALANCER_THRESHOLD = Setting.decimal(
            "hdds.datanode.disk.balancer.volume.density.threshold.percent",
            10,
            0.1,
            100,
            "The disk balancer moves containers when a disk's usage differs from the usage of the whole datanode"
                    + " by more than this many percentage points.");
    public static final Setting<Integer> DISK_BALANCER_MEGABYTES = Setting.integer(
            "hdds.datanode.disk.balancer.max.disk.throughputInMBPerSec",
            100,
            0,
            100_000,
            "The disk balancer moves at most this many megabytes per second, and slows down while clients are"
                    + " delayed. 0 means no limit.");
    public static final Setting<Duration> DISK_BALANCER_INTERVAL = Setting.duration(
            "hdds.datanode.disk.balancer.service.interval",
            "60s",
            "The disk balancer compares the usage of the datanode's disks at this interval.");
    public static final Setting<Integer> REPLICATION_STREAMS = Setting.integer(
            "hdds.datanode.replication.streams.limit",
            10,
            1,
            1000,
            "The datanode copies at most this many containers from other datanodes at the same time. If not set, a"
                    + " datanode with more disks copies one for each disk.");
    public static final Setting<Integer> REPLICATION_QUEUE = Setting.integer(
            "hdds.datanode.replication.queue.limit",
            4096,
            1,
            Integer.MAX_VALUE,
            "At most this many container copies wait in the datanode's queue.");
    public static final Setting<Long> REPLICATION_BANDWIDTH = Setting.size(
                    "ozone.datanode.replication.bandwidth",
                    "100MB",
                    "The datanode receives container copies at no more than this many bytes per second. The same limit"
                            + " applies separately to the copies that it sends. Copies slow down while clients are delayed. 0"
                            + " means no limit. If not set, the limit applies to each disk.")
            .settable();

    // Disks
    public static final Setting<Duration> DISK_CHECK_INTERVAL = Setting.duration(
            "ozone.datanode.disk.check.interval",
            "15s",
            "The datanode tests each disk with a small write and read at this interval. Three failed tests mark"
                    + " the disk as failed.");
    public static final Setting<Duration> DISK_CHECK_TIMEOUT = Setting.duration(
            "hdds.datanode.disk.check.timeout",
            "10m",
            "The datanode marks a disk as failed if a test of the disk does not finish within this time.");

    // Scans
    public static final Setting<Boolean> SCRUB_ENABLED = Setting.flag(
            "hdds.container.scrub.enabled",
            true,
            "If true, the datanode periodically scans its replicas to find damage.");
    public static final Setting<Duration> SCRUB_DATA_INTERVAL = Setting.duration(
            "hdds.container.scrub.data.scan.interval",
            "7d",
            "The datanode reads and verifies the data of each closed replica at this interval.");
    public static final Setting<Duration> SCRUB_FILE_INTERVAL = Setting.duration(
            "hdds.container.scrub.metadata.scan.interval",
            "3h",
            "The datanode checks the files of all replicas at this interval. This check reads no block data.");
    public static final Setting<Duration> SCRUB_GAP = Setting.duration(
            "hdds.container.scrub.min.gap",
            "15m",
            "At least this time passes between two scans of the same replica, even if clients report corrupt"
                    + " data.");
    public static final Setting<Long> SCRUB_BANDWIDTH = Setting.size(
            "hdds.container.scrub.volume.bytes.per.second",
            "5242880",
            "Periodic scans read at most this many bytes per second from each disk, and slow down while clients"
                    + " are delayed. 0 means no limit. If neither this nor the limit for reported data is set, scans run"
                    + " as fast as hdds.container.scrub.data.scan.interval needs, up to 100 MB per second.");
    public static final Setting<Long> SCRUB_SUSPECT_BANDWIDTH = Setting.size(
            "hdds.container.scrub.on.demand.volume.bytes.per.second",
            "5242880",
            "When a client reports corrupt data, the datanode scans the replica at no more than this many bytes"
                    + " per second for each disk. 0 means no limit.");

    // Deleting
    public static final Setting<Duration> DELETING_INTERVAL = Setting.duration(
            "hdds.datanode.block.deleting.service.interval",
            "60s",
            "The datanode frees the space of deleted blocks at this interval.");
    public static final Setting<Integer> DELETING_LIMIT = Setting.integer(
            "hdds.datanode.block.deleting.limit.per.interval",
            Integer.MAX_VALUE,
            1,
            Integer.MAX_VALUE,
            "In each interval, the datanode frees at most this many extents (stored chunks) on each disk.");

    public static final Setting<List<String>> QUIET_AUDITS = Setting.list(
            "ozone.audit.log.debug.cmd.list.dnaudit",
            "READ,WRITE,WRITE_STREAM,GET_BLOCK",
            "The datanode writes these operations to its audit log only when they fail. With NONE, the datanode"
                    + " logs all operations.");

    public static final Setting<Long> STORE_CACHE = Setting.size(
            "hdds.datanode.metadata.rocksdb.cache.size",
            "0",
            "The stores of all disks together cache this many bytes of rows, indexes and filters outside the heap."
                    + " 0 means a sixteenth of the memory of the machine or cgroup, but at least 128 MB.");

    public static final Setting<Integer> STORE_OPEN_FILES = Setting.integer(
            "hdds.datanode.rocksdb.max-open-files",
            0,
            -1,
            Integer.MAX_VALUE,
            "The store of each disk keeps at most this many files open. -1 means all."
                    + " 0 means 1/64 of the process's limit of open files, from 1,024 to 65,536.");

    public static final List<Setting<?>> ALL = List.of(
            HOSTNAME,
            DATA_DIRS,
            STORE_CACHE,
            STORE_OPEN_FILES,
            ID_DIR,
            RATIS_DIR,
            LOCATION,
            DATA_PORT,
            RATIS_PORT,
            HTTPS_ADDRESS,
            HTTP_ADDRESS,
            LANE_ENABLED,
            LANE_PORT,
            LANE_CONNECTIONS,
            HANDLERS,
            SCM_NAMES,
            SCM_ADDRESS,
            SCM_PORT,
            HEARTBEAT_INTERVAL,
            FULL_REPORT_INTERVAL,
            NODE_REPORT_INTERVAL,
            HEARTBEAT_TIMEOUT,
            CONTAINER_SIZE,
            CLOSE_THRESHOLD,
            MIN_FREE_SPACE,
            MIN_FREE_SPACE_PERCENT,
            HARD_LIMIT_PERCENT,
            RESERVED,
            WRITE_SYNC,
            SMALL_CHUNK_LIMIT,
            PENDING_BYTES,
            REQUEST_TIMEOUT,
            ELECTION_TIMEOUT,
            SEGMENT_SIZE,
            SEGMENT_PREALLOCATED,
            SNAPSHOT_THRESHOLD,
            SNAPSHOT_BYTES,
            SNAPSHOT_INTERVAL,
            LOG_KEPT_ENTRIES,
            LOG_KEPT_BYTES,
            DEAD_NODE_INTERVAL,
            REPLICATION_PORT,
            DISK_BALANCER,
            DISK_BALANCER_THRESHOLD,
            DISK_BALANCER_MEGABYTES,
            DISK_BALANCER_INTERVAL,
            REPLICATION_STREAMS,
            REPLICATION_QUEUE,
            REPLICATION_BANDWIDTH,
            DISK_CHECK_INTERVAL,
            DISK_CHECK_TIMEOUT,
            SCRUB_ENABLED,
            SCRUB_DATA_INTERVAL,
            SCRUB_FILE_INTERVAL,
            SCRUB_GAP,
            SCRUB_BANDWIDTH,
            SCRUB_SUSPECT_BANDWIDTH,
            DELETING_INTERVAL,
            DELETING_LIMIT,
            QUIET_AUDITS);

    private DatanodeSettings() {}
}
