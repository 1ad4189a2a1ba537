package io.ozone.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.server.Metrics;
import io.ozone.server.audit.AuditLog;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The pages for administrators, on consoles without a certificate. SecureIT has the passes. */
class ConsoleAccessTest {
    private static final String PASSWORD = "Basic open-sesame";

    private final HttpClient client = HttpClient.newHttpClient();
    private final Metrics metrics = new Metrics();
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };
    private final Map<Logger, Level> levelsBefore = new HashMap<>();
    private HttpConsole console;

    @BeforeEach
    void listen() {
        Stream.concat(
                        AuditLog.LOGGERS.stream(),
                        Stream.of("ROOT", "io", "io.ozone", "io.ozone.some", "org.eclipse.jetty"))
                .map(ConsoleAccessTest::logger)
                .forEach(logger -> levelsBefore.put(logger, logger.getLevel()));
        AuditLog.LOGGERS.forEach(name -> logger(name).setLevel(null));
        logger("io").setLevel(Level.INFO);
        appender.start();
        logger("ROOT").addAppender(appender);
    }

    @AfterEach
    void close() {
        logger("ROOT").detachAppender(appender);
        levelsBefore.forEach(Logger::setLevel);
        if (console != null) {
            console.close();
        }
        metrics.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/conf",
                "/stacks",
                "/report",
                "/reload",
                "/logLevel",
                "/logLevel?log=io.ozone.some&level=TRACE",
                "/%63onf"
            })
    void aSecureConsoleRefusesWhoHasNotSignedIn(String uri) throws Exception {
        start(true);

        for (String method : List.of("GET", "POST", "PUT")) {
            assertThat(send(method, uri).statusCode()).isEqualTo(401);
            assertThat(send(method, uri, "Authorization", "Ozone-Pass AAAA").statusCode())
                    .isEqualTo(403);
        }
        assertThat(logger("io.ozone.some").getLevel()).isNotEqualTo(Level.TRACE);
        assertThat(lines)
                .filteredOn(line -> line.contains("ret=FAILURE PERMISSION_DENIED"))
                .hasSize(6);
    }

    @Test
    void probesMetricsAndTheFrontPageStayOpen() throws Exception {
        start(true);

        for (String uri : List.of("/", "/health", "/ready", "/prom")) {
            assertThat(send("GET", uri).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aPasswordCoversThePagesAlsoWithoutSecurity() throws Exception {
        start(false).password(ConsoleAccessTest::checkPassword);

        for (String uri : List.of("/conf", "/stacks", "/logLevel")) {
            assertThat(send("GET", uri).statusCode()).isEqualTo(401);
            assertThat(send("GET", uri, "Authorization", PASSWORD).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aChangeIsAnAuditedPostThatNoWebPageHasCaused() throws Exception {
        start(true).password(ConsoleAccessTest::checkPassword);
        String uri = "/logLevel?log=io.ozone.some&level=TRACE";

        assertThat(send("GET", uri, "Authorization", PASSWORD).body()).contains("by POST only");
        assertThat(send("POST", uri, "Authorization", PASSWORD, "Origin", "http://site.example")
                        .statusCode())
                .isEqualTo(403);
        assertThat(logger("io.ozone.some").getLevel()).isNotEqualTo(Level.TRACE);

        assertThat(send("POST", uri, "Authorization", PASSWORD).statusCode()).isEqualTo(200);
        assertThat(logger("io.ozone.some").getLevel()).isEqualTo(Level.TRACE);
        assertThat(lines)
                .anyMatch(
                        line -> line.startsWith(
                                "user=password | ip=127.0.0.1 | op=SET_LOG_LEVEL {log=io.ozone.some, level=TRACE} | ret=SUCCESS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.ozone.audit.om", "io.ozone.audit", "io.ozone", "io"})
    void noLevelSilencesAnAuditLog(String name) throws Exception {
        start(false);

        for (String level : List.of("DEBUG", "WARN", "ERROR", "OFF")) {
            send("POST", "/logLevel?log=" + name + "&level=" + level);
            assertThat(AuditLog.LOGGERS).allMatch(audit -> logger(audit).isInfoEnabled());
        }
    }

    @Test
    void noLevelMakesALibraryLogWhatItReceives() throws Exception {
        start(false);

        assertThat(send("POST", "/logLevel?log=org.eclipse.jetty&level=TRACE").body())
                .contains("libraries log nothing below INFO");
        send("POST", "/logLevel?log=ROOT&level=TRACE");
        send("POST", "/logLevel?log=io&level=TRACE");
        send("GET", "/health", "Authorization", PASSWORD);

        assertThat(lines).noneMatch(line -> line.contains("open-sesame"));
        assertThat(List.of("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler", "org.apache.ratis.server"))
                .noneMatch(name -> logger(name).isDebugEnabled());
        assertThat(logger("io.ozone.om").isTraceEnabled()).isTrue();
    }

    @Test
    void aChallengeIsAcceptedOnceAndNotForLong() {
        AtomicLong nanos = new AtomicLong();
        Challenges challenges = new Challenges(new Clock() {
            @Override
            public long millis() {
                return 0;
            }

            @Override
            public long nanos() {
                return nanos.get();
            }
        });
        String dropped = challenges.draw();
        List<String> kept =
                Stream.generate(challenges::draw).limit(Challenges.MOST).toList();

        assertThat(challenges.redeem(dropped)).isFalse();
        assertThat(challenges.redeem(kept.get(0))).isTrue();
        assertThat(challenges.redeem(kept.get(0))).isFalse();
        nanos.set(Challenges.LIFETIME.toNanos());
        assertThat(challenges.redeem(kept.get(1))).isFalse();
    }

    private static Optional<ConsoleResponse> checkPassword(HttpConsole.Query query) {
        return query.authorization().equals(Optional.of(PASSWORD))
                ? Optional.empty()
                : Optional.of(ConsoleResponse.text(401, "wrong"));
    }

    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }

    private HttpConsole start(boolean secure) {
        Settings settings = Settings.of(Map.of("ozone.security.enabled", String.valueOf(secure)));
        console = new HttpConsole("Test", settings, List.of(), metrics)
                .auditTo(new AuditLog(AuditLog.OM, List.of(), metrics))
                .start("a.setting", new InetSocketAddress("127.0.0.1", 0));
        return console;
    }

    private HttpResponse<String> send(String method, String uri, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + console.address() + uri))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
