package io.ozone.s3.http;

import java.util.concurrent.Executor;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Components;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.NullMarked;

/**
 * A request that the console passes to the gateway's handler. A session token takes the place of its signature. The S3
 * port never makes such a request, so a cookie has no effect there.
 */
@NullMarked
public final class ForwardedRequest extends Request.Wrapper {
    private final Api api;
    private final String target;
    private final String token;
    private final HttpFields headers;
    private final Components components;

    /**
     * @param api {@link Api#CONSOLE}, or {@link Api#S3} for all that the S3 port serves
     * @param target path and query, as a client of the S3 port would send them
     * @param components with the {@link Executor} in which the request continues after a wait
     */
    public ForwardedRequest(Request request, Api api, String target, String token, Components components) {
        super(request);
        this.api = api;
        this.target = target;
        this.token = token;
        this.components = components;
        // Without an origin, no CORS rule of a bucket applies. An Authorization header belongs to a proxy.
        this.headers = HttpFields.build(request.getHeaders())
                .remove(HttpHeader.ORIGIN)
                .remove(HttpHeader.AUTHORIZATION)
                .remove(HttpHeader.COOKIE)
                .asImmutable();
    }

    public Api api() {
        return api;
    }

    public String target() {
        return target;
    }

    /** Not verified yet; empty = the browser has sent none. */
    public String token() {
        return token;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
    }

    @Override
    public Components getComponents() {
        return components;
    }
}
