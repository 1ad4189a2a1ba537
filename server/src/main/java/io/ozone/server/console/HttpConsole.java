package io.ozone.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.ConsoleEndpoints;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.HttpListeners;
import io.ozone.server.LibraryLogs;
import io.ozone.server.Metrics;
import io.ozone.server.Release;
import io.ozone.server.ServerSettings;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.security.ConsoleLogins;
import io.ozone.server.security.ServerSecurity;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's HTTP console: a front page at {@code /}, and {@code /prom}, {@code /conf}, {@code /stacks}, {@code
 * /logLevel}, {@code /report}, {@code /reload}, {@code /health} and {@code /ready}. The daemon adds its own pages with
 * {@link #route}, before or after {@link #start}. {@link ConsoleAccess} guards the pages for administrators.
 */
public final class HttpConsole implements AutoCloseable {
    /** Handles one request. May block, because the console has threads of its own. */
    public interface Page {
        ConsoleResponse answer(Query query) throws Exception;
    }

    /**
     * One request: method, path, the first value of each query parameter, and the Authorization header.
     *
     * @param uri path and query, as the client has sent them
     * @param principal of the user, where the console asks for a Kerberos login
     * @param address of the client
     * @param isFromWebPage whether a browser names a page as the request's origin
     */
    public record Query(
            String method,
            String path,
            String uri,
            Map<String, String> parameters,
            Optional<String> authorization,
            Optional<String> principal,
            String address,
            boolean isFromWebPage) {
        public boolean hasBearer(String token) {
            return MessageDigest.isEqual(
                    ("Bearer " + token).getBytes(UTF_8),
                    authorization.orElse("").getBytes(UTF_8));
        }

        public Optional<String> parameter(String name) {
            return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isEmpty());
        }
    }

    /** The check of a console's own password. */
    public interface Password {
        /** Empty when the request has the password. */
        Optional<ConsoleResponse> refusal(Query query);
    }

    /** Host name that disables the console: {@code ozone.scm.http-address=off}. */
    public static final String OFF = ConsoleEndpoints.OFF;

    private static final Logger LOG = LoggerFactory.getLogger(HttpConsole.class);
    private static final int IDLE_MILLIS = 30_000;
    /** A pass has a chain of certificates, and a Kerberos ticket may list many groups. */
    private static final int HEADER_BYTES = 32 << 10;

    /** The pages share their origin with the applications, so none runs a script unless it sends its own policy. */
    private static final String PAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:;"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final String title;
    private final int maxThreads;
    private final Settings settings;
    private final HttpListeners listeners;
    private final ConsoleAccess access;
    private final Set<String> forAdministrators = ConcurrentHashMap.newKeySet();
    private final Set<String> withoutLogin = ConcurrentHashMap.newKeySet();
    private final Map<String, Page> pages = new ConcurrentHashMap<>();
    private final Map<String, Request.Handler> applications = new ConcurrentHashMap<>();
    private final Map<String, String> applicationLabels = new ConcurrentHashMap<>();
    private final Map<String, Supplier<String>> facts = new LinkedHashMap<>();
    private final List<Supplier<ConsoleTable>> tables = new CopyOnWriteArrayList<>();
    private final long startNanos = System.nanoTime();
    private volatile Supplier<Optional<String>> notReady = Optional::empty;
    private final List<Supplier<List<String>>> remarks = new CopyOnWriteArrayList<>();
    private volatile Page otherPaths =
            query -> ConsoleResponse.text(404, "There is no page " + query.path() + "; / lists all pages\n");
    private volatile boolean onlyHealth;
    private Server server;
    private String address = "";

    /**
     * @param title the daemon's name on the page, such as "Storage Container Manager"
     * @param declared the settings that {@code /conf} shows
     */
    public HttpConsole(String title, Settings settings, Collection<? extends Setting<?>> declared, Metrics metrics) {
        this.title = title;
        this.maxThreads = settings.get(ServerSettings.CONSOLE_THREADS);
        this.settings = settings;
        this.listeners = new HttpListeners(settings);
        this.access = new ConsoleAccess(settings);
        LibraryLogs.restrict();
        StandardPages standard = new StandardPages(settings, declared, metrics);
        Map<String, String> others = ConsoleEndpoints.of(settings);
        route(
                "/",
                query -> FrontPage.of(
                        title,
                        notReady.get(),
                        shownFacts(),
                        tables.stream().map(Supplier::get).toList(),
                        others,
                        new TreeMap<>(pages).keySet(),
                        applicationLabels,
                        !settings.get(ServerSettings.HTTP_POLICY).isPlain()));
        if (settings.get(ServerSettings.PROMETHEUS_ENABLED)) {
            route("/prom", standard::metrics);
        }
        routeForAdministrators("/conf", query -> "GET_SETTINGS", standard::settings);
        routeForAdministrators("/stacks", query -> "GET_STACKS", query -> StandardPages.stacks());
        routeForAdministrators(
                "/logLevel", query -> LogLevels.changes(query) ? "SET_LOG_LEVEL" : "GET_LOG_LEVEL", query -> {
                    if (LogLevels.changes(query)) {
                        access.requireChange(query);
                    }
                    return LogLevels.answer(query);
                });
        routeForAdministrators(
                "/report",
                query -> "GET_REPORT",
                query -> new ReportPages(title, Release.NAME, settings, declared, metrics).answer(query));
        routeForAdministrators(
                "/reload",
                query -> ReloadPage.isDryRun(query) ? "CHECK_SETTINGS" : "RELOAD_SETTINGS",
                new ReloadPage(settings));
        route("/health", query -> ConsoleResponse.text("alive\n"));
        route("/ready", query -> ready());
    }

    private ConsoleResponse ready() {
        Optional<String> obstacle = notReady.get();
        StringBuilder text = new StringBuilder(obstacle.orElse("ready")).append('\n');
        remarks.forEach(lines -> lines.get().forEach(line -> text.append(line).append('\n')));
        return ConsoleResponse.text(obstacle.isPresent() ? 503 : 200, text.toString());
    }

    /** Serves a page at exactly this path; replaces an earlier one. */
    public HttpConsole route(String path, Page page) {
        pages.put(path, page);
        return this;
    }

    /** Serves a page that checks its callers itself, and so needs no Kerberos login. */
    public HttpConsole routeWithoutLogin(String path, Page page) {
        withoutLogin.add(path);
        return route(path, page);
    }

    /** Serves a page that checks its callers itself, and writes each request to the audit log. */
    public HttpConsole routeAudited(String path, String operation, Page page) {
        return route(path, query -> access.audited(operation, "", page, query));
    }

    /** @param operation names a request in the audit log */
    public void routeForAdministrators(String path, Function<Query, String> operation, Page page) {
        forAdministrators.add(path);
        route(path, query -> access.forAdministrators(operation.apply(query), page, query));
    }

    /** Lets administrators sign in with passes, and has {@code /ready} say when the certificate expires. */
    public HttpConsole securedBy(ServerSecurity security) {
        access.checkPassesWith(security);
        return remarks(() -> security.remark().stream().toList());
    }

    /** Adds lines to {@code /ready}, which do not change its status. */
    public HttpConsole remarks(Supplier<List<String>> lines) {
        remarks.add(lines);
        return this;
    }

    /** The pages for administrators need this password or another login, also in a cluster without security. */
    public HttpConsole password(Password password) {
        access.accept(password);
        return this;
    }

    /** Writes the requests for the administrators' pages to the daemon's audit log. */
    public HttpConsole auditTo(AuditLog log) {
        access.auditTo(log);
        return this;
    }

    /**
     * Passes a path and all below it to a web application, which checks its callers itself and must not block.
     *
     * @param path one segment, such as {@code /console}
     * @param label of the button on the front page
     */
    public HttpConsole mount(String path, String label, Request.Handler application) {
        applications.put(path, application);
        applicationLabels.put(path, label);
        return this;
    }

    private Optional<Request.Handler> application(String path) {
        int end = path.indexOf('/', 1);
        return Optional.ofNullable(applications.get(end < 0 ? path : path.substring(0, end)));
    }

    /** @param only whether to serve nothing but the health checks and the pages of {@link #routeWithoutLogin} */
    public HttpConsole onlyHealth(boolean only) {
        onlyHealth = only;
        return this;
    }

    private boolean needsNoLogin(String path) {
        return path.equals("/health") || path.equals("/ready") || withoutLogin.contains(path);
    }

    /** Serves all paths that have no page of their own. */
    public HttpConsole routeOthers(Page page) {
        otherPaths = page;
        return this;
    }

    /** Adds a name and value to the front page. */
    public HttpConsole fact(String name, Supplier<String> value) {
        synchronized (facts) {
            facts.put(name, value);
        }
        return this;
    }

    /** Adds a table to the front page, computed for each request. */
    public HttpConsole table(Supplier<ConsoleTable> table) {
        tables.add(table);
        return this;
    }

    /** @param reason why the daemon can't serve now; empty = it is ready */
    public HttpConsole readiness(Supplier<Optional<String>> reason) {
        notReady = reason;
        return this;
    }

    /**
     * Starts the console, unless the address' host is {@link #OFF}.
     *
     * @param setting name of the setting with the address, for messages
     * @param where address to listen on; port 0 = any free port
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when it can't listen there
     */
    public HttpConsole start(String setting, InetSocketAddress where) {
        if (where.getHostString().equals(OFF)) {
            return this;
        }
        QueuedThreadPool threads = new QueuedThreadPool(maxThreads, 1, IDLE_MILLIS);
        threads.setName("console");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(HEADER_BYTES);
        // An application may answer with the metadata and the encryption context of an object.
        http.setResponseHeaderSize(HEADER_BYTES);
        List<ServerConnector> connectors = listeners.addTo(server, setting, where, 1, http, HttpConnectionFactory::new);
        connectors.forEach(connector -> connector.setIdleTimeout(IDLE_MILLIS));
        server.setHandler(ConsoleLogins.protect(new Dispatch(), settings, setting, this::isOpen));
        try {
            server.start();
        } catch (Exception e) {
            close();
            throw ErrorCode.CONFIGURATION.failure(
                    "The console of %s (%s) can't listen on %s: %s",
                    title, setting, Units.format(where), e.getMessage());
        }
        address = HttpListeners.address(settings, where, connectors.get(0));
        return this;
    }

    /** host:port; empty when the console is off. */
    public String address() {
        return address;
    }

    @Override
    public void close() {
        if (server == null) {
            return;
        }
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("The console of {} did not stop cleanly", title, e);
        }
    }

    /** Kubernetes has no Kerberos ticket, and a request with a bearer token or a pass has no place for one. */
    private boolean isOpen(Request request) {
        String path = Request.getPathInContext(request);
        if (forAdministrators.contains(path)) {
            return access.checksPass(request.getHeaders().get(HttpHeader.AUTHORIZATION));
        }
        boolean hasToken = !settings.get(ServerSettings.PROMETHEUS_TOKEN).isEmpty();
        return needsNoLogin(path)
                || application(path).isPresent()
                || (hasToken && path.equals("/prom"))
                || path.equals("/dbCheckpoint");
    }

    private Map<String, String> shownFacts() {
        Map<String, String> shown = new LinkedHashMap<>();
        synchronized (facts) {
            facts.forEach((name, value) -> shown.put(name, value.get()));
        }
        shown.put("Version", Release.NAME);
        shown.put("Up for", Ages.of(Duration.ofNanos(System.nanoTime() - startNanos)));
        return shown;
    }

    private final class Dispatch extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            String path = Request.getPathInContext(request);
            Optional<Request.Handler> application = application(path);
            if (application.isPresent()) {
                return application.get().handle(request, response, callback);
            }
            ConsoleResponse answer = answer(path, request);
            response.setStatus(answer.status());
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.contentType());
            response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
            response.getHeaders().put("Content-Security-Policy", PAGE_POLICY);
            response.getHeaders().put("X-Content-Type-Options", "nosniff");
            answer.headers().forEach(response.getHeaders()::put);
            try {
                OutputStream out = Content.Sink.asOutputStream(response);
                answer.body().writeTo(out);
                // Not after a failure: the client would take a part for the whole.
                out.close();
            } catch (Exception e) {
                LOG.debug("{} could not be sent", path, e);
                callback.failed(e);
                return true;
            }
            callback.succeeded();
            return true;
        }

        private ConsoleResponse answer(String path, Request request) {
            if (onlyHealth && !needsNoLogin(path)) {
                return ConsoleResponse.text(404, "This port has no TLS, so it serves only /health and /ready\n");
            }
            Page page = pages.getOrDefault(path, otherPaths);
            try {
                Map<String, String> parameters = new TreeMap<>();
                for (Fields.Field field : Request.extractQueryParameters(request)) {
                    parameters.put(field.getName(), field.getValue());
                }
                Optional<String> authorization =
                        Optional.ofNullable(request.getHeaders().get(HttpHeader.AUTHORIZATION));
                return page.answer(new Query(
                        request.getMethod(),
                        path,
                        request.getHttpURI().getPathQuery(),
                        parameters,
                        authorization,
                        ConsoleLogins.principalOf(request),
                        Request.getRemoteAddr(request),
                        request.getHeaders().contains(HttpHeader.ORIGIN)));
            } catch (io.ozone.common.error.OzoneException e) {
                return ConsoleResponse.text(e.code().httpStatus(), e.getMessage() + "\n");
            } catch (Exception e) {
                LOG.warn("Page {} of {} failed", path, title, e);
                return ConsoleResponse.text(500, e + "\n");
            }
        }
    }
}
