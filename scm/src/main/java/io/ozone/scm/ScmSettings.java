package io.ozone.scm;

import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.settings.Units;
import io.ozone.common.version.ClusterVersion;
import io.ozone.scm.balance.BalancerSettings;
import io.ozone.server.HttpListeners;
import io.ozone.server.ServerSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** All settings of the Storage Container Manager. */
public final class ScmSettings {
    private static final String ANY_HOST = "0.0.0.0";
    private static final String THIS_HOST = "127.0.0.1";
    private static final List<Setting<?>> OWN = new ArrayList<>();

    // Addresses
    public static final Setting<List<String>> NAMES = own(Setting.list(
            "ozone.scm.names",
            "",
            "This list names the hosts of the SCMs, each optionally with a port. Datanodes register with these"
                    + " SCMs. An SCM uses the first host as its own if none of its address settings names a host."));
    public static final Setting<String> CLIENT_ADDRESS = own(Setting.text(
            "ozone.scm.client.address", "", "SCM serves clients and administrators at this host or host:port."));
    public static final Setting<Integer> CLIENT_PORT =
            own(port("ozone.scm.client.port", 9860, "for clients and administrators"));
    public static final Setting<String> DATANODE_ADDRESS = own(Setting.text(
            "ozone.scm.datanode.address",
            "",
            "SCM serves datanodes at this host or host:port. If empty, datanodes find SCM through"
                    + " ozone.scm.names."));
    public static final Setting<Integer> DATANODE_PORT = own(port("ozone.scm.datanode.port", 9861, "for datanodes"));
    public static final Setting<String> BLOCK_CLIENT_ADDRESS = own(Setting.text(
            "ozone.scm.block.client.address",
            "",
            "SCM serves OM's requests to allocate and delete blocks at this host or host:port."));
    public static final Setting<Integer> BLOCK_CLIENT_PORT =
            own(port("ozone.scm.block.client.port", 9863, "for OM's requests to allocate and delete blocks"));
    public static final Setting<Integer> RATIS_PORT =
            own(port("ozone.scm.ratis.port", 9894, "for Raft messages between SCMs"));
    public static final Setting<List<String>> SERVICE_IDS = own(Setting.list(
            "ozone.scm.service.ids",
            "",
            "This list names the SCM services (Raft groups). ozone.scm.nodes.SERVICE lists the SCMs of a"
                    + " service, and ozone.scm.address.SERVICE.NODE gives each address. If empty, the cluster has a single"
                    + " SCM."));
    public static final Setting<String> DEFAULT_SERVICE_ID = own(Setting.text(
            "ozone.scm.default.service.id",
            "",
            "If ozone.scm.service.ids lists several services, daemons and commands use the service named here."));
    public static final Setting<Boolean> RATIS_ENABLE = own(Setting.flag(
            "ozone.scm.ratis.enable",
            true,
            "If false, a single SCM runs, even if ozone.scm.service.ids is set. That SCM still keeps a Raft log."));
    public static final Setting<String> NODE_ID = own(Setting.text(
            "ozone.scm.node.id",
            "",
            "This SCM has this node id, one of ozone.scm.nodes.SERVICE. If empty, SCM finds its node by its host"
                    + " name."));
    public static final Setting<String> PRIMORDIAL_NODE_ID = own(
            Setting.text(
                    "ozone.scm.primordial.node.id",
                    "",
                    "The SCM with this node id or host name creates the cluster. 'ozone scm --init' then does nothing on"
                            + " the other SCMs, and --bootstrap does nothing on this SCM. If empty, run --init on only one SCM."));
    public static final Setting<Duration> BOOTSTRAP_WAIT = own(Setting.duration(
            "ozone.scm.bootstrap.wait",
            "2m",
            "'ozone scm --bootstrap' waits at most this long for a running SCM to report the cluster id."));
    public static final Setting<InetSocketAddress> HTTP_ADDRESS = own(Setting.address(
            "ozone.scm.http-address",
            ANY_HOST,
            9876,
            "SCM serves its HTTP console at this address. The host 'off' disables the console."));
    public static final Setting<String> HTTPS_ADDRESS =
            own(Setting.text("ozone.scm.https-address", "", HttpListeners.ADDRESS_DOC));
    public static final Setting<Boolean> HTTP_ENABLED =
            own(Setting.flag("ozone.scm.http.enabled", true, "If false, SCM has no HTTP console."));

