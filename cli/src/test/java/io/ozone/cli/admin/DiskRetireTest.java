package io.ozone.cli.admin;

import static io.ozone.cli.admin.FakeDiskCluster.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.admin.FakeDiskCluster.Call;
import io.ozone.wire.scm.ContainerHealth;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@link LostDiskTest} has the disks that have failed. */
class DiskRetireTest {
    private FakeDiskCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeDiskCluster();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aWorkingDiskIsRetiredWhenItsReplicasHaveMoved() {
        cluster.disk.setReplicas(2).setMovableReplicas(2);
        cluster.after(Call.DRAIN, cluster.disk::clearMovableReplicas);

        assertThat(cluster.run("retire /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.err()).containsPattern("Waiting for 2 replicas .* to move");
        assertThat(cluster.out()).contains(DISK + " is retired. Unmount it", "The old disk is no longer needed.");

        assertThat(cluster.run("retire /disk2")).isZero();
        assertThat(cluster.out()).contains(DISK + " is retired already.");
        assertThat(cluster.changes).containsExactly("drain", "retire");
    }

    @Test
    void aDryRunSaysWhatWouldMove() {
        cluster.disk.setReplicas(1).setMovableReplicas(1);

        assertThat(cluster.run("retire /disk2 --dry-run")).as(cluster.err()).isZero();
        assertThat(cluster.out()).contains(DISK + " would be retired, after 1 replica (");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void theSameCommandContinuesAfterItsTimeout() {
        cluster.disk.setReplicas(2).setMovableReplicas(2).setObstacle("no disk has space");

        assertThat(cluster.run("retire /disk2 --timeout 0s")).isEqualTo(8);
        assertThat(cluster.err()).contains("to move: no disk has space. Keep the old disk, and repeat the command");

        cluster.disk.clearMovableReplicas();
        assertThat(cluster.run("retire /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.changes).containsExactly("drain", "retire");
    }

    @Test
    void aDiskThatAlsoHoldsAnotherDirectoryMustNotBePulled() {
        cluster.disk.addSharing("/disk1");

        assertThat(cluster.run("retire /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.err()).contains("Waiting for the disk to close");
        assertThat(cluster.out())
                .contains("Do not pull its disk: that also holds /disk1.")
                .doesNotContain("Unmount");
    }

    @Test
    void unusedReplicasHoldTheDiskUntilTheLossOfEachIsAccepted() {
        cluster.disk.addUnusedReplicas(4).addUnusedReplicas(9);

        assertThat(cluster.run("retire /disk2 --accept-loss 9")).isEqualTo(1);
        assertThat(cluster.err()).contains("unused replicas of the containers 4. ", "with --accept-loss 4,9");
        assertThat(cluster.changes).containsExactly("drain");

        assertThat(cluster.run("retire /disk2 --accept-loss 4,9"))
                .as(cluster.err())
                .isZero();
        assertThat(cluster.out()).contains("Keep the old disk until").doesNotContain("no longer needed");
    }

    @Test
    void aStuckReplicaIsRefusedAsALastCopyAndOtherwiseAwaited() {
        cluster.disk.addStuckReplicas(4).addStuckReplicas(9);
        cluster.addContainer(4, ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK, 1);
        cluster.addContainer(9, ContainerHealth.CONTAINER_UNDER_REPLICATED, 1);

        assertThat(cluster.run("retire /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("last copy of container 4. ").containsPattern("--accept-loss 4\\R");

        assertThat(cluster.run("retire /disk2 --accept-loss 4 --timeout 0s")).isEqualTo(8);
        assertThat(cluster.err()).contains("Still waiting for SCM to close or replace container 9");
        assertThat(cluster.changes).containsExactly("drain");
    }

    @Test
    void aDiskThatIsAddedAgainMeanwhileIsNotCalledRetired() {
        cluster.disk.setDraining(true);
        cluster.after(Call.FINISH, () -> cluster.disk.setWorkingId("old").clearRetired());

        assertThat(cluster.run("retire /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("another command has changed it. Keep the old disk");
        assertThat(cluster.out()).isEmpty();
    }

    @Test
    void aDiskThatFailsWhileItDrainsIsTreatedAsLost() {
        cluster.after(Call.CHECK, cluster::loseDisk);

        assertThat(cluster.run("retire /disk2 --timeout 0s")).isEqualTo(8);
        assertThat(cluster.err()).contains("Still waiting for SCM to check the disk's containers");
    }

    @Test
    void aReplacementMustBeFinishedFirst() {
        cluster.disk.addLostIds("older");

        assertThat(cluster.run("retire /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("First finish that with 'ozone admin disk replace /disk2'");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void anUnknownDirectoryIsRefusedWithTheKnownOnes() {
        cluster.disk.clearWorkingId();

        assertThat(cluster.run("retire /disk7")).isEqualTo(2);
        assertThat(cluster.err()).contains("/disk7 on 127.0.0.1 is no data disk. Name one of these: /disk1, /disk2");
    }
}
