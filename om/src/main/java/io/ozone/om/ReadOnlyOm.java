package io.ozone.om;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.kv.Reader;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.openfile.BlockEnds;
import io.ozone.om.query.OmQueries;
import io.ozone.om.service.BlockLocator;
import io.ozone.om.service.ReadOnlyService;
import io.ozone.server.DaemonThreads;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.ServerSettings;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.audit.AuditedCalls;
import io.ozone.server.rpc.GrpcServer;
import io.ozone.server.security.AdministratorsOnly;
import io.ozone.server.security.NoTokens;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.om.Services;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/**
 * Serves the rows of a backup to administrators, beside the live cluster. It has no log and no background tasks, and
 * only asks SCM where containers are. So it can change nothing.
 */
public final class ReadOnlyOm implements AutoCloseable {
    private static final int THREADS = 4;

    private final OpenParts parts = new OpenParts();
    private final GrpcServer server;

    /** @param directory for this server's certificate, so that it never replaces that of an OM on this host */
    public ReadOnlyOm(Settings settings, String clusterId, Reader rows, InetSocketAddress address, Path directory) {
        try {
            Metrics metrics = parts.add(new Metrics());
            ServerSecurity security = parts.add(openSecurity(settings, address.getHostString(), directory));
            security.schedule(parts.add(new PeriodicTasks("backup", 1, Clock.SYSTEM, metrics)), metrics);
            ScmCalls scm = parts.add(new ScmCalls(
                    clusterId,
                    ScmEndpoints.BLOCK.ofOrLocal(settings),
                    settings.get(OmSettings.SCM_DEADLINE),
                    security.credentials()));
            ContainerLocations locations = new ContainerLocations(
                    scm, settings.get(OmSettings.LOCATION_CACHE_SIZE), settings.get(OmSettings.LOCATION_CACHE_TTL));
            BlockTokens tokens = OmServer.blockTokens(settings, security);
            ReadOnlyService service = new ReadOnlyService(
                    rows,
                    new OmQueries(
                            settings.get(OmSettings.LIST_MAX_SIZE),
                            () -> Services.newBuilder().setClusterId(clusterId).build()),
                    new BlockLocator(
                            locations,
                            new BlockEnds(locations, parts.add(new Channels(security.credentials())), tokens)),
                    tokens);
            ExecutorService threads = DaemonThreads.pool("backup-calls", THREADS);
            parts.add(threads::shutdownNow);
            // The backup's ACLs may have been revoked since, so they grant nothing. Nor does it know which tokens were
            // cancelled.
            BindableService guarded = () -> ServerInterceptors.intercept(
                    service, new AdministratorsOnly(settings), new NoTokens(method -> true));
            server = parts.add(GrpcServer.open(
                    "The opened backup (--listen)",
                    address.getHostString(),
                    address.getPort(),
                    threads,
                    List.of(guarded),
                    List.of(new AuditedCalls(new AuditLog(AuditLog.OM, List.of(), metrics), Set.of())),
                    security,
                    settings.with(ServerSettings.BIND_HOST, address.getHostString())));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private static ServerSecurity openSecurity(Settings settings, String host, Path directory) {
        OwnCertificate own = OwnCertificate.of(directory, Role.OM, host);
        if (settings.isSet(OmSettings.DB_DIRS) || settings.isSet(ServerSettings.METADATA_DIRS)) {
            OwnCertificate.of(ServerSettings.metadataDirectory(settings, OmSettings.DB_DIRS), Role.OM, host)
                    .read()
                    .ifPresent(own::write);
        }
        return ServerSecurity.open(settings, own, Clock.SYSTEM);
    }

    /** host:port that serves clients. */
    public String address() {
        return server.address();
    }

    @Override
    public void close() {
        parts.close();
    }
}
