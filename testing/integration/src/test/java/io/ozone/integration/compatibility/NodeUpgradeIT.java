package io.ozone.integration.compatibility;

import io.ozone.common.settings.Settings;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.network.LoopbackNetwork;
import io.ozone.harness.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Three secure nodes go from the previous release to this build and back, one at a time and under load. The steps and
 * the nodes' logs stay in {@code target/proof/node-upgrade}. {@link RollingUpgradeIT} is the long proof.
 */
@Timeout(1800)
@ResourceLock(ProcessCluster.MACHINE)
final class NodeUpgradeIT {
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<NodeProcess> nodes = new ArrayList<>();

    @AfterEach
    void killNodes() {
        nodes.forEach(NodeProcess::kill);
        network.close();
    }

    @Test
    void anUpgradeAndItsRollbackFailNoRequest(@TempDir Path disks) throws Exception {
        Path distribution = Release.PREVIOUS.distribution();
        List<String> previous = JavaCommand.of(distribution, List.of());
        List<String> current = JavaCommand.of(JavaCommand.small(), List.of());
        Path logs = Path.of("target", "proof", "node-upgrade").toAbsolutePath();
        Daemon.delete(logs);
        Files.createDirectories(logs);
        List<String> peers = Stream.of("a", "b", "c").map(network::connect).toList();
        peers.forEach(address -> nodes.add(new NodeProcess(previous, address, peers, disks, logs)));

        try (UpgradeLoad load = new UpgradeLoad(distribution, logs.resolve("events.txt"))) {
            nodes.forEach(NodeProcess::awaitReady);
            Settings settings = nodes.get(0).settings();
            Invocation.output(settings, "sh volume create " + UpgradeLoad.VOLUME);
            load.startObjects(
                    settings, nodes.stream().map(NodeProcess::s3Endpoint).toList(), "objects", "3");
            load.startFiles(settings);
            awaitServed(load, "the cluster runs " + Release.PREVIOUS);

            roll(load, current, "upgraded");
            load.readBack();
            roll(load, previous, "rolled back");

            load.endWithoutFailures();
            load.readBack();
        }
    }

    private void roll(UpgradeLoad load, List<String> ozone, String step) {
        for (int i = 0; i < nodes.size(); i++) {
            load.useGateway((i + 1) % nodes.size());
            nodes.get(i).restart(ozone);
            load.useGateway(i);
            awaitServed(load, nodes.get(i).id() + " is " + step);
            // The changelog asks for this: an SCM of 0.3 stops without its datanodes noticing.
            nodes.get(i).awaitDatanodes(nodes.size());
            if (i == 0) {
                // It is the only one of its release, so each majority needs a follower of the other.
                makeLeader(nodes.get(i));
                load.useGateway(1);
                awaitServed(load, nodes.get(i).id() + " leads");
            }
        }
    }

    private static void makeLeader(NodeProcess node) {
        for (String group : List.of("om", "scm")) {
            Awaitility.await(node.id() + " leads " + group)
                    .atMost(Duration.ofMinutes(3))
                    .untilAsserted(
                            () -> Invocation.output(node.settings(), "admin " + group + " transfer -n " + node.id()));
        }
    }

    private void awaitServed(UpgradeLoad load, String step) {
        load.awaitServed(() -> nodes.forEach(NodeProcess::requireRunning));
        load.log().note("%s: %s", step, load.figures());
    }
}
