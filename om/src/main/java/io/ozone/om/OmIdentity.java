package io.ozone.om;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.om.block.ScmCalls;
import io.ozone.raft.storage.GroupFiles;
import io.ozone.server.ServerSettings;
import io.ozone.server.VersionFile;
import io.ozone.server.VersionFile.Entry;
import io.ozone.server.VersionFile.NodeType;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.scm.OmClaim;
import io.ozone.wire.scm.OmClaimReply;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.ScmInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This OM's metadata directory, and the VERSION file with its cluster id. */
record OmIdentity(Path directory, VersionFile version) {
    private static final Logger LOG = LoggerFactory.getLogger(OmIdentity.class);

    private static final String DAEMON = "om";
    private static final String NODE_ID = "nodeId";
    private static final String REPLACES = "replaces";
    private static final String TAKE_OVER = "takeOver";
    private static final String PENDING = "pending";
    private static final String PARTNERS = "partners";
    /** A leader that runs reports a new epoch to SCM every ten seconds. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    /** Initialises the directory with the cluster id that SCM reports. Does nothing when it is initialised. */
    static OmIdentity create(Settings settings, Entry entry) {
        Path file = VersionFile.pathIn(directory(settings), DAEMON);
        if (VersionFile.find(file, NodeType.OM).isPresent()) {
            LOG.info("OM was initialised before: {}", file);
            return load(settings);
        }
        OmPeers peers = OmPeers.of(settings);
        List<String> scm = ScmEndpoints.BLOCK.of(settings);
        try (ServerSecurity security = openSecurity(settings, peers);
                ScmCalls calls =
                        new ScmCalls("", scm, settings.get(OmSettings.SCM_INIT_WAIT), security.credentials())) {
            ScmInfo info = calls.info();
            VersionFile version = VersionFile.create(Clock.SYSTEM.millis(), info.getClusterId(), NodeType.OM)
                    .with(Map.of(NODE_ID, peers.self().nodeId()))
                    .with(entry);
            version.write(file);
            LOG.info("OM {} is initialised for cluster {}: {}", version.nodeUuid(), version.clusterId(), file);
        }
        return load(settings);
    }

    /**
     * Lets this OM replace the group that SCM knows for its service. The permission names that group's current epoch,
     * so it expires when the group calls SCM again, and a backup of this directory can't use it a second time.
     *
     * @return the group to replace; empty when SCM knows none
     */
    Optional<OmServiceRow> allowTakeOver(Settings settings) {
        Optional<OmServiceRow> known = askScm(settings);
        if (known.filter(row -> row.getPartners() != 0).isPresent()) {
            throw ErrorCode.NOT_IMPLEMENTED.failure(
                    "Service %s is one of several OM groups. An earlier state would free the blocks of buckets that"
                            + " have left it since, so it can't take over. Start its present OMs, or restore a backup",
                    known.get().getService());
        }
        known.ifPresent(row -> update(stored -> replacing(stored, row)));
        return known;
    }

    private static VersionFile replacing(VersionFile version, OmServiceRow row) {
        return version.with(Map.of(REPLACES, Long.toString(row.getEpoch().getNonce())));
    }

    private Optional<OmServiceRow> askScm(Settings settings) {
        OmPeers peers = OmPeers.of(settings);
        try (ServerSecurity security = openSecurity(settings, peers);
                ScmCalls calls = new ScmCalls(
                        version.clusterId(),
                        ScmEndpoints.BLOCK.of(settings),
                        settings.get(OmSettings.SCM_INIT_WAIT),
                        security.credentials())) {
            OmClaimReply reply = calls.claim(claim(peers));
            return reply.hasKnown() ? Optional.of(reply.getKnown()) : Optional.empty();
        }
    }

    /**
     * The identity of an OM that a restore creates. It is not written yet.
     *
     * @param partners the other groups that the confirmation will compare, as in {@link OmClaim}
     */
    static OmIdentity restored(Settings settings, String clusterId, long partners) {
        return new OmIdentity(
                directory(settings),
                VersionFile.create(Clock.SYSTEM.millis(), clusterId, NodeType.OM)
                        .with(Map.of(NODE_ID, OmPeers.of(settings).self().nodeId(), TAKE_OVER, PENDING))
                        .with(partners == 0 ? Map.of() : Map.of(PARTNERS, Long.toString(partners)))
                        .with(Entry.BOOTSTRAP));
    }

