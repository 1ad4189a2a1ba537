package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.ozone.wire.om.Remote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

class RemoteClientsTest {
    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void aRedirectIsAFailureAndIsNotFollowed(int status) throws IOException {
        List<String> calls = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/", exchange -> {
            calls.add(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
            exchange.getResponseHeaders().add("Location", endpoint + "/elsewhere");
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        Remote remote = Remote.newBuilder()
                .setEndpoint(endpoint)
                .setRegion("us-east-1")
                .setAccessId("reader")
                .setSecret("secret")
                .build();
        RemoteAddresses loopback = new RemoteAddresses("networks", List.of("127.0.0.0/8"), InetAddress::getAllByName);
        try (S3Client s3 = RemoteClients.connect(remote, loopback, 1)) {
            SourceObjects objects = new SourceObjects(s3, "bucket", false, false);
            Version version = new Version("key", "null", false, "", 1, 1);
            for (Runnable call : List.<Runnable>of(
                    () -> objects.read(version).abort(),
                    () -> objects.lacks(version),
                    () -> new SourcePages(s3, "bucket").objects("", "", new KeyWalk.Marker("", "")))) {
                assertThatThrownBy(call::run)
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                e -> assertThat(e.statusCode()).isEqualTo(status));
            }
        } finally {
            server.stop(0);
        }
        assertThat(calls).containsExactly("GET /bucket/key", "HEAD /bucket/key", "GET /bucket");
    }
}
