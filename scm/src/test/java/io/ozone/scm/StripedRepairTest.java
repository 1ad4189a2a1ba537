package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.SafeModeRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The repair of erasure-coded containers. */
@Tag("slow")
class StripedRepairTest extends StripedCluster {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoDatanodesAtATimeCanSufferAnything(long seed) {
        Random random = new Random(seed);
        List<BlockId> blocks = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            blocks.addAll(List.of(write(1000), write(10), write(10)));
            List<SimulatedDatanode> victims = random.ints(0, 8)
                    .distinct()
                    .limit(2)
                    .mapToObj(scm::datanode)
                    .toList();
            for (SimulatedDatanode victim : victims) {
                switch (random.nextInt(4)) {
                    case 0 -> victim.wipe();
                    case 1 ->
                        victim.replicas.values().forEach(replica -> replica.state = ContainerState.CONTAINER_UNHEALTHY);
                    default -> scm.cluster.die(victim);
                }
            }
            scm.delete(List.of(blocks.remove(random.nextInt(blocks.size()))));
            scm.loseReplies(() -> random.nextInt(4) == 0);
            scm.live(Duration.ofSeconds(random.nextInt(200)));
            if (random.nextInt(3) == 0) {
                scm.restart();
            }
            assertThat(blocks).allMatch(block -> Set.copyOf(indexes(block)).size() >= 3);
            victims.forEach(scm.cluster::comeBack);
            scm.loseReplies(() -> false);
            scm.live(LONG);
            blocks.forEach(this::assertWhole);
        }
        scm.delete(blocks);
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);
        assertThat(scm.cluster.datanodes).allMatch(node -> node.replicas.isEmpty());
        assertThat(scm.deletions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 1000})
    void moreLossesThanParityAreReportedAndWhatIsLeftIsKept(int bytes) {
        BlockId block = write(bytes);
        List<SimulatedDatanode> lost = holders(block).subList(0, 3);
        lost.forEach(scm.cluster::die);
        scm.live(LONG);
        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);

        scm.cluster.comeBack(lost.get(0));
        scm.live(LONG);

        assertWhole(block);
    }

    /** After a power failure, datanodes return one by one. An index that is computed too early lacks blocks. */
    @ParameterizedTest
    @EnumSource(names = {"CONTAINER_OPEN", "CONTAINER_QUASI_CLOSED", "CONTAINER_UNHEALTHY"})
    void anIndexIsNotComputedWhileTheReplicasThatItNeedsStillCloseOrAreOffline(ContainerState state) {
        BlockId block = write(1000);
        List<SimulatedDatanode> holders = holders(block);
        scm.cluster.datanodes.forEach(node -> node.stalled = true);
        holders.subList(0, 3).forEach(scm.cluster::die);
        scm.live(LONG);

        holders.get(2).slowToClose = true;
        SimulatedDatanode.Replica late = holders.get(2).replicas.get(block.getContainerId());
        late.state = state;
        late.diskFailed = state == ContainerState.CONTAINER_UNHEALTHY;
        scm.cluster.comeBack(holders.get(2));
        scm.live(Duration.ofMinutes(3));
        assertThat(scm.cluster.datanodes).allMatch(node -> node.copying.isEmpty());
        assertThat(scm.inspect(block.getContainerId()).getHealth())
                .isEqualTo(
                        late.diskFailed
                                ? ContainerHealth.CONTAINER_MISSING
                                : ContainerHealth.CONTAINER_UNDER_REPLICATED);

        late.state = ContainerState.CONTAINER_CLOSED;
        late.diskFailed = false;
        scm.cluster.datanodes.forEach(node -> node.stalled = false);
        scm.live(LONG);
        assertWhole(block);
    }

    @Test
    void aSuppressedLossIsNotReportedAlthoughSomeIndexesAreLeft() {
        BlockId block = write(1000);
        List<SimulatedDatanode> lost = holders(block).subList(0, 3);
        lost.forEach(scm.cluster::die);
        scm.live(LONG);

        scm.suppress(block.getContainerId());
        scm.live(SHORT);
        assertThat(scm.report().getClassesList())
                .flatMap(some -> some.getSampleList())
                .noneMatch(finding -> finding.getContainerId() == block.getContainerId());

        scm.cluster.comeBack(lost.get(0));
        scm.live(LONG);
        assertWhole(block);
    }

    @Test
    void anIndexThatLacksBlocksGetsThemAndTheRestOfAFailedWriteIsNoLoss() {
        BlockId block = write(1000);
        holders(block).get(0).replicas.get(block.getContainerId()).blocks.clear();
        holders(block).get(1).replicas.get(block.getContainerId()).blocks.add(-1L);
        scm.live(LONG);
        assertWhole(block);

        SimulatedDatanode away = holders(block).get(1);
        scm.cluster.die(away);
        scm.live(LONG);
        scm.cluster.comeBack(away);
        scm.live(LONG);
        assertWhole(block);
    }

    /** All datanodes run without their disks for a while, and report no replica of the open container. */
    @Test
    void shardsThatReturnRestoreAContainerThatWasTakenForEmpty() {
        BlockId block = write(10);
        Map<SimulatedDatanode, SimulatedDatanode.Replica> hidden = new LinkedHashMap<>();
        holders(block).forEach(node -> hidden.put(node, node.replicas.get(block.getContainerId())));
        hidden.keySet().forEach(SimulatedDatanode::wipe);
        scm.live(LONG);
        assertThat(scm.container(block.getContainerId()).getState()).isEqualTo(ContainerState.CONTAINER_DELETED);

        hidden.forEach((node, replica) -> {
            node.replicas.put(block.getContainerId(), replica);
            scm.live(SHORT);
        });
        scm.live(LONG);
        assertWhole(block);
    }

    /** No report of a replica follows the close, and the next check of all containers is minutes away. */
    @Test
    void aContainerIsCheckedAsSoonAsItIsClosed() {
        long unwritten = scm.allocate(3, 1).get(0).getBlock().getId().getContainerId();
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(Duration.ofMinutes(2));
        assertThat(scm.container(unwritten).getState()).isEqualTo(ContainerState.CONTAINER_DELETED);
    }

    @Test
    void safeModeWaitsForEnoughIndexesToReadAContainer() {
        List<SimulatedDatanode> lost = holders(write(1000)).subList(0, 3);
        lost.forEach(scm.cluster::die);
        scm.restart();
        scm.live(SHORT);
        assertThat(scm.safeMode().getOn()).isTrue();
        assertThat(scm.safeMode().getRulesList())
                .filteredOn(rule -> !rule.getPassed())
                .extracting(SafeModeRule::getName)
                .contains("ECContainerSafeModeRule");
        scm.cluster.comeBack(lost.get(0));
        scm.live(SHORT);
        assertThat(scm.safeMode().getOn()).as("%s", scm.safeMode()).isFalse();
    }

    @Test
    void safeModeDoesNotWaitForAContainerWhoseWritesReachedOnlyOneMember() {
        BlockLocation location = scm.awaitBlock(CODE);
        BlockId block = location.getBlock().getId();
        scm.cluster.write(location.getPipeline(), block.getContainerId(), block.getLocalId(), 10);
        List<SimulatedDatanode> unreached = holders(block).subList(1, 5);
        unreached.forEach(node -> node.replicas.remove(block.getContainerId()));
        unreached.forEach(scm.cluster::die);
        scm.live(LONG);
        unreached.forEach(node -> node.pipelines.clear());
        unreached.forEach(scm.cluster::comeBack);
        scm.live(LONG);
        assertThat(holders(block)).hasSize(1);

        scm.restart();
        scm.live(LONG);

        assertThat(scm.safeMode().getOn()).as("%s", scm.safeMode()).isFalse();
    }

    @Test
    void aDatanodeThatFailedOneClientIsAvoidedForAllLongBeforeItIsStale() {
        SimulatedDatanode dead = holders(write(10)).get(0);
        scm.cluster.die(dead);

        assertThat(dead.isIn(scm.awaitBlock(CODE, dead.uuid()).getPipeline().getMembersList()))
                .isFalse();
        assertThat(Stream.generate(() -> scm.awaitBlock(CODE)).limit(20))
                .noneMatch(block -> dead.isIn(block.getPipeline().getMembersList()));
    }

    @Test
    void replicasAreScatteredAgainWhenTheirDatanodesMoveToOneRack() {
        BlockId block = write(1000);
        assertThat(holders(block).stream()
                        .map(node -> node.identity.getLocation())
                        .distinct())
                .hasSize(4);

        holders(block).subList(0, 4).forEach(node -> locate(node, "/new"));
        scm.live(LONG);

        assertWhole(block);
        assertThat(holders(block))
                .filteredOn(node -> node.identity.getLocation().equals("/new"))
                .hasSize(2);
    }

    /** A damaged replica still has the shards of most blocks, and it may have to stay for the others. */
    @Test
    void theOnlyFreeDatanodeGetsTheIndexThatIsGone() {
        BlockId block = write(1000);
        List<SimulatedDatanode> holders = holders(block);
        scm.cluster.datanodes.stream().filter(node -> !holders.contains(node)).forEach(scm.cluster::die);
        scm.live(LONG);
        scm.cluster.datanodes.forEach(node -> node.slowToDelete = true);
        IntFunction<SimulatedDatanode> holderOf = index -> holders.stream()
                .filter(node -> node.replicas.get(block.getContainerId()).index == index)
                .findAny()
                .orElseThrow();
        SimulatedDatanode emptied = holderOf.apply(4);

        holderOf.apply(1).replicas.get(block.getContainerId()).state = ContainerState.CONTAINER_UNHEALTHY;
        scm.live(SHORT);
        emptied.replicas.clear();
        emptied.registered = false;
        scm.live(LONG);

        assertThat(emptied.replicas.get(block.getContainerId()).index).isEqualTo(4);
    }

    @Test
    void damagedIndexesAreReplacedInPlaceWhenThereIsNoOtherDatanode() {
        BlockId block = write(1000);
        List<SimulatedDatanode> holders = holders(block);
        scm.cluster.datanodes.stream().filter(node -> !holders.contains(node)).forEach(scm.cluster::die);
        scm.live(LONG);

        holders.subList(0, 2)
                .forEach(node -> node.replicas.get(block.getContainerId()).state = ContainerState.CONTAINER_UNHEALTHY);
        scm.live(LONG);

        assertWhole(block);
    }

    @ParameterizedTest
    @CsvSource({"DECOMMISSIONING, DECOMMISSIONED, 5", "ENTERING_MAINTENANCE, IN_MAINTENANCE, 4"})
    void datanodesLeaveOnlyWhenEnoughIndexesAreElsewhere(OperationalState asked, OperationalState reached, int left) {
        BlockId block = write(10);
        List<SimulatedDatanode> leaving = holders(block).subList(0, 2);
        leaving.forEach(node -> scm.setState(node, asked));
        scm.live(LONG);

        leaving.forEach(scm.cluster::die);
        assertThat(scm.datanodes())
                .filteredOn(info -> info.getOperationalState() == reached)
                .hasSize(2);
        assertThat(indexes(block)).doesNotHaveDuplicates().hasSize(left);
    }

    @Test
    void anOpenReplicaFromABackupLearnsOfTheDeletionsThatItHasForgotten() {
        BlockId deleted = write(10);
        long container = deleted.getContainerId();
        BlockId kept = deleted.toBuilder().setLocalId(deleted.getLocalId() + 1).build();
        assertThat(scm.cluster.write(scm.locate(container).getPipeline(), container, kept.getLocalId(), 10))
                .isTrue();
        scm.delete(List.of(deleted));
        scm.live(LONG);
        assertThat(scm.deletions()).isEmpty();
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_OPEN);

        SimulatedDatanode restored = holders(kept).get(0);
        SimulatedDatanode.Replica replica = restored.replicas.get(container);
        replica.blocks.add(deleted.getLocalId());
        replica.deleted.clear();
        replica.deletedTransaction = 0;
        restored.registered = false;
        scm.live(LONG);

        assertThat(indexes(deleted)).isEmpty();
        assertWhole(kept);
    }

    @Test
    void aContainerStaysOpenWhileAReplicaAppliesItsDeletionsAgainAfterEachCrash() {
        BlockId block = write(10);
        scm.delete(List.of(block));
        scm.live(LONG);
        SimulatedDatanode crashed = holders(block).get(0);
        SimulatedDatanode.Replica replica = crashed.replicas.get(block.getContainerId());
        long applied = replica.deletedTransaction;

        for (long reported : new long[] {0, applied, 0, applied}) {
            replica.deletedTransaction = reported;
            crashed.registered = false;
            scm.live(Duration.ofMinutes(2));
        }

        assertThat(scm.container(block.getContainerId()).getState()).isEqualTo(ContainerState.CONTAINER_OPEN);
    }
}
