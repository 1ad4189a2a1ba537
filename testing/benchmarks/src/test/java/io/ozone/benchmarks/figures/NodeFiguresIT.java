package io.ozone.benchmarks.figures;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.Repository;
import io.ozone.harness.cluster.NamedHosts;
import io.ozone.harness.cluster.NamedHosts.NamedHost;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.load.S3Load;
import io.ozone.harness.network.NamespaceNetwork;
import io.ozone.harness.network.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** How long three new nodes of the built distribution take to their first PUT, and their memory when idle. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@ResourceLock(Network.INTERFACES)
final class NodeFiguresIT {
    private static final Path OZONE = Repository.resolve("dist/target/ozone/bin/ozone");
    private static final Duration APART = Duration.ofSeconds(Integer.getInteger("figures.apart", 5));
    private static final Duration IDLE = Duration.ofSeconds(Integer.getInteger("figures.idle", 60));

    @TempDir
    Path directory;

    @RepeatedTest(3)
    void measure(RepetitionInfo repetition) throws IOException {
        assumeTrue(NamespaceNetwork.unavailable().isEmpty(), "skipped without network namespaces");
        assumeTrue(Files.exists(OZONE), "skipped until './ozone version' has built Ozone");
        try (NamedHosts hosts = new NamedHosts(directory)) {
            List<NamedHost> order = new ArrayList<>(List.of(hosts.add("a"), hosts.add("b"), hosts.add("c")));
            Collections.shuffle(order, new Random());
            Map<String, Process> nodes = new LinkedHashMap<>();
            for (NamedHost host : order) {
                LockSupport.parkNanos(nodes.isEmpty() ? 0 : APART.toNanos());
                nodes.put(host.name(), start(host));
            }
            long lastStart = System.nanoTime();
            order.get(0).awaitOk(9854, "/ready");
            S3Load.putOnce(order.get(0));
            System.out.printf(
                    "Run %d, started as %s: first PUT after %.1f s%n",
                    repetition.getCurrentRepetition(), nodes.keySet(), (System.nanoTime() - lastStart) / 1e9);

            LockSupport.parkNanos(IDLE.toNanos());
            for (Map.Entry<String, Process> node : nodes.entrySet()) {
                Files.readAllLines(Path.of("/proc/" + node.getValue().pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmRSS"))
                        .forEach(line -> System.out.println("  idle node " + node.getKey() + ": " + line));
            }
        }
    }

    private static Process start(NamedHost host) {
        return host.start(
                List.of(
                        OZONE.toString(),
                        "node",
                        "--peers",
                        "a,b,c",
                        "--data-dir",
                        host.home().toString()),
                Map.of(
                        "OZONE_CLUSTER_SECRET",
                        "b5d27e90a1c84f36e7029d5b8a14c6f3",
                        "OZONE_S3_ACCESS_KEY",
                        S3Load.ACCESS_KEY,
                        "OZONE_S3_SECRET_KEY",
                        S3Load.SECRET_KEY,
                        "OZONE_LOG_DIR",
                        host.home().resolve("logs").toString()));
    }
}
