package io.ozone.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.ozone.common.settings.Environment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the destination sends, and how it takes the answers that a working store never gives. */
@Timeout(60)
class S3DestinationTest {
    private static final Environment KEY = new Environment(
            Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_SESSION_TOKEN", "token"));

    private record Request(String target, Headers headers, String body) {}

    private record Answer(int status, String body) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    /** When there are no more, requests succeed. */
    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

    private HttpServer store;
    private Destination destination;

    @BeforeEach
    void start() throws IOException {
        store = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        store.createContext("/", exchange -> {
            requests.add(new Request(
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            Answer answer = answers.isEmpty() ? new Answer(200, "") : answers.remove();
            byte[] body = answer.body.getBytes(UTF_8);
            exchange.sendResponseHeaders(answer.status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        store.start();
        destination = Destination.of(url(store.getAddress().getPort()), "my_region", KEY);
    }

    @AfterEach
    void stop() {
        destination.close();
        store.stop(0);
    }

    @Test
    void aFileIsSentAsItIsWithTheDigestThatABucketWithObjectLockDemands() {
        destination.put("om/file", "abc".getBytes(UTF_8));

        Request put = requests.getFirst();
        assertThat(put.target).isEqualTo("/bucket/a/om/file");
        assertThat(put.body).isEqualTo("abc");
        assertThat(put.headers.getFirst("Content-MD5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
        assertThat(put.headers.getFirst("X-Amz-Security-Token")).isEqualTo("token");
        assertThat(put.headers.getFirst("Authorization")).contains("/my_region/s3/", "content-md5");
        assertThat(put.headers.keySet()).noneMatch(name -> name.matches("(?i).*checksum.*|expect"));
    }

    @Test
    void aBusyStoreGetsTheFileAgainAndARefusalEndsTheAttempts() {
        answers.addAll(List.of(error(503, "SlowDown"), error(400, "RequestTimeout"), error(403, "AccessDenied")));

        assertThatThrownBy(() -> destination.put("file", "abc".getBytes(UTF_8)))
                .hasMessageContainingAll("/bucket/a/file was answered with 403", "AccessDenied");
        assertThat(requests).extracting(Request::body).containsExactly("abc", "abc", "abc");
    }

    @Test
    void onlyAMissingKeyIsAMissingFile() {
        answers.addAll(List.of(error(404, "NoSuchKey"), error(404, "NoSuchBucket"), new Answer(404, "a proxy's page")));

        assertThat(destination.get("file")).isEmpty();
        assertThatThrownBy(() -> destination.get("file")).hasMessageContaining("NoSuchBucket");
        assertThatThrownBy(() -> destination.get("file")).hasMessageContaining("404: a proxy's page");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<IsTruncated>true</IsTruncated>", ""})
    void aPartOfAListingIsNotTakenForAllFiles(String end) {
        answers.add(new Answer(
                200, "<ListBucketResult><Contents><Key>a/om/1</Key></Contents>" + end + "</ListBucketResult>"));

        assertThatThrownBy(() -> destination.list("om/")).hasMessageContaining("incomplete listing");
    }

    @Test
    void theProxyOfTheJvmIsUsed() {
        String url = url(store.getAddress().getPort());
        try (Destination proxied = new S3Destination(url, "us-east-1", KEY, ProxySelector.of(store.getAddress()))) {
            proxied.delete("file");
        }

        // Only a proxy gets the whole URL.
        assertThat(requests.getFirst().target).isEqualTo(url + "/file");
    }

    @Test
    void aSilentStoreDelaysNoStop() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                Destination waiting = Destination.of(url(silent.getLocalPort()), "us-east-1", KEY)) {
            FutureTask<?> read = new FutureTask<>(() -> waiting.get("file"));
            Thread reader = Thread.ofPlatform().daemon().start(read);
            try (Socket connection = silent.accept()) {
                assertThat(connection.getInputStream().read()).isEqualTo('G');

                reader.interrupt();

                assertThatThrownBy(read::get).hasMessageContaining("The backup was stopped");
                assertThat(connection.getInputStream().readAllBytes())
                        .as("the rest of the request, until its connection is closed")
                        .isNotEmpty();
            }
        }
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port + "/bucket/a";
    }

    private static Answer error(int status, String code) {
        return new Answer(status, "<Error><Code>" + code + "</Code></Error>");
    }
}
