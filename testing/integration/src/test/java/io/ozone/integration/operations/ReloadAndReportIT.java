package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.common.settings.Settings;
import io.ozone.harness.Repository;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** {@code ozone admin reload} and {@code bug-report} on nodes, with the command lines of the manual. */
@Tag("soak")
@Timeout(900)
@ResourceLock(Network.INTERFACES)
final class ReloadAndReportIT {
    private static final String SECRET = "4b8e1f60c92d7a35e0f4b61d8c27a9e3";
    private static final String BUCKET = "zebra-bucket";
    private static final String KEY = "zebra-key";
    private static final String BANDWIDTH = "ozone.datanode.replication.bandwidth";
    private static final String WEBHOOK = "ozone.om.notification.webhook.";

    @TempDir
    Path directory;

    private NamedHosts hosts;
    private final List<NamedHost> nodes = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void connect() {
        Optional<String> unavailable = NamespaceNetwork.unavailable();
        assumeTrue(unavailable.isEmpty(), () -> "skipped, for " + unavailable.orElseThrow());
        hosts = new NamedHosts(directory);
    }

    @AfterEach
    void disconnect() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void aNodeChangesItsWebhookAndBandwidthAndReportsNoNameOrSecret() throws IOException {
        start("a", "a");
        assertThat(printed("configuration.md", "ozone admin reload --set " + BANDWIDTH + "=20MB"))
                .contains("a (om, scm, datanode,", "not set -> 20MB", "until the restart");

        // Nothing listens at this port of the node's own host.
        settings.put(WEBHOOK + "names", "indexer");
        settings.put(WEBHOOK + "indexer.endpoint", "http://127.0.0.1:9/zebra-path");
        settings.put(WEBHOOK + "indexer.auth.token", "Bearer zebra-token");
        settings.put("ozone.http.threads.max", "9");
        configure(nodes);
        assertThat(printed("configuration.md", "ozone admin reload --dry-run")).contains("would change");
        assertThat(printed("notifications.md", "ozone admin reload"))
                .contains("changed " + WEBHOOK + "names: not set -> indexer", "needs a restart: ozone.http.threads.max")
                .doesNotContain("zebra");
        writeWithEvents();
        nodes.get(0).awaitOutput("zebra-path takes no events");

        settings.put(WEBHOOK + "names", "");
        configure(nodes);
        assertThatThrownBy(() -> ozone("admin reload")).hasMessageContaining("indexer still has 2 queued events");

        Map<String, String> report = report();
        assertThat(report.toString())
                .doesNotContain("zebra", SECRET, S3Load.SECRET_KEY)
                .contains("takes no events", "Container 1 of pipeline ", "ozone.om.notifications.pending")
                .contains("\"" + BANDWIDTH + "\" : \"20MB\"", "om-notifier");
        assertThat(report.keySet())
                .contains("a/om-9874/daemon.json", "a/s3g-19878/metrics.txt")
                .filteredOn(name -> name.endsWith("/log.txt"))
                .hasSize(1);
        assertThat(nodes.get(0).output()).contains("op=RELOAD_SETTINGS {name=" + BANDWIDTH + ", value=20MB}");
    }

    @Test
    void peersWithHttpsOnlyAgreeOnTheirWebhooksAndReportWithoutAMajority() throws IOException {
        settings.put("ozone.http.policy", "HTTPS_ONLY");
        start("a,b,c", "a", "b", "c", "d");
        settings.put(WEBHOOK + "names", "indexer");
        settings.put(WEBHOOK + "indexer.endpoint", "http://127.0.0.1:9/");
        configure(nodes.subList(0, 1));
        assertThatThrownBy(() -> ozone("admin reload")).hasMessageContaining("would have different webhooks");
        configure(nodes);
        assertThat(ozone("admin reload").lines())
                .filteredOn(line -> line.contains("names: not set -> indexer"))
                .hasSize(4);

        nodes.subList(1, 3).forEach(NamedHost::kill);
        Map<String, String> report = report();

        assertThat(report).containsKeys("a/scm-9877/daemon.json", "d/datanode-9883/daemon.json");
        assertThat(report.get("contents.json")).contains("\"om at b:9875\" : \"UNREACHABLE\"");
    }

    private void start(String peers, String... names) throws IOException {
        List.of(names).forEach(name -> nodes.add(hosts.add(name)));
        configure(nodes);
        for (NamedHost node : nodes) {
            String disk = Files.createDirectories(node.home().resolve("disk")).toString();
            node.start(
                    JavaCommand.of(
                            JavaCommand.small(),
                            List.of("node", "--peers", peers, "--host", node.name(), "--data-dir", disk)),
                    Map.of(
                            "OZONE_CLUSTER_SECRET",
                            SECRET,
                            "OZONE_S3_ACCESS_KEY",
                            S3Load.ACCESS_KEY,
                            "OZONE_S3_SECRET_KEY",
                            S3Load.SECRET_KEY,
                            "OZONE_CONF_DIR",
                            node.home().toString(),
                            "OZONE_LOG_STDOUT",
                            "text"));
        }
        nodes.forEach(node -> node.awaitOk(9854, "/ready"));
    }

    private void configure(List<NamedHost> chosen) throws IOException {
        for (NamedHost node : chosen) {
            Files.writeString(
                    Files.createDirectories(node.home()).resolve(Settings.SITE_FILE),
                    Settings.of(settings).toSiteFile());
        }
    }

    @SuppressWarnings("unchecked")
    private void writeWithEvents() {
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(nodes.get(0).url(9878))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(S3Load.ACCESS_KEY, S3Load.SECRET_KEY)))
                .build()) {
            s3.createBucket(request -> request.bucket(BUCKET));
            s3.putBucketNotificationConfiguration(request -> request.bucket(BUCKET)
                    .notificationConfiguration(rules -> rules.queueConfigurations(queue ->
                            queue.queueArn("arn:ozone:sqs::indexer:webhook").events(Event.S3_OBJECT_CREATED))));
            s3.putObject(request -> request.bucket(BUCKET).key(KEY), RequestBody.fromString("content"));
            assertThatThrownBy(() -> s3.getObjectAsBytes(
                            request -> request.bucket(BUCKET).key("zebra-missing")))
                    .isInstanceOf(NoSuchKeyException.class);
        }
    }

    private Map<String, String> report() throws IOException {
        assertThat(printed("logs.md", "ozone admin bug-report --output report.zip"))
                .contains("Wrote report.zip");
        Path file = directory.resolve("report.zip");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    private String printed(String page, String line) throws IOException {
        assertThat(Files.readAllLines(Repository.resolve("docs/operating/" + page)))
                .map(text -> text.replaceFirst("#.*", "").strip())
                .contains(line);
        return ozone(line.substring("ozone ".length()));
    }

    private String ozone(String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "-C", directory.toString()));
        command.addAll(JavaCommand.of(JavaCommand.small(), List.of(arguments.split(" ", -1))));
        command.replaceAll(word -> word.equals("io.ozone.cluster.Main") ? "io.ozone.cli.main.OzoneCommand" : word);
        Path written = nodes.get(0).home().resolve("disk/metadata/conf");
        return nodes.get(0).run(command, Map.of("OZONE_CONF_DIR", written.toString()));
    }
}