    /** At the first start after a restore: {@link #allowTakeOver}, provided that the former OMs have stopped. */
    OmIdentity takeOverAfterRestore(Settings settings, Consumer<String> onWait) {
        if (!PENDING.equals(version.more().get(TAKE_OVER))) {
            return this;
        }
        Optional<OmServiceRow> known = askScm(settings);
        if (known.isPresent()) {
            if ((known.get().getPartners() & ~Long.parseLong(version.more().getOrDefault(PARTNERS, "0"))) != 0) {
                throw ErrorCode.INVALID_STATE.failure(
                        "Buckets have moved to an OM group that this backup lacks, and could lose their blocks."
                                + " Restore a backup that has all groups");
            }
            onWait.accept("proof that the OMs that it replaces have stopped");
            pause(SILENCE.toMillis());
            Optional<OmServiceRow> later = askScm(settings);
            if (!later.map(OmServiceRow::getEpoch).equals(known.map(OmServiceRow::getEpoch))) {
                throw ErrorCode.CONFIGURATION.failure(
                        "This OM was restored from a backup, but OM %s of service %s still runs. Stop all former OMs first."
                                + " To read a backup beside the live cluster, use 'ozone backup open'",
                        later.orElse(known.get()).getOm(), known.get().getService());
            }
        }
        return new OmIdentity(
                directory,
                update(stored ->
                        known.map(row -> replacing(stored, row)).orElse(stored).with(Map.of(TAKE_OVER, "permitted"))));
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("OM was stopped during its start");
        }
    }

    VersionFile update(UnaryOperator<VersionFile> change) {
        return VersionFile.update(VersionFile.pathIn(directory, DAEMON), NodeType.OM, change);
    }

    GroupFiles files(Settings settings) {
        return new GroupFiles(
                directory, VersionFile.pathIn(directory, DAEMON), storeDirectory(), raftDirectory(settings));
    }

    /** How this OM introduces itself to SCM, without its epoch. */
    OmClaim claim(OmPeers peers) {
        OmClaim.Builder claim = OmClaim.newBuilder()
                .setClusterId(version.clusterId())
                .setService(peers.serviceId())
                .setOm(peers.self().nodeId() + " at "
                        + Units.format(peers.self().address()));
        Optional.ofNullable(version.more().get(REPLACES)).map(Long::parseLong).ifPresent(claim::setReplaces);
        return claim.build();
    }

    /** Reads this OM's certificate, or gets one from SCM. */
    static ServerSecurity openSecurity(Settings settings, OmPeers peers) {
        if (settings.get(SecuritySettings.ENABLED)) {
            TokenSettings.check(settings);
        }
        String host = peers.self().address().getHostString();
        return ServerSecurity.open(settings, OwnCertificate.of(directory(settings), Role.OM, host), Clock.SYSTEM);
    }

    /**
     * Requires that the directory belongs to this node. The Raft group knows a node's votes and log by its id, so the
     * id must not change.
     */
    void requireNode(String nodeId) {
        String own = version.more().getOrDefault(NODE_ID, nodeId);
        if (!own.equals(nodeId)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s belongs to the OM node %s, but the settings make this one %s: correct ozone.om.node.id or the"
                            + " addresses, or give the node directories of its own",
                    directory, own, nodeId);
        }
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when OM was never initialised here */
    static OmIdentity load(Settings settings) {
        Path directory = directory(settings);
        Path file = VersionFile.pathIn(directory, DAEMON);
        VersionFile version = VersionFile.find(file, NodeType.OM)
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "OM is not initialised: there is no %s. Run 'ozone om --init' once, with SCM running", file));
        version.requireUsable(file);
        return new OmIdentity(directory, version);
    }

    UUID raftGroup() {
        return version.raftGroup();
    }

    Path storeDirectory() {
        return directory.resolve("om.db");
    }

    Path raftDirectory(Settings settings) {
        List<Path> own = settings.get(OmSettings.RATIS_STORAGE_DIR);
        return own.isEmpty() ? directory.resolve(DAEMON).resolve("ratis") : own.get(0);
    }

    private static Path directory(Settings settings) {
        return ServerSettings.metadataDirectory(settings, OmSettings.DB_DIRS);
    }
}
