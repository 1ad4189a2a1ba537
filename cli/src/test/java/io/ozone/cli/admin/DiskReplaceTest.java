package io.ozone.cli.admin;

import static io.ozone.cli.admin.FakeDiskCluster.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.admin.FakeDiskCluster.Call;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cases that end before SCM has judged the containers. {@link LostDiskTest} has the others. */
class DiskReplaceTest {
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
    void onlyALostDiskIsReplaced() {
        assertThat(cluster.run("replace /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.out()).contains(DISK + " is in use and works", "Do not pull that disk");

        cluster.disk.clearWorkingId();
        assertThat(cluster.run("replace /disk7")).isEqualTo(2);
        assertThat(cluster.err()).contains("is no data disk");

        cluster.disk.setRetired(true);
        assertThat(cluster.run("replace /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("run 'ozone admin disk add /disk2'");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void theNewDiskMustBeEmpty() {
        cluster.loseDisk();
        cluster.disk.setNeedsRestart(true);

        assertThat(cluster.run("replace /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("Restart the node to use it, or mount an empty disk");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void nothingChangesUntilScmKnowsOfTheFailure() {
        cluster.loseDisk();
        cluster.datanode().clearReport();

        assertThat(cluster.run("replace /disk2 --timeout 0s")).isEqualTo(8);
        assertThat(cluster.err()).contains("Still waiting for SCM to learn that the disk has failed");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void aDiskThatFailsOrReturnsMeanwhileEndsTheCommand() {
        cluster.loseDisk();

        cluster.after(Call.CHECK, () -> cluster.disk.addLostIds("second"));
        assertThat(cluster.run("replace /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("has failed or returned meanwhile");

        cluster.after(Call.CHECK, () -> cluster.disk.setWorkingId("third"));
        assertThat(cluster.run("replace /disk2")).isEqualTo(1);
        assertThat(cluster.err()).contains("has failed or returned meanwhile");
        assertThat(cluster.changes).isEmpty();
    }
}
