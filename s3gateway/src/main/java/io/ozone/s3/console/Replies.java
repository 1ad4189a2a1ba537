package io.ozone.s3.console;

import io.ozone.access.policy.Json;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.xml.XmlWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The responses that the console writes itself. */
final class Replies {
    static final String JSON = "application/json";

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private Replies() {}

    /** Sets the headers that every response of the console has. */
    static void protect(HttpFields.Mutable headers, String contentSecurityPolicy) {
        headers.put("Content-Security-Policy", contentSecurityPolicy)
                .put("X-Content-Type-Options", "nosniff")
                // Cookies ignore ports, so a page that the S3 port serves could otherwise embed the user's objects.
                .put("Cross-Origin-Resource-Policy", "same-origin")
                .put("Referrer-Policy", "same-origin")
                .put(HttpHeader.CACHE_CONTROL, "no-store");
    }

    static byte[] bytes(Map<String, ?> document) {
        return Json.write(document).getBytes(StandardCharsets.UTF_8);
    }

    static void json(Response response, Callback callback, Map<String, ?> document) {
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, JSON);
        response.write(true, ByteBuffer.wrap(bytes(document)), callback);
    }

    static void redirect(Response response, Callback callback, String location) {
        response.setStatus(302);
        response.getHeaders().put(HttpHeader.LOCATION, location);
        // Without a write, Jetty can complete the request twice, which breaks the next request of the connection.
        response.write(true, BufferUtil.EMPTY_BUFFER, callback);
    }

    /** Answers with the error that the failure stands for. Unexpected failures are logged, and not shown. */
    static void failure(Response response, Callback callback, Throwable failure) {
        if (failure instanceof S3Exception known) {
            error(response, callback, known);
        } else if (failure instanceof OzoneException known) {
            error(response, callback, S3Exception.of(known));
        } else {
            LOG.warn(
                    "The console's page {} failed",
                    response.getRequest().getHttpURI().getPath(),
                    failure);
            error(response, callback, S3Error.INTERNAL_ERROR.failure("The console failed; see its log"));
        }
    }

    /** An error document of S3, so that the pages read all errors in one way. */
    static void error(Response response, Callback callback, S3Exception error) {
        byte[] xml = XmlWriter.plainDocument("Error")
                .element("Code", error.code())
                .element("Message", Objects.requireNonNullElse(error.getMessage(), ""))
                .close("Error")
                .toBytes();
        // Jetty closes a connection whose body is unread, and the client must know that before its next request.
        if (!response.getRequest().consumeAvailable()) {
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
        }
        response.setStatus(error.status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/xml");
        response.write(true, ByteBuffer.wrap(xml), callback);
    }
}
