package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import io.ozone.harness.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters of {@code ozone node --zone}. The first letter of a host's name is its zone. */
@Tag("soak")
@Timeout(1200)
@ResourceLock(ProcessCluster.MACHINE)
@ResourceLock(Network.INTERFACES)
final class ZonesIT {
    private static final int NODE_PORT = 9854;
    private static final Duration EACH_WAY = Duration.ofMillis(5);
    private static final String MAJORITY = "so the cluster stops if that zone fails";
    private static final String LOGGER_OF_COMMANDS = "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider";
    private static final Pattern MEMBERS = Pattern.compile("\"members\" *: *\"([^\"]+)\"");

    private static final Map<String, String> ENVIRONMENT = Map.of(
            "OZONE_CLUSTER_SECRET", "4b8e1f60c92d7a35e0f4b61d8c27a9e3",
            "OZONE_S3_ACCESS_KEY", S3Load.ACCESS_KEY,
            "OZONE_S3_SECRET_KEY", S3Load.SECRET_KEY,
            "OZONE_LOG_STDOUT", "text",
            "OZONE-SITE.XML_hdds.heartbeat.interval", "3s",
            "OZONE-SITE.XML_ozone.scm.stale.node.interval", "30s",
            "OZONE-SITE.XML_ozone.scm.dead.node.interval", "60s",
            "OZONE-SITE.XML_hdds.scm.replication.thread.interval", "10s",
            "OZONE-SITE.XML_hdds.scm.wait.time.after.safemode.exit", "10s");

    @TempDir
    Path directory;

    private NamedHosts hosts;
    private List<NamedHost> all;
    private String peers;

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

