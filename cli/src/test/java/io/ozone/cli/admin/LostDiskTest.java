package io.ozone.cli.admin;

import static io.ozone.cli.admin.FakeDiskCluster.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.admin.FakeDiskCluster.Call;
import io.ozone.wire.scm.ContainerHealth;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each command here gives SCM seven seconds to judge the containers, and is idle meanwhile. */
@Tag("slow")
class LostDiskTest {
    private FakeDiskCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeDiskCluster();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Container 8 is created after the first check, so the old disk can't hold it. */
    @Test
    void theNewDiskIsUsedFirstAndTheOldOneIsGivenUpAfterTheRepair() {
        cluster.loseDisk();
        cluster.addContainer(7, ContainerHealth.CONTAINER_UNDER_REPLICATED, 1);
        cluster.after(
                Call.ADD,
                () -> cluster.addContainer(8, ContainerHealth.CONTAINER_MISSING, FakeDiskCluster.HEARTBEAT_MILLIS + 1));
        cluster.after(Call.OVERVIEW, () -> {});
        cluster.after(Call.OVERVIEW, () -> {
            cluster.overview.getContainersBuilder().removeClasses(0);
            cluster.changes.add("repair");
        });

        assertThat(cluster.run("replace /disk2")).as(cluster.err()).isZero();

        assertThat(cluster.changes).containsExactly("add /disk2", "repair", "release [old] beside 'new', losing []");
        assertThat(cluster.err())
                .containsSubsequence(
                        "The new disk is in use.",
                        "Waiting for the repair of container 7",
                        "Waiting for SCM to learn that the old disk is given up");
        assertThat(cluster.out()).contains(DISK + " is replaced.", "The old disk is no longer needed.");
    }

    @Test
    void aLastCopyIsRefusedBeforeAnythingChanges() {
        cluster.loseDisk();
        cluster.addContainer(7, ContainerHealth.CONTAINER_MISSING, 1);
        cluster.addContainer(8, ContainerHealth.CONTAINER_MISSING, 1);

        assertThat(cluster.run("replace /disk2 --accept-loss 8")).isEqualTo(1);

        assertThat(cluster.err())
                .contains("may hold the last copy of container 7. Keep it.", "mount it there", "--accept-loss 7,8.");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aLostDiskIsRetiredWhenTheLossOfItsLastCopiesIsAccepted() {
        cluster.loseDisk();
        cluster.addContainer(7, ContainerHealth.CONTAINER_MISSING, 1);

        assertThat(cluster.run("retire /disk2 --accept-loss 7"))
                .as(cluster.err())
                .isZero();

        assertThat(cluster.changes).containsExactly("release [old] beside '', losing [7]");
        assertThat(cluster.out()).contains(DISK + " is retired.", "Keep the old disk until");
    }
}
