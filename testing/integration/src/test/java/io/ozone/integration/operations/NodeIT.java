package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.Distribution;
import io.ozone.harness.process.JavaCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Clusters of {@code ozone node}, on hosts that find each other by name. */
@Timeout(900)
@ResourceLock(Network.INTERFACES)
final class NodeIT {
    private static final int NODE_PORT = 9854;
    private static final String SECRET = "4b8e1f60c92d7a35e0f4b61d8c27a9e3";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "OZONE_CLUSTER_SECRET",
            SECRET,
            "OZONE_S3_ACCESS_KEY",
            S3Load.ACCESS_KEY,
            "OZONE_S3_SECRET_KEY",
            S3Load.SECRET_KEY,
            "OZONE_LOG_STDOUT",
            "text");

    @TempDir
    Path directory;

    private NamedHosts hosts;
    private NamedHost a;
    private NamedHost b;
    private NamedHost c;
    private String peers = "c,a,b";
    private final Map<String, String> environment = new HashMap<>(ENVIRONMENT);

    @BeforeEach
    void connect() {
        Optional<String> unavailable = NamespaceNetwork.unavailable();
        assumeTrue(unavailable.isEmpty(), () -> "skipped, for " + unavailable.orElseThrow());
        hosts = new NamedHosts(directory);
        a = hosts.add("a");
        b = hosts.add("b");
        c = hosts.add("c");
    }

    @AfterEach
    void disconnect() {
        if (hosts != null) {
            hosts.close();
        }
    }

    private void start(NamedHost... nodes) {
        for (NamedHost node : nodes) {
            String disks = node.home().resolve("disk1") + "," + node.home().resolve("disk2");
            node.start(ozone("node", "--peers", peers, "--data-dir", disks), environment);
        }
    }

    private static List<String> ozone(String... arguments) {
        return JavaCommand.of(JavaCommand.small(), List.of(arguments));
    }

    private static void awaitReady(NamedHost... nodes) {
        Stream.of(nodes).forEach(node -> node.awaitOk(NODE_PORT, "/ready"));
    }

    private static boolean hasEntriesFromLane(NamedHost node) {
        return omMetrics(node).stream().anyMatch(line -> line.matches("ozone_om_lane_entries_total [1-9].*"));
    }

    /** One command marks all keys of so small a bucket, so nothing follows an empty backlog. */
    private static boolean hasRewrittenAll(NamedHost node) {
        List<String> metrics = omMetrics(node);
        return metrics.contains("ozone_om_rewrite_waiting_bytes 0.0")
                && metrics.stream().anyMatch(line -> line.matches("ozone_om_rewrite_done_bytes [1-9].*"));
    }

    private static List<String> omMetrics(NamedHost node) {
        try (InputStream page = node.url(9874)
                .resolve("/prom")
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path metadata(NamedHost node) {
        return node.home().resolve("disk1/metadata");
    }

    private static String command(NamedHost node, String arguments) throws IOException {
        List<String> command = new ArrayList<>(ozone(arguments.split(" ")));
        command.replaceAll(word -> word.equals("io.ozone.cluster.Main") ? "io.ozone.cli.main.OzoneCommand" : word);
        return node.run(
                command, Map.of("OZONE_CONF_DIR", metadata(node).resolve("conf").toString()));
    }

    @Test
    void aClusterOutlivesItsFounderAndAllItsAddresses() throws IOException {
        start(c, a);
        a.awaitOutput("node waits for b, which does not answer");
        assertThat(a.status(NODE_PORT, "/ready")).isEqualTo(503);
        assertThat(a.status(NODE_PORT, "/conf")).isIn(401, 403);
        assertThat(metadata(a).resolve("scm")).doesNotExist();
        a.stop();
        assertThat(a.output()).doesNotContain("ERROR", "\tat ");
        start(a, b);
        awaitReady(a, b, c);

        try (S3Load load = new S3Load(hosts, List.of(b, c))) {
            load.awaitProgress();
            hosts.await("entries on OM's lane", () -> Stream.of(a, b, c).anyMatch(NodeIT::hasEntriesFromLane));
            replace(a, load);
            NamedHost d = hosts.add("d");
            start(d);
            awaitReady(d);
            assertThat(metadata(d).resolve("scm")).doesNotExist();
            load.endWithoutErrors();
            load.readBack(d);
            d.stop();

            // The newest peer follows, so the leaders have connections to it. It loses its address first, so that none
            // of them is reset, as after a power failure. Later all hosts move at once.
            a.changeAddress();
            a.kill();
            start(a);
            awaitReady(a);
            c.stop();
            load.readBack(a);
            load.writeAgain(a);
            Stream.of(a, b).forEach(NamedHost::stop);
            Stream.of(a, b, c).forEach(NamedHost::changeAddress);
            start(a, b, c);
            awaitReady(a, b, c);
            load.readBack(c);
            load.writeAgain(c);
        }
        assertThat(a.output()).containsOnlyOnce("founds a cluster").doesNotContain(SECRET, S3Load.SECRET_KEY);
    }

    /** No election would end before the clients give up. */
    @Tag("soak")
    @Test
    void aNodeThatIsStoppedHandsItsLeadershipsOver() {
        Stream.of(
                        "ozone.om.ratis.minimum.timeout",
                        "ozone.scm.ha.ratis.leader.election.timeout",
                        "hdds.ratis.leader.election.minimum.timeout.duration")
                .forEach(setting -> environment.put("OZONE-SITE.XML_" + setting, "40s"));
        start(a, b, c);
        awaitReady(a, b, c);
        for (NamedHost stopped : List.of(a, b, c)) {
            try (S3Load load = new S3Load(hosts, others(stopped))) {
                load.awaitProgress();
                stopped.stop();
                load.awaitProgress();
                start(stopped);
                awaitReady(stopped);
                load.endWithoutErrors();
            }
        }
    }

    private List<NamedHost> others(NamedHost node) {
        return Stream.of(a, b, c).filter(other -> other != node).toList();
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "founds a cluster",
                "This SCM leads",
                "is a member of the group",
                "om has its certificate",
                "is initialised for cluster",
                "the OM group in term"
            })
    void theSameCommandFinishesAFoundingThatAPowerCutHasEnded(String line) {
        start(a, b, c);
        hosts.await(
                line, () -> Stream.of(a, b, c).anyMatch(node -> node.output().contains(line)));
        Stream.of(a, b, c).forEach(NamedHost::kill);

        start(a, b, c);
        awaitReady(a, b, c);

        S3Load.putOnce(b);
        assertThat(b.output() + c.output()).doesNotContain("founds a cluster");
    }

    @Tag("soak")
    @Test
    void aRestartDoesNotBringBackARevokedKey() throws IOException {
        peers = "a";
        start(a);
        awaitReady(a);
        assertThat(command(a, "iam user info admin")).containsPattern("administrator +: true");
        command(a, "s3 revokesecret --user admin -y");
        a.stop();
        start(a);
        awaitReady(a);

        assertThatThrownBy(() -> S3Load.putOnce(a)).hasMessageContaining("is not known");
    }

    @Tag("soak")
    @Test
    void eachPeerCanBeWipedInTurn() throws IOException {
        start(a, b, c);
        awaitReady(a, b, c);
        List<S3Load> loads = new ArrayList<>();
        for (NamedHost lost : List.of(b, a, c)) {
            try (S3Load load = new S3Load(hosts, others(lost))) {
                loads.add(load);
                load.awaitProgress();
                replace(lost, load);
                hosts.await("the repair", () -> isRepaired(lost));
                load.endWithoutErrors();
            }
        }
        loads.forEach(load -> load.readBack(a));
    }

    private static boolean isRepaired(NamedHost node) throws IOException {
        String report = command(node, "admin container report --json");
        return new JsonMapper()
                .readTree(report.substring(report.indexOf("\n{"), report.indexOf("\n}") + 2))
                .propertyStream()
                .allMatch(health -> List.of("HEALTHY", "EMPTY").contains(health.getKey())
                        || health.getValue().get("count").asInt() == 0);
    }

    private void replace(NamedHost node, S3Load load) throws IOException {
        node.kill();
        node.wipe();
        load.awaitProgress();
        start(node);
        node.awaitEnd();
        assertThat(node.output()).contains("are missing");
        assertThat(node.home().resolve("disk1")).doesNotExist();

        createDisks(node);
        start(node);
        awaitReady(node);
        load.awaitProgress();
    }

    private static void createDisks(NamedHost node) throws IOException {
        Files.createDirectories(node.home().resolve("disk1"));
        Files.createDirectories(node.home().resolve("disk2"));
    }

    @Tag("soak")
    @Test
    void onePeerGrowsToThreeAndThenIntoSeparateDaemons() throws IOException {
        peers = "b";
        start(b);
        awaitReady(b);
        try (S3Load load = new S3Load(hosts, List.of(b))) {
            load.awaitProgress();
            load.endWithoutErrors();

            peers = "a,b,c";
            start(a, c);
            a.awaitOutput("node waits for b to be restarted with --peers a,b,c");
            b.stop();
            start(b);
            awaitReady(a, b, c);
            load.readBack(a);
            load.writeAgain(c);

            hosts.await(
                    "the old keys have three replicas", () -> Stream.of(a, b, c).anyMatch(NodeIT::hasRewrittenAll));
            b.stop();
            load.readBack(a);

            peers = "b";
            start(b);
            b.awaitEnd();
            assertThat(b.output()).contains("b is listed as the only peer");

            // The manual's steps, on one host.
            environment.put("OZONE_CONF_DIR", metadata(b).resolve("conf").toString());
            Stream.of("scm", "om", "datanode", "s3g").forEach(daemon -> b.start(ozone(daemon), environment));
            Stream.of(9874, 9882, 19878).forEach(console -> b.awaitOk(console, "/ready"));
            a.stop();
            load.readBack(b);
            load.writeAgain(b);

            c.stop();
            hosts.await("a gateway without OM is not ready", () -> b.status(19878, "/ready") == 503);
        }
        assertThat(a.output() + c.output()).doesNotContain("founds a cluster");
    }

    @Tag("soak")
    @Test
    void theManualsStepsTurnAllNodesIntoSeparateDaemons() throws IOException {
        start(a, b, c);
        awaitReady(a, b, c);
        List<S3Load> loads = new ArrayList<>();
        for (NamedHost node : List.of(a, b, c)) {
            try (S3Load load = new S3Load(hosts, others(node))) {
                loads.add(load);
                load.awaitProgress();
                node.stop();
                startSeparateDaemons(node);
                load.endWithoutErrors();
            }
        }
        loads.forEach(load -> load.readBack(c));
        loads.get(0).writeAgain(a);
        a.awaitOk(9888, "/ready");
    }

    private void startSeparateDaemons(NamedHost node) throws IOException {
        Path home = node.home().resolve("ozone");
        Distribution.unpack(home);
        Files.copy(
                metadata(node).resolve("conf/ozone-site.xml"),
                home.resolve("etc/hadoop/ozone-site.xml"),
                StandardCopyOption.REPLACE_EXISTING);
        String steps = "ozone --daemon start scm && ozone --daemon start om"
                + " && ozone --daemon start datanode && ozone --daemon start s3g"
                + (node == a ? " && ozone --daemon start recon" : "");
        // The daemons end with their process namespace.
        node.start(
                List.of(
                        "unshare",
                        "--pid",
                        "--kill-child",
                        "--mount-proc",
                        "bash",
                        "-c",
                        steps + " && exec sleep infinity"),
                Map.of(
                        "PATH",
                        home.resolve("bin") + ":" + System.getenv("PATH"),
                        "OZONE_CLUSTER_SECRET",
                        SECRET,
                        "OZONE_PID_DIR",
                        home.toString(),
                        "OZONE_CACHE_DIR",
                        "none",
                        "JAVA_HOME",
                        Distribution.javaHome().toString()));
        Stream.of(9874, 9882, 19878).forEach(console -> node.awaitOk(console, "/ready"));
    }

    /**
     * Disks that were only unmounted return after the node has joined anew. Their OM has forgotten what it has voted.
     */
    @Tag("soak")
    @Test
    void theOldDirectoriesOfAReplacedPeerDontStart() throws IOException {
        start(a, b, c);
        awaitReady(a, b, c);
        c.kill();
        Path old = Files.move(c.home(), directory.resolve("unmounted"));
        createDisks(c);
        start(c);
        awaitReady(c);
        c.kill();
        c.wipe();
        Files.move(old, c.home());
        int before = c.output().length();

        start(c);
        c.awaitEnd();

        assertThat(c.output().substring(before))
                .contains("was removed from its group")
                .doesNotContain("OmServer");
    }
}
