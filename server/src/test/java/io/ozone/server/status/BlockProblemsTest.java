package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.recon.Amount;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ScmOverview;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlockProblemsTest {
    private final ScmOverview.Builder scm = ScmOverview.newBuilder()
            .setRepair(ReplicationManagerReply.newBuilder().setRunning(true));

    @BeforeEach
    void loseAContainer() {
        scm.getContainersBuilder()
                .addClassesBuilder()
                .setHealth(ContainerHealth.CONTAINER_MISSING)
                .setCount(1)
                .addSampleBuilder()
                .setContainerId(7);
    }

    @Test
    void aLostContainerIsALossUnlessItIsKnownToHaveNoKeys() {
        assertThat(kinds(Optional.of(3L))).containsExactly(Problem.Kind.CONTAINERS_LOST);
        assertThat(kinds(Optional.empty())).containsExactly(Problem.Kind.CONTAINERS_LOST);
        assertThat(kinds(Optional.of(0L))).containsExactly(Problem.Kind.CONTAINERS_UNSETTLED);

        scm.getContainersBuilder().getClassesBuilder(0).setCount(500);
        assertThat(kinds(Optional.of(0L))).containsExactly(Problem.Kind.CONTAINERS_LOST);
    }

    @Test
    void aClusterThatStartsHasLostNothing() {
        scm.getSafeModeBuilder().setOn(true);

        assertThat(kinds(Optional.of(3L))).containsExactly(Problem.Kind.SAFE_MODE);
    }

    @Test
    void aDatanodeInMaintenanceMayBeOff() {
        DatanodeInfo.Builder datanode =
                scm.clearContainers().addDatanodesBuilder().setHealth(NodeHealth.DEAD);
        assertThat(kinds(Optional.empty())).containsExactly(Problem.Kind.DATANODE_DEAD);

        datanode.setOperationalState(OperationalState.IN_MAINTENANCE);
        assertThat(kinds(Optional.empty())).isEmpty();
    }

    @Test
    void aSecondProcessWithADatanodesUuidIsAProblem() {
        scm.clearContainers()
                .addDatanodesBuilder()
                .setHealth(NodeHealth.HEALTHY)
                .addDuplicates("clone:9859");

        assertThat(kinds(Optional.empty())).containsExactly(Problem.Kind.DATANODE_DUPLICATE);
    }

    private List<Problem.Kind> kinds(Optional<Long> keys) {
        return BlockProblems.of(
                        scm.build(),
                        id -> keys.map(
                                count -> Amount.newBuilder().setCount(count).build()),
                        0)
                .stream()
                .map(Problem::kind)
                .toList();
    }
}
