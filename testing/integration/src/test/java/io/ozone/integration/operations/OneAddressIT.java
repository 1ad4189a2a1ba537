package io.ozone.integration.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.tls.Pem;
import io.ozone.common.tls.Role;
import io.ozone.harness.Repository;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The configurations of {@code docs/operating/one-address.md}, in front of a node with {@code --tls-only}. The node is
 * the page's host3, and the two others are down. It has got its shared names at its second start.
 */
@Tag("soak")
@Timeout(600)
final class OneAddressIT {
    private static final String NETWORK = "127.41.0.";
    private static final String NODE = NETWORK + 3;
    /** In place of s3.example.com, because AWS' client must resolve the name. */
    private static final String S3 = "localhost";

    private static final String CONSOLE = "console.example.com";
    private static final String REMOVED = "removed.example.com";
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(4);
    private static final Map<String, String> ENVIRONMENT = Map.ofEntries(
            Map.entry("OZONE_CLUSTER_SECRET", "c1f07a93e52d48b6a0d9374e8f61b25c"),
            Map.entry("OZONE_S3_ACCESS_KEY", S3Load.ACCESS_KEY),
            Map.entry("OZONE_S3_SECRET_KEY", S3Load.SECRET_KEY),
            Map.entry("OZONE_LOG_STDOUT", "text"));

    @TempDir
    static Path directory;

    private static Running node;
    private static Path metadata;

    private record Running(Process process, Path log) implements AutoCloseable {
        static Running start(String name, List<String> command) throws IOException {
            Path log = Files.createTempFile(directory, name, ".log");
            return new Running(Spawner.start(command, ENVIRONMENT, log), log);
        }

        String output() throws IOException {
            return new String(Files.readAllBytes(log), UTF_8);
        }

        void await(Callable<Boolean> condition) {
            Awaitility.await()
                    .atMost(LONGEST_WAIT)
                    .ignoreExceptionsInstanceOf(ConnectException.class)
                    .until(() -> {
                        assertThat(process.isAlive()).as(output()).isTrue();
                        return condition.call();
                    });
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        metadata = directory.resolve("disk/metadata");
        startNode("--shared-name", REMOVED);
        node.close();
        startNode("--shared-name", S3, "--shared-name", CONSOLE + ",192.0.2.9", "--tls-only");
    }

    private static void startNode(String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("node", "--peers", NODE, "--host", NODE, "--bind-host", NODE));
        arguments.addAll(List.of("--data-dir", directory.resolve("disk").toString()));
        arguments.addAll(List.of(options));
        node = Running.start("node", JavaCommand.of(JavaCommand.small(), arguments));
        node.await(() -> node.output().contains("Commands ") && listens(NODE, 9889));
    }

    @AfterAll
    static void stop() {
        node.process().destroyForcibly().onExit().join();
    }

    @Test
    void theCertificateHasTheNamesOfTheLastStart() throws Exception {
        for (String name : List.of(NODE, S3, CONSOLE, "192.0.2.9")) {
            assertThat(get(NODE, 9879, name, "/")).startsWith("HTTP/1.1 403");
            assertThat(get(NODE, 19879, name, "/console/")).startsWith("HTTP/1.1 200");
        }
        assertThatThrownBy(() -> get(NODE, 9879, REMOVED, "/")).isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void onlyTheHealthPortIsPlain() throws Exception {
        for (int port : List.of(9874, 9876, 9878, 9882, 9888, 19878)) {
            assertThatThrownBy(() -> listens(NODE, port)).isInstanceOf(ConnectException.class);
            assertThat(get(NODE, port + 1, NODE, "/")).doesNotContain("href=\"http://");
        }
        Map<String, Integer> pages = Map.of("/ready", 200, "/peer", 403, "/", 404, "/prom", 404, "/conf", 404);
        for (Map.Entry<String, Integer> page : pages.entrySet()) {
            assertThat(exchange(new Socket(NODE, 9854), "GET " + page.getKey() + " HTTP/1.0\r\n\r\n"))
                    .startsWith("HTTP/1.1 " + page.getValue());
        }
        assertThat(node.output())
                .contains("node is up at https://" + NODE + ":9879")
                .contains("Console     https://" + NODE + ":19879/console/")
                .contains("Recon       https://" + NODE + ":9889");
    }

    @Test
    void haproxyPassesSignedRequestsToTheNodeThatIsReady() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/haproxy")), "skipped, for haproxy is not installed");
        int port = freePort();
        Path file = write("haproxy.cfg", recipe("haproxy").replace(" :443", " 127.0.0.1:" + port));
        try (Running proxy = Running.start("haproxy", List.of("/usr/sbin/haproxy", "-db", "-f", file.toString()))) {
            proxy.await(() -> proxy.output().contains("s3/" + NETWORK + "1 is DOWN"));

            useS3("haproxy", port);
            signIn(port);
        }
    }

