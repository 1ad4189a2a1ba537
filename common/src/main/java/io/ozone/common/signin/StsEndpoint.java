package io.ozone.common.signin;

import com.google.common.io.ByteStreams;
import com.google.common.net.UrlEscapers;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Posts forms to the token service of one S3 gateway. */
@NullMarked
final class StsEndpoint {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;
    private static final String VERSION = "2011-06-15";

    private final URI uri;

    /** @throws OzoneException CONFIGURATION */
    StsEndpoint(String text) {
        URI parsed = text.matches("https?://[\\w.:\\[\\]-]+/?") ? parse(text) : null;
        if (parsed == null || parsed.getHost() == null) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: '%s' is no S3 endpoint; write it as https://node1:9879",
                    SecuritySettings.S3_ENDPOINT.name(), text);
        }
        uri = parsed.resolve("/");
    }

    private static @Nullable URI parse(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return null;
        }
    }

    String host() {
        return uri.getHost();
    }

    /**
     * Sends a request that reveals no secret, and whose response proves its own origin. So any certificate will do.
     *
     * @throws OzoneException UNREACHABLE when another attempt may help
     */
    String postSigned(String action, Map<String, String> parameters, AwsCredentials key) {
        String form = form(action, parameters);
        return post(form, key.sign(hostHeader(), form, Instant.ofEpochMilli(Clock.SYSTEM.millis())), connection -> {
            connection.setSSLSocketFactory(tls(new TrustManager[] {new AnyCertificate()}));
            connection.setHostnameVerifier((host, session) -> true);
        });
    }

    /** @param authorities a PEM file; empty = those that the JVM trusts */
    String postSecret(String action, Map<String, String> parameters, Optional<String> authorities) {
        if (!uri.getScheme().equals("https") && !host().matches("localhost|127(\\.\\d+){3}|\\[::1]")) {
            throw ErrorCode.CONFIGURATION.failure(
                    "A web identity is not sent to %s in clear text; use an https endpoint", uri);
        }
        return post(
                form(action, parameters),
                Map.of(),
                connection -> authorities.ifPresent(file -> connection.setSSLSocketFactory(tls(trusting(file)))));
    }

    /** The text of the response's first element with this name; empty = it has none. */
    static String element(String response, String name) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)<").matcher(response);
        return !found.find()
                ? ""
                : found.group(1)
                        .replaceAll("\\p{Cc}", " ")
                        .replaceAll("&(apos|#39);", "'")
                        .replace("&quot;", "\"")
                        .replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&amp;", "&");
    }

    private String post(String form, Map<String, String> headers, Consumer<HttpsURLConnection> secure) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            try {
                if (connection instanceof HttpsURLConnection https) {
                    secure.accept(https);
                }
                connection.setConnectTimeout(CONNECT_MILLIS);
                connection.setReadTimeout(READ_MILLIS);
                connection.setInstanceFollowRedirects(false);
                connection.setDoOutput(true);
                connection.setRequestProperty("content-type", "application/x-www-form-urlencoded");
                headers.forEach(connection::setRequestProperty);
                try (OutputStream body = connection.getOutputStream()) {
                    body.write(form.getBytes(StandardCharsets.US_ASCII));
                }
                return response(connection);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            if (e instanceof SSLHandshakeException && e.getCause() instanceof GeneralSecurityException) {
                throw ErrorCode.CONFIGURATION.failure(
                        "The certificate of %s is not trusted: %s. A web identity is sent only to a known server;"
                                + " name the cluster's root certificate in AWS_CA_BUNDLE",
                        uri, e.getMessage());
            }
            throw ErrorCode.UNREACHABLE.failure("The S3 endpoint %s does not answer: %s", uri, e);
        }
    }

    private String response(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        String text = "";
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            if (body != null) {
                byte[] bytes = ByteStreams.toByteArray(ByteStreams.limit(body, MAX_RESPONSE_BYTES));
                text = new String(bytes, StandardCharsets.UTF_8);
            }
        }
        if (status == HttpURLConnection.HTTP_OK) {
            return text;
        }
        ErrorCode code = status == HttpURLConnection.HTTP_NOT_IMPLEMENTED
                ? ErrorCode.NOT_IMPLEMENTED
                : status >= 500 ? ErrorCode.UNREACHABLE : ErrorCode.PERMISSION_DENIED;
        String reason = element(text, "Message");
        throw code.failure(
                "The S3 endpoint %s has refused the sign-in: %s", uri, reason.isEmpty() ? "status " + status : reason);
    }

    /** As the JDK sends it. */
    private String hostHeader() {
        int usual = uri.getScheme().equals("https") ? 443 : 80;
        return uri.getPort() < 0 || uri.getPort() == usual ? uri.getHost() : uri.getHost() + ":" + uri.getPort();
    }

    private static String form(String action, Map<String, String> parameters) {
        StringBuilder form = new StringBuilder("Action=" + action + "&Version=" + VERSION);
        parameters.forEach((name, value) -> form.append('&')
                .append(name)
                .append('=')
                .append(UrlEscapers.urlFormParameterEscaper().escape(value)));
        return form.toString();
    }

    private static SSLSocketFactory tls(TrustManager[] trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has TLS", e);
        }
    }

    private static TrustManager[] trusting(String file) {
        try (InputStream pem = Files.newInputStream(Path.of(file))) {
            KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            for (Certificate root : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                roots.setCertificateEntry("root" + roots.size(), root);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(roots);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw ErrorCode.CONFIGURATION.failure("AWS_CA_BUNDLE: the certificates in %s can't be read: %s", file, e);
        }
    }

    private static final class AnyCertificate implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) {
            throw new UnsupportedOperationException("only for clients");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
