package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.SafeModeRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single situations in virtual time: the decisions of the pipeline reconciler, the container closer and safe mode. */
@Tag("slow")
class ScmComponentsTest {
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private Settings settings = Settings.defaults()
            .with(ScmSettings.CONTAINER_SIZE, 1000)
            .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
            .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
            .with(ScmSettings.CREATE_FACTOR_ONE, false);

    private SimulatedScm scm;

    @AfterEach
    void close() {
        scm.close();
    }

    @Test
    void aFreshClusterLeavesSafeModeWithItsLastNeededDatanode() {
        start(3);
        scm.beat(scm.datanode(0));
        scm.beat(scm.datanode(1));
        assertThat(scm.safeMode().getOn()).isTrue();
        assertThatThrownBy(() -> scm.allocate(3, 1)).hasMessageContaining("2 datanodes have registered, 3 are needed");
        assertThat(refusal()).isEqualTo(ErrorCode.SCM_IN_SAFE_MODE);
        scm.cluster.die(scm.datanode(2));
        scm.live(SHORT.multipliedBy(3));
        assertThat(refusal()).as("nobody comes any more").isEqualTo(ErrorCode.NOT_ENOUGH_DATANODES);
        scm.cluster.comeBack(scm.datanode(2));
        scm.beat(scm.datanode(2));
        assertThat(scm.safeMode().getOn()).isFalse();
    }

    @Test
    void aRestartedScmWaitsForItsPipelinesAndContainers() {
        settings = settings.with(ScmSettings.SAFE_MODE_DATANODES, 1);
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        fill(block);
        scm.live(SHORT);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        scm.cluster.datanodes.forEach(scm.cluster::die);
        scm.restart();
        assertThat(scm.safeMode().getRulesList())
                .filteredOn(rule -> !rule.getPassed())
                .extracting(SafeModeRule::getName)
                .containsExactlyInAnyOrder(
                        "DataNodeSafeModeRule",
                        "RatisContainerSafeModeRule",
                        "HealthyPipelineSafeModeRule",
                        "OneReplicaPipelineSafeModeRule");
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(SHORT);
        assertThat(scm.safeMode().getRulesList())
                .filteredOn(rule -> !rule.getPassed())
                .extracting(SafeModeRule::getName)
                .containsExactly("HealthyPipelineSafeModeRule");
        scm.cluster.comeBack(scm.datanode(1));
        scm.live(SHORT);
        assertThat(scm.safeMode().getOn()).isFalse();
        assertThat(scm.allocate(3, 1)).hasSize(1);
    }

