package io.ozone.integration.security;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.ozone.cli.Terminal;
import io.ozone.cli.main.OzoneCommand;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.signin.ConsolePasses;
import io.ozone.common.tls.Credentials;
import io.ozone.common.tls.Role;
import io.ozone.server.audit.AuditLog;
import io.ozone.wire.security.ConsoleRequest;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Calls the consoles of a secure cluster by HTTPS, as {@code ozone daemonlog} and as another client. */
final class SecureConsoles {
    static final List<String> PORTS = List.of("om.http", "scm.http", "datanode0.http", "s3g.admin", "recon.http");

    private final EmbeddedCluster cluster;
    private final HttpClient http;

    /** Collects audit lines. It leaves levels and appenders alone, because other tests in this JVM use them. */
    static final class Audits extends TurboFilter implements AutoCloseable {
        private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        private final Queue<Map.Entry<String, String>> lines = new ConcurrentLinkedQueue<>();

        Audits() {
            loggers.addTurboFilter(this);
        }

        /** Without a message, the caller asks whether the level is enabled. */
        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String message, Object[] values, Throwable failure) {
            if (level != Level.INFO || !AuditLog.LOGGERS.contains(logger.getName())) {
                return FilterReply.NEUTRAL;
            }
            if (message == null) {
                return FilterReply.ACCEPT;
            }
            lines.add(Map.entry(logger.getName(), message));
            return FilterReply.NEUTRAL;
        }

        List<String> loggersWith(String pattern) {
            return lines.stream()
                    .filter(line -> line.getValue().matches(pattern))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        @Override
        public void close() {
            loggers.getTurboFilterList().remove(this);
        }
    }

    SecureConsoles(EmbeddedCluster cluster) throws GeneralSecurityException {
        this.cluster = cluster;
        SSLContext tls = SSLContext.getInstance("TLS");
        TrustManager trust = ClientCredentials.of(cluster.clientSettings()).trustManager(EnumSet.allOf(Role.class));
        tls.init(null, new TrustManager[] {trust}, null);
        this.http = HttpClient.newBuilder().sslContext(tls).build();
    }

    /** Returns what the command prints. In its arguments, {@code @} stands for the console's address. */
    String daemonlog(String port, String arguments, Settings settings) {
        String line = "daemonlog -protocol https " + arguments.replace("@", cluster.address(port));
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        settings.given().forEach((name, value) -> words.addAll(List.of("-D", name + "=" + value)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        OzoneCommand.run(
                new Terminal(InputStream.nullInputStream(), print, print, false), words.toArray(String[]::new));
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The header Authorization for one GET. */
    String pass(String port, String uri, Credentials signer) throws Exception {
        String challenge = get(port, uri, ConsolePasses.SCHEME)
                .headers()
                .firstValue("WWW-Authenticate")
                .orElseThrow()
                .split(" ")[1];
        ConsoleRequest request = ConsoleRequest.newBuilder()
                .setChallenge(challenge)
                .setMethod("GET")
                .setUri(uri)
                .build();
        return ConsolePasses.format(ConsolePasses.sign(signer, request, ""));
    }

    /** @param authorization empty = none */
    HttpResponse<String> get(String port, String uri, String authorization) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + cluster.address(port) + uri));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