    @Test
    void nginxPassesSignedRequestsWithoutBufferingThem() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/nginx")), "skipped, for nginx is not installed");
        int port = freePort();
        // The gateway's file stands in for the operator's own certificate.
        String pem = ClientCredentials.file(metadata, Role.S3_GATEWAY).toString();
        String site = recipe("nginx")
                .replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/etc/nginx/fullchain.pem", pem)
                .replace("/etc/nginx/privkey.pem", pem)
                .replace("/etc/nginx/ozone-root.crt", root().toString());
        Path file = write("nginx.conf", """
                daemon off; master_process off; pid nginx.pid; error_log stderr warn;
                events {}
                http {
                    access_log off;
                    client_body_temp_path body; proxy_temp_path proxy;
                    fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                    %s
                }
                """.formatted(site));
        try (Running proxy =
                Running.start("nginx", List.of("/usr/sbin/nginx", "-p", directory + "/", "-c", file.toString()))) {
            proxy.await(() -> listens("127.0.0.1", port));

            useS3("nginx", port);
            signIn(port);

            assertThat(get("127.0.0.1", port, CONSOLE, "/prom")).startsWith("HTTP/1.1 302");
            assertThat(proxy.output()).doesNotContain("buffered to a temporary file");
        }
    }

    private static String recipe(String language) throws IOException {
        String page = Files.readString(Repository.resolve("docs/operating/one-address.md"));
        return page.split("```" + language + "\n", -1)[1]
                .split("```", -1)[0]
                .replaceAll("host(\\d)", NETWORK + "$1")
                .replace("s3.example.com", S3);
    }

    /** A proxy that normalizes the path, or drops the port or a header, breaks the signature. */
    private static void useS3(String bucket, int port) throws Exception {
        String key = "a//b/./c d+%2F";
        byte[] content = new byte[9 << 20];
        new Random(1).nextBytes(content);
        TrustManager[] trust = trustInRoot();
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(URI.create("https://" + S3 + ":" + port))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(LONGEST_WAIT)
                        .tlsTrustManagersProvider(() -> trust))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(S3Load.ACCESS_KEY, S3Load.SECRET_KEY)))
                .build()) {
            s3.createBucket(request -> request.bucket(bucket));
            s3.putObject(
                    request -> request.bucket(bucket).key(key).metadata(Map.of("with_underscore", "yes")),
                    RequestBody.fromBytes(content));

            assertThat(s3.getObjectAsBytes(request -> request.bucket(bucket).key(key))
                            .asByteArray())
                    .isEqualTo(content);
        }
    }

    private static void signIn(int port) throws Exception {
        String body = "{\"accessKey\":\"%s\",\"secretKey\":\"%s\"}".formatted(S3Load.ACCESS_KEY, S3Load.SECRET_KEY);
        String request = String.join(
                "\r\n",
                "POST /console/session HTTP/1.0",
                "Host: " + CONSOLE + ":" + port,
                "Origin: https://" + CONSOLE + ":" + port,
                "X-Ozone-Console: none",
                "Content-Length: " + body.length(),
                "",
                body);
        assertThat(exchange(connect("127.0.0.1", port, CONSOLE), request))
                .startsWith("HTTP/1.1 200")
                .contains("Set-Cookie: __Host-ozone-console");
    }

    private static String get(String address, int port, String name, String path) throws Exception {
        return exchange(connect(address, port, name), "GET " + path + " HTTP/1.0\r\nHost: " + name + "\r\n\r\n");
    }

    /** Connects as a client does for which the name resolves to this address. */
    private static Socket connect(String address, int port, String name) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trustInRoot(), null);
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(new Socket(address, port), name, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static String exchange(Socket socket, String request) throws IOException {
        try (socket) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static Path root() {
        return metadata.resolve("conf/root.crt");
    }

    private static TrustManager[] trustInRoot() throws IOException, GeneralSecurityException {
        KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
        roots.load(null, null);
        roots.setCertificateEntry("root", Pem.read(root()).certificates().get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        return trust.getTrustManagers();
    }

    private static boolean listens(String address, int port) throws IOException {
        try (Socket socket = new Socket(address, port)) {
            return socket.isConnected();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }
}