    @Test
    void containersWithOneReplicaKeepNoReplicatedClusterInSafeMode() {
        settings = settings.with(ScmSettings.SAFE_MODE_DATANODES, 2).with(ScmSettings.CREATE_FACTOR_ONE, true);
        start(3);
        scm.live(SHORT);
        BlockLocation single = scm.allocate(1, 1).get(0);
        fill(single);
        scm.live(SHORT);
        assertThat(state(single)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        scm.cluster.datanodes.stream()
                .filter(node -> node.isIn(single.getPipeline().getMembersList()))
                .forEach(scm.cluster::die);

        scm.restart();
        scm.live(SHORT);

        assertThat(scm.allocate(3, 1)).hasSize(1);
    }

    @Test
    void aRestartedScmLeavesSafeModeWithTwoOfThreeDatanodes() {
        restartWithoutOneDatanode(SHORT);
        assertThat(scm.allocate(3, 1)).hasSize(1);
    }

    @Test
    void aConfiguredNumberOfDatanodesAlsoAppliesToARestart() {
        settings = settings.with(ScmSettings.SAFE_MODE_DATANODES, 3);
        restartWithoutOneDatanode(SHORT);
        assertThat(scm.safeMode().getOn()).isTrue();
    }

    @Test
    void aDatanodeIsNotHealthyBeforeARestartedScmHasHeardIt() {
        restartWithoutOneDatanode(SHORT);
        assertThat(scm.datanodes())
                .extracting(DatanodeInfo::getHealth)
                .containsExactlyInAnyOrder(NodeHealth.HEALTHY, NodeHealth.HEALTHY, NodeHealth.STALE);
    }

    @Test
    void aRestartOfScmRevivesNoDeadDatanode() {
        restartWithoutOneDatanode(Duration.ofMinutes(3));
        assertThat(scm.datanodes())
                .extracting(DatanodeInfo::getHealth)
                .containsExactlyInAnyOrder(NodeHealth.HEALTHY, NodeHealth.HEALTHY, NodeHealth.DEAD);
    }

    private void restartWithoutOneDatanode(Duration absence) {
        start(3);
        scm.live(SHORT);
        scm.cluster.die(scm.datanode(2));
        scm.live(absence);
        scm.restart();
        scm.live(SHORT);
    }

    @Test
    void containersAreNotHealthyBeforeTheyAreChecked() {
        start(3);
        scm.live(SHORT);
        fill(scm.allocate(3, 1).get(0));
        scm.restart();
        assertThat(scm.report().getContainers()).isPositive();
        assertThat(scm.report().getClassesList()).allMatch(health -> health.getCount() == 0);
    }

    @Test
    void aSilentDatanodeIsNotShownAsALeader() {
        start(3);
        scm.live(SHORT);
        write(scm.allocate(3, 1).get(0), 1);
        scm.cluster.datanodes.forEach(scm.cluster::die);
        scm.live(Duration.ofSeconds(61));
        assertThat(scm.listPipelines())
                .isNotEmpty()
                .allMatch(pipeline -> pipeline.getLeader().isEmpty());
    }

    @Test
    void oneOfThreeDatanodesAwayStopsNothing() {
        start(3);
        scm.live(SHORT);
        List<String> before = open();
        assertThat(before).hasSize(2);
        scm.cluster.die(scm.datanode(2));
        scm.live(LONG);
        assertThat(open()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(scm.allocate(3, 5)).hasSize(5);
    }

    @Test
    void whoeverAsksForMoreCopiesThanThereAreDatanodesIsRefusedForGoodOnceNoneComesAnyMore() {
        settings = settings.with(ScmSettings.SAFE_MODE_DATANODES, 1);
        start(1);
        scm.live(SHORT);
        assertThat(refusal()).isEqualTo(ErrorCode.NO_PIPELINE);
        scm.live(SHORT.multipliedBy(2));
        assertThat(refusal()).isEqualTo(ErrorCode.NOT_ENOUGH_DATANODES);
        assertThatThrownBy(() -> scm.allocate(3, 1))
                .hasMessageStartingWith("1 datanode is healthy, 3 are needed. ")
                .hasMessageContaining("ozone.server.default.replication");
    }

    @Test
    void datanodesThatFellSilentAreAwaitedForAMinuteAndThenNamed() {
        settings = settings.with(ScmSettings.STALE_NODE_INTERVAL, "20s");
        start(3);
        scm.live(SHORT);
        scm.cluster.die(scm.datanode(0));
        scm.cluster.die(scm.datanode(1));
        scm.live(Duration.ofSeconds(45));
        assertThat(open()).isEmpty();
        assertThat(refusal()).isEqualTo(ErrorCode.NO_PIPELINE);
        scm.live(Duration.ofSeconds(20));
        assertThat(refusal()).isEqualTo(ErrorCode.NOT_ENOUGH_DATANODES);
        assertThatThrownBy(() -> scm.allocate(3, 1))
                .hasMessageContaining(address(scm.datanode(0)) + " is silent")
                .hasMessageContaining(address(scm.datanode(1)) + " is silent");
    }

    @Test
    void afterARestartTheDatanodesOfBeforeAreAwaitedForAMinute() {
        settings = settings.with(ScmSettings.SAFE_MODE_DATANODES, 1);
        start(1);
        scm.live(SHORT);
        scm.cluster.die(scm.datanode(0));
        scm.restart();
        scm.live(Duration.ofSeconds(50));
        assertThat(refusal()).isEqualTo(ErrorCode.SCM_IN_SAFE_MODE);
        scm.live(Duration.ofSeconds(20));
        assertThat(refusal()).isEqualTo(ErrorCode.NOT_ENOUGH_DATANODES);
    }

    private ErrorCode refusal() {
        return catchThrowableOfType(OzoneException.class, () -> scm.allocate(3, 1))
                .code();
    }

    private static String address(SimulatedDatanode datanode) {
        return datanode.identity.getHost() + ":" + datanode.identity.getDataPort();
    }

    @Test
    void aPipelineWithALostMemberIsClosedOnceItIsReplaced() {
        start(4);
        scm.live(SHORT);
        scm.cluster.die(scm.datanode(0));
        scm.live(LONG);
        assertThat(scm.pipelines())
                .isNotEmpty()
                .allMatch(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .noneMatch(row -> scm.datanode(0).isIn(row.getMembersList()));
    }

    @Test
    void aPipelineWithoutMajorityIsClosedAndItsContainersWaitForOne() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        write(block, 1);
        scm.cluster.die(scm.datanode(0));
        scm.cluster.die(scm.datanode(1));
        scm.live(LONG);
        assertThat(open()).isEmpty();
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);
        assertThatThrownBy(() -> scm.allocate(3, 1)).hasMessageContaining("1 datanode is healthy, 3 are needed");
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        assertThat(scm.container(container(block)).getBcsid()).isOne();
    }

    /** The others have ended the pipeline without it, so no write to it was acknowledged. */
    @Test
    void aContainerThatOneMemberAloneHasIsClosedAsItIs() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        write(block, 1);
        scm.datanode(1).replicas.remove(container(block));
        scm.datanode(2).replicas.remove(container(block));
        scm.cluster.datanodes.forEach(datanode -> datanode.pipelines.clear());
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        assertThat(scm.cluster.datanodes)
                .extracting(datanode -> datanode.replicas.get(container(block)).state)
                .containsOnly(ContainerState.CONTAINER_CLOSED);
    }