    /** The zone loses its network, its power and its disks at once. Each gateway has a client, also in that zone. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void losingAZoneUnderLoadLosesNothingAndWritesContinue(String zone) throws IOException {
        Path results = Files.createDirectories(Path.of("target", "proof", "zones"));
        EventLog events = new EventLog(Files.writeString(results.resolve(zone + ".txt"), ""), History.start());
        peers = "a1,b1,c1";
        all = Stream.of("a1", "a2", "b1", "b2", "c1").map(hosts::add).toList();
        hosts.delayBetween(
                all.stream().collect(Collectors.groupingBy(ZonesIT::zoneOf)).values(), EACH_WAY);
        List<NamedHost> lost =
                all.stream().filter(host -> zoneOf(host).equals(zone)).toList();
        List<NamedHost> left = all.stream().filter(host -> !lost.contains(host)).toList();
        NamedHost peer = left.getFirst();
        start(all);
        awaitPipelinesIn(peer, "abc");

        try (S3Load load = new S3Load(hosts, all)) {
            load.awaitProgress(all, 10);
            // So the zone takes replicas of closed containers with it, and replicas of open ones.
            command(peer, "admin pipeline close --all");
            awaitPipelinesIn(peer, "abc");
            load.awaitProgress(all, 10);
            events.note("OM: %s; SCM: %s", leaders(peer, "om"), leaders(peer, "scm"));

            long failedBefore = load.failures(left);
            lost.forEach(NamedHost::isolate);
            events.note("zone %s is lost after %d changes and %d failures", zone, load.answers(), load.failures(all));
            lost.forEach(NamedHost::kill);
            lost.forEach(NamedHost::wipe);
            load.awaitProgress(left, 3);
            events.note("each client in the other zones has made three more changes");
            awaitPipelinesIn(peer, "abc".replace(zone, ""));
            events.note("all pipelines are in the other zones after %d changes", load.answers());
            load.awaitProgress(left, 10);
            load.end();
            events.note(
                    "the load ends after %d changes; %d requests have failed in the other zones",
                    load.answers(), load.failures(left) - failedBefore);
            load.readBack(left.getLast());
            events.note("all keys are read back without the zone");

            for (NamedHost replaced : lost) {
                Files.createDirectories(disk(replaced));
                replaced.heal();
            }
            start(lost);
            events.note("the zone is back with empty disks");
            awaitPipelinesIn(peer, "abc");
            hosts.await(
                    "one replica of each container in each zone",
                    () -> zonesByContainer().values().stream().allMatch("abc"::equals));
            events.note(
                    "each zone has one replica of %d containers",
                    zonesByContainer().size());
            assertThat(zonesByContainer()).isNotEmpty();
            load.readBack(lost.getLast());
            load.writeAgain(lost.getFirst());
        }
        all.forEach(host -> assertThat(host.output()).doesNotContain(MAJORITY));
    }

    @Test
    void nodesWarnIfOneZoneHasMostPeers() {
        peers = "a1,a2,b1";
        all = Stream.of("a1", "a2", "b1").map(hosts::add).toList();

        start(all);

        all.forEach(host -> host.awaitOutput("The zone /a has 2 of the 3 peers (a1,a2), " + MAJORITY));
    }

    private static String zoneOf(NamedHost host) {
        return host.name().substring(0, 1);
    }

    private static Path disk(NamedHost host) {
        return host.home().resolve("disk");
    }

    private void start(List<NamedHost> nodes) {
        for (NamedHost node : nodes) {
            List<String> command = new ArrayList<>(ozone("node", "--peers", peers, "--no-recon"));
            command.addAll(List.of(
                    "--host",
                    node.name(),
                    "--zone",
                    zoneOf(node),
                    "--data-dir",
                    disk(node).toString()));
            node.start(command, ENVIRONMENT);
        }
        nodes.forEach(node -> node.awaitOk(NODE_PORT, "/ready"));
    }

    private static List<String> ozone(String... arguments) {
        return JavaCommand.of(JavaCommand.small(), List.of(arguments));
    }

    /** Repeats the command until it succeeds, because it does not wait long for a leader. */
    private String command(NamedHost node, String arguments) {
        List<String> command = new ArrayList<>(ozone(arguments.split(" ")));
        command.replaceAll(word -> word.equals("io.ozone.cluster.Main") ? "io.ozone.cli.main.OzoneCommand" : word);
        command.replaceAll(word -> word.startsWith("-Dslf4j.provider=") ? LOGGER_OF_COMMANDS : word);
        Map<String, String> environment =
                Map.of("OZONE_CONF_DIR", disk(node).resolve("metadata/conf").toString());
        return Awaitility.await(arguments)
                .atMost(Duration.ofMinutes(4))
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> node.run(command, environment), output -> true);
    }

    /** Waits until each open pipeline has members in exactly these zones. */
    private void awaitPipelinesIn(NamedHost peer, String zones) {
        hosts.await("pipelines in the zones " + zones, () -> {
            List<String> found = MEMBERS.matcher(command(peer, "admin pipeline list --state OPEN -r THREE --json"))
                    .results()
                    .map(members -> Stream.of(members.group(1).split(" "))
                            .map(member -> member.substring(0, 1))
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining()))
                    .toList();
            return !found.isEmpty() && found.stream().allMatch(zones::equals);
        });
    }

    private List<String> leaders(NamedHost peer, String group) {
        return command(peer, "admin " + group + " roles")
                .lines()
                .filter(line -> line.contains("LEADER"))
                .toList();
    }

    /** The zone of each replica, from the files on the disks, so that SCM is not the judge of its own work. */
    private Map<String, String> zonesByContainer() {
        Map<String, String> zones = new TreeMap<>();
        all.forEach(host ->
                dataFiles(disk(host).toFile()).forEach(name -> zones.merge(name, zoneOf(host), String::concat)));
        return zones;
    }

    /** Unlike {@link Files#walk}, this tolerates directories that vanish meanwhile. */
    private static Stream<String> dataFiles(File entry) {
        File[] children = entry.getName().equals("incoming-containers") ? null : entry.listFiles();
        return children == null
                ? Stream.of(entry.getName()).filter(name -> name.matches("\\d+\\.data"))
                : Arrays.stream(children).flatMap(ZonesIT::dataFiles);
    }
}
