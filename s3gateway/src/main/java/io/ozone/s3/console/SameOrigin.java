package io.ozone.s3.console;

import io.ozone.s3.error.S3Error;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * Refuses the requests that pages of other origins cause. SameSite alone is not enough: the S3 port of the same host is
 * the same site, and it serves the pages that users have stored.
 */
final class SameOrigin {
    /**
     * Other origins can send this header only after a preflight request, which the console never approves. Its value is
     * the id of the page's session.
     */
    static final String HEADER = "X-Ozone-Console";

    /** Browsers send this header only over HTTPS and to the local host. */
    private static final String SITE = "Sec-Fetch-Site";

    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

    private SameOrigin() {}

    static boolean isReading(Request request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied */
    static void requireForChange(Request request) {
        if (isReading(request)) {
            return;
        }
        HttpFields headers = request.getHeaders();
        String site = headers.get(SITE);
        boolean own = site == null ? namesOwnOrigin(request) : site.equals("same-origin");
        if (!own || !headers.contains(HEADER)) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Only the console's own pages may change something. A proxy must keep the Host header");
        }
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied */
    static void refuseOtherSites(Request request) {
        String site = request.getHeaders().get(SITE);
        if (site != null && !OWN_SITES.contains(site)) {
            throw S3Error.ACCESS_DENIED.failure("Other sites can't link to the console's data; use a share link");
        }
    }

    /** Whether the browser uses HTTPS, which may end in a proxy. */
    static boolean isSecure(Request request) {
        return request.isSecure() || request.getHeaders().contains(HttpHeader.X_FORWARDED_PROTO, "https");
    }

    private static boolean namesOwnOrigin(Request request) {
        HttpFields headers = request.getHeaders();
        String own = (isSecure(request) ? "https://" : "http://") + headers.get(HttpHeader.HOST);
        return own.equalsIgnoreCase(headers.get(HttpHeader.ORIGIN));
    }
}
