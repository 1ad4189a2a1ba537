package io.ozone.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.cli.Shell;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.Harm;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.SafeModeStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RemoveNodeTest {
    private final Shell shell = new Shell();
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aNodeThatIsNoPeerOnlyHasItsDataCopied() {
        cluster.start(1, 3);

        assertThat(remove("127.0.0.4 -D hdds.datanode.hostname=127.0.0.4"))
                .as(shell.err())
                .isZero();

        assertThat(cluster.requests()).containsExactly("DECOMMISSIONING [dn4]", "copied [dn4]");
        assertThat(shell.out().lines())
                .containsExactly("127.0.0.4 is removed. Turn its node off for good. Its disks are no longer needed.");
    }

    @Test
    void aRunningPeerHandsOverItsDataAndBothLeadershipsBeforeItLeavesAGroup() {
        cluster.start(4, 0);

        assertThat(remove("127.0.0.1 -D hdds.datanode.hostname=127.0.0.2"))
                .as(shell.err())
                .isZero();

        assertThat(cluster.requests())
                .containsExactly(
                        "DECOMMISSIONING [dn1]",
                        "copied [dn1]",
                        "SCM changes its leader",
                        "OM changes its leader",
                        "SCM removes peer1",
                        "OM removes peer1");
        assertThat(shell.err()).contains("127.0.0.1 has left the SCM group", "127.0.0.1 has left the OM group");
        assertThat(shell.out()).contains("Take it out of --peers on all nodes; they need no restart.");
    }

    @Test
    void aDeadPeerLeavesItsGroupsBeforeItsDataIsCopied() {
        cluster.start(4, 0);
        cluster.stop("127.0.0.4");

        assertThat(remove("127.0.0.4")).as(shell.err()).isZero();

        assertThat(cluster.requests())
                .containsExactly("DECOMMISSIONING [dn4]", "SCM removes peer4", "OM removes peer4", "copied [dn4]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost container", "unreachable data", "safe mode"})
    void aDeadPeerStaysInItsGroupsWhileItMayHaveTheLastReplica(String doubt) {
        cluster.start(4, 0);
        cluster.stop("127.0.0.4");
        cluster.set(state -> {
            switch (doubt) {
                case "lost container" -> state.addContainer(ContainerHealth.CONTAINER_MISSING);
                case "unreachable data" ->
                    state.redundancy.addHarms(Harm.newBuilder().setText("reads fail"));
                default ->
                    state.overview.setSafeMode(SafeModeStatus.newBuilder().setOn(true));
            }
        });

        assertThat(remove("127.0.0.4")).as(shell.err()).isZero();

        assertThat(cluster.requests())
                .containsExactly("DECOMMISSIONING [dn4]", "copied [dn4]", "SCM removes peer4", "OM removes peer4");
    }

    @Test
    void afterAForcedRemovalTheDisksMustBeKept() {
        cluster.start(1, 3);

        assertThat(remove("127.0.0.4 --force")).as(shell.err()).isZero();

        assertThat(cluster.requests()).startsWith("DECOMMISSIONING [dn4] forced");
        assertThat(shell.out()).contains("keep its disks until 'ozone backup check'");
    }

    @Test
    void aRepeatedRemovalTakesOnlyTheStepsThatAreLeft() {
        cluster.start(4, 0);
        cluster.set("127.0.0.4", node -> node.datanode.setOperationalState(OperationalState.DECOMMISSIONED));

        assertThat(remove("127.0.0.4 --dry-run")).as(shell.err()).isZero();
        assertThat(shell.out().strip()).isEqualTo("127.0.0.4 can be removed. It would leave the OM and SCM groups.");

        assertThat(remove("127.0.0.4")).as(shell.err()).isZero();
        assertThat(cluster.requests()).containsExactly("SCM removes peer4", "OM removes peer4");
        assertThat(shell.out()).as("the first run may have been forced").contains("keep its disks");

        assertThat(remove("127.0.0.4 --dry-run")).as(shell.err()).isZero();
        assertThat(shell.out().strip()).isEqualTo("127.0.0.4 is removed already.");
    }

    @Test
    void aDryRunShowsTheStepsAndTakesNone() {
        cluster.start(4, 1);

        assertThat(remove("127.0.0.5 --dry-run")).as(shell.err()).isZero();
        assertThat(shell.out().strip())
                .isEqualTo("127.0.0.5 can be removed. Its data would be copied to the other nodes.");

        assertThat(remove("127.0.0.2 --dry-run --json")).as(shell.err()).isZero();
        assertThat(shell.out()).isEqualToIgnoringWhitespace("""
                {"host": "127.0.0.2", "datanodes": ["dn2"], "groups": ["SCM", "OM"], "removed": false}""");
        assertThat(cluster.requests()).isEmpty();
    }

    @Test
    void theCommandSaysWhatItWaitsFor() {
        cluster.start(1, 3);
        Departure.Builder copying = departure(OperationalState.DECOMMISSIONING)
                .setRemaining(2)
                .setRemainingBytes(3L << 30)
                .addBlockers(ContainerFinding.newBuilder()
                        .setContainerId(7)
                        .setReason("It lacks a copy")
                        .setNextStep("SCM copies it"));
        cluster.set(state -> state.departures.addAll(List.of(
                departure(OperationalState.DECOMMISSIONING).build(),
                copying.build(),
                copying.setEstimatedMillis(120_000).build())));

        assertThat(remove("127.0.0.4")).as(shell.err()).isZero();

        assertThat(shell.err().lines())
                .containsExactly(
                        "Waiting for SCM to close the pipelines of 127.0.0.4, or to declare it dead",
                        "Waiting for 2 containers with 3.0 GB. Container 7: It lacks a copy. SCM copies it",
                        "Waiting for 2 containers with 3.0 GB, about 2 min. Container 7: It lacks a copy."
                                + " SCM copies it");
    }

    @Test
    void aPeerThatIsReturnedToServiceMeanwhileStaysInItsGroups() {
        cluster.start(4, 0);
        cluster.set(state ->
                state.departures.add(departure(OperationalState.IN_SERVICE).build()));

        assertThat(remove("127.0.0.4")).isEqualTo(1);

        assertThat(shell.err()).contains("An administrator has returned 127.0.0.4 to service");
        assertThat(cluster.requests()).containsExactly("DECOMMISSIONING [dn4]");
    }

    @Test
    void threePeersMustRemain() {
        cluster.start(3, 1);

        assertRefused("127.0.0.2 --force", 5, "Only 2 of the 3 SCMs would remain");
        assertThat(shell.err()).contains("'ozone node --peers 127.0.0.1,127.0.0.3,NEW_HOST ...'");
    }

    @Test
    void theOtherPeersMustBeAMajority() {
        cluster.start(4, 1);
        cluster.stop("127.0.0.3");

        assertRefused("127.0.0.4", 8, "The SCM group could lose its majority. Start 127.0.0.3 first");
    }

    @Test
    void nodesThatAreSilentOrInMaintenanceDoNotCountForTheReplicas() {
        cluster.start(1, 4);
        cluster.stop("127.0.0.2");
        cluster.set("127.0.0.3", node -> node.datanode.setOperationalState(OperationalState.IN_MAINTENANCE));

        assertRefused("127.0.0.5", 8, "2 nodes would remain to hold the data, and its replicas need 3");
    }

    @Test
    void aPeerDoesNotRemoveItself() {
        cluster.start(4, 0);

        assertRefused("127.0.0.4 -D hdds.datanode.hostname=127.0.0.4", 2, "Run this command on another peer");
    }

    @Test
    void aSeparateOmOrScmIsNotRemoved() {
        cluster.start(4, 0);
        cluster.set(state -> state.runsNodes = false);

        assertRefused("127.0.0.4", 5, "127.0.0.4 runs a separate OM or SCM");
    }

    @Test
    void anUnknownHostIsRefused() {
        cluster.start(1, 0);

        assertRefused("Host9", 2, "The cluster has no host 'host9'");
    }

    @Test
    void nothingIsRemovedWithoutLeaders() {
        cluster.start(3, 0);
        cluster.stop("127.0.0.1");
        cluster.stop("127.0.0.2");

        assertRefused("127.0.0.2", 8, "A removal needs leaders of OM and SCM");
    }

    private void assertRefused(String arguments, int exitCode, String message) {
        assertThat(remove(arguments)).as(shell.err()).isEqualTo(exitCode);
        assertThat(shell.err()).contains(message);
        assertThat(shell.out()).isEmpty();
        assertThat(cluster.requests()).isEmpty();
    }

    private static Departure.Builder departure(OperationalState state) {
        return Departure.newBuilder().setDatanode(DatanodeInfo.newBuilder().setOperationalState(state));
    }

    private int remove(String arguments) {
        return shell.run(cluster.command("admin node remove " + arguments));
    }
}
