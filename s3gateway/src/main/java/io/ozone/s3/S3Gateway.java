package io.ozone.s3;

import io.ozone.client.ClientSettings;
import io.ozone.client.rewrite.Rewriter;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.auth.Authenticator;
import io.ozone.s3.auth.SessionTokens;
import io.ozone.s3.bucketlogging.RequestLogs;
import io.ozone.s3.console.Console;
import io.ozone.s3.console.ConsoleActions;
import io.ozone.s3.console.ConsoleSessions;
import io.ozone.s3.console.KeySignIn;
import io.ozone.s3.console.OidcSignIn;
import io.ozone.s3.console.Traffic;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.http.HostNames;
import io.ozone.s3.keys.KeyRing;
import io.ozone.s3.limit.Allowances;
import io.ozone.s3.mirror.Copier;
import io.ozone.s3.mirror.MirrorJob;
import io.ozone.s3.mirror.RemoteAddresses;
import io.ozone.s3.mirror.site.DataKeys;
import io.ozone.s3.mirror.site.ServeSite;
import io.ozone.s3.mirror.site.SiteService;
import io.ozone.s3.oidc.ClientRegistration;
import io.ozone.s3.oidc.WebIdentities;
import io.ozone.s3.operation.Operation;
import io.ozone.s3.operation.Operations;
import io.ozone.s3.operation.Permissions;
import io.ozone.s3.operation.Routes;
import io.ozone.s3.operation.minio.MinioHealth;
import io.ozone.s3.store.DatanodeCount;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.s3.telemetry.RequestJournal;
import io.ozone.s3.through.ReadThroughBuckets;
import io.ozone.server.HttpListeners;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.ServerSettings;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.server.trace.Tracing;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The S3 gateway: an S3 endpoint at {@code ozone.s3g.http-address} and a console at {@code
 * ozone.s3g.webadmin.http-address}. Stateless: any number of gateways can serve the same cluster.
 */