    /** They were away when the pipeline ended, and return with an empty log. */
    @Test
    void aContainerThatOneMemberAloneHasIsClosedWhenTheOthersReturn() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        write(block, 1);
        for (int away : List.of(0, 1)) {
            scm.cluster.die(scm.datanode(away));
            scm.datanode(away).replicas.remove(container(block));
        }
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);
        scm.cluster.comeBack(scm.datanode(1));
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        assertThat(scm.cluster.datanodes)
                .extracting(datanode -> datanode.replicas.get(container(block)).state)
                .containsOnly(ContainerState.CONTAINER_CLOSED);
    }

    @Test
    void damagedReplicasAreLocatedBehindTheOthersAndAloneWhenThereAreNoOthers() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        write(block, 1);
        scm.cluster.die(scm.datanode(0));
        scm.cluster.die(scm.datanode(1));
        scm.live(LONG);
        scm.cluster.comeBack(scm.datanode(0));
        scm.cluster.comeBack(scm.datanode(1));
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        List<String> damaged = new ArrayList<>();
        for (int next : List.of(1, 0, 2)) {
            SimulatedDatanode node = scm.datanode(next);
            node.replicas.get(container(block)).state = ContainerState.CONTAINER_UNHEALTHY;
            damaged.add(node.uuid());
            scm.live(SHORT);
            List<Datanode> where = scm.locate(container(block)).getPipeline().getMembersList();
            assertThat(where).hasSize(3);
            assertThat(where.subList(3 - damaged.size(), 3))
                    .extracting(Datanode::getUuid)
                    .containsExactlyInAnyOrderElementsOf(damaged);
        }
    }

    @Test
    void aReplicaThatLagsIsNeverClosedAsTheWhole() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        write(block, 1);
        // Datanode 2 misses the second write. Then the pipeline is removed, and only datanode 2 is alive.
        scm.cluster.die(scm.datanode(2));
        write(block, 2);
        scm.live(LONG);
        scm.cluster.die(scm.datanode(0));
        scm.cluster.die(scm.datanode(1));
        scm.datanode(2).pipelines.clear();
        scm.restart();
        scm.cluster.comeBack(scm.datanode(2));
        scm.live(LONG);
        assertThat(state(block)).isNotEqualTo(ContainerState.CONTAINER_CLOSED);
        scm.datanode(0).pipelines.clear();
        scm.datanode(1).pipelines.clear();
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG);
        assertThat(state(block)).isEqualTo(ContainerState.CONTAINER_CLOSED);
        assertThat(scm.container(container(block)).getBcsid()).isEqualTo(2);
    }

    @Test
    void factorOnePipelinesComeOnDemand() {
        start(3);
        scm.live(SHORT);
        assertThat(scm.pipelines()).noneMatch(row -> row.getReplication().getFactor() == 1);
        assertThatThrownBy(() -> scm.allocate(1, 1)).hasMessageContaining("no pipeline for RATIS factor 1");
        scm.live(SHORT);
        assertThat(scm.allocate(1, 1)).hasSize(1);
        assertThat(scm.pipelines())
                .filteredOn(row -> row.getReplication().getFactor() == 1)
                .hasSize(1);
    }

    @Test
    void deletionsAreSentAgainUntilEveryReplicaIsDone() {
        start(3);
        scm.live(SHORT);
        BlockLocation block = scm.allocate(3, 1).get(0);
        assertThat(scm.cluster.write(
                        block.getPipeline(),
                        container(block),
                        block.getBlock().getId().getLocalId(),
                        1))
                .isTrue();
        scm.loseReplies(() -> true);
        scm.delete(List.of(block.getBlock().getId()));
        scm.live(SHORT);
        assertThat(scm.deletions()).hasSize(1);
        scm.loseReplies(() -> false);
        scm.live(LONG);
        assertThat(scm.deletions()).isEmpty();
        assertThat(scm.cluster.datanodes)
                .allMatch(node -> node.replicas.get(container(block)).blocks.isEmpty());
    }

    private void start(int datanodes) {
        scm = new SimulatedScm(directory.resolve("scm.db"), settings, datanodes, new Random(1));
    }

    private void write(BlockLocation block, long localId) {
        assertThat(scm.cluster.write(block.getPipeline(), container(block), localId, 10))
                .isTrue();
    }

    private void fill(BlockLocation block) {
        assertThat(scm.cluster.write(block.getPipeline(), container(block), 1, 1000))
                .isTrue();
    }

    private ContainerState state(BlockLocation block) {
        return scm.container(container(block)).getState();
    }

    private static long container(BlockLocation block) {
        return block.getBlock().getId().getContainerId();
    }

    private List<String> open() {
        return scm.pipelines().stream()
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .map(PipelineRow::getId)
                .toList();
    }
}
