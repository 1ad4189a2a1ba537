package io.ozone.s3.console;

import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.Percent;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Keeps stored content from running in the console's origin. The headers are replaced just before they are sent, so
 * neither an object's metadata nor a {@code response-*} parameter can change them.
 */
final class InertResponse extends Response.Wrapper {
    /** The type that the object was stored with. */
    private static final String STORED_TYPE = "X-Ozone-Content-Type";

    private static final Set<String> RASTER_IMAGES =
            Set.of("image/avif", "image/bmp", "image/gif", "image/jpeg", "image/png", "image/webp");

    InertResponse(Request request, Response response) {
        super(request, response);
    }

    @Override
    public void write(boolean last, ByteBuffer content, Callback callback) {
        if (!isCommitted()) {
            disarm(getHeaders());
        }
        super.write(last, content, callback);
    }

    private void disarm(HttpFields.Mutable headers) {
        Replies.protect(headers, "sandbox; default-src 'none'; frame-ancestors 'none'");
        // A download has the stored bytes, which the browser would otherwise decompress.
        headers.remove(HttpHeader.CONTENT_ENCODING);
        headers.remove(HttpHeader.EXPIRES);

        String stored = Objects.requireNonNullElse(headers.get(HttpHeader.CONTENT_TYPE), "");
        String type = stored.toLowerCase(Locale.ROOT);
        boolean image = RASTER_IMAGES.contains(type);
        headers.put(STORED_TYPE, stored);
        headers.put(HttpHeader.CONTENT_TYPE, image ? type : "application/octet-stream");

        String key = Exchange.of(getRequest()).target().key();
        String name = Percent.encode(key.substring(key.lastIndexOf('/') + 1));
        headers.put(
                HttpHeader.CONTENT_DISPOSITION,
                (image ? "inline" : "attachment") + (name.isEmpty() ? "" : "; filename*=UTF-8''" + name));
    }
}