public final class S3Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(S3Gateway.class);

    private final ObjectStore store;
    private final ObjectEncryption encryption;
    private final RequestLogs logs;
    private final Metrics metrics;
    private final HttpConsole console;
    private final Server server;
    private final String address;
    private final Settings settings;
    private final Supplier<Optional<String>> obstacle;
    private ServerSecurity security = ServerSecurity.off();
    private PeriodicTasks securityTasks;

    /** Null = this gateway copies nothing. */
    private Rewriter rewriter;
    /** Null = this gateway copies no mirror. */
    private Copier copier;

    private S3Gateway(
            ObjectStore store,
            ObjectEncryption encryption,
            RequestLogs logs,
            Metrics metrics,
            HttpConsole console,
            Server server,
            String address,
            Settings settings,
            Supplier<Optional<String>> obstacle) {
        this.settings = settings;
        this.obstacle = obstacle;
        this.store = store;
        this.encryption = encryption;
        this.logs = logs;
        this.metrics = metrics;
        this.console = console;
        this.server = server;
        this.address = address;
    }

    /**
     * Starts a gateway and returns once it accepts requests.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when a setting can't be used or a port is taken
     */
    public static S3Gateway start(Settings settings) {
        return start(settings, () -> {});
    }

    /** @param beforeListening runs when the gateway has its certificate, and before it opens its ports */
    public static S3Gateway start(Settings settings, Runnable beforeListening) {
        settings.check(shownSettings());
        RemoteAddresses remotes = remoteAddresses(settings);
        ServerSecurity security = openSecurity(settings);
        try {
            OzoneObjectStore store = OzoneObjectStore.connect(settings, security.credentials());
            Runnable prepare = () -> {
                beforeListening.run();
                security.renewForHosts();
            };
            S3Gateway gateway =
                    start(security.http(settings), store, security, Clock.SYSTEM, new OmProbe(store::ping), prepare);
            gateway.keepCurrent(security);
            long bandwidth = settings.get(S3Settings.REWRITE_BANDWIDTH);
            gateway.rewriter = bandwidth > 0 ? Rewriter.start(settings, security.credentials(), bandwidth) : null;
            int threads = settings.get(S3Settings.MIRROR_THREADS);
            if (threads > 0) {
                gateway.copier = Copier.start(
                        new Copier.Means(
                                store.mirrors(),
                                new MirrorJobs(store, gateway.encryption, Clock.SYSTEM),
                                remotes,
                                threads,
                                Clock.SYSTEM),
                        settings.get(S3Settings.MIRROR_INTERVAL));
            }
            if (!SecuritySettings.checksRights(settings, S3Settings.ACL_ENABLED)) {
                LOG.warn(
                        "{} is false, so every user with an S3 secret can read, write and delete the objects of"
                                + " every bucket. An Allow in a bucket policy excludes no such user. Deny statements"
                                + " and session policies still apply, and anonymous requests still need a grant. To"
                                + " require grants, set it to true on all gateways and OMs",
                        S3Settings.ACL_ENABLED.name());
            }
            return gateway;
        } catch (RuntimeException e) {
            security.close();
            throw e;
        }
    }

    private static RemoteAddresses remoteAddresses(Settings settings) {
        return new RemoteAddresses(
                S3Settings.REMOTE_NETWORKS.name(), settings.get(S3Settings.REMOTE_NETWORKS), InetAddress::getAllByName);
    }

    /** Reads the gateway's certificate, or gets one from SCM. */
    private static ServerSecurity openSecurity(Settings settings) {
        if (!settings.get(SecuritySettings.ENABLED)) {
            return ServerSecurity.off();
        }
        Path directory = ServerSettings.metadataDirectory(settings, ServerSettings.METADATA_DIRS);
        String host = settings.get(S3Settings.HTTP_ADDRESS).getHostString();
        OwnCertificate certificate =
                OwnCertificate.of(directory, Role.S3_GATEWAY, host).alsoFor(SharedNames.of(settings));
        return ServerSecurity.open(settings, certificate, Clock.SYSTEM);
    }

    private void keepCurrent(ServerSecurity own) {
        security = own;
        if (own.isOn()) {
            securityTasks = new PeriodicTasks("s3g", 1, Clock.SYSTEM, metrics);
            own.schedule(securityTasks, metrics);
            console.securedBy(own);
        }
    }

    private void closeBackground() {
        if (rewriter != null) {
            rewriter.close();
        }
        if (copier != null) {
            copier.close();
        }
        if (securityTasks != null) {
            securityTasks.close();
        }
        security.close();
    }

    /** Owns the store: closes it with the gateway, also when the start fails. */
    static S3Gateway start(Settings settings, ObjectStore store, Clock clock) {
        return start(settings, store, ServerSecurity.off(), clock, Optional::empty, () -> {});
    }

    private static S3Gateway start(
            Settings settings,
            ObjectStore store,
            ServerSecurity security,
            Clock clock,
            Supplier<Optional<String>> obstacle,
            Runnable beforeListening) {
        Metrics metrics = new Metrics();
        BucketAuthorizer authorizer = new BucketAuthorizer(
                store,
                SecuritySettings.checksRights(settings, S3Settings.ACL_ENABLED),
                settings.get(S3Settings.REGION),
                settings.get(S3Settings.ACCESS_CACHE_TIME),
                clock);
        TrustedProxies proxies = orClose(() -> new TrustedProxies(settings), store, metrics);
        KeyRing keys = new KeyRing(store, clock);
        SessionTokens tokens = new SessionTokens(keys, clock);
        ObjectEncryption encryption = orClose(
                () -> new ObjectEncryption(EncryptionSettings.read(settings), keys, authorizer), store, metrics);
        Authenticator authenticator = new Authenticator(
                store,
                tokens,
                settings.get(S3Settings.SECRET_CACHE_TIME),
                settings.get(S3Settings.OLD_SIGNATURES),
                clock);
        WebIdentities webIdentities = orClose(() -> new WebIdentities(settings, authenticator, clock), store, metrics);
        Channels channels = security.newChannels();
        DatanodeCount datanodes = DatanodeCount.ofScm(settings, channels, clock);
        List<Operation> operations = new ArrayList<>(orClose(
                () -> Operations.all(
                        settings,
                        authorizer,
                        encryption,
                        tokens,
                        authenticator,
                        webIdentities,
                        datanodes::require,
                        clock),
                store,
                metrics));
        if (store instanceof OzoneObjectStore cluster) {
            cluster.readThrough(
                    new ReadThroughBuckets(new MirrorJob.Means(cluster, encryption, clock), remoteAddresses(settings)));
            operations.add(new ServeSite(
                    new SiteService(cluster.client(), settings.get(S3Settings.VOLUME_NAME), DataKeys.of(encryption)),
                    clock));
        }
        Traffic traffic = new Traffic(clock);
        List<String> urls = new CopyOnWriteArrayList<>();
        operations.addAll(orClose(
                () -> new ConsoleActions(settings, authorizer, tokens, channels, traffic, urls, clock).all(datanodes),
                store,
                metrics));
        RequestLogs logs = new RequestLogs(settings, authorizer, store, encryption, metrics, clock);
        RequestHandler handler = new RequestHandler(
                new RequestSteps(
                        new HostNames(settings.get(S3Settings.DOMAIN_NAME)),
                        settings.get(S3Settings.REGION),
                        new Routes(operations),
                        authenticator,
                        authorizer,
                        new Permissions(operations, authorizer),
                        new CrossOrigin(store),
                        new MinioHealth(obstacle)),
                settings,
                new Allowances(metrics, clock),
                new Tracing(settings, "s3g"),
                settings.get(S3Settings.DOCUMENT_TIMEOUT),
                clock);
        Server server = S3HttpServer.build(settings, proxies.before(handler));
        AuditLog audit = new AuditLog(AuditLog.S3_GATEWAY, settings.get(S3Settings.QUIET_AUDITS), metrics);
        server.setRequestLog(new RequestLog.Collection(
                new RequestJournal(metrics, settings.get(S3Settings.ACCESS_LOG), logs, audit, clock), traffic));
        S3HttpServer.afterStop(server, channels::close);
        HttpConsole console = new HttpConsole("S3 Gateway", settings, shownSettings(), metrics)
                .auditTo(audit)
                .readiness(obstacle);
        if (settings.get(S3Settings.CONSOLE_ENABLED)) {
            ConsoleSessions sessions =
                    new ConsoleSessions(authenticator, settings.get(S3Settings.CONSOLE_SESSION), audit, clock);
            KeySignIn keySignIn = new KeySignIn(authenticator, tokens, sessions, server.getThreadPool(), clock);
            Console web = new Console(server, handler, sessions, keySignIn);
            orClose(() -> ClientRegistration.of(settings), store, metrics)
                    .ifPresent(client -> new OidcSignIn(
                                    client,
                                    webIdentities,
                                    tokens,
                                    sessions,
                                    audit,
                                    settings.get(S3Settings.REGION),
                                    clock)
                            .addTo(web));
            console.mount(Console.PATH, "Open the console: buckets, users and keys", proxies.before(web));
        }
        try {
            beforeListening.run();
        } catch (RuntimeException e) {
            shut(server, logs, console, metrics, store);
            throw e;
        }
        String address = open(server, settings, () -> shut(server, logs, console, metrics, store));
        urls.addAll(urls(settings, server));
        console.fact("S3 endpoint", () -> address);
        console.fact("Volume", () -> settings.get(S3Settings.VOLUME_NAME));
        try {
            console.start(S3Settings.ADMIN_ADDRESS.name(), settings.get(S3Settings.ADMIN_ADDRESS));
        } catch (RuntimeException e) {
            shut(server, logs, console, metrics, store);
            throw e;
        }
        LOG.info("The S3 gateway listens on {}, its console on {}", address, console.address());
        return new S3Gateway(store, encryption, logs, metrics, console, server, address, settings, obstacle);
    }

    /** Creates a component that may refuse its settings. */
    private static <T> T orClose(Supplier<T> component, ObjectStore store, Metrics metrics) {
        try {
            return component.get();
        } catch (RuntimeException e) {
            metrics.close();
            store.close();
            throw e;
        }
    }

    private static List<Setting<?>> shownSettings() {
        List<Setting<?>> shown = new ArrayList<>(S3Settings.ALL);
        shown.addAll(ClientSettings.ALL);
        shown.addAll(ServerSettings.ALL);
        return shown;
    }

    private static String open(Server server, Settings settings, Runnable undo) {
        try {
            server.start();
        } catch (Exception e) {
            undo.run();
            throw ErrorCode.CONFIGURATION.failure(
                    "The S3 gateway can't listen on %s (%s): %s",
                    Units.format(settings.get(S3Settings.HTTP_ADDRESS)),
                    S3Settings.HTTP_ADDRESS.name(),
                    e.getMessage());
        }
        return address(settings, server.getConnectors()[0]);
    }

    private static String address(Settings settings, Connector connector) {
        return HttpListeners.address(settings, settings.get(S3Settings.HTTP_ADDRESS), (ServerConnector) connector);
    }

    /** host:port of the S3 endpoint; that of HTTP when it serves both. */
    public String address() {
        return address;
    }

    /** host:port of each listener, the one of {@link #address} first. */
    List<String> addresses() {
        return Arrays.stream(server.getConnectors())
                .filter(connector -> !WebsiteSteps.isListener(connector))
                .map(connector -> address(settings, connector))
                .toList();
    }

    /** The URL of each listener, the one of HTTP first. */
    public List<String> urls() {
        return urls(settings, server);
    }

    private static List<String> urls(Settings settings, Server server) {
        return Arrays.stream(server.getConnectors())
                .filter(connector -> !WebsiteSteps.isListener(connector))
                .map(connector -> (connector.getConnectionFactory("ssl") == null ? "http://" : "https://")
                        + address(settings, connector))
                .toList();
    }

    /** The port for websites, that of HTTP first; empty = they are not served. */
    public Optional<Integer> websitePort() {
        return Arrays.stream(server.getConnectors())
                .filter(WebsiteSteps::isListener)
                .map(connector -> ((ServerConnector) connector).getLocalPort())
                .findFirst();
    }

    /** Why requests would fail now; empty when they would not. */
    public Optional<String> obstacle() {
        return obstacle.get();
    }

    /** host:port of the console; empty = off. */
    public String adminAddress() {
        return console.address();
    }

    /** The URL of the web console; empty = off. */
    public Optional<String> consoleUrl() {
        String scheme = settings.get(ServerSettings.HTTP_POLICY).isPlain() ? "http://" : "https://";
        return settings.get(S3Settings.CONSOLE_ENABLED) && !console.address().isEmpty()
                ? Optional.of(scheme + console.address() + Console.PATH + "/")
                : Optional.empty();
    }

    /** Overrides {@link S3Settings#HTTP_IDLE_TIMEOUT} for the connections that are open now. */
    void setIdleTimeout(Duration time) {
        server.getConnectors()[0]
                .getConnectedEndPoints()
                .forEach(connection -> connection.setIdleTimeout(time.toMillis()));
    }

    /** Stores the bucket access logs that are due. */
    void deliverLogs() {
        logs.deliver();
    }

    /** Waits briefly for open requests, then stores the remaining bucket access logs. */
    @Override
    public void close() {
        closeBackground();
        shut(server, logs, console, metrics, store);
    }

    /** Stops without waiting for open requests, like a crash. */
    public void kill() {
        server.setStopTimeout(0);
        logs.kill();
        closeBackground();
        shut(server, logs, console, metrics, store);
    }

    private static void shut(Server server, RequestLogs logs, HttpConsole console, Metrics metrics, ObjectStore store) {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("The S3 gateway did not stop cleanly", e);
        }
        logs.close();
        console.close();
        metrics.close();
        store.close();
    }
}
