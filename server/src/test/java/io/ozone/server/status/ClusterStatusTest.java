package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ozone.common.error.ErrorCode;
import io.ozone.server.status.ClusterStatus.Tolerance;
import io.ozone.wire.scm.OperationalState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(FakeCluster.ADDRESSES)
class ClusterStatusTest {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void theHealthIsThatOfTheWorstProblem() throws Exception {
        assertThat(cluster.status().fields()).containsEntry("health", "OK");
        cluster.disk("host1").setSlow(true);
        assertThat(cluster.status().fields()).containsEntry("health", "WARNING");
        cluster.stop("host3");
        assertThat(cluster.status().fields()).containsEntry("health", "AT_RISK");
        cluster.backups.setReadOnly(true);
        assertThat(cluster.status().fields()).containsEntry("health", "OUTAGE");
    }

    @Test
    void theClusterSurvivesAsManyFailuresAsItsWeakestPart() throws Exception {
        cluster.addPeer("host4");
        cluster.addPeer("host5");
        assertThat(cluster.status().tolerance()).contains(new Tolerance(1, "the data"));

        cluster.stop("host4:9860", "host5:9860");
        assertThat(cluster.status().tolerance()).contains(new Tolerance(0, "the SCM group"));
    }

    @Test
    void withoutScmsVerdictOnTheDataOnlyAGroupAtItsLimitGivesAFigure() throws Exception {
        cluster.fail("/redundancy", ErrorCode.NOT_IMPLEMENTED);
        assertThat(cluster.problems()).isEmpty();
        assertThat(cluster.status().tolerance()).isEmpty();

        cluster.stop("host3:9862");
        assertThat(cluster.status().tolerance()).contains(new Tolerance(0, "the OM group"));
    }

    @Test
    void whatIsNotKnownIsNull() throws Exception {
        cluster.stop("host");

        assertThat(cluster.status().fields())
                .containsEntry("health", "OUTAGE")
                .containsEntry("survivesFailures", 0)
                .containsEntry("space", null)
                .containsEntry("repair", null)
                .containsEntry("backups", null)
                .containsEntry("remarks", List.of());
    }

    @Test
    void theTimeLeftForRepairIsShownOnlyWhenScmHasAnEstimate() throws Exception {
        cluster.overview.getRepairBuilder().setLacking(7).setCopying(2);
        assertThat(cluster.status().fields()).containsEntry("repair", Map.of("containers", 7L, "copying", 2L));

        cluster.overview.getRepairBuilder().setEstimatedMillis(90_000);
        assertThat(cluster.status().fields())
                .containsEntry("repair", Map.of("containers", 7L, "copying", 2L, "secondsLeft", 90L));
    }

