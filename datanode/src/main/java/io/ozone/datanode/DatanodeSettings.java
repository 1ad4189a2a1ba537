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
            "Host name or address at which clients and peers reach this datanode; empty = the machine's own name");
    public static final Setting<List<String>> DATA_DIRS = Setting.list(
            "hdds.datanode.dir",
            "",
            "Directories for block data, one for each disk, each optionally preceded by its storage type, such as [SSD]; empty = a directory under ozone.metadata.dirs");
    public static final Setting<List<Path>> ID_DIR = Setting.paths(
            "ozone.scm.datanode.id.dir", null, "Directory for the file datanode.id; unset = ozone.metadata.dirs");
    public static final Setting<List<Path>> RATIS_DIR = Setting.paths(
            "hdds.container.ratis.datanode.storage.dir",
            null,
            "Directory for the Raft logs of the pipelines; unset = a directory under ozone.metadata.dirs");
    public static final Setting<String> LOCATION = Setting.text(
            "ozone.datanode.location",
            "/default-rack",
            "Rack of this datanode, when SCM has neither a table nor a script for racks");

    // Ports
    public static final Setting<Integer> DATA_PORT = Setting.integer(
                    "hdds.container.ipc.port",
                    9859,
                    0,
                    65535,
                    "Port of the data service for clients; 0 = any free port, kept in datanode.id")
            .alias("dfs.container.ipc");
    public static final Setting<Integer> RATIS_PORT = Setting.integer(
                    "hdds.container.ratis.ipc.port",
                    9858,
                    0,
                    65535,
                    "Port for Raft between datanodes; 0 = any free port, kept in datanode.id")
            .alias("dfs.container.ratis.ipc");
    public static final Setting<String> HTTPS_ADDRESS =
            Setting.text("hdds.datanode.https-address", "", HttpListeners.ADDRESS_DOC);

    public static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "hdds.datanode.http-address", "0.0.0.0", 9882, "Address of the HTTP console; host 'off' = none");
    public static final Setting<Boolean> LANE_ENABLED = Setting.flag(
            "hdds.container.ratis.datastream.enabled",
            true,
            "Whether the datanode has a lane, which moves data for less processor time than gRPC");
    public static final Setting<Integer> LANE_PORT = Setting.integer(
            "hdds.container.ratis.datastream.port",
            9855,
            0,
            65535,
            "Port of the lane, for clients and datanodes; 0 = any free port, also when it is unset and taken");
    public static final Setting<Integer> LANE_CONNECTIONS = Setting.integer(
            "ozone.datanode.lane.connections",
            256,
            1,
            16_384,
            "Most connections of the lane, each with a thread; further calls come by gRPC");
    public static final Setting<Integer> HANDLERS = Setting.integer(
            "hdds.datanode.handler.count",
            10,
            1,
            1000,
            "Most threads that serve clients' reads and writes by gRPC; none while idle");

    // Storage Container Manager
    public static final Setting<List<String>> SCM_NAMES = Setting.list(
            "ozone.scm.names", "", "Hosts, each optionally with a port, of all Storage Container Managers");
    public static final Setting<List<String>> SCM_ADDRESS = Setting.list(
            "ozone.scm.datanode.address",
            "",
            "Addresses at which the Storage Container Managers serve datanodes; empty = derived from ozone.scm.names");
    public static final Setting<Integer> SCM_PORT = Setting.integer(
            "ozone.scm.datanode.port", 9861, 1, 65535, "Port at which Storage Container Managers serve datanodes");
    public static final Setting<Duration> HEARTBEAT_INTERVAL = Setting.duration(
            "hdds.heartbeat.interval",
            "30s",
            "Time between heartbeats until Storage Container Manager sets another interval");
    public static final Setting<Duration> FULL_REPORT_INTERVAL =
            Setting.duration("hdds.container.report.interval", "60m", "Time between reports of all container replicas");
    public static final Setting<Duration> NODE_REPORT_INTERVAL =
            Setting.duration("hdds.node.report.interval", "60s", "Time between reports of the volumes' space");
    public static final Setting<Duration> HEARTBEAT_TIMEOUT = Setting.duration(
            "ozone.scm.heartbeat.rpc-timeout",
            "10s",
            "Timeout of a heartbeat, added to the interval for which Storage Container Manager may hold it open");

    // Space
    public static final Setting<Long> CONTAINER_SIZE =
            Setting.size("ozone.scm.container.size", "5GB", "Size at which a container is full");
    public static final Setting<Double> CLOSE_THRESHOLD = Setting.decimal(
            "hdds.container.close.threshold",
            0.9,
            0.01,
            1,
            "Share of ozone.scm.container.size at which the datanode asks to close a container");
    public static final Setting<String> MIN_FREE_SPACE = Setting.text(
            "hdds.datanode.volume.min.free.space",
            "-1",
            "Free space below which a volume takes no new containers and its open ones are closed, such as 5GB; -1 = by percent");
    public static final Setting<Double> MIN_FREE_SPACE_PERCENT = Setting.decimal(
            "hdds.datanode.volume.min.free.space.percent",
            0.02,
            0,
            1,
            "The same as a share of the volume; the smaller of it and 20 GB counts");
    public static final Setting<Double> HARD_LIMIT_PERCENT = Setting.decimal(
            "hdds.datanode.volume.min.free.space.hard.limit.percent",
            0.015,
            0,
            1,
            "Share of hdds.datanode.volume.min.free.space below which a volume takes no chunk at all, relative to the percent above");
    public static final Setting<Long> RESERVED =
            Setting.size("hdds.datanode.dir.du.reserved", "0", "Space of each volume that the cluster does not use");

    // Writing
    public static final Setting<Boolean> WRITE_SYNC = Setting.flag(
            "hdds.container.chunk.write.sync",
            true,
            "Acknowledge only what is on stable storage at a majority; false trades power-failure safety for page-cache speed");
    public static final Setting<Long> SMALL_CHUNK_LIMIT = Setting.size(
            "ozone.datanode.small.chunk.limit",
            "64KB",
            "Chunks up to this size are replicated inside the Raft log; larger ones are written to the container file directly");
    public static final Setting<Long> PENDING_BYTES = Setting.size(
            "hdds.container.ratis.leader.pending.bytes.limit",
            "1GB",
            "Chunk bytes that may wait for replication at a time; at most a sixteenth of the Java heap counts");
    public static final Setting<Duration> REQUEST_TIMEOUT = Setting.duration(
            "hdds.ratis.raft.server.rpc.request.timeout",
            "60s",
            "How long an append to a follower may take before it is sent again");

    // Raft
    public static final Setting<Duration> ELECTION_TIMEOUT = Setting.duration(
            "hdds.ratis.leader.election.minimum.timeout.duration",
            "2s",
            "Shortest time without a leader before an election; the leader sends heartbeats at half of it");
    public static final Setting<Long> SEGMENT_SIZE =
            Setting.size("hdds.container.ratis.segment.size", "16MB", "Size of a Raft log segment file");
    public static final Setting<Long> SEGMENT_PREALLOCATED = Setting.size(
            "hdds.container.ratis.segment.preallocated.size", "1MB", "Space by which a Raft log segment file grows");
    public static final Setting<Integer> SNAPSHOT_THRESHOLD = Setting.integer(
            "hdds.ratis.snapshot.threshold",
            100_000,
            1,
            Integer.MAX_VALUE,
            "Applied log entries after which a pipeline takes a snapshot, which lets the log be purged");
    public static final Setting<Long> SNAPSHOT_BYTES =
            Setting.size("ozone.datanode.snapshot.bytes", "256MB", "Log bytes after which a pipeline takes a snapshot");
    public static final Setting<Duration> SNAPSHOT_INTERVAL = Setting.duration(
            "ozone.datanode.snapshot.interval",
            "60s",
            "Time after which a pipeline with new entries takes a snapshot, so that a restart replays little");
    public static final Setting<Integer> LOG_KEPT_ENTRIES = Setting.integer(
            "ozone.datanode.raft.log.kept.entries",
            500_000,
            1,
            Integer.MAX_VALUE,
            "Most log entries that a pipeline keeps for a member that is down; a member that lacks more leaves the pipeline");
    public static final Setting<Long> LOG_KEPT_BYTES = Setting.size(
            "ozone.datanode.raft.log.kept.bytes",
            "2GB",
            "Most log bytes that a pipeline keeps for a member that is down; a member that lacks more leaves the pipeline");

    // Copies of containers
    public static final Setting<Integer> REPLICATION_PORT = Setting.integer(
            "hdds.datanode.replication.port",
            9886,
            0,
            65535,
            "Port at which other datanodes fetch copies of containers; 0 = any free port, also when it is unset and taken");
    public static final Setting<Boolean> DISK_BALANCER = Setting.flag(
            "hdds.datanode.disk.balancer.enabled",
            true,
            "Whether the datanode moves closed containers from its full disks to its empty ones");
    public static final Setting<Double> DISK_BALANCER_THRESHOLD = Setting.decimal(
            "hdds.datanode.disk.balancer.volume.density.threshold.percent",
            10,
            0.1,
            100,
            "By how many percentage points the usage of a disk may differ from that of all disks of its datanode");
    public static final Setting<Integer> DISK_BALANCER_MEGABYTES = Setting.integer(
            "hdds.datanode.disk.balancer.max.disk.throughputInMBPerSec",
            100,
            0,
            100_000,
            "Most megabytes a second that move between disks, less while clients are delayed; 0 = no limit");
    public static final Setting<Duration> DISK_BALANCER_INTERVAL = Setting.duration(
            "hdds.datanode.disk.balancer.service.interval",
            "60s",
            "How often the datanode compares the usage of its disks");
    public static final Setting<Integer> REPLICATION_STREAMS = Setting.integer(
            "hdds.datanode.replication.streams.limit",
            10,
            1,
            1000,
            "Most containers that this datanode copies from others at a time");
    public static final Setting<Integer> REPLICATION_QUEUE = Setting.integer(
            "hdds.datanode.replication.queue.limit", 4096, 1, Integer.MAX_VALUE, "Most copies that wait");
    public static final Setting<Long> REPLICATION_BANDWIDTH = Setting.size(
            "ozone.datanode.replication.bandwidth",
            "100MB",
            "Most bytes a second that this datanode copies from others, and as many that it sends; less while that delays clients; 0 = no limit");

    // Disks
    public static final Setting<Duration> DISK_CHECK_INTERVAL = Setting.duration(
            "ozone.datanode.disk.check.interval",
            "15s",
            "Time between two small writes and reads that show whether a disk works; three failed ones make it failed");
    public static final Setting<Duration> DISK_CHECK_TIMEOUT = Setting.duration(
            "hdds.datanode.disk.check.timeout", "10m", "Time after which a disk that does not answer has failed");

    // Scans
    public static final Setting<Boolean> SCRUB_ENABLED = Setting.flag(
            "hdds.container.scrub.enabled", true, "Whether replicas are read from time to time to find damage");
    public static final Setting<Duration> SCRUB_DATA_INTERVAL = Setting.duration(
            "hdds.container.scrub.data.scan.interval", "7d", "Time between two scans of a closed replica's data");
    public static final Setting<Duration> SCRUB_FILE_INTERVAL = Setting.duration(
            "hdds.container.scrub.metadata.scan.interval",
            "3h",
            "Time between two checks of all replicas' files, which read no data");
    public static final Setting<Duration> SCRUB_GAP = Setting.duration(
            "hdds.container.scrub.min.gap",
            "15m",
            "Least time between two scans of a replica, also when clients report bad data");
    public static final Setting<Long> SCRUB_BANDWIDTH = Setting.size(
            "hdds.container.scrub.volume.bytes.per.second",
            "5242880",
            "Most bytes a second that scans read from each volume; less while that delays clients; 0 = no limit");
    public static final Setting<Long> SCRUB_SUSPECT_BANDWIDTH = Setting.size(
            "hdds.container.scrub.on.demand.volume.bytes.per.second",
            "5242880",
            "The same for replicas of which clients have received bad data");

    // Deleting
    public static final Setting<Duration> DELETING_INTERVAL = Setting.duration(
            "hdds.datanode.block.deleting.service.interval",
            "60s",
            "Time between runs that free the space of deleted blocks");
    public static final Setting<Integer> DELETING_LIMIT = Setting.integer(
            "hdds.datanode.block.deleting.limit.per.interval",
            500_000,
            1,
            Integer.MAX_VALUE,
            "Most extents that one run frees on each volume");

    public static final Setting<List<String>> QUIET_AUDITS = Setting.list(
            "ozone.audit.log.debug.cmd.list.dnaudit",
            "READ,WRITE,WRITE_STREAM,GET_BLOCK",
            "Operations of datanodes that are audited only when they fail; NONE = all are audited");

    public static final List<Setting<?>> ALL = List.of(
            HOSTNAME,
            DATA_DIRS,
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