    // Storage
    public static final Setting<List<Path>> DB_DIRS = own(Setting.paths(
            "ozone.scm.db.dirs",
            null,
            "SCM stores its identity, its database (scm.db) and its Raft log in this directory. If not set, SCM"
                    + " uses ozone.metadata.dirs."));
    public static final Setting<List<Path>> RATIS_STORAGE_DIR = own(Setting.paths(
            "ozone.scm.ha.ratis.storage.dir",
            "",
            "SCM stores its Raft log in this directory, which must be on the same file system as"
                    + " ozone.scm.db.dirs. If empty, the log is stored next to the database."));
    public static final Setting<Long> RATIS_SEGMENT_SIZE = own(Setting.size(
            "ozone.scm.ha.ratis.segment.size",
            "8MB",
            "Each segment file of SCM's Raft log holds at most this many bytes. SCM also keeps the latest three"
                    + " segments in memory."));
    public static final Setting<Long> RATIS_PREALLOCATED_SIZE = own(Setting.size(
            "ozone.scm.ha.ratis.segment.preallocated.size",
            "4MB",
            "SCM extends a segment file of its Raft log with zeros in steps of this size, which makes syncs"
                    + " cheaper."));
    public static final Setting<Integer> RATIS_SNAPSHOT_THRESHOLD = own(Setting.integer(
            "ozone.scm.ha.ratis.snapshot.threshold",
            1000,
            1,
            Integer.MAX_VALUE,
            "SCM takes a Raft snapshot after this many log entries."));
    public static final Setting<Duration> REQUEST_TIMEOUT = own(Setting.duration(
            "ozone.scm.ha.ratis.request.timeout",
            "30s",
            "SCM waits at most this long for a change to be committed to its Raft log."));
    public static final Setting<Duration> ELECTION_TIMEOUT = own(Setting.duration(
            "ozone.scm.ha.ratis.leader.election.timeout",
            "1500ms",
            "An SCM follower waits at least this long without hearing from a leader before it starts an"
                    + " election. The longest wait is a third more."));
    public static final Setting<Integer> HANDLER_COUNT = own(Setting.integer(
            "ozone.scm.handler.count.key",
            100,
            2,
            10_000,
            "At most this many threads serve the calls of clients, datanodes and OM."));

    // Datanodes
    public static final Setting<Duration> HEARTBEAT_INTERVAL = own(Setting.duration(
            "hdds.heartbeat.interval",
            "30s",
            "Datanodes send heartbeats at this interval. SCM tells each datanode the interval when the datanode"
                    + " registers."));
    public static final Setting<Duration> NODE_CHECK_INTERVAL = own(Setting.duration(
            "ozone.scm.heartbeat.thread.interval",
            "3s",
            "SCM checks the state of datanodes, pipelines and containers at this interval."));
    public static final Setting<Duration> STALE_NODE_INTERVAL = own(Setting.duration(
            "ozone.scm.stale.node.interval",
            "5m",
            "SCM marks a datanode as STALE after this time without a heartbeat."));
    public static final Setting<Duration> DEAD_NODE_INTERVAL = own(Setting.duration(
            "ozone.scm.dead.node.interval",
            "10m",
            "SCM marks a datanode as DEAD after this time without a heartbeat, and then replaces the datanode's"
                    + " replicas."));
    public static final Setting<Duration> COMMAND_RESEND_INTERVAL = own(Setting.duration(
            "hdds.scm.command.resend.interval",
            "10s",
            "SCM resends a command if the datanode's reports show no effect within this time."));

    // Racks
    public static final Setting<Integer> PLACEMENT_RACKS = own(Setting.integer(
            "ozone.scm.placement.racks",
            2,
            2,
            3,
            "SCM spreads the replicas of a container, and the members of a pipeline, over this many racks. Use 3 if"
                    + " each rack is a zone. While fewer racks have healthy datanodes, SCM uses those racks."));
    public static final Setting<String> RACK_MAPPING = own(Setting.text(
            "net.topology.node.switch.mapping.impl",
            "org.apache.hadoop.net.ScriptBasedMapping",
            "This class name selects how SCM finds a datanode's rack. ScriptBasedMapping runs"
                    + " net.topology.script.file.name, and TableMapping reads net.topology.table.file.name."));
    public static final Setting<List<Path>> RACK_TABLE = own(Setting.paths(
            "net.topology.table.file.name",
            "",
            "This file maps datanodes to racks. Each line has a host name or IP address and a rack, such as"
                    + " /rack1. SCM also uses this file if no script is set."));
    public static final Setting<List<Path>> RACK_SCRIPT = own(Setting.paths(
            "net.topology.script.file.name",
            "",
            "SCM runs this program with datanode addresses as arguments, and the program prints the rack of each"
                    + " address. If empty, SCM runs no script."));
    public static final Setting<Integer> RACK_SCRIPT_ARGUMENTS = own(Setting.integer(
            "net.topology.script.number.args",
            100,
            1,
            10_000,
            "SCM passes at most this many addresses to one run of the topology script."));

