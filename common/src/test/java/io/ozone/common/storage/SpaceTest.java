package io.ozone.common.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceTest {
    @Test
    void disksOnOneFileSystemAddTheirBlocksButShareTheFreeSpace() {
        assertThat(Space.of(List.of(node(disk("a"), disk("a")), node(disk("a"), disk("b")))))
                .isEqualTo(new Space(800, 40, 760, 1160));
    }

    @Test
    void aFailedDiskHasNoSpace() {
        assertThat(Space.of(node(disk("a"), disk("b").setFailed(true)))).isEqualTo(new Space(390, 10, 380, 590));
    }

    @Test
    void aDiskThatOtherFilesHaveFilledIsFull() {
        assertThat(Space.of(node(disk("a").setBlockBytes(0).setRemaining(5))).usedShare())
                .isEqualTo(1);
    }

    @Test
    void disksOfAnEarlierReleaseCountAsSeparateFileSystemsWithOnlyBlocks() {
        VolumeReport.Builder earlier = disk("").clearBlockBytes();

        assertThat(Space.of(node(earlier, earlier))).isEqualTo(new Space(1960, 1200, 760, 0));
    }

    @ParameterizedTest
    @CsvSource({
        "STALE, IN_SERVICE, 390",
        "DEAD, IN_SERVICE, 0",
        "HEALTHY, DECOMMISSIONING, 10",
        "HEALTHY, IN_MAINTENANCE, 10",
        "HEALTHY, DECOMMISSIONED, 0"
    })
    void onlyDatanodesInServiceAddFreeSpace(NodeHealth health, OperationalState state, long capacity) {
        DatanodeInfo node = node(disk("a")).toBuilder()
                .setHealth(health)
                .setOperationalState(state)
                .build();

        assertThat(Space.of(List.of(node)).capacity()).isEqualTo(capacity);
    }

    private static VolumeReport.Builder disk(String fileSystem) {
        return VolumeReport.newBuilder()
                .setFileSystemId(fileSystem)
                .setCapacity(1000)
                .setUsed(600)
                .setBlockBytes(10)
                .setRemaining(400)
                .setReserve(20);
    }

    private static DatanodeInfo node(VolumeReport.Builder... disks) {
        DatanodeInfo.Builder node = DatanodeInfo.newBuilder().setHealth(NodeHealth.HEALTHY);
        List.of(disks).forEach(node.getReportBuilder()::addVolumes);
        return node.build();
    }
}
