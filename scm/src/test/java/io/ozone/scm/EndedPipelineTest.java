package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.OperationalState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Containers whose pipeline has ended while members were dead, wiped or stuck. */
@Tag("slow")
class EndedPipelineTest extends StripedCluster {
    /** SCM looks at a moment when the members have registered, and have not yet reported their logs. */
    @Test
    void aContainerWithOnlyAFailedWriteIsDeletedAlthoughItsMembersRestart() {
        BlockId block = write(10);
        List<SimulatedDatanode> unreached = leaveOnTwoMembers(block);

        for (int second = 0; second < LONG.toSeconds(); second++) {
            unreached.forEach(scm::register);
            scm.run();
            scm.live(Duration.ofSeconds(1));
        }

        assertThatContainerGoesWith(block);
    }

    @Test
    void aContainerWithOnlyAFailedWriteIsDeletedAlthoughAMemberFinishesItsLogLate() {
        BlockId block = write(10);
        SimulatedDatanode slow = leaveOnTwoMembers(block).get(0);

        slow.unfinishedLogs.add(scm.container(block.getContainerId()).getPipelineId());
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth())
                .isEqualTo(ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE);
        slow.unfinishedLogs.clear();

        assertThatContainerGoesWith(block);
    }

    @Test
    void aMemberThatNeverFinishesItsLogHidesNoLoss() {
        BlockId block = write(10);
        SimulatedDatanode stuck = leaveOnTwoMembers(block).get(0);

        stuck.unfinishedLogs.add(scm.container(block.getContainerId()).getPipelineId());
        scm.live(Duration.ofMinutes(11));

        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);
    }

    /** The dead member keeps the container from closing. */
    @Test
    void twoWipedMembersAndADeadOneAreALossUntilItReturns() {
        BlockId block = write(10);
        List<SimulatedDatanode> members = holders(block);

        members.subList(0, 2).forEach(SimulatedDatanode::wipe);
        scm.cluster.die(members.get(2));
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);

        scm.cluster.comeBack(members.get(2));
        scm.live(LONG);
        assertWhole(block);
    }

    @Test
    void aReplicaThatNeverClosesHidesNoLoss() {
        BlockId block = write(10);
        List<SimulatedDatanode> members = holders(block);

        members.subList(0, 2).forEach(SimulatedDatanode::wipe);
        members.get(2).slowToClose = true;
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth())
                .isEqualTo(ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE);

        members.get(3).replicas.get(block.getContainerId()).state = ContainerState.CONTAINER_UNHEALTHY;
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);
    }

    @Test
    void aLossStaysReportedWhenScmForgetsTheReplicasOfDeadMembers() {
        BlockId block = write(10);
        List<SimulatedDatanode> members = holders(block);
        members.subList(0, 2).forEach(SimulatedDatanode::wipe);
        members.subList(2, 5).forEach(scm.cluster::die);
        scm.live(LONG);

        scm.restart();
        scm.exitSafeMode();
        scm.live(LONG);

        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);
    }

    @Test
    void repairDoesNotWaitForADeadMemberWhenTwoReplicasAreIncomplete() {
        BlockId block = write(10);
        List<SimulatedDatanode> members = holders(block);

        scm.cluster.die(members.get(0));
        members.subList(1, 3).forEach(member -> endWithoutLog(member, block));
        scm.live(LONG.multipliedBy(2));

        assertWhole(block);
    }

    @Test
    void withOnlyIncompleteReplicasAContainerIsAtRiskAndWaitsForAWholeOne() {
        BlockId block = write(10);
        List<SimulatedDatanode> members = holders(block);
        members.subList(0, 2).forEach(scm.cluster::die);
        members.subList(2, 5).forEach(member -> endWithoutLog(member, block));
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_UNHEALTHY);

        members.subList(0, 2).forEach(scm.cluster::comeBack);
        scm.live(LONG);

        assertThat(scm.container(block.getContainerId()).getUsedBytes()).isPositive();
        assertWhole(block);
    }

    @Test
    void aDatanodeStaysWhileTheLogOfItsEmptyReplicaMayHaveALostShard() {
        BlockId block = write(1000);
        List<SimulatedDatanode> members = holders(block);
        members.forEach(member -> endWithoutLog(member, block));
        members.forEach(member -> member.stalled = true);
        members.subList(0, 3)
                .forEach(member ->
                        member.replicas.get(block.getContainerId()).blocks.clear());
        scm.live(SHORT);

        scm.setState(members.get(0), OperationalState.DECOMMISSIONING);
        scm.live(LONG);

        assertThat(scm.datanodes()).anyMatch(info -> info.getOperationalState() == OperationalState.DECOMMISSIONING);
    }

    private static void endWithoutLog(SimulatedDatanode member, BlockId block) {
        SimulatedDatanode.Replica replica = member.replicas.get(block.getContainerId());
        replica.state = ContainerState.CONTAINER_QUASI_CLOSED;
        replica.incomplete = true;
    }

    @Test
    void aStuckLogAndADeadMemberMayHaveTheOnlyCopiesOfAReplicatedContainer() {
        BlockLocation block = scm.allocate(3, 1).get(0);
        long id = block.getBlock().getId().getContainerId();
        String pipelineId = block.getPipeline().getId();
        List<SimulatedDatanode> members = scm.cluster.datanodes.stream()
                .filter(node -> node.pipelines.contains(pipelineId))
                .toList();

        members.forEach(SimulatedDatanode::wipe);
        scm.cluster.die(members.get(0));
        members.get(1).unfinishedLogs.add(pipelineId);
        scm.live(LONG);
        assertThat(scm.inspect(id).getHealth()).isEqualTo(ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE);

        scm.live(LONG.multipliedBy(2));
        assertThat(scm.inspect(id).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);
    }

    /** Returns the other three members, which come back without the pipeline and without a replica. */
    private List<SimulatedDatanode> leaveOnTwoMembers(BlockId block) {
        List<SimulatedDatanode> unreached = holders(block).stream()
                .filter(node -> node.replicas.get(block.getContainerId()).index > 2)
                .toList();
        unreached.forEach(scm.cluster::die);
        scm.live(LONG);
        unreached.forEach(SimulatedDatanode::wipe);
        unreached.forEach(scm.cluster::comeBack);
        return unreached;
    }

    private void assertThatContainerGoesWith(BlockId block) {
        scm.delete(List.of(block));
        scm.live(LONG);
        assertThat(scm.container(block.getContainerId()).getState())
                .as("%s", scm.inspect(block.getContainerId()))
                .isEqualTo(ContainerState.CONTAINER_DELETED);
    }
}