    // Pipelines
    public static final Setting<Integer> DATANODE_PIPELINE_LIMIT = own(Setting.integer(
            "ozone.scm.datanode.pipeline.limit",
            2,
            1,
            1000,
            "SCM automatically places each datanode in at most this many RATIS/THREE pipelines."));
    public static final Setting<Integer> EC_PIPELINES = own(Setting.integer(
            "ozone.scm.ec.pipeline.minimum",
            2,
            1,
            1000,
            "SCM keeps at least this many pipelines for each erasure code that is in use. A large cluster gets"
                    + " more, so that every datanode is in a pipeline."));
    public static final Setting<Integer> PIPELINE_LIMIT = own(Setting.integer(
            "ozone.scm.ratis.pipeline.limit",
            0,
            0,
            1_000_000,
            "SCM creates at most this many RATIS/THREE pipelines in the cluster. 0 means no limit."));
    public static final Setting<Boolean> CREATE_FACTOR_ONE = own(Setting.flag(
            "ozone.scm.pipeline.creation.auto.factor.one",
            true,
            "If true, SCM creates a RATIS/ONE pipeline on each datanode in advance. If false, SCM creates these"
                    + " pipelines when a write first needs one."));
    public static final Setting<Duration> PIPELINE_ALLOCATED_TIMEOUT = own(Setting.duration(
            "ozone.scm.pipeline.allocated.timeout",
            "5m",
            "SCM gives up a new pipeline unless all its members report it within this time."));
    public static final Setting<Duration> PIPELINE_DESTROY_TIMEOUT = own(Setting.duration(
            "ozone.scm.pipeline.destroy.timeout",
            "66s",
            "SCM keeps a closed pipeline for at most this time, so that the members can close its containers."
                    + " SCM then removes the pipeline."));
    public static final Setting<Duration> PIPELINE_MISSING_TIMEOUT = own(Setting.duration(
            "hdds.scm.pipeline.missing.timeout",
            "30s",
            "If a datanode sends heartbeats but does not report one of its pipelines for this time, SCM treats"
                    + " the datanode as lost to that pipeline."));

    // Containers and blocks
    public static final Setting<Long> CONTAINER_SIZE =
            own(Setting.size("ozone.scm.container.size", "5GB", "A container is full at this size."));
    public static final Setting<Double> CLOSE_THRESHOLD = own(Setting.decimal(
            "hdds.container.close.threshold",
            0.9,
            0.1,
            1,
            "A container is closed when it reaches this fraction of ozone.scm.container.size."));
    public static final Setting<Duration> SPARSE_AGE = own(
            Setting.duration(
                    "ozone.scm.container.sparse.age",
                    "7d",
                    "The rewriter empties a container that is less than a quarter full once it has been closed for this time."));
    public static final Setting<Integer> OWNER_CONTAINER_COUNT = own(Setting.integer(
            "ozone.scm.pipeline.owner.container.count",
            3,
            1,
            1000,
            "SCM keeps this many containers open for writing in each pipeline. If not set, SCM opens more when a"
                    + " datanode needs them to write to all its disks."));
    public static final Setting<Integer> SEQUENCE_ID_BATCH_SIZE = own(Setting.integer(
            "ozone.scm.sequence.id.batch.size",
            1000,
            1,
            1_000_000,
            "SCM reserves this many ids, such as block ids, with one entry in its Raft log."));
    public static final Setting<Duration> BLOCK_DELETING_INTERVAL = own(Setting.duration(
            "hdds.scm.block.deleting.service.interval",
            "60s",
            "SCM resends the block deletions that datanodes have not confirmed at this interval."));
    public static final Setting<Integer> DELETIONS_IN_MEMORY = own(Setting.integer(
            "hdds.scm.block.deletion.txn.dn.commit.map.limit",
            500_000,
            1000,
            Integer.MAX_VALUE,
            "SCM keeps at most this many unconfirmed deletion transactions in memory, at about 500 bytes each."
                    + " Further transactions wait in the database."));
    public static final Setting<UnknownContainerAction> UNKNOWN_CONTAINER_ACTION = own(Setting.choice(
            "hdds.scm.unknown-container.action",
            UnknownContainerAction.class,
            UnknownContainerAction.WARN,
            "SCM takes this action when a datanode reports a container that SCM does not know. WARN logs a"
                    + " warning. DELETE also deletes the replica, but only if it is empty."));

