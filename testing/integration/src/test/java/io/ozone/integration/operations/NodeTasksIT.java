package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.Repository;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An operator's tasks on nodes under load, with the command lines of the manual. */
@Tag("soak")
@Timeout(1200)
@ResourceLock(Network.INTERFACES)
final class NodeTasksIT {
    private static final String DISKS = " --data-dir /disk1/ozone,/disk2/ozone";
    private static final String START = "ozone node --peers host1,host2,host3" + DISKS;
    private static final String RESTORE =
            "ozone node --peers host1,host2,host3 --data-dir /disk1/ozone,/disk2/ozone --restore /backup/ozone --until 1h";

    @TempDir
    Path directory;

    private NamedHosts hosts;
    private NamedHost one;
    private NamedHost two;
    private NamedHost three;
    private final Map<String, String> environment = new HashMap<>(Map.of(
            "OZONE_CLUSTER_SECRET", "4b8e1f60c92d7a35e0f4b61d8c27a9e3",
            "OZONE_BACKUP_KEY", "9d2c7b1e40a85f63d1c09e7b2a64f835",
            "OZONE_S3_ACCESS_KEY", S3Load.ACCESS_KEY,
            "OZONE_S3_SECRET_KEY", S3Load.SECRET_KEY,
            "OZONE_LOG_STDOUT", "text"));

    private record Result(int exitCode, String text) {}

    @BeforeEach
    void connect() {
        Optional<String> unavailable = NamespaceNetwork.unavailable();
        assumeTrue(unavailable.isEmpty(), () -> "skipped, for " + unavailable.orElseThrow());
        hosts = new NamedHosts(directory);
        one = hosts.add("host1");
        two = hosts.add("host2");
        three = hosts.add("host3");
    }

    @AfterEach
    void disconnect() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void nodesRestartInTurnAndTheStatusOutlivesAMajority() throws IOException {
        start(START, one, two, three);
        try (S3Load load = new S3Load(hosts, List.of(one))) {
            load.awaitProgress();
            awaitHealth(two, "OK");
            assertThat(run(two, printed("status.md", "ozone status")).text())
                    .contains("the failure of any 1 node", "OM leader", "travel unencrypted");
            assertThat(run(one, printed("restarting.md", "ozone admin node may-stop host3 --dry-run"))
                            .exitCode())
                    .isZero();

            succeed(three, "ozone admin node may-stop");
            assertRefused(two, "host3 was allowed to stop first");
            three.stop();
            Result degraded = run(one, "ozone status");
            assertThat(degraded.text())
                    .contains("no further failure", "Node host3 is silent", "start the node")
                    .doesNotContain("--daemon");
            assertThat(degraded.exitCode()).isEqualTo(1);
            assertRefused(two, "the OM group would lose its majority");

            launch(START, three);
            succeed(two, "ozone admin node may-stop");
            two.stop();
            load.awaitProgress();
            load.endWithoutErrors();
        }
        three.kill();
        awaitHealth(one, "OUTAGE");
        Result outage = run(one, "ozone status");
        assertThat(outage.text()).contains("No OM leads", "start the node").containsPattern("host3 +down");
        assertThat(outage.exitCode()).isEqualTo(2);
    }

    /** The first peer is replaced too, so that the others must do without every name but one of their --peers. */
    @Test
    void aDeadAndARunningPeerAreReplacedWithoutARestart() throws IOException {
        environment.put("OZONE-SITE.XML_hdds.heartbeat.interval", "2s");
        environment.put("OZONE-SITE.XML_ozone.scm.stale.node.interval", "30s");
        environment.put("OZONE-SITE.XML_ozone.scm.dead.node.interval", "60s");
        start(START, one, two, three);
        try (S3Load load = new S3Load(hosts, List.of(two))) {
            load.awaitProgress();
            three.kill();
            Result early = run(one, "ozone admin node remove host3");
            assertThat(early.text()).contains("ozone node --peers host1,host2,NEW_HOST");
            assertThat(early.exitCode()).isEqualTo(5);

            NamedHost four = hosts.add("host4");
            start(
                    printed(
                            "changing-nodes.md",
                            "ozone node --peers host1,host2,host4 --data-dir /disk1/ozone,/disk2/ozone"),
                    four);
            succeed(one, printed("changing-nodes.md", "ozone admin node remove host3"));
            assertThat(succeed(one, "ozone admin node remove host3 --dry-run")).contains("removed already");

            NamedHost five = hosts.add("host5");
            start("ozone node --peers host2,host4,host5" + DISKS, five);
            succeed(four, "ozone admin node remove host1");
            one.awaitEnd();
            awaitHealth(two, "OK");
            assertThat(status(two).get("nodes").values().stream()
                            .map(node -> node.get("host").asString()))
                    .containsExactly("host2", "host4", "host5");
            two.awaitOk(9888, "/ready");
            load.awaitProgress();
            load.endWithoutErrors();

            two.stop();
            load.readBack(five);
            start(START, two);
            two.awaitOutput("--peers names host1,host3, but the cluster's peers are host2,host4,host5");
            succeed(two, "ozone admin reload");
            four.stop();
            load.readBack(two);
            load.writeAgain(two);
        }
    }

