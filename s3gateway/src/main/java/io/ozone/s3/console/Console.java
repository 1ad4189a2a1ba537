package io.ozone.s3.console;

import io.ozone.common.error.OzoneException;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.http.Api;
import io.ozone.s3.http.ForwardedRequest;
import io.ozone.server.console.WebFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/**
 * Serves everything below {@code /console/}: the pages, signing in and out, and the requests that are forwarded to the
 * gateway's handler.
 *
 * <p>All requests run in the threads of the S3 endpoint, so that the few threads of the console port stay free for
 * {@code /health} and {@code /ready}.
 */
public final class Console implements Request.Handler {
    public static final String PATH = "/console";

    private static final String PAGE_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /**
     * A button on the sign-in page.
     *
     * @param href relative to {@code /console/}
     */
    public record SignInWay(String label, String href) {}

    private final Server s3;
    private final Handler gateway;
    private final ConsoleSessions sessions;
    private final WebFiles files = new WebFiles(Console.class);
    private final Map<String, Request.Handler> routes = new ConcurrentHashMap<>();
    private final List<Supplier<List<SignInWay>>> ways = new CopyOnWriteArrayList<>();

    /** @param s3 the server of the S3 endpoint, whose threads and request log the console shares */
    public Console(Server s3, Handler gateway, ConsoleSessions sessions, KeySignIn keys) {
        this.s3 = s3;
        this.gateway = gateway;
        this.sessions = sessions;
        route("GET", "session", this::describeSession);
        route("POST", "session", keys);
        route("DELETE", "session", this::signOut);
        for (String method : List.of("GET", "HEAD", "PUT", "POST", "DELETE")) {
            route(method, "s3", (request, response, callback) -> forward(Api.S3, request, response, callback));
            route(method, "api", (request, response, callback) -> forward(Api.CONSOLE, request, response, callback));
        }
    }

    /**
     * Adds a route, which may block. Methods other than GET and HEAD are accepted only from the console's own pages. An
     * {@link S3Exception} or {@link OzoneException} becomes an error response.
     *
     * @param path relative to {@code /console/}
     */
    public void route(String method, String path, Request.Handler handler) {
        routes.put(method + " " + PATH + "/" + path, handler);
    }

    /** Adds buttons to the sign-in page. @param more asked each time that the page is shown */
    public void offer(Supplier<List<SignInWay>> more) {
        ways.add(more);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        // Waiting for the cluster is no fault of the client. Reads and writes that stall still time out.
        request.addIdleTimeoutListener(timeout -> false);
        try {
            s3.getThreadPool().execute(() -> serve(request, response, callback));
        } catch (RejectedExecutionException stopping) {
            Replies.error(response, callback, S3Error.SERVICE_UNAVAILABLE.failure("The gateway is stopping"));
        }
        return true;
    }

    private void serve(Request request, Response response, Callback callback) {
        try {
            Replies.protect(response.getHeaders(), PAGE_POLICY);
            SameOrigin.requireForChange(request);
            routes.getOrDefault(request.getMethod() + " " + Request.getPathInContext(request), this::page)
                    .handle(request, response, callback);
        } catch (Exception | Error e) {
            Replies.failure(response, callback, e);
        }
    }

    private boolean page(Request request, Response response, Callback callback) throws Exception {
        if (!SameOrigin.isReading(request)) {
            throw S3Error.METHOD_NOT_ALLOWED.failure("The console has no %s for this path", request.getMethod());
        }
        String path = Request.getPathInContext(request).substring(PATH.length());
        if (path.isEmpty() || path.equals(ReconPages.PATH)) {
            Replies.redirect(response, callback, path.isEmpty() ? "console/" : ReconPages.LINK);
            return true;
        }
        if (path.startsWith(ReconPages.API + "/")) {
            String target = QueryRecon.target(path.substring(ReconPages.API.length()), query(request, ""));
            return forward(Api.CONSOLE, target, request, response, callback);
        }
        WebFiles.File file = file(path)
                .orElseThrow(() -> S3Error.NO_SUCH_ENTITY.failure("The console has no such page; open %s/", PATH));
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, file.contentType());
        response.write(true, ByteBuffer.wrap(file.bytes()), callback);
        return true;
    }

    private Optional<WebFiles.File> file(String path) throws IOException {
        return path.startsWith(ReconPages.PATH + "/")
                ? ReconPages.find(path.substring(ReconPages.PATH.length()))
                : files.find(path);
    }

    private boolean describeSession(Request request, Response response, Callback callback) {
        Optional<String> id = sessions.id(request);
        List<SignInWay> offered = id.isPresent()
                ? List.of()
                : ways.stream().flatMap(more -> more.get().stream()).toList();
        Replies.json(response, callback, Map.of("signedIn", id.isPresent(), "id", id.orElse(""), "ways", offered));
        return true;
    }

    private boolean signOut(Request request, Response response, Callback callback) {
        Replies.json(response, callback, Map.of("everywhere", sessions.end(request, response)));
        return true;
    }

    /** The query is the target, since browsers resolve dot segments in a path: {@code s3?/bucket/a/../b?tagging}. */
    private boolean forward(Api api, Request request, Response response, Callback callback) throws Exception {
        return forward(api, query(request, "/"), request, response, callback);
    }

    private boolean forward(Api api, String target, Request request, Response response, Callback callback)
            throws Exception {
        SameOrigin.refuseOtherSites(request);
        ForwardedRequest forwarded = new ForwardedRequest(
                request,
                api,
                target,
                sessions.token(request),
                new SharedThreads(request.getComponents(), s3.getThreadPool()));
        Request.addCompletionListener(request, failure -> s3.getRequestLog().log(forwarded, response));
        return gateway.handle(forwarded, new InertResponse(forwarded, response), callback);
    }

    private static String query(Request request, String otherwise) {
        return Objects.requireNonNullElse(request.getHttpURI().getQuery(), otherwise);
    }
}
