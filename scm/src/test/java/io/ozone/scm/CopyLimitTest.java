package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyLimitTest {
    private static final int CONTAINERS = 60;

    @TempDir
    Path directory;

    @Test
    void aDatanodeWithManyDisksTakesPartInTwoCopiesForEachDisk() {
        assertThat(concurrentCopies(Settings.defaults(), 24)).isEqualTo(48);
    }

    @Test
    void aDatanodeWithFewDisksTakesPartInTwentyCopies() {
        assertThat(concurrentCopies(Settings.defaults(), 2)).isEqualTo(20);
    }

    @Test
    void aSetLimitAppliesEvenIfItEqualsTheDefault() {
        assertThat(concurrentCopies(Settings.defaults().with(ScmSettings.REPLICATION_LIMIT, 20), 24))
                .isEqualTo(20);
    }

    /** All containers lose a replica, and only one datanode can receive the copies. No copy finishes. */
    private int concurrentCopies(Settings limits, int disks) {
        Settings settings = limits.with(ScmSettings.CONTAINER_SIZE, 1000)
                .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                .with(ScmSettings.DEAD_NODE_INTERVAL, "120s");
        try (SimulatedScm scm = new SimulatedScm(directory.resolve("scm.db"), settings, 4, new Random(1))) {
            for (SimulatedDatanode node : scm.cluster.datanodes) {
                node.capacity = 1L << 40;
                node.disks = disks;
                node.stalled = true;
            }
            SimulatedDatanode target = scm.datanode(3);
            scm.cluster.die(target);
            for (int i = 0; i < CONTAINERS; i++) {
                BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
                BlockId id = block.getBlock().getId();
                assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), 1000))
                        .isTrue();
                scm.live(Duration.ofSeconds(2));
            }
            scm.live(Duration.ofSeconds(10));
            assertThat(scm.datanode(0).replicas).hasSize(CONTAINERS);
            scm.cluster.comeBack(target);
            scm.cluster.die(scm.datanode(0));
            scm.live(Duration.ofMinutes(4));
            return target.copying.size();
        }
    }
}
