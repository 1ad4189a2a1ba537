package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.Remote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The source answers 404 to all but a HEAD of a version, as a proxy without a route or a store without settings. */
class SourceSettingsTest {
    private static final String ABSENT = "<Error><Code>NoSuchConfiguration</Code></Error>";

    private volatile UnaryOperator<String> bodyOfQuery = query -> ABSENT;
    private HttpServer server;
    private S3Client s3;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        Remote remote = Remote.newBuilder()
                .setEndpoint("http://127.0.0.1:" + server.getAddress().getPort())
                .setRegion("us-east-1")
                .setAccessId("access")
                .setSecret("secret")
                .build();
        s3 = RemoteClients.connect(
                remote, new RemoteAddresses("networks", List.of("127.0.0.0/8"), InetAddress::getAllByName), 1);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(query.contains("versionId") ? 200 : 404, -1);
                return;
            }
            byte[] body = bodyOfQuery.apply(query).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(404, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stop() {
        s3.close();
        server.stop(0);
    }

    private SourceSettings read(MirrorState.Builder known) {
        return new SourceSettings(
                s3,
                Mirror.newBuilder().setSourceBucket("bucket").setState(known).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "404 page not found", "<html><body><h1>404 Not Found</h1></body></html>"})
    void anAnswerWithoutACodeIsNoAbsenceOfAProtection(String page) {
        for (String setting : List.of("versioning", "object-lock")) {
            bodyOfQuery = query -> query.contains(setting) ? page : ABSENT;
            assertThatThrownBy(() -> read(MirrorState.newBuilder())).isInstanceOf(S3Exception.class);
        }
        bodyOfQuery = query -> query.matches(".*(cors|lifecycle|encryption).*") ? page : ABSENT;
        assertThat(read(MirrorState.newBuilder()).lost())
                .singleElement()
                .asString()
                .startsWith("encryption");
    }

    @Test
    void versionsAndLocksThatWereSeenCannotVanish() {
        assertThat(read(MirrorState.newBuilder()).hasVersions()).isFalse();
        assertThatThrownBy(() -> read(MirrorState.newBuilder().setSourceHasVersions(true)))
                .hasMessageContaining("--accept-source");
        assertThatThrownBy(() -> read(MirrorState.newBuilder().setSourceHasLocks(true)))
                .hasMessageContaining("--accept-source");
    }

    @Test
    void theAbsenceOfAKeyIsNotThatOfItsVersions() {
        assertThat(new SourceObjects(s3, "bucket", false, false).lacks(new Version("key", "older", false, "", 1, 1)))
                .isFalse();
    }
}
