package io.ozone.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.Action;
import io.ozone.cli.Terminal;
import io.ozone.server.status.ClusterStatus;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.DatanodeWatch;
import io.ozone.server.status.Deployment;
import io.ozone.server.status.Marks;
import io.ozone.server.status.Problem;
import io.ozone.wire.Datanode;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.VolumeReport;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTextTest {
    private final ScmOverview.Builder scm = ScmOverview.newBuilder();
    private final BackupStatus.Builder backups = BackupStatus.newBuilder();
    private final List<Problem> problems = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "false | 2 | false | 0 | 0      | stopped",
                "true  | 1 | true  | 0 | 0      | 1 container to repair; SCM has just started, and waits for datanodes",
                "true  | 2 | false | 0 | 120000 | 2 containers to repair; none is being copied",
                "true  | 2 | false | 1 | 0      | 2 containers to repair; the time left is not known yet",
                "true  | 2 | false | 1 | 120000 | 2 containers to repair; about 2 min left"
            })
    void theRepairIsGivenATimeOnlyWhileItCopies(
            boolean running, long lacking, boolean waiting, long copying, long estimatedMillis, String text) {
        scm.setRepair(ReplicationManagerReply.newBuilder()
                .setRunning(running)
                .setLacking(lacking)
                .setWaiting(waiting)
                .setCopying(copying)
                .setEstimatedMillis(estimatedMillis));

        assertThat(print()).anySatisfy(line -> assertThat(line).startsWith("Repair " + text));
    }

    @Test
    void eachBackupIsShownWithItsAgeByTheClockOfOm() {
        backups.setTimeMillis(10_000)
                .addHolds(DeletionHold.newBuilder().setDestination("/first").setBackedUpMillis(7_000))
                .addHolds(DeletionHold.newBuilder().setDestination("/second").setCreatedMillis(9_000));

        assertThat(print()).contains("Backup 3 s old, in /first; not complete yet, in /second");
    }

    @Test
    void aClusterOfMoreThanThirtyNodesShowsOnlyThoseThatNeedAttention() {
        IntStream.rangeClosed(1, 28).forEach(number -> addNode("fine" + number));
        addNode("dead").setHealth(NodeHealth.DEAD);
        addNode("damaged")
                .getReportBuilder()
                .addVolumes(VolumeReport.newBuilder().setFailed(true));
        assertThat(print()).filteredOn(line -> line.startsWith("fine")).hasSize(28);

        addNode("fine29");

        assertThat(print())
                .endsWith(
                        "NODE STATE ROLES VERSION DISKS USED FREE",
                        "damaged up datanode - 2 (1 failed) 1 B 2 B",
                        "dead down datanode - 1 1 B 2 B",
                        "29 more nodes are up; --json lists them.");
    }

    @Test
    void problemsAfterTheTwentiethAreOnlyCounted() {
        IntStream.rangeClosed(1, 20).forEach(this::addProblem);
        assertThat(print()).endsWith("WARNING: Problem 20", " Next: Step 20");

        IntStream.rangeClosed(21, 22).forEach(this::addProblem);

        assertThat(print()).endsWith("WARNING: Problem 20", " Next: Step 20", "", "--json shows 2 more problems.");
    }

    private void addProblem(int number) {
        problems.add(new Problem(Problem.Kind.QUOTA, "", "Problem " + number, "", "Step " + number, ""));
    }

    private DatanodeInfo.Builder addNode(String host) {
        return scm.addDatanodesBuilder()
                .setDatanode(Datanode.newBuilder().setUuid(host).setHost(host))
                .setHealth(NodeHealth.HEALTHY)
                .setReport(NodeReport.newBuilder()
                        .addVolumes(VolumeReport.newBuilder().setUsed(1).setRemaining(2)));
    }

    private List<String> print() {
        ScmOverview overview = scm.build();
        ClusterView view = new ClusterView(
                List.of(),
                Optional.of(overview),
                overview.getDatanodesList(),
                new DatanodeWatch.Seen(Map.of(), Map.of(), Deployment.NODES),
                Optional.empty(),
                Optional.of(backups.build()),
                Marks.NONE,
                0);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        // Only a command can make an output for tables.
        var command = new Action() {
            @Override
            protected void run() {
                new StatusText(
                                new ClusterStatus(view, problems, true),
                                terminal().out(),
                                output())
                        .print();
            }
        };
        command.attach(new Terminal(InputStream.nullInputStream(), out, out, false));
        command.run();
        return bytes.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }
}
