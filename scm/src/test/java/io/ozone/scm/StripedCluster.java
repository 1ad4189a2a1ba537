package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Eight datanodes in four racks, in virtual time, for tests of erasure-coded containers. */
abstract class StripedCluster {
    static final Replication CODE = Schemes.parse("rs-3-2");
    static final Duration SHORT = Duration.ofSeconds(10);
    static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    SimulatedScm scm;

    @BeforeEach
    void start() {
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, 1000)
                        .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                        .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                        .with(ScmSettings.SAFE_MODE_WAIT, "30s")
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                8,
                new Random(1));
        IntStream.range(0, 8).forEach(i -> locate(scm.datanode(i), "/rack" + i / 2));
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    static void locate(SimulatedDatanode node, String rack) {
        node.identity = node.identity.toBuilder().setLocation(rack).build();
        node.registered = false;
    }

    /** A thousand bytes close its container. */
    BlockId write(int bytes) {
        BlockLocation block = scm.awaitBlock(CODE);
        BlockId id = block.getBlock().getId();
        assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), bytes))
                .isTrue();
        scm.live(SHORT);
        return id;
    }

    List<SimulatedDatanode> holders(BlockId block) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.alive && node.replicas.containsKey(block.getContainerId()))
                .toList();
    }

    List<Integer> indexes(BlockId block) {
        return holders(block).stream()
                .map(node -> node.replicas.get(block.getContainerId()))
                .filter(replica -> replica.blocks.contains(block.getLocalId())
                        && replica.state != ContainerState.CONTAINER_UNHEALTHY)
                .map(replica -> replica.index)
                .sorted()
                .toList();
    }

    void assertWhole(BlockId block) {
        ContainerFinding finding = scm.inspect(block.getContainerId());
        assertThat(indexes(block)).as("%s", finding).containsExactly(1, 2, 3, 4, 5);
        assertThat(finding.getHealth()).as("%s", finding).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }
}
