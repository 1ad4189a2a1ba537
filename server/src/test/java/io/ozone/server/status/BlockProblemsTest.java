package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.Datanode;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicationManagerReply;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlockProblemsTest {
    private final ScmOverview.Builder scm = ScmOverview.newBuilder()
            .setRepair(ReplicationManagerReply.newBuilder().setRunning(true));

    private final Map<String, String> silent = new HashMap<>();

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
    void aContainerIsAsBadAsWhatRemainsOfItsCopies() {
        Map<ContainerHealth, List<Problem.Kind>> verdicts = Map.of(
                ContainerHealth.CONTAINER_UNHEALTHY, List.of(Problem.Kind.CONTAINERS_LOST),
                ContainerHealth.CONTAINER_UNDER_REPLICATED, List.of(Problem.Kind.COPIES_MISSING),
                ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK, List.of(Problem.Kind.COPIES_MISSING),
                ContainerHealth.CONTAINER_MIS_REPLICATED, List.of(Problem.Kind.CONTAINERS_UNSETTLED),
                ContainerHealth.CONTAINER_OVER_REPLICATED, List.of());

        verdicts.forEach((health, expected) -> {
            scm.getContainersBuilder().getClassesBuilder(0).setHealth(health);
            assertThat(kinds(Optional.empty())).as(health.name()).isEqualTo(expected);
        });
    }

    @Test
    void aDeletionIsSlowAfterAnHour() {
        scm.clearContainers().addDeletionsBuilder().setName("queued").setOldestMillis(1);
        long hourLater = 1 + Duration.ofHours(1).toMillis();

        assertThat(BlockProblems.of(scm.build(), id -> Optional.empty(), hourLater))
                .isEmpty();
        assertThat(BlockProblems.of(scm.build(), id -> Optional.empty(), hourLater + 1))
                .extracting(Problem::kind)
                .containsExactly(Problem.Kind.DELETION_SLOW);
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

    @Test
    void aDatanodeThatDoesNotAnswerIsAProblemBeforeScmNoticesIt() {
        scm.clearContainers()
                .addDatanodesBuilder()
                .setHealth(NodeHealth.HEALTHY)
                .getDatanodeBuilder()
                .setUuid("one");
        assertThat(kinds(Optional.empty())).isEmpty();

        silent.put("one", "refused");
        assertThat(kinds(Optional.empty())).containsExactly(Problem.Kind.DATANODE_STALE);
    }

    @Test
    void aDeadDatanodeWhoseMachineHasReturnedEmptyIsNoProblem() {
        scm.clearContainers()
                .addDatanodesBuilder()
                .setHealth(NodeHealth.DEAD)
                .getDatanodeBuilder()
                .setHost("a");
        Datanode.Builder other = scm.addDatanodesBuilder()
                .setHealth(NodeHealth.HEALTHY)
                .getDatanodeBuilder()
                .setHost("b");
        assertThat(kinds(Optional.empty())).containsExactly(Problem.Kind.DATANODE_DEAD);

        other.setHost("a");
        assertThat(kinds(Optional.empty())).isEmpty();
    }

    private List<Problem.Kind> kinds(Optional<Long> keys) {
        ClusterView view = new ClusterView(
                List.of(),
                Optional.of(scm.build()),
                scm.getDatanodesList(),
                new DatanodeWatch.Seen(Map.of(), silent, Deployment.DAEMONS),
                Optional.empty(),
                Optional.empty(),
                Marks.NONE,
                0);
        return ClusterProblems.of(
                        view,
                        id -> keys.map(
                                count -> Amount.newBuilder().setCount(count).build()),
                        Optional.empty())
                .stream()
                .map(Problem::kind)
                .toList();
    }
}
