package io.ozone.cli.admin;

import static io.ozone.cli.admin.FakeDiskCluster.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.admin.FakeDiskCluster.Call;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.scm.NodeHealth;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Also what all commands for disks have in common. */
class DiskAddTest {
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
    void aNewDiskIsAddedOnceAndNotByADryRun() {
        cluster.disk.clearWorkingId();

        assertThat(cluster.run("add /disk2 --dry-run")).as(cluster.err()).isZero();
        assertThat(cluster.out()).contains(DISK + " would be taken into use.");
        assertThat(cluster.changes).isEmpty();

        assertThat(cluster.run("add /disk1/../disk2")).isZero();
        assertThat(cluster.out()).contains(DISK + " is in use, also after a restart.");
        assertThat(cluster.err()).doesNotContain("file system");

        assertThat(cluster.run("add /disk2")).isZero();
        assertThat(cluster.out()).contains(DISK + " is in use already.");
        assertThat(cluster.changes).containsExactly("add /disk2");
    }

    @Test
    void addingEndsAnUnfinishedRetirement() {
        cluster.disk.setDraining(true);

        assertThat(cluster.run("add /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.changes).containsExactly("add /disk2");
    }

    @Test
    void aDirectoryOnTheFileSystemOfAnotherGetsAWarning() {
        cluster.disk.clearWorkingId().addSharing("/disk1");

        assertThat(cluster.run("add /disk2")).as(cluster.err()).isZero();
        assertThat(cluster.err()).contains("Warning: /disk2 is on the same file system as /disk1");
    }

    @Test
    void aDiskWithContainersNeedsARestart() {
        cluster.disk.clearWorkingId().setNeedsRestart(true);

        assertThat(cluster.run("add /disk2 --dry-run")).as(cluster.err()).isZero();
        assertThat(cluster.out()).contains("would use it from its next start on");
        assertThat(cluster.run("add /disk2")).isZero();
        assertThat(cluster.out()).contains("Run 'ozone admin node may-stop', and restart the node");
    }

    @Test
    void aDiskThatWasJustPulledIsAwaitedAndThenNeedsAReplacement() {
        cluster.disk.setFailing("it is empty");
        cluster.after(Call.DESCRIBE, () -> {});
        cluster.after(Call.DESCRIBE, cluster::loseDisk);

        assertThat(cluster.run("add /disk2")).isEqualTo(1);
        assertThat(cluster.err())
                .containsOnlyOnce("Waiting for the datanode to take the disk out of use, within a minute: it is empty")
                .contains("run 'ozone admin disk replace /disk2'");
        assertThat(cluster.changes).isEmpty();
    }

    @Test
    void jsonNamesTheDatanodeThatWasChosenByItsUuid() {
        assertThat(cluster.run("add /disk2 OWN --json --dry-run"))
                .as(cluster.err())
                .isZero();

        JsonNode result = JsonMapper.shared().readTree(cluster.out());
        assertThat(result.path("datanode").asString()).isEqualTo("own");
        assertThat(result.path("host").asString()).isEqualTo(FakeDiskCluster.HOST);
        assertThat(result.path("directory").asString()).isEqualTo("/disk2");
        assertThat(result.path("dryRun").asBoolean()).isTrue();
    }

    @Test
    void theHostMustNameExactlyOneRunningDatanode() {
        assertThat(cluster.run("add /disk2 host9")).isEqualTo(2);
        assertThat(cluster.err()).contains("No datanode is called 'host9'");

        cluster.overview.addDatanodes(cluster.datanode().build());
        assertThat(cluster.run("add /disk2")).isEqualTo(2);
        assertThat(cluster.err()).contains("has several datanodes");

        cluster.datanode().setHealth(NodeHealth.DEAD);
        assertThat(cluster.run("add /disk2")).as(cluster.err()).isZero();
    }

    @Test
    void aSilentDatanodeIsAwaitedExceptInADryRun() {
        cluster.datanode().setHealth(NodeHealth.STALE);

        assertThat(cluster.run("add /disk2 --dry-run")).isEqualTo(8);
        assertThat(cluster.err()).contains("does not report to SCM").doesNotContain("Waiting");

        cluster.after(Call.LIST, () -> cluster.datanode().setHealth(NodeHealth.HEALTHY));
        assertThat(cluster.run("add /disk2 --timeout 1h")).as(cluster.err()).isZero();
        assertThat(cluster.err()).contains("Waiting for the datanode of 127.0.0.1 to report to SCM");
    }

    @Test
    void aRefusalOfTheDatanodeSaysWhatToDo() {
        refuseWith(ErrorCode.NOT_IMPLEMENTED);
        assertThat(cluster.run("add /disk2")).isEqualTo(9);
        assertThat(cluster.err()).contains("runs an earlier release", "upgrade it first");

        refuseWith(ErrorCode.PERMISSION_DENIED);
        assertThat(cluster.run("add /disk2")).isEqualTo(7);
        assertThat(cluster.err()).contains("Not this disk", "Run the command as an administrator");

        refuseWith(ErrorCode.INVALID_ARGUMENT);
        assertThat(cluster.run("add /disk2")).isEqualTo(2);
        assertThat(cluster.err()).contains("Not this disk");
    }

    private void refuseWith(ErrorCode code) {
        cluster.after(Call.DESCRIBE, () -> {
            throw code.failure("Not this disk");
        });
    }
}
