package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ozone.server.status.Problem.Kind;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(FakeCluster.ADDRESSES)
class DatanodeProblemsTest {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void aSilentPeerIsOneProblemAndOneOfThreeIsReplacedBeforeItIsRemoved() throws Exception {
        cluster.stop("host3");
        Problem problem = onlyProblem();

        assertThat(problem.kind().severity()).isEqualTo(Problem.Severity.AT_RISK);
        assertThat(problem.title()).isEqualTo("Node host3 is silent");
        assertThat(problem.detail()).contains("host3:9859");
        assertThat(problem.nextStep())
                .containsSubsequence(
                        "On host3",
                        "'systemctl start ozone-node'",
                        "'ozone node --peers host1,host2,NEW_HOST ...'",
                        "'ozone admin node remove host3'");
    }

    @Test
    void aLostPeerThatLeavesThreeOthersNeedsNoReplacement() throws Exception {
        cluster.addPeer("host4");
        cluster.stop("host4");

        assertThat(onlyProblem().nextStep()).endsWith("If it is lost, run 'ozone admin node remove host4'");
    }

    @Test
    void aLostNodeThatIsNoPeerNeedsNoReplacement() throws Exception {
        cluster.addDatanode("host4", 9859);
        cluster.stop("host4");

        assertThat(onlyProblem().nextStep()).endsWith("If it is lost, run 'ozone admin node remove host4'");
    }

    @Test
    void noRemovalIsAdvisedWhileMostPeersAreSilent() throws Exception {
        cluster.stop("host2", "host3");

        assertThat(cluster.problems())
                .filteredOn(problem -> problem.kind() == Kind.DATANODE_STALE)
                .extracting(Problem::nextStep)
                .hasSize(2)
                .allSatisfy(step -> assertThat(step)
                        .contains("wait for the other peers", "restoring.md")
                        .doesNotContain("node remove"));
    }

    @Test
    void aNodeWhoseOmAnswersIsNotToBeStartedOrRemoved() throws Exception {
        cluster.stop("host3:9859", "host3:9860");

        assertThat(onlyProblem().nextStep()).startsWith("The node runs");
    }

    @Test
    void aRemovalThatHasEndedEarlyIsToBeRepeated() throws Exception {
        cluster.datanode("host3").setOperationalState(OperationalState.DECOMMISSIONING);
        cluster.stop("host3");

        assertThat(onlyProblem().nextStep()).contains("'ozone admin node remove host3' has ended early, repeat it");
    }

    @Test
    void aDaemonIsNamedWithItsPortAndDecommissionedOnlyWhenItIsDead() throws Exception {
        cluster.runAsDaemons();
        cluster.datanode("host3").setHealth(NodeHealth.STALE);
        Problem stale = onlyProblem();
        assertThat(stale.title()).isEqualTo("Datanode host3:9859 is silent");
        assertThat(stale.detail()).isEqualTo("SCM has not heard of it since its own start");
        assertThat(stale.nextStep()).endsWith("'ozone --daemon start datanode'");

        cluster.datanode("host3").setHealth(NodeHealth.DEAD).setLastHeartbeatMillis(cluster.clock.millis());
        cluster.clock.advance(Duration.ofHours(2));
        Problem dead = onlyProblem();
        assertThat(dead.title()).isEqualTo("Datanode host3:9859 is dead");
        assertThat(dead.detail()).isEqualTo("SCM has not heard of it for 2 h");
        assertThat(dead.nextStep()).endsWith("'ozone admin datanode decommission uuid-host3-9859'");
    }

    @Test
    void theSettingsDecideTheAdviceWhileNoDatanodeAnswers() throws Exception {
        cluster.stop("/state");
        assertThat(cluster.problems()).extracting(Problem::title).contains("Node host1 is silent");

        cluster.runAsDaemons();
        assertThat(cluster.problems()).extracting(Problem::title).contains("Datanode host1:9859 is silent");
    }

    @Test
    void aDecommissionedDatanodeIsNoProblemWhetherItRunsOrNot() throws Exception {
        cluster.addDatanode("host4", 9859).setOperationalState(OperationalState.DECOMMISSIONED);
        cluster.disk("host4").setFailed(true);
        assertThat(cluster.problems()).isEmpty();

        cluster.stop("host4");
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void aNodeThatIsNotReadyIsAProblemUnlessAMissingLeaderExplainsIt() throws Exception {
        cluster.state("host3").setObstacle("it has not registered");
        Problem problem = onlyProblem();
        assertThat(problem.title()).isEqualTo("Node host3 is not ready: it has not registered");
        assertThat(problem.nextStep()).startsWith("Stop no other node now");

        cluster.stop("host1:9860", "host2:9860");
        assertThat(onlyProblem().title()).isEqualTo("No SCM leads");
    }

    @Test
    void aFailedDiskIsNamedAsInTheSettingsAndExplainsWhyItsNodeIsNotReady() throws Exception {
        cluster.disk("host2").setFailed(true).setReason("/disk1/hdds/cluster/VERSION is missing");
        cluster.state("host2").setObstacle("it has no disk");
        Problem problem = onlyProblem();

        assertThat(problem.kind()).isEqualTo(Kind.DISK_FAILED);
        assertThat(problem.title()).isEqualTo("A disk of node host2 has failed");
        assertThat(problem.detail()).isEqualTo("/disk1: VERSION is missing");
        assertThat(problem.nextStep())
                .contains("'ozone admin node may-stop'")
                .contains("'ozone admin disk replace /disk1 host2'", "'ozone admin disk retire /disk1 host2'");
    }

    @Test
    void missingLogsOfPipelinesAreNoReasonToReplaceADisk() throws Exception {
        cluster.runAsDaemons();
        cluster.disk("host2").setFailed(true).setReason("The logs of the pipelines are missing");

        assertThat(onlyProblem().nextStep())
                .startsWith("Follow the reason above")
                .endsWith("'ozone --daemon stop datanode' and 'ozone --daemon start datanode'");
    }

    @Test
    void aDiskThatHangsIsFullOrIsSlowIsAWarningWithItsOwnAdvice() throws Exception {
        cluster.disk("host1").setReadOnly(true).setReason("It does not answer");
        cluster.disk("host2").setReadOnly(true).setReason("No space left on device");
        cluster.disk("host3").setSlow(true);

        assertThat(cluster.problems())
                .allMatch(problem -> problem.kind().severity() == Problem.Severity.WARNING)
                .extracting(Problem::title, Problem::nextStep)
                .containsExactly(
                        tuple("A disk of node host1 does not answer", "Check that it is mounted"),
                        tuple("A disk of node host2 is full", SpaceProblems.MAKE_SPACE),
                        tuple("A disk of node host3 is slow", "Replace it if that lasts"));
    }

    @Test
    void ofTwoDeadDatanodesAtOneAddressOnlyTheLaterIsAProblem() throws Exception {
        DatanodeInfo.Builder former =
                cluster.addDatanode("host4", 9859).setHealth(NodeHealth.DEAD).setLastHeartbeatMillis(1);
        cluster.overview
                .addDatanodesBuilder()
                .mergeFrom(former.build())
                .setLastHeartbeatMillis(2)
                .getDatanodeBuilder()
                .setUuid("later");

        assertThat(onlyProblem().subject()).isEqualTo("later");
    }

    private Problem onlyProblem() throws InterruptedException {
        List<Problem> problems = cluster.problems();
        assertThat(problems).hasSize(1);
        return problems.get(0);
    }
}
