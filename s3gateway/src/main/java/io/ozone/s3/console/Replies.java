package io.ozone.s3.console;

import io.ozone.s3.error.S3Exception;
import io.ozone.s3.policy.Json;
import io.ozone.s3.xml.XmlWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** The responses that the console writes itself. */
final class Replies {
    static final String JSON = "application/json";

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

    /** An error document of S3, so that the pages read all errors in one way. */
    static void error(Response response, Callback callback, S3Exception error) {
        byte[] xml = XmlWriter.plainDocument("Error")
                .element("Code", error.code())
                .element("Message", Objects.requireNonNullElse(error.getMessage(), ""))
                .close("Error")
                .toBytes();
        response.setStatus(error.status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/xml");
        response.write(true, ByteBuffer.wrap(xml), callback);
    }
}
