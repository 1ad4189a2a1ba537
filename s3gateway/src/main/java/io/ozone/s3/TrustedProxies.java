package io.ozone.s3;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.ozone.access.policy.Cidr;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.s3.console.Console;
import io.ozone.s3.http.Transport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.NullMarked;

/**
 * Takes the client's address and scheme from the proxies that the operator has named. Rejected: Jetty's
 * ForwardedRequestCustomizer, which believes every sender, and takes the first address, which the client can write.
 */
@NullMarked
final class TrustedProxies {
    private final List<Cidr> ranges;

    TrustedProxies(Settings settings) {
        try {
            ranges = settings.get(S3Settings.TRUSTED_PROXIES).stream()
                    .map(Cidr::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: %s. Write IP addresses or ranges, such as 10.0.0.0/24",
                    S3Settings.TRUSTED_PROXIES.name(), e.getMessage());
        }
    }

    Handler before(Handler gateway) {
        return new Handler.Wrapper(gateway) {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                findClient(request);
                return super.handle(request, response, callback);
            }
        };
    }

    Request.Handler before(Console console) {
        return (request, response, callback) -> {
            findClient(request);
            return console.handle(request, response, callback);
        };
    }

    private void findClient(Request request) {
        String address = ranges.isEmpty() ? "" : Transport.clientAddress(request);
        if (!isTrusted(address)) {
            return;
        }
        // Each proxy adds its own peer at the end. All before the first stranger is that stranger's invention.
        List<String> senders = values(request, HttpHeader.X_FORWARDED_FOR);
        for (int i = senders.size() - 1; i >= 0 && isTrusted(address); i--) {
            address = addressIn(senders.get(i)).orElse("");
        }
        List<String> schemes = values(request, HttpHeader.X_FORWARDED_PROTO);
        boolean secure = schemes.isEmpty()
                ? Transport.isSecure(request)
                : schemes.stream().allMatch("https"::equalsIgnoreCase);
        Transport.setClient(request, address.isEmpty() ? Transport.UNKNOWN_ADDRESS : address, secure);
    }

    private boolean isTrusted(String address) {
        return ranges.stream().anyMatch(range -> range.holds(address));
    }

    /** Not Jetty's lists, in which a client's open quote would swallow what the proxy has added. */
    private static List<String> values(Request request, HttpHeader header) {
        return request.getHeaders().getValuesList(header).stream()
                .flatMap(line -> Stream.of(line.split(",")))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Some proxies add the port. */
    private static Optional<String> addressIn(String sender) {
        try {
            String host = HostAndPort.fromString(sender).getHost();
            return Optional.of(InetAddresses.forString(host).getHostAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
