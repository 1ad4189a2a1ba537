package io.ozone.s3.http;

import java.util.Optional;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.NullMarked;

/** The connection of a request. Nothing that a client writes into the request changes these facts. */
@NullMarked
public final class Transport {
    private Transport() {}

    /** Without the brackets that Jetty puts around an IPv6 address. */
    public static String clientAddress(Request request) {
        String address = Request.getRemoteAddr(request);
        return address.startsWith("[") ? address.substring(1, address.length() - 1) : address;
    }

    /** Such as "1.3"; empty = no TLS. Jetty's {@code isSecure} believes the scheme in the request line instead. */
    public static Optional<String> tlsVersion(Request request) {
        return Optional.ofNullable(request.getConnectionMetaData()
                        .getConnection()
                        .getEndPoint()
                        .getSslSessionData())
                .map(tls -> tls.sslSession().getProtocol().replace("TLSv", ""));
    }
}
