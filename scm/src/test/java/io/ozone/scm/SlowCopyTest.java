package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowCopyTest {
    @Test
    void aCopyIsGivenUpOnlyWhenItStandsStill(@TempDir Path directory) {
        Settings settings = Settings.defaults()
                .with(ScmSettings.CONTAINER_SIZE, 1000)
                .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                .with(ScmSettings.DEAD_NODE_INTERVAL, "120s");
        try (SimulatedScm scm = new SimulatedScm(directory.resolve("scm.db"), settings, 5, new Random(1))) {
            BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
            long container = block.getBlock().getId().getContainerId();
            assertThat(scm.cluster.write(block.getPipeline(), container, 1, 1000))
                    .isTrue();
            scm.live(Duration.ofSeconds(10));
            List<SimulatedDatanode> datanodes = scm.cluster.datanodes;
            datanodes.forEach(node -> node.stalled = true);
            scm.cluster.die(datanodes.stream()
                    .filter(node -> node.replicas.containsKey(container))
                    .findFirst()
                    .orElseThrow());
            scm.live(Duration.ofMinutes(4));
            SimulatedDatanode target = datanodes.stream()
                    .filter(node -> node.copying.containsKey(container))
                    .findFirst()
                    .orElseThrow();

            // The datanode restarts in between.
            for (long step : new long[] {1_000, 2_000, 3_000, 1, 2, 3}) {
                target.copyStep = step;
                scm.live(Duration.ofMinutes(5));
                assertThat(target.copying).as("while it advances").containsKey(container);
            }

            scm.live(Duration.ofMinutes(8));
            assertThat(target.copying).as("after 13 minutes without progress").isEmpty();
        }
    }
}
