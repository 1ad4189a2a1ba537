package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.common.rpc.Rpc;
import io.ozone.harness.Repository;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.integration.rules.GeneratedPage;
import io.ozone.integration.security.AuditIT;
import io.ozone.kv.rocks.Store;
import io.ozone.om.state.OmTables;
import io.ozone.server.rpc.GrpcServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.json.JsonMapper;

/** What other programs get from a cluster: traces, metrics with the rules and the dashboard for them, checkpoints. */
@Timeout(300)
final class MonitoringIT {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final Path SHIPPED = Repository.resolve("dist/src/main/share/ozone/monitoring");
    private static final Queue<ResourceSpans> COLLECTED = new ConcurrentLinkedQueue<>();

    @TempDir
    static Path directory;

    private static GrpcServer collector;
    private static EmbeddedCluster cluster;
    private static ReportedMirror mirror;
    private static String requestId;

    @BeforeAll
    static void putAnObject() {
        collector = GrpcServer.open("collector", "127.0.0.1", 0, Runnable::run, List.of(new Collector()), List.of());
        cluster = EmbeddedCluster.at(directory)
                .ephemeralPorts()
                .datanodes(1)
                .withRecon()
                // Some metrics exist only with security, a mirror, or a target for notifications. No event is sent.
                .set("ozone.security.enabled", "true")
                .set("ozone.s3g.mirror.threads", "0")
                .set("ozone.om.notification.webhook.names", "unused")
                .set("ozone.om.notification.webhook.unused.endpoint", "http://" + collector.address())
                .set("ozone.recon.refresh.interval", "1s")
                .set("ozone.tracing.enabled", "true")
                .set("ozone.tracing.endpoint", collector.address())
                .set("ozone.tracing.sampler", "0")
                .set("ozone.om.db.checkpoint.token", "sesame")
                .start();
        cluster.awaitWritable(Duration.ofSeconds(60));
        mirror = new ReportedMirror(cluster, "photos");
        try (OzoneClient client = cluster.client();
                S3Client s3 = AuditIT.s3Client(cluster)) {
            client.setS3Secret("anna", AuditIT.SECRET, "anna");
            s3.createBucket(request -> request.bucket("bucket1"));
            requestId = s3.putObject(
                            request -> request.bucket("bucket1")
                                    .key("traced")
                                    .overrideConfiguration(more ->
                                            more.putHeader("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01")),
                            RequestBody.fromBytes(new byte[5 << 20]))
                    .responseMetadata()
                    .requestId();
        }
    }

    @AfterAll
    static void stop() {
        mirror.close();
        cluster.close();
        collector.close();
    }

    @Test
    void aPutIsOneTraceThroughGatewayOmAndDatanode() {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(spans("s3g")).extracting(Span::getName).containsExactly("PutObject");
            assertThat(spans("om")).extracting(Span::getName).contains("Submit create_key", "Submit commit_key");
            assertThat(spans("datanode")).extracting(Span::getName).contains("WriteStream");
        });

        assertThat(Stream.concat(spans("om").stream(), spans("datanode").stream()))
                .allSatisfy(span -> {
                    assertThat(HexFormat.of().formatHex(span.getTraceId().toByteArray()))
                            .isEqualTo(TRACE);
                    assertThat(span.getParentSpanId())
                            .isEqualTo(spans("s3g").get(0).getSpanId());
                    assertThat(span.getAttributes(0).getValue().getStringValue())
                            .isEqualTo(requestId);
                });
    }

    @Test
    void theMetricsPageAgreesWithTheCode() throws IOException {
        GeneratedPage.METRICS.require(MetricsPage.of(scrape()), getClass());
    }

    @Test
    void alertsAndDashboardUseMetricsThatExistAndEachAlertHasItsLine() throws IOException {
        String alerts = Files.readString(SHIPPED.resolve("alerts.yml"));
        String queries = alerts
                + JsonMapper.shared()
                        .readTree(SHIPPED.resolve("dashboard.json"))
                        .findValuesAsString("expr");

        assertThat(found("\\b((?:ozone|jvm|process)_\\w+)", queries))
                .hasSizeGreaterThan(10)
                .isSubsetOf(found("(?m)^(\\w+)", scrape()));
        assertThat(found("alert: (\\w+)", alerts))
                .isEqualTo(found(
                        "\\| `(Ozone\\w+)` \\|", Files.readString(Repository.resolve("docs/operating/alerts.md"))));
    }

    @Test
    void aMirrorHasNoLagBeforeItsFirstCopyAndItsPauseIsAProblem() {
        String labels = "{bucket=\"photos\",volume=\"s3v\"} ";
        assertThat(scrape())
                .contains("ozone_om_mirror_lag_seconds" + labels + "NaN", "ozone_om_mirror_paused" + labels + "0.0");

        mirror.pause();

        assertThat(scrape()).contains("ozone_om_mirror_paused" + labels + "1.0");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(scrape())
                        .contains("ozone_recon_problems{kind=\"MIRROR\",severity=\"WARNING\"} 1.0"));
    }

    @Test
    void theHolderOfTheTokenGetsOmsStore(@TempDir Path copy) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + cluster.address("om.http") + "/dbCheckpoint"));
        HttpClient http = HttpClient.newHttpClient();
        assertThat(http.send(
                                request.setHeader("Authorization", "Bearer other")
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(403);

        http.send(
                request.setHeader("Authorization", "Bearer sesame").build(),
                HttpResponse.BodyHandlers.ofFile(copy.resolve("om.tar")));

        Process tar = new ProcessBuilder("tar", "xf", "om.tar")
                .directory(copy.toFile())
                .start();
        assertThat(tar.getErrorStream()).as("warnings of tar").hasContent("");
        assertThat(tar.waitFor()).isZero();
        try (Store store = Store.openReadOnly(copy)) {
            assertThat(store.get(OmTables.KEYS, "/s3v/bucket1/traced")).isPresent();
        }
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    private static String scrape() {
        return Stream.of("om.http", "scm.http", "datanode0.http", "s3g.admin", "recon.http")
                .map(console ->
                        new ReconClient(cluster.address(console)).send("/prom").body())
                .collect(Collectors.joining());
    }

    private static List<Span> spans(String daemon) {
        return COLLECTED.stream()
                .filter(some -> some.getResource().getAttributesList().stream()
                        .anyMatch(attribute ->
                                attribute.getValue().getStringValue().equals("ozone-" + daemon)))
                .flatMap(some -> some.getScopeSpansList().stream())
                .flatMap(scope -> scope.getSpansList().stream())
                .toList();
    }

    private static final class Collector extends TraceServiceGrpc.TraceServiceImplBase {
        @Override
        public void export(ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> observer) {
            COLLECTED.addAll(request.getResourceSpansList());
            Rpc.reply(observer, ExportTraceServiceResponse.getDefaultInstance());
        }
    }
}