    @Test
    void nodesReturnToAnEarlierTimeAndOutliveTheLossOfAMajority() throws IOException {
        String withBackup = START + " --backup-to /backup/ozone";
        start(withBackup, one, two, three);
        try (S3Load load = new S3Load(hosts, List.of(one))) {
            load.awaitProgress();
            load.endWithoutErrors();
            awaitBackup();
            Instant good = awaitBackup();
            succeed(one, "ozone sh volume create mistake");
            awaitBackup();

            Stream.of(one, two).forEach(NamedHost::stop);
            launch(printed("restoring.md", RESTORE) + " --dry-run", one);
            one.awaitEnd();
            assertThat(one.output()).contains("The backup begins at");
            String restore = printed("restoring.md", RESTORE).replace("1h", good.toString());
            Stream.of(one, two).forEach(peer -> launch(restore, peer));
            one.awaitOutput("host3, whose node must be stopped first");
            assertThat(one.home().resolve("disk1/ozone/metadata/om.db")).exists();
            three.stop();
            launch(restore, three);
            Stream.of(one, two, three).forEach(NamedHost::awaitEnd);
            assertThat(one.output()).contains("OM is restored");
            start(withBackup, one, two, three);
            assertThat(run(two, "ozone status").text()).contains("A restore waits for its confirmation");
            succeed(two, printed("restoring.md", "ozone admin restore confirm"));
            assertThat(run(two, "ozone sh volume info mistake").text()).contains("VOLUME_NOT_FOUND");
            load.readBack(three);
            load.writeAgain(three);
            awaitBackup();

            Stream.of(one, two, three).forEach(NamedHost::stop);
            for (NamedHost lost : List.of(one, two)) {
                lost.wipe();
                Files.createDirectories(lost.home().resolve("disk1/ozone"));
                Files.createDirectories(lost.home().resolve("disk2/ozone"));
            }
            Stream.of(one, two, three).forEach(peer -> launch(RESTORE.replace(" --until 1h", ""), peer));
            Stream.of(one, two, three).forEach(NamedHost::awaitEnd);
            assertThat(one.output()).contains("OM and SCM are restored");
            Stream.of(one, two, three).forEach(peer -> launch(withBackup, peer));
            succeed(three, "ozone admin restore confirm");
            Stream.of(one, two, three).forEach(peer -> peer.awaitOk(9854, "/ready"));
            load.readBack(two);
            load.writeAgain(two);
        }
    }

    /** Returns a time that the backup has reached, and that is later than all changes so far. */
    private Instant awaitBackup() {
        Instant now = Instant.now();
        hosts.await("the backup", () -> {
            Instant asked = Instant.now();
            JsonNode age = status(one).at("/backups/0/ageSeconds");
            return age.isNumber() && asked.minusSeconds(age.asLong() + 1).isAfter(now);
        });
        return now;
    }

    private void assertRefused(NamedHost node, String reason) throws IOException {
        Result answer = run(node, "ozone admin node may-stop --dry-run");
        assertThat(answer.text()).contains(reason);
        assertThat(answer.exitCode()).isEqualTo(8);
    }

    private void awaitHealth(NamedHost node, String health) throws IOException {
        try {
            hosts.await(health, () -> status(node).path("health").asString().equals(health));
        } catch (AssertionError e) {
            throw new AssertionError(run(node, "ozone status").text(), e);
        }
    }

    private JsonNode status(NamedHost node) throws IOException {
        String text =
                "\n" + run(node, printed("status.md", "ozone status --json")).text();
        assertThat(text).contains("\n{");
        return JsonMapper.shared().readTree(text.substring(text.indexOf("\n{"), text.indexOf("\n}") + 2));
    }

    private static String printed(String page, String line) throws IOException {
        assertThat(Files.readAllLines(Repository.resolve("docs/operating/" + page)))
                .map(String::strip)
                .contains(line);
        return line;
    }

    private void start(String line, NamedHost... nodes) {
        Stream.of(nodes).forEach(node -> launch(line, node));
        Stream.of(nodes).forEach(node -> node.awaitOk(9854, "/ready"));
    }

    private void launch(String line, NamedHost node) {
        node.start(command(node, line), environment(node));
    }

    private String succeed(NamedHost node, String line) throws IOException {
        Result result = run(node, line);
        assertThat(result.exitCode()).as(() -> result.text() + hosts.evidence()).isZero();
        return result.text();
    }

    private Result run(NamedHost node, String line) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "\"$@\"; echo \"exit $?\"", "sh"));
        command.addAll(command(node, line));
        command.replaceAll(word -> word.equals("io.ozone.cluster.Main") ? "io.ozone.cli.main.OzoneCommand" : word);
        command.replaceAll(word ->
                word.startsWith("-Dslf4j.provider") ? "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider" : word);
        String text = node.run(command, Map.of("OZONE_LOG_DIR", logs(node)));
        return new Result(
                Integer.parseInt(text.substring(text.lastIndexOf("exit ") + 5).strip()), text);
    }

    /** Each host has its own disks, and all share the backup's directory. */
    private List<String> command(NamedHost node, String line) {
        return JavaCommand.of(
                JavaCommand.small(),
                Stream.of(line.split(" ", -1))
                        .skip(1)
                        .map(word -> word.replace("/disk", node.home() + "/disk")
                                .replace("/backup/", directory + "/backup/"))
                        .toList());
    }

    private Map<String, String> environment(NamedHost node) {
        Map<String, String> own = new HashMap<>(environment);
        own.put("OZONE_LOG_DIR", logs(node));
        return own;
    }

    private static String logs(NamedHost node) {
        return node.home().resolve("logs").toString();
    }
}
