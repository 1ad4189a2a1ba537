package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.Redundancy;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(FakeCluster.ADDRESSES)
class ClusterWatchTest {
    private static final Problem QUOTA =
            new Problem(Kind.QUOTA, "/a/b", "A bucket is full", "All is used", "Raise the quota", "namespace");

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void aHealthyClusterHasNoProblemAndEachDaemonIsAskedOnce() throws Exception {
        assertThat(cluster.problems()).isEmpty();
        assertThat(cluster.asked("/group")).isEqualTo(6);
        assertThat(cluster.asked("/state")).isEqualTo(3);
    }

    @Test
    void aDatanodeThatScmHasDeclaredDeadIsNotAsked() throws Exception {
        cluster.addDatanode("host4", 9859).setHealth(NodeHealth.DEAD);

        assertThat(cluster.problems()).extracting(Problem::title).containsExactly("Node host4 is dead");
        assertThat(cluster.asked("host4")).isZero();
    }

    @Test
    void anElectionIsAwaitedAndIsNoOutage() throws Exception {
        cluster.oms.leader = () -> cluster.asked(":9862/group") < 3 ? "" : "host2";
        ClusterStatus status = cluster.status();

        assertThat(status.problems()).isEmpty();
        assertThat(status.view().oms().leader().map(GroupWatch.Member::id)).contains("host2");
    }

    @Test
    void anElectionThatTakesMoreThanEightSecondsIsAnOutage() throws Exception {
        cluster.oms.leader = () -> "";

        assertThat(cluster.problems())
                .extracting(Problem::title, Problem::detail)
                .containsExactly(tuple("No OM leads", "All members answer, and none is elected"));
        assertThat(cluster.asked(":9862/group"))
                .as("questions of a second each")
                .isEqualTo(9);
    }

    @Test
    void withoutAMajorityNoElectionIsAwaitedAndAFollowerListsTheDatanodes() throws Exception {
        cluster.stop("host1", "host2");

        assertThat(cluster.problems())
                .extracting(Problem::title)
                .containsExactly("No OM leads", "No SCM leads", "Node host1 is silent", "Node host2 is silent");
        assertThat(cluster.asked("/group")).isEqualTo(6);
    }

    @Test
    void anScmThatCannotListTheDatanodesIsPassedOver() throws Exception {
        cluster.stop("/overview");
        cluster.fail("host1:9860/datanodes", ErrorCode.NOT_LEADER);

        assertThat(cluster.status().view().datanodes()).hasSize(3);
    }

    @Test
    void aCallerThatAGroupRefusesIsToldSoAndReportsNoOutage() {
        cluster.fail(":9860", ErrorCode.PERMISSION_DENIED);

        assertThatThrownBy(cluster::status)
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
    }

    @Test
    void aCallerThatAllDatanodesRefuseIsToldWhereToRunTheCommand() {
        cluster.fail("/state", ErrorCode.PERMISSION_DENIED);

        assertThatThrownBy(cluster::status).hasMessageContaining("Run this command on a node");
    }

    @Test
    void aSingleNodeThatRefusesTheCallerIsAProblemOfThatNode() throws Exception {
        cluster.fail("host3", ErrorCode.PERMISSION_DENIED);

        assertThat(cluster.problems()).extracting(Problem::title).containsExactly("Node host3 is silent");
    }

    @Test
    void anotherDatanodeAtTheSameAddressDoesNotAnswerForTheFormerOne() throws Exception {
        cluster.state("host3").setUuid("new");

        assertThat(cluster.problems())
                .extracting(Problem::title, Problem::detail)
                .containsExactly(tuple("Node host3 is silent", "Another datanode answers at host3:9859"));
    }

    @Test
    void aQuestionThatTheLeaderFailsIsAWarningUntilItAnswers() throws Exception {
        ClusterWatch watch = cluster.watch();
        cluster.fail("/backups", ErrorCode.TIMEOUT);
        ClusterStatus status = watch.status();

        assertThat(status.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(Kind.STATE_UNKNOWN);
            assertThat(problem.title()).isEqualTo("Nothing is known about backups");
            assertThat(problem.nextStep()).endsWith("the OM at host1:9862");
        });
        assertThat(status.remarks()).noneMatch(remark -> remark.contains("only administrators"));

