package io.ozone.cli.console;

import io.ozone.cli.CliSettings;
import io.ozone.client.ClientSettings;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.login.UserLogin;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.signin.ConsolePasses;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import io.ozone.wire.security.ConsolePass;
import io.ozone.wire.security.ConsoleRequest;
import io.ozone.wire.security.ConsolesGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** Calls one console, and signs in with a pass when the console asks for one. */
final class ConsoleClient {
    private static final int LONGEST_PAGE_BYTES = 64 << 20;

    private final Settings settings;
    private final Duration timeout;
    private final String base;
    private final int longestPageBytes;
    /** Null = the JVM's own authorities are trusted. */
    private SSLSocketFactory clusterTls;

    /** @param challenge the header WWW-Authenticate; empty = none */
    private record Reply(int status, String challenge, String text) {}

    /** The console has understood the request, and refuses its values. */
    static final class WrongRequest extends OzoneException {
        private static final long serialVersionUID = 1L;

        private final String reason;

        WrongRequest(String base, String reason) {
            super(ErrorCode.INVALID_ARGUMENT, base + " answers with status 400: " + reason);
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    /** @param address host:port, or a URL with them */
    ConsoleClient(Settings settings, String address, boolean encrypted) {
        this(settings, address, encrypted, LONGEST_PAGE_BYTES);
    }

    /** @param longestPageBytes the rest of a longer page is cut off */
    ConsoleClient(Settings settings, String address, boolean encrypted, int longestPageBytes) {
        this.longestPageBytes = longestPageBytes;
        this.settings = settings;
        this.timeout = settings.get(CliSettings.REQUEST_TIMEOUT);
        this.base = base(address.contains("://") ? address : (encrypted ? "https://" : "http://") + address)
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is not the HOST:PORT of a console, such as localhost:9874", address));
    }

    static boolean needsHttps(Settings settings) {
        return settings.text("ozone.http.policy")
                .filter("HTTPS_ONLY"::equalsIgnoreCase)
                .isPresent();
    }

    private static Optional<String> base(String url) {
        try {
            URI parsed = new URI(url);
            boolean usable = List.of("http", "https").contains(String.valueOf(parsed.getScheme()))
                    && parsed.getPort() > 0
                    && parsed.getPort() <= 65_535;
            return usable ? Optional.of(parsed.getScheme() + "://" + parsed.getRawAuthority()) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the page.
     *
     * @param uri path and query, encoded
     */
    String send(String method, String uri) {
        Reply reply = exchange(method, uri, ConsolePasses.SCHEME);
        if (reply.status() == 401 && reply.challenge().startsWith(ConsolePasses.SCHEME + " ")) {
            ConsoleRequest request = ConsoleRequest.newBuilder()
                    .setChallenge(reply.challenge().substring(ConsolePasses.SCHEME.length() + 1))
                    .setMethod(method)
                    .setUri(uri)
                    .build();
            reply = exchange(method, uri, ConsolePasses.format(pass(request)));
        }
        return switch (reply.status()) {
            case 200 -> reply.text();
            case 400 -> throw new WrongRequest(base, reply.text());
            case 404 ->
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "%s has no page %s: it is no console, or runs an older release", base, uri.split("\\?", -1)[0]);
            case 401, 403 -> throw ErrorCode.PERMISSION_DENIED.failure("%s refuses: %s", base, reply.text());
            default ->
                throw (reply.status() < 500 ? ErrorCode.INVALID_ARGUMENT : ErrorCode.IO_ERROR)
                        .failure("%s answers with status %d: %s", base, reply.status(), reply.text());
        };
    }

    private ConsolePass pass(ConsoleRequest request) {
        Credentials credentials = ClientCredentials.of(settings);
        if (credentials == null) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "%s belongs to a secure cluster; name the cluster's settings with --config", base);
        }
        if (ConsolePasses.canSign(credentials)) {
            return ConsolePasses.sign(credentials, request, "");
        }
        try (Channels channels = new Channels(credentials)) {
            return new LeaderCalls(
                            "OM",
                            channels,
                            oms(credentials),
                            RetryPolicy.growing(timeout, timeout),
                            (waited, reason) -> {})
                    .call((channel, time) -> ConsolesGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(time)
                            .signPass(request));
        }
    }

    private List<String> oms(Credentials credentials) {
        return credentials.login().map(UserLogin::omAddresses).orElseGet(() -> ClientSettings.omAddresses(settings));
    }

    private Reply exchange(String method, String uri, String authorization) {
        try {
            try {
                return attempt(method, uri, authorization);
            } catch (SSLHandshakeException e) {
                // A console without a key store of its own shows its daemon's certificate.
                clusterTls = trusting(ClientCredentials.find(settings).orElseThrow(() -> e));
                return attempt(method, uri, authorization);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new OzoneException(
                    ErrorCode.UNREACHABLE,
                    "The console %s can't be reached: %s. Check its port and protocol".formatted(base, e),
                    e);
        }
    }

    private static SSLSocketFactory trusting(Credentials credentials) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                new TrustManager[] {credentials.trustManager(EnumSet.complementOf(EnumSet.of(Role.AUTHORITY)))},
                null);
        return context.getSocketFactory();
    }

    private Reply attempt(String method, String uri, String authorization) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(base + uri).toURL().openConnection();
        try {
            if (clusterTls != null && connection instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(clusterTls);
            }
            connection.setRequestMethod(method);
            connection.setRequestProperty("Authorization", authorization);
            connection.setInstanceFollowRedirects(false);
            int millis = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
            connection.setConnectTimeout(millis);
            connection.setReadTimeout(millis);
            int status = connection.getResponseCode();
            try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] page = in == null ? new byte[0] : in.readNBytes(longestPageBytes);
                return new Reply(
                        status,
                        Objects.toString(connection.getHeaderField("WWW-Authenticate"), ""),
                        new String(page, StandardCharsets.UTF_8).strip()
                                + (page.length == longestPageBytes ? "\n(The rest is cut off.)" : ""));
            }
        } finally {
            connection.disconnect();
        }
    }
}