    // Repair
    public static final Setting<Duration> REPLICATION_INTERVAL = own(Setting.duration(
            "hdds.scm.replication.thread.interval",
            "300s",
            "SCM checks the replicas of all containers at this interval. SCM checks a changed container"
                    + " immediately."));
    public static final Setting<Integer> REPLICATION_LIMIT = own(Setting.integer(
            "hdds.scm.replication.datanode.replication.limit",
            20,
            1,
            10_000,
            "Each datanode takes part in at most this many container copies at the same time. If not set, a datanode"
                    + " with many disks takes part in two for each disk."));
    public static final Setting<Integer> REPLICA_DELETION_LIMIT = own(Setting.integer(
            "hdds.scm.replication.datanode.delete.container.limit",
            40,
            1,
            10_000,
            "SCM asks each datanode to delete at most this many replicas at the same time."));
    public static final Setting<Duration> REPLICATION_TIMEOUT = own(Setting.duration(
            "hdds.scm.replication.event.timeout",
            "12m",
            "SCM gives up a container copy that has made no progress within this time."));
    public static final Setting<Duration> REPLICATION_RETRY = own(Setting.duration(
            "hdds.scm.replication.under.replicated.interval",
            "30s",
            "After a datanode has failed to copy a container, SCM waits this long before it uses that datanode"
                    + " for that container again."));
    public static final Setting<Integer> MAINTENANCE_MINIMUM = own(Setting.integer(
            "hdds.scm.replication.maintenance.replica.minimum",
            2,
            1,
            100,
            "At least this many replicas of each container must remain in service while datanodes are in"
                    + " maintenance."));
    public static final Setting<Integer> STUCK_BEST_COPIES = own(Setting.integer(
            "hdds.scm.replication.quasi.closed.stuck.best.origin.copies",
            3,
            1,
            100,
            "For a quasi-closed container that can't be closed yet, SCM keeps this many copies of the replica"
                    + " with the latest writes."));
    public static final Setting<Integer> STUCK_OTHER_COPIES = own(Setting.integer(
            "hdds.scm.replication.quasi.closed.stuck.other.origin.copies",
            2,
            1,
            100,
            "For a quasi-closed container that can't be closed yet, SCM keeps this many copies of each replica"
                    + " other than the one with the latest writes."));
    public static final Setting<Duration> SAFE_MODE_WAIT = own(Setting.duration(
            "hdds.scm.wait.time.after.safemode.exit",
            "5m",
            "After SCM leaves safe mode, repair waits at most this long for datanodes that have not registered"
                    + " yet."));

    // Upgrades
    public static final Setting<Integer> INITIAL_VERSION = own(Setting.integer(
            "ozone.scm.initial.cluster.version",
            ClusterVersion.LATEST,
            ClusterVersion.FIRST,
            ClusterVersion.LATEST,
            "A new cluster starts at this cluster version, or at the lowest that the release supports."));

    // Security
    public static final Setting<String> SECURITY_ADDRESS = own(Setting.text(
            "ozone.scm.security.service.address",
            "",
            "In a secure cluster, SCM issues certificates and secret keys at this host or host:port."));
    public static final Setting<Integer> SECURITY_PORT =
            own(port("ozone.scm.security.service.port", 9961, "to issue certificates and secret keys"));
    public static final Setting<Duration> CERTIFICATE_LIFETIME = own(Setting.duration(
            "hdds.x509.default.duration",
            "P365D",
            "The certificate of a daemon is valid for this time; P365D means 365 days. Daemons renew their"
                    + " certificates automatically."));
    public static final Setting<Duration> AUTHORITY_LIFETIME = own(Setting.duration(
            "hdds.x509.max.duration",
            "P1865D",
            "The root certificate and the SCMs' CA certificates are valid for this time; P1865D means 1,865"
                    + " days."));
    public static final Setting<List<Path>> ROOT_CERTIFICATE = own(Setting.paths(
            "hdds.x509.rootca.certificate.file",
            "",
            "'ozone scm --init' uses the certificate in this PEM file as the cluster's root CA. If empty, SCM"
                    + " creates a new root CA."));
    public static final Setting<List<Path>> ROOT_KEY = own(Setting.paths(
            "hdds.x509.rootca.private.key.file",
            "",
            "This PEM file holds the private key for hdds.x509.rootca.certificate.file."));
    public static final Setting<Duration> SECRET_KEY_ROTATION = own(TokenSettings.KEY_ROTATION);
    public static final Setting<Duration> SECRET_KEY_LIFETIME = own(TokenSettings.KEY_LIFETIME);