    @Test
    void aBackupWithoutAStateHasNoAgeAndBecomesOverdueFromItsBeginning() throws Exception {
        cluster.backups.setTimeMillis(100_000);
        cluster.backups.addHoldsBuilder().setDestination("/fresh").setBackedUpMillis(97_000);
        cluster.backups.addHoldsBuilder().setDestination("/empty").setId("b2").setCreatedMillis(39_000);
        cluster.backups.getHoldsBuilderList().forEach(hold -> hold.setOverdueAfterMillis(60_000));
        ClusterStatus status = cluster.status();

        assertThat(status.fields())
                .containsEntry(
                        "backups",
                        List.of(
                                Map.of("destination", "/fresh", "overdue", false, "ageSeconds", 3L),
                                Map.of("destination", "/empty", "overdue", true)));
        assertThat(status.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.title()).isEqualTo("The backup in /empty is overdue");
            assertThat(problem.detail()).contains("1 min 1 s");
            assertThat(problem.nextStep()).contains("--backup-to", "'ozone backup release b2'");
        });

        cluster.runAsDaemons();
        assertThat(cluster.problems().get(0).nextStep()).contains("ozone-backup.log");
    }

    @Test
    void aBackupThatHasNeverBegunIsAProblem() throws Exception {
        cluster.state("host2").setDueBackup("/new");
        cluster.backups.addHoldsBuilder().setDestination("/other").setOverdueAfterMillis(Long.MAX_VALUE);
        assertThat(cluster.problems()).extracting(Problem::title).containsExactly("The backup in /new has not begun");

        cluster.backups.addHoldsBuilder().setDestination("/new").setOverdueAfterMillis(Long.MAX_VALUE);
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void aRestoreIsAnOutageUntilItIsConfirmed() throws Exception {
        cluster.backups.setRestoredMillis(86_400_000);

        assertThat(cluster.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind().severity()).isEqualTo(Problem.Severity.OUTAGE);
            assertThat(problem.detail()).contains("1970-01-02T00:00:00Z");
            assertThat(problem.nextStep()).contains("'ozone admin restore confirm'");
        });
    }

    @Test
    void plainHttpIsRemarkedOnOnlyWhereTheOptionOfNodesClosesIt() throws Exception {
        cluster.state("host2").setPlainHttp(true);
        assertThat(cluster.status().remarks()).anyMatch(remark -> remark.contains("'ozone node --tls-only'"));

        cluster.runAsDaemons();
        assertThat(cluster.status().remarks()).noneMatch(remark -> remark.contains("--tls-only"));
    }

    @Test
    void aHostThatIsDownKeepsItsRolesAndDisksAndHasNoVersion() throws Exception {
        cluster.disk("host2").setFailed(true);
        cluster.stop("host3");

        assertThat(cluster.status().nodes())
                .extracting(NodeRow::host, NodeRow::state, NodeRow::roles, NodeRow::version, NodeRow::failedDisks)
                .containsExactly(
                        tuple("host1", "up", List.of("OM leader", "SCM leader", "datanode"), "0.4.0", 0L),
                        tuple("host2", "up", List.of("OM", "SCM", "datanode"), "0.4.0", 1L),
                        tuple("host3", "down", List.of("OM", "SCM", "datanode"), "", 0L));
        assertThat(cluster.status().nodes().get(2).space().remaining()).isEqualTo(900);
    }

    @Test
    void theStateOfAHostTellsWhatAnswersAndWhatAnOperatorHasOrdered() throws Exception {
        cluster.state("host1").setObstacle("it starts");
        cluster.stop("host2:9862", "host6", "host7");
        cluster.datanode("host3").setOperationalState(OperationalState.DECOMMISSIONING);
        cluster.addDatanode("host4", 9859).setOperationalState(OperationalState.DECOMMISSIONED);
        cluster.addDatanode("host5", 9859).setOperationalState(OperationalState.ENTERING_MAINTENANCE);
        cluster.addDatanode("host6", 9859).setOperationalState(OperationalState.IN_MAINTENANCE);
        cluster.addDatanode("host7", 9859).setOperationalState(OperationalState.DECOMMISSIONED);

        assertThat(cluster.status().nodes())
                .extracting(NodeRow::state)
                .containsExactly("not ready", "partly up", "leaving", "removed", "maintenance", "down, maintenance");
    }

    @Test
    void theDatanodesOfAHostShareARowThatNamesEachRelease() throws Exception {
        cluster.addDatanode("host3", 9959);
        cluster.fail("host3:9959", ErrorCode.NOT_IMPLEMENTED);

        assertThat(cluster.status().nodes().get(2))
                .extracting(NodeRow::state, NodeRow::roles, NodeRow::version, NodeRow::disks)
                .containsExactly("up", List.of("OM", "SCM", "2 datanodes"), "0.4.0, before 0.4", 2L);
    }

    @Test
    void anOmThatWaitsToBeAddedIsUpAndNoMember() throws Exception {
        cluster.oms.add("host4");
        cluster.oms.voters.remove("host4");
        ClusterStatus status = cluster.status();

        assertThat(status.nodes().get(3))
                .extracting(NodeRow::state, NodeRow::roles)
                .containsExactly("up", List.of("OM (no member)"));
        assertThat(status.problems()).extracting(Problem::title).containsExactly("OM host4 is no member of its group");
    }
}
