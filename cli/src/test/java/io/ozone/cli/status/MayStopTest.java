package io.ozone.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.Shell;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.SafeModeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class MayStopTest {
    private final Shell shell = new Shell();
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theNodeOfThisMachineTakesThePermitFromEveryScmAndFromTheLeaderFirst() {
        cluster.start(3, 0);
        cluster.lead("127.0.0.2");

        assertThat(mayStop("-D hdds.datanode.hostname=127.0.0.3"))
                .as(shell.err())
                .isZero();

        assertThat(shell.out().lines()).containsExactly("127.0.0.3 may stop now.");
        assertThat(shell.err()).isEmpty();
        assertThat(cluster.requests())
                .containsExactly(
                        "peer2: take 127.0.0.3 [dn3]", "peer1: take 127.0.0.3 [dn3]", "peer3: take 127.0.0.3 [dn3]");
    }

    @Test
    void aDryRunTakesNoPermit() {
        cluster.start(1, 1);

        assertThat(mayStop("127.0.0.2 --dry-run --json")).as(shell.err()).isZero();

        assertThat(shell.out()).isEqualToIgnoringWhitespace("""
                {"host": "127.0.0.2", "mayStop": true, "accepted": []}""");
        assertThat(cluster.requests()).containsExactly("peer1: ask 127.0.0.2 [dn2]");
    }

    @Test
    void whileAPeerIsDownOnlyThatPeerMayStop() {
        cluster.start(3, 0);
        cluster.stop("127.0.0.3");

        assertThat(mayStop("127.0.0.2 --dry-run")).isEqualTo(8);
        assertThat(shell.err())
                .contains("127.0.0.2 must not stop now: the OM group would lose its majority (127.0.0.3 does not take"
                        + " part); the SCM group would lose its majority");
        assertThat(shell.out()).isEmpty();

        assertThat(mayStop("127.0.0.3")).as(shell.err()).isZero();
        assertThat(cluster.requests()).containsExactly("peer1: take 127.0.0.3 []", "peer2: take 127.0.0.3 []");
    }

    @Test
    void theOnlyPeerMayStopOnlyIfTheOutageIsAccepted() {
        cluster.start(1, 0);

        assertThat(mayStop("127.0.0.1")).isEqualTo(5);
        assertThat(shell.err()).contains("the OM group has no majority", "Waiting does not help; --accept-outage");
        assertThat(cluster.requests()).isEmpty();

        assertThat(mayStop("127.0.0.1 --accept-outage")).as(shell.err()).isZero();
        assertThat(shell.err().lines())
                .containsExactly(
                        "Warning: while 127.0.0.1 is down, the OM group has no majority",
                        "Warning: while 127.0.0.1 is down, the SCM group has no majority");
    }

    @Test
    void anAcceptedOutageDoesNotSkipHarmThatPasses() {
        cluster.start(1, 0);
        cluster.set(
                state -> state.overview.setSafeMode(SafeModeStatus.newBuilder().setOn(true)));

        assertThat(mayStop("127.0.0.1 --accept-outage --timeout 1ms")).isEqualTo(8);

        assertThat(shell.err()).contains("127.0.0.1 must not stop now, after 0 s: SCM is in safe mode");
        assertThat(cluster.requests()).isEmpty();
    }

    @Test
    void aHostWaitsUntilThePermitOfAnotherHasEnded() {
        cluster.start(1, 1);
        cluster.set("127.0.0.1", node -> node.refusals.addAll(List.of("host7 may stop", "host8 may stop")));

        assertThat(mayStop("127.0.0.2 --timeout 1h")).as(shell.err()).isZero();

        assertThat(shell.err().lines())
                .containsExactly(
                        "Waiting, because without 127.0.0.2, two hosts could be down: host7 may stop",
                        "Waiting, because without 127.0.0.2, two hosts could be down: host8 may stop");
        assertThat(cluster.requests())
                .containsExactly(
                        "peer1: take 127.0.0.2 [dn2]",
                        "peer1: release 127.0.0.2 []",
                        "peer1: ask 127.0.0.2 []",
                        "peer1: ask 127.0.0.2 []",
                        "peer1: take 127.0.0.2 [dn2]");
    }

    @Test
    void aFollowerThatKnowsThePermitOfAnotherHostPreventsTheStop() {
        cluster.start(3, 0);
        cluster.set("127.0.0.3", node -> node.refusals.add("host7 may stop"));

        assertThat(mayStop("127.0.0.2 --dry-run")).isEqualTo(8);

        assertThat(shell.err()).contains("must not stop now: two hosts could be down: host7 may stop");
    }

    @Test
    void thePermitIsGivenBackWhenTheLookAfterItSaysNo() {
        cluster.start(1, 1);
        cluster.set(state -> state.afterPermit = later ->
                later.redundancy.clearHarms().addHarms(Harm.newBuilder().setText("writes would wait")));

        assertThat(mayStop("127.0.0.2 --timeout 1ms")).isEqualTo(8);

        assertThat(shell.err()).contains("writes would wait");
        assertThat(cluster.requests()).containsExactly("peer1: take 127.0.0.2 [dn2]", "peer1: release 127.0.0.2 []");
    }

    @Test
    void aSecondCommandThatFailsLeavesThePermitOfTheFirst() {
        cluster.start(1, 1);
        assertThat(mayStop("127.0.0.2")).as(shell.err()).isZero();
        List<String> first = new ArrayList<>();
        cluster.set("127.0.0.1", node -> first.addAll(node.permits));
        cluster.set(state -> state.afterPermit = later -> later.redundancy
                .clearHarms()
                .addHarms(Harm.newBuilder().setText("reads would fail").setLasting(true)));

        assertThat(mayStop("127.0.0.2")).isEqualTo(5);

        assertThat(first).hasSize(1).doesNotContain("");
        cluster.set("127.0.0.1", node -> assertThat(node.permits).isEqualTo(first));
    }

    @Test
    void anScmThatFailsDoesNotKeepThePermitFromGoingBackToTheOthers() {
        cluster.start(3, 0);
        cluster.set("127.0.0.2", node -> node.permitFailure = Optional.of(ErrorCode.BUSY));

        assertThat(mayStop("127.0.0.2 --timeout 1ms")).isEqualTo(8);

        assertThat(cluster.requests())
                .containsExactly(
                        "peer1: take 127.0.0.2 [dn2]", "peer1: release 127.0.0.2 []", "peer3: release 127.0.0.2 []");
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_IMPLEMENTED, 0, 127.0.0.2 may stop now.",
        "PERMISSION_DENIED, 7, PERMISSION_DENIED: peer3 gives no permit",
        "BUSY, 8, another host may have the permit to stop: peer3 gives no permit"
    })
    void anScmThatGivesNoAnswerAboutPermitsIsSkippedOnlyIfItsReleaseHasNone(
            ErrorCode failure, int exitCode, String message) {
        cluster.start(3, 0);
        cluster.set("127.0.0.3", node -> node.permitFailure = Optional.of(failure));

        assertThat(mayStop("127.0.0.2 --dry-run")).as(shell.err()).isEqualTo(exitCode);

        assertThat(shell.out() + shell.err()).contains(message);
    }

    @Test
    void withoutLeadersEvenAnUnknownHostMustWait() {
        cluster.start(3, 0);
        cluster.stop("127.0.0.1");
        cluster.stop("127.0.0.2");

        assertThat(mayStop("127.0.0.9 --dry-run")).isEqualTo(8);

        assertThat(shell.err()).contains("no OM leads; no SCM leads; SCM does not say where the data is");
    }

    @Test
    void theHostMustBeNamedAndKnown() {
        cluster.start(1, 0);

        assertThat(mayStop("--dry-run")).isEqualTo(2);
        assertThat(shell.err()).contains("The settings are not those of a node. Name the host");

        assertThat(mayStop("Host9")).isEqualTo(2);
        assertThat(shell.err()).contains("The cluster has no host 'host9'");
    }

    private int mayStop(String arguments) {
        return shell.run(cluster.command("admin node may-stop " + arguments));
    }
}