    // Safe mode
    public static final Setting<Boolean> SAFE_MODE = own(Setting.flag(
            "hdds.scm.safemode.enabled",
            true,
            "If true, SCM starts in safe mode, and allocates no blocks until enough datanodes have reported."));
    public static final Setting<Integer> SAFE_MODE_DATANODES = own(Setting.integer(
            "hdds.scm.safemode.min.datanode",
            3,
            0,
            1_000_000,
            "At least this many datanodes must register before SCM leaves safe mode. If this is not set, two"
                    + " suffice in a cluster that has had three."));
    public static final Setting<Double> SAFE_MODE_CONTAINERS = own(Setting.decimal(
            "hdds.scm.safemode.threshold.pct",
            0.99,
            0,
            1,
            "SCM leaves safe mode only when this fraction (0 to 1) of the closed containers has enough reported"
                    + " replicas to be read. Containers with one replica count only in a cluster without"
                    + " replicated pipelines and containers."));
    public static final Setting<Double> SAFE_MODE_HEALTHY_PIPELINES = own(Setting.decimal(
            "hdds.scm.safemode.healthy.pipeline.pct",
            0.10,
            0,
            1,
            "SCM leaves safe mode only when this fraction (0 to 1) of the open RATIS/THREE pipelines is healthy."));
    public static final Setting<Double> SAFE_MODE_REPORTED_PIPELINES = own(Setting.decimal(
            "hdds.scm.safemode.atleast.one.node.reported.pipeline.pct",
            0.90,
            0,
            1,
            "SCM leaves safe mode only when this fraction (0 to 1) of the open RATIS/THREE pipelines has been"
                    + " reported by at least one datanode."));
    public static final Setting<Boolean> SAFE_MODE_PIPELINE_CREATION = own(Setting.flag(
            "hdds.scm.safemode.pipeline.creation",
            true,
            "If true, SCM creates pipelines during safe mode, as soon as enough datanodes have registered."));

    public static final Setting<List<String>> QUIET_AUDITS = own(Setting.list(
            "ozone.audit.log.debug.cmd.list.scmaudit",
            "",
            "SCM writes these operations, such as LIST_CONTAINERS, to its audit log only when they fail."));

    public static final List<Setting<?>> ALL = all();

    /** See {@link #UNKNOWN_CONTAINER_ACTION}. */
    public enum UnknownContainerAction {
        WARN,
        DELETE
    }

    private ScmSettings() {}

    /** Where a service listens: at its own address, else at the first of {@link #NAMES}, else on loopback. */
    static InetSocketAddress endpoint(Settings settings, Setting<String> address, Setting<Integer> port) {
        List<String> names = settings.get(NAMES);
        String host = names.isEmpty()
                ? THIS_HOST
                : Units.parseAddress(names.get(0), THIS_HOST, 0).getHostString();
        String text = settings.get(address);
        if (text.isEmpty()) {
            return InetSocketAddress.createUnresolved(host, settings.get(port));
        }
        try {
            return Units.parseAddress(text, host, settings.get(port));
        } catch (IllegalArgumentException e) {
            throw io.ozone.common.error.ErrorCode.CONFIGURATION.failure("%s: %s", address.name(), e.getMessage());
        }
    }

    private static Setting<Integer> port(String name, int defaultPort, String use) {
        return Setting.integer(name, defaultPort, 0, 65535, "SCM uses this port " + use + ". 0 selects a free port.");
    }

    private static <T> Setting<T> own(Setting<T> setting) {
        OWN.add(setting);
        return setting;
    }

    private static List<Setting<?>> all() {
        List<Setting<?>> all = new ArrayList<>(OWN);
        all.addAll(BalancerSettings.ALL);
        all.addAll(ServerSettings.ALL);
        return List.copyOf(all);
    }
}