        cluster.recover();
        assertThat(watch.status().problems()).isEmpty();
    }

    @Test
    void whatOnlyAdministratorsSeeIsARemarkAndNoProblem() throws Exception {
        cluster.fail("/backups", ErrorCode.PERMISSION_DENIED);
        ClusterStatus status = cluster.status();

        assertThat(status.problems()).isEmpty();
        assertThat(status.remarks()).anyMatch(remark -> remark.contains("only administrators see them"));
    }

    @Test
    void aFollowerThatStaysBehindDoesNotCountAndASilentNodeIsAskedOnlyOnceMeanwhile() throws Exception {
        cluster.oms.applied.put("host2", 40L);
        cluster.addDatanode("host4", 9859);
        cluster.stop("host4");
        ClusterStatus status = cluster.status();

        assertThat(status.problems())
                .extracting(Problem::title)
                .containsExactly("Node host4 is silent", "OM host2 lags by 60 entries");
        assertThat(status.tolerance()).contains(new ClusterStatus.Tolerance(0, "the OM group"));
        assertThat(cluster.asked("host2:9862/group")).isEqualTo(2);
        assertThat(cluster.asked("host4")).isEqualTo(1);
    }

    @Test
    void aFollowerThatPassesTheLeadersEarlierPositionHasCaughtUp() throws Exception {
        cluster.oms.applied.put("host2", 40L);
        // SCM is asked for the redundancy at the end of a look.
        cluster.redundancy = request -> {
            cluster.oms.applied.putAll(Map.of("host1", 160L, "host2", 100L));
            return Redundancy.newBuilder().setSpare(1).build();
        };
        ClusterStatus status = cluster.status();

        assertThat(status.problems()).isEmpty();
        assertThat(status.tolerance().map(ClusterStatus.Tolerance::failures)).contains(1);
    }

    @Test
    void aDatanodeLagsOnlyInAPipelineWhoseMembersShareALog() throws Exception {
        cluster.overview.addPipelinesBuilder().setId("replicated");
        cluster.overview
                .addPipelinesBuilder()
                .setId("coded")
                .getReplicationBuilder()
                .setType(ReplicationType.EC);
        cluster.state("host1").putAppliedIndexes("replicated", 9).putAppliedIndexes("coded", 9);
        cluster.state("host2").putAppliedIndexes("replicated", 9).putAppliedIndexes("coded", 1);
        cluster.state("host3").putAppliedIndexes("replicated", 8);

        assertThat(cluster.problems()).extracting(Problem::title).containsExactly("Node host3 is catching up");
    }

    @Test
    void anUnreadyDatanodeLowersTheCountAndOnlyASilentOneMakesDataUnreachable() throws Exception {
        cluster.redundancy = request -> {
            Redundancy.Builder judged = Redundancy.newBuilder().setLimit("the data");
            Stream.concat(request.getLeavingList().stream(), request.getAwayList().stream())
                    .forEach(uuid -> judged.addHarmsBuilder().setText("keys of " + uuid + " can't be read"));
            return judged.setSpare(2 - judged.getHarmsCount()).build();
        };
        cluster.state("host2").setObstacle("it starts");
        cluster.stop("host3:9859");
        ClusterStatus status = cluster.status();

        assertThat(status.tolerance()).contains(new ClusterStatus.Tolerance(0, "the data"));
        assertThat(status.problems())
                .filteredOn(problem -> problem.kind() == Kind.DATA_UNREACHABLE)
                .extracting(Problem::title)
                .containsExactly("Without the silent datanodes, keys of uuid-host3-9859 can't be read");
    }

    @Test
    void reconAddsItsProblemsAndHasTheLastWordOnTheSameSubject() throws Exception {
        cluster.overview.getRepairBuilder().setRunning(false);
        cluster.overview
                .getContainersBuilder()
                .addClassesBuilder()
                .setHealth(ContainerHealth.CONTAINER_MISSING)
                .setCount(1)
                .addSampleBuilder()
                .setContainerId(7);
        assertThat(cluster.problems())
                .extracting(Problem::kind)
                .containsExactly(Kind.CONTAINERS_LOST, Kind.REPAIR_STOPPED);

        cluster.addRecon(
                "host1",
                new Problem(Kind.CONTAINERS_UNSETTLED, "MISSING", "No key has data there", "", "", ""),
                new Problem(Kind.RECON_BEHIND, "", "Recon lags", "", "", ""),
                QUOTA);
        ClusterStatus status = cluster.status();

        assertThat(status.problems())
                .contains(QUOTA)
                .extracting(Problem::kind)
                .containsExactly(Kind.REPAIR_STOPPED, Kind.RECON_BEHIND, Kind.QUOTA, Kind.CONTAINERS_UNSETTLED);
        assertThat(status.remarks()).isEmpty();
    }

    @Test
    void aReconThatDoesNotAnswerIsARemarkAndNoProblem() throws Exception {
        cluster.addRecon("host1", QUOTA);
        cluster.stop("/problems");
        ClusterStatus status = cluster.status();

        assertThat(status.problems()).isEmpty();
        assertThat(status.remarks()).singleElement().asString().contains("needs Recon");
    }

    @Test
    void reconIsNotAskedWhileNoScmLeads() throws Exception {
        cluster.addRecon("host1", QUOTA);
        cluster.stop("host1:9860", "host2:9860");

        assertThat(cluster.problems()).extracting(Problem::title).containsExactly("No SCM leads");
        assertThat(cluster.asked("/problems")).isZero();
    }

    @Test
    void reconIsNotAskedOnASilentNode() throws Exception {
        cluster.addRecon("host3", QUOTA);
        cluster.stop("host3");

        assertThat(cluster.status().hasNamespace()).isFalse();
        assertThat(cluster.asked("/problems")).isZero();
    }

    @Test
    void aReconThatRunsAsADaemonIsAskedBesideASilentDatanode() throws Exception {
        cluster.runAsDaemons();
        cluster.addRecon("host3", QUOTA);
        cluster.stop("host3:9859");

        assertThat(cluster.problems()).contains(QUOTA);
    }
}
