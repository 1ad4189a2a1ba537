package io.ozone.scm;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Credentials;
import io.ozone.raft.admin.GroupCalls;
import io.ozone.raft.storage.GroupFiles;
import io.ozone.scm.certificate.ScmSecurity;
import io.ozone.server.ServerSettings;
import io.ozone.server.VersionFile;
import io.ozone.server.VersionFile.Entry;
import io.ozone.server.VersionFile.NodeType;
import io.ozone.server.security.ServerSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This SCM's metadata directories, and the VERSION file with its cluster id. */
record ScmIdentity(Path directory, Optional<Path> ownRaftDirectory, VersionFile version) {
    private static final Logger LOG = LoggerFactory.getLogger(ScmIdentity.class);

    private static final String DAEMON = "scm";
    private static final String MEMBER = "wasMember";
    private static final int PROBE_MILLIS = 2_000;

    /**
     * Creates a cluster. Does nothing when the directory is initialised.
     *
     * @param clusterId null = a new id
     */
    static void create(Settings settings, ScmPeers peers, String clusterId) {
        Path file = versionFile(settings);
        Optional<VersionFile> found = VersionFile.find(file, NodeType.SCM);
        if (found.isPresent()) {
            if (clusterId != null && !clusterId.equals(found.get().clusterId())) {
                throw ErrorCode.CONFIGURATION.failure(
                        "%s already belongs to cluster %s and can't become one of %s",
                        file, found.get().clusterId(), clusterId);
            }
            return;
        }
        // A new SCM has no certificate yet to ask those of a secure cluster.
        boolean secure = settings.get(SecuritySettings.ENABLED);
        try (GroupCalls others = others(peers, null)) {
            if (secure ? peers.otherAddresses().stream().anyMatch(ScmIdentity::listens) : others.groupExists()) {
                throw ErrorCode.CONFIGURATION.failure(
                        "One of the SCMs at %s runs already: this one does not create a cluster but joins theirs, with"
                                + " 'ozone scm --bootstrap'",
                        peers.otherAddresses());
            }
        }
        write(file, clusterId == null ? VersionFile.newClusterId() : clusterId, Entry.FIRST);
    }

    /** Joins the cluster of the running SCMs. Does nothing when the directory is initialised. */
    static void join(Settings settings, ScmPeers peers) {
        Path file = versionFile(settings);
        if (VersionFile.find(file, NodeType.SCM).isPresent()) {
            LOG.info("SCM was initialised before: {}", file);
            return;
        }
        List<String> addresses = peers.otherAddresses();
        if (addresses.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "There is no SCM to join: list all SCMs in ozone.scm.service.ids, ozone.scm.nodes.<service> and"
                            + " ozone.scm.address.<service>.<node>");
        }
        ScmSecurity security = ScmSecurity.open(settings, directory(settings), null, peers.host(), Clock.SYSTEM);
        try (ServerSecurity own = security.own();
                GroupCalls others = others(peers, own.credentials())) {
            write(file, others.clusterOfGroup(settings.get(ScmSettings.BOOTSTRAP_WAIT)), Entry.BOOTSTRAP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("Stopped while it waited for the SCMs at %s", addresses);
        }
    }

    static boolean listens(String address) {
        InetSocketAddress where = Units.parseAddress(address, "", 0);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(where.getHostString(), where.getPort()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static GroupCalls others(ScmPeers peers, Credentials credentials) {
        return new GroupCalls("", peers.raftPeer(""), peers.otherAddresses(), credentials);
    }

    /** Reads this SCM's keys and certificates, or creates them. */
    ScmSecurity openSecurity(Settings settings, ScmPeers peers, Clock clock) {
        return ScmSecurity.open(settings, directory, joins() ? null : version.clusterId(), peers.host(), clock);
    }

    private static void write(Path file, String clusterId, Entry entry) {
        VersionFile created = VersionFile.create(Clock.SYSTEM.millis(), clusterId, NodeType.SCM)
                .with(entry);
        created.write(file);
        LOG.info("Initialised SCM {} of cluster {} in {}", created.nodeUuid(), clusterId, file);
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when SCM was never initialised here */
    static ScmIdentity load(Settings settings) {
        Path file = versionFile(settings);
        VersionFile version = VersionFile.find(file, NodeType.SCM)
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "SCM is not initialised: there is no %s. Run 'ozone scm --init' once for the cluster, and 'ozone"
                                + " scm --bootstrap' on every further SCM",
                        file));
        version.requireUsable(file);
        return new ScmIdentity(
                directory(settings),
                settings.get(ScmSettings.RATIS_STORAGE_DIR).stream().findFirst(),
                version);
    }

    /** Whether this SCM has been a member of its group. Without a log it has then lost its data, and is not new. */
    boolean wasMember() {
        return version.more().containsKey(MEMBER);
    }

    void recordMembership() {
        if (!wasMember()) {
            update(stored -> stored.with(Map.of(MEMBER, "true")));
        }
    }

    VersionFile update(UnaryOperator<VersionFile> change) {
        return VersionFile.update(VersionFile.pathIn(directory, DAEMON), NodeType.SCM, change);
    }

    /** The identity of an SCM that a restore creates. It is not written yet. */
    static ScmIdentity restored(Settings settings, String clusterId) {
        VersionFile version = VersionFile.create(Clock.SYSTEM.millis(), clusterId, NodeType.SCM);
        return new ScmIdentity(
                directory(settings),
                settings.get(ScmSettings.RATIS_STORAGE_DIR).stream().findFirst(),
                version);
    }

    GroupFiles files() {
        return new GroupFiles(directory, VersionFile.pathIn(directory, DAEMON), storeDirectory(), raftDirectory());
    }

    /** Whether the leader is to add this SCM to the group. */
    boolean joins() {
        return version.entry() != Entry.FIRST;
    }

    UUID raftGroup() {
        return version.raftGroup();
    }

    Path storeDirectory() {
        return directory.resolve("scm.db");
    }

    Path raftDirectory() {
        return ownRaftDirectory.orElseGet(() -> directory.resolve("scm-ratis"));
    }

    private static Path directory(Settings settings) {
        return ServerSettings.metadataDirectory(settings, ScmSettings.DB_DIRS);
    }

    private static Path versionFile(Settings settings) {
        return VersionFile.pathIn(directory(settings), DAEMON);
    }
}
