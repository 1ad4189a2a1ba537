package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single situations in virtual time: what SCM does about containers that are not healthy. */
@Tag("slow")
class RepairTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(4);

    @TempDir
    Path directory;

    private SimulatedScm scm;

    @BeforeEach
    void start() {
        Settings settings = Settings.defaults()
                .with(ScmSettings.CONTAINER_SIZE, 1000)
                .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                .with(ScmSettings.CREATE_FACTOR_ONE, false);
        scm = new SimulatedScm(directory.resolve("scm.db"), settings, 5, new Random(1));
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    @Test
    void theContainersOfADeadDatanodeAreCopiedToOthers() {
        long container = closedContainer();
        SimulatedDatanode dead = holders(container).get(0);
        scm.cluster.die(dead);
        scm.live(SHORT);
        assertThat(living(container)).as("it may come back soon").hasSize(2);
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
        assertThat(living(container))
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L)));
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDatanodeIsDeadAtOnceWhenAnotherRegistersAtItsAddress(boolean scmRestarts) {
        long container = closedContainer();
        SimulatedDatanode wiped = holders(container).get(0);
        wiped.wipe();
        wiped.identity =
                wiped.identity.toBuilder().setUuid(new UUID(1, 1).toString()).build();
        if (scmRestarts) {
            scm.restart();
        }

        scm.live(Duration.ofSeconds(50));

        assertThat(living(container)).hasSize(3);
    }

    /** An operator who replaces datanodes in turn goes on when the report shows only healthy containers. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void noContainerIsReportedHealthyUntilTheWritesOfAWipedMemberAreCopied(boolean isWritten, boolean scmRestarts) {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        if (isWritten) {
            assertThat(scm.cluster.write(block.getPipeline(), container, 1, 10)).isTrue();
        }
        List<SimulatedDatanode> others = scm.cluster.datanodes.stream()
                .filter(node -> !node.isIn(block.getPipeline().getMembersList()))
                .toList();
        others.forEach(scm.cluster::die);
        scm.live(LONG);
        SimulatedDatanode wiped = scm.cluster.datanodes.stream()
                .filter(node -> !others.contains(node))
                .findFirst()
                .orElseThrow();
        wiped.wipe();
        wiped.identity =
                wiped.identity.toBuilder().setUuid(new UUID(1, 1).toString()).build();
        if (scmRestarts) {
            scm.restart();
        }
        BooleanSupplier isRepaired = () -> isWritten
                ? living(container).size() == 3
                : scm.container(container).getState().compareTo(ContainerState.CONTAINER_CLOSED) >= 0;

        for (int i = 0; i < LONG.toSeconds() && !isRepaired.getAsBoolean(); i++) {
            scm.live(Duration.ofSeconds(1));
            assertThat(isRepaired.getAsBoolean() || reported().contains(container))
                    .as("%s", scm.container(container))
                    .isTrue();
        }

        scm.live(LONG.multipliedBy(3));
        assertThat(isRepaired.getAsBoolean()).isTrue();
        assertThat(reported()).doesNotContain(container);
    }

    @Test
    void aClosingContainerWithADamagedReplicaIsNotHealthy() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, 10)).isTrue();
        scm.live(SHORT);
        SimulatedDatanode damaged = holders(container).get(0);
        damaged.replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;

        scm.beat(damaged);

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSING);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_OPEN_UNHEALTHY);
    }

    @Test
    void aContainerClosesWithAllBlocksOnceAllMembersAreHeardAlthoughTwoLogsWereDamaged() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, 10)).isTrue();
        List<SimulatedDatanode> members = holders(container);
        for (SimulatedDatanode member : members) {
            member.pipelines.remove(block.getPipeline().getId());
            member.replicas.get(container).state = ContainerState.CONTAINER_QUASI_CLOSED;
            member.replicas.get(container).incomplete = member != members.get(0);
        }
        members.get(0).replicas.get(container).logTerm = 2;
        members.get(1).replicas.get(container).blocks.add(2L);
        long latest = ++members.get(1).replicas.get(container).bcsid;
        scm.cluster.die(members.get(2));
        scm.restart();
        scm.live(LONG.multipliedBy(3));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        scm.cluster.comeBack(members.get(2));
        scm.live(LONG.multipliedBy(3));

        assertThat(scm.container(container).getBcsid()).isEqualTo(latest);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
        assertThat(holders(container))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L, 2L)));
    }

    /** The cancellation does not reach a copy that has fetched its blocks and is about to finish. */
    @Test
    void emptyReplicasAreKeptWhileACopyWithTheirDeletedBlocksMayArrive() {
        long container = closedContainer();
        SimulatedDatanode source = holders(container).get(0);
        SimulatedDatanode.Replica fetched = source.replicas.get(container).copy(source.uuid());
        SimulatedDatanode target = scm.cluster.datanodes.stream()
                .filter(node -> !node.replicas.containsKey(container))
                .findFirst()
                .orElseThrow();
        target.stalled = true;
        target.copying.put(container, CopyContainerCommand.getDefaultInstance());
        scm.delete(List.of(
                BlockId.newBuilder().setContainerId(container).setLocalId(1).build()));
        scm.live(LONG);

        target.copying.clear();
        target.stalled = false;
        target.replicas.put(container, fetched);
        scm.live(LONG);

        assertThat(holders(container)).isEmpty();
    }

    @Test
    void aContainerThatAMajorityNeverHadClosesAlthoughItsOnlyReplicaIsIncomplete() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        List<SimulatedDatanode> members = endPipeline(block);
        members.get(0).replicas.put(container, quasiClosed(block, true));
        scm.cluster.die(members.get(1));
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        scm.cluster.comeBack(members.get(1));
        scm.live(LONG.multipliedBy(2));

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSED);
    }

    @Test
    void aContainerThatAMajorityNeverHadClosesAlthoughOnlyCopiesAreLeft() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        List<SimulatedDatanode> members = endPipeline(block);
        members.get(0).replicas.put(container, quasiClosed(block, false));
        scm.cluster.die(members.get(1));
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        members.get(0).replicas.remove(container);
        scm.live(LONG);
        scm.cluster.comeBack(members.get(1));
        scm.live(LONG.multipliedBy(2));

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSED);
    }

    @Test
    void aCompleteReplicaClosesAContainerWhenNoMemberIsLeftToWaitFor() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        List<SimulatedDatanode> members = endPipeline(block);
        members.get(0).replicas.put(container, quasiClosed(block, false));
        members.get(1).replicas.put(container, quasiClosed(block, true));
        scm.cluster.die(members.get(1));
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        members.get(2).otherDisk = VolumeReport.newBuilder().setFailed(true).build();
        scm.live(LONG);
        scm.cluster.comeBack(members.get(1));
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        members.get(2).otherDisk = VolumeReport.getDefaultInstance();
        scm.live(LONG.multipliedBy(2));

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSED);
    }

    /** A write that both have acknowledged may be only in their damaged logs. */
    @Test
    void twoIncompleteReplicasDontCloseAContainerThatTheThirdMemberNeverHad() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        endPipeline(block).subList(0, 2).forEach(member -> member.replicas.put(container, quasiClosed(block, true)));

        scm.live(LONG.multipliedBy(2));

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);
    }

    @Test
    void aMemberWithAnUnusedReplicaIsNotTakenForOneThatWroteNothing() {
        BlockLocation block = scm.awaitBlock(Schemes.THREE_COPIES);
        long container = block.getBlock().getId().getContainerId();
        List<SimulatedDatanode> members = endPipeline(block);
        members.get(0).replicas.put(container, quasiClosed(block, false));
        members.get(2).otherDisk =
                VolumeReport.newBuilder().addUnusedReplicas(container).build();
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_QUASI_CLOSED);

        members.get(2).otherDisk = VolumeReport.getDefaultInstance();
        scm.live(LONG.multipliedBy(2));

        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSED);
    }

    /** Returns the members. */
    private List<SimulatedDatanode> endPipeline(BlockLocation block) {
        List<SimulatedDatanode> members = scm.cluster.datanodes.stream()
                .filter(node -> node.isIn(block.getPipeline().getMembersList()))
                .toList();
        members.forEach(node -> node.pipelines.remove(block.getPipeline().getId()));
        return members;
    }

    private static SimulatedDatanode.Replica quasiClosed(BlockLocation block, boolean incomplete) {
        SimulatedDatanode.Replica replica =
                new SimulatedDatanode.Replica(block.getPipeline().getId());
        replica.state = ContainerState.CONTAINER_QUASI_CLOSED;
        replica.incomplete = incomplete;
        replica.blocks.add(1L);
        replica.bcsid = 1;
        return replica;
    }

    @Test
    void aDatanodeThatReturnsLeavesNoFourthCopy() {
        long container = closedContainer();
        SimulatedDatanode away = holders(container).get(0);
        scm.cluster.die(away);
        scm.live(LONG);
        scm.cluster.comeBack(away);
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @Test
    void aDeletionThatIsNoLongerNeededDoesNotCountTowardsItsDatanodesLimit() {
        long container = closedContainer();
        SimulatedDatanode fourth = scm.cluster.datanodes.stream()
                .filter(node -> !holders(container).contains(node))
                .findFirst()
                .orElseThrow();
        SimulatedDatanode.Replica whole = holders(container).get(0).replicas.get(container);
        fourth.replicas.put(container, new SimulatedDatanode.Replica(whole.pipelineId));
        scm.loseReplies(() -> true);
        scm.live(SHORT);
        assertThat(scm.repairs().getDeleting()).isOne();

        holders(container).stream()
                .filter(node -> node != fourth)
                .findFirst()
                .orElseThrow()
                .replicas
                .remove(container);
        fourth.replicas.put(container, whole.copy(""));
        scm.live(SHORT);

        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
        assertThat(scm.repairs().getDeleting()).isZero();
    }

    /** The dead datanode was told to delete its useless replica, and never did. */
    @Test
    void aSurplusCopyGoesAlsoWhenADeadDatanodeHasAUselessReplica() {
        long container = closedContainer();
        List<SimulatedDatanode> others = scm.cluster.datanodes.stream()
                .filter(node -> !holders(container).contains(node))
                .toList();
        SimulatedDatanode.Replica whole = holders(container).get(0).replicas.get(container);
        others.get(0).replicas.put(container, new SimulatedDatanode.Replica(whole.pipelineId));
        scm.loseReplies(() -> true);
        scm.live(SHORT);
        scm.cluster.die(others.get(0));
        scm.loseReplies(() -> false);
        others.get(1).replicas.put(container, whole.copy(""));
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @Test
    void theLastReplicaIsCopiedAlthoughItLacksTheLatestBlocks() {
        long container = closedContainer(1, 2);
        List<SimulatedDatanode> holders = holders(container);
        holders.get(1).replicas.remove(container);
        holders.get(2).replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        holders.get(2).replicas.get(container).diskFailed = true;

        SimulatedDatanode.Replica last = holders.get(0).replicas.get(container);
        last.state = ContainerState.CONTAINER_QUASI_CLOSED;
        last.blocks.remove(2L);
        last.bcsid--;
        scm.live(LONG);

        assertThat(living(container))
                .filteredOn(node -> node != holders.get(2))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L)));
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_UNHEALTHY_OVER_REPLICATED);
    }

    @Test
    void aCopyThatCantBeMadeSaysWhatItWaitsFor() {
        long container = closedContainer();
        scm.cluster.datanodes.stream()
                .filter(node -> !holders(container).contains(node))
                .forEach(scm.cluster::die);
        scm.cluster.die(holders(container).get(0));
        scm.live(LONG);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_UNDER_REPLICATED);
        assertThat(scm.inspect(container).getNextStep()).contains("another datanode in service that has room");
    }

    @Test
    void damagedReplicasAreReplacedInPlaceWhenThereIsNoOtherDatanode() {
        long container = closedContainer();
        List<SimulatedDatanode> holders = holders(container);
        scm.cluster.datanodes.stream().filter(node -> !holders.contains(node)).forEach(scm.cluster::die);
        holders.subList(0, 2).forEach(node -> {
            node.replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
            node.replicas.get(container).blocks.clear();
        });
        for (int second = 0; second < LONG.toSeconds(); second++) {
            scm.live(Duration.ofSeconds(1));
            assertThat(living(container)).hasSizeGreaterThanOrEqualTo(2);
        }
        assertThat(living(container)).hasSize(3);
        assertThat(living(container))
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L)));
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @Test
    void aBlockThatOneReplicaHasLostIsFetchedFromTheOthers() {
        long container = closedContainer(1, 2);
        SimulatedDatanode.Replica poor = holders(container).get(0).replicas.get(container);
        poor.blocks.remove(2L);
        scm.live(SHORT.multipliedBy(2));
        assertThat(poor.blocks).isEqualTo(Set.of(1L, 2L));
        assertThat(scm.inspect(container).getReason()).isEmpty();
    }

    /** The deposed leader has more unacknowledged blocks than the others have acknowledged ones since. */
    @Test
    void theReplicaOfADeposedLeaderDoesNotReplaceTheOthers() {
        long container = closedContainer(1, 2);
        // Without another datanode, a copy can only take the place of a replica.
        scm.cluster.datanodes.stream()
                .filter(node -> !node.replicas.containsKey(container))
                .forEach(scm.cluster::die);
        scm.live(LONG);
        SimulatedDatanode.Replica deposed = holders(container).get(0).replicas.get(container);
        deposed.blocks.remove(2L);
        deposed.blocks.addAll(List.of(7L, 8L));
        deposed.bcsid++;
        deposed.state = ContainerState.CONTAINER_QUASI_CLOSED;
        scm.live(LONG);
        assertThat(holders(container))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.containsAll(Set.of(1L, 2L)));
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @Test
    void copiesThatDifferAreNotHealthyAndNoneIsDeletedUntilTheyAreMerged() {
        long container = closedContainer(1, 2);
        SimulatedDatanode.Replica richer =
                holders(container).get(0).replicas.get(container).copy("");
        richer.blocks.add(3L);
        spare(container).replicas.put(container, richer);
        scm.cluster.datanodes.forEach(node -> node.stalled = true);
        scm.live(SHORT);
        assertThat(holders(container)).hasSize(4);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_UNDER_REPLICATED);

        scm.cluster.datanodes.forEach(node -> node.stalled = false);
        scm.live(LONG);
        assertThat(holders(container))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L, 2L, 3L)));
    }

    @Test
    void aDamagedReplicaGivesItsOwnBlocksBeforeItIsDeleted() {
        long container = closedContainer(1, 2);
        SimulatedDatanode.Replica damaged = holders(container).get(0).replicas.get(container);
        damaged.blocks.add(3L);
        damaged.state = ContainerState.CONTAINER_UNHEALTHY;
        scm.live(LONG);
        assertThat(holders(container))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(1L, 2L, 3L)));
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
    }

    @Test
    void aReplicaMakesRoomOnlyWhileItIsDamagedAndAfterBothSurvivorsWereRead() {
        long container = closedContainer();
        List<SimulatedDatanode> holders = holders(container);
        scm.cluster.datanodes.stream().filter(node -> !holders.contains(node)).forEach(scm.cluster::die);
        holders.get(0).replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        scm.live(LONG);

        DeleteReplicaCommand command = holders.get(0).lastDeletion;
        assertThat(command.getSurvivorsCount()).isEqualTo(2);
        assertThat(command.getOnlyIfDamaged()).isTrue();
        assertThat(command.getReadSurvivors()).isTrue();
    }

    @Test
    void aDeletionIsNotRepeatedAfterTheOtherReplicasAreDamaged() {
        long container = closedContainer();
        List<SimulatedDatanode> holders = holders(container);
        scm.cluster.datanodes.stream().filter(node -> !holders.contains(node)).forEach(scm.cluster::die);
        scm.live(LONG);
        holders.get(0).replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        scm.loseReplies(() -> true);
        scm.live(SHORT);
        assertThat(scm.repairs().getDeleting()).isOne();

        scm.cluster.die(holders.get(1));
        scm.live(LONG);
        scm.loseReplies(() -> false);
        scm.live(LONG);
        assertThat(holders.get(0).deletedReplicas).isEmpty();
    }

    @Test
    void aReplicaOnAFailedDiskMakesRoomAlsoWhenOnlyOneCopyIsLeft() {
        long container = closedContainer();
        List<SimulatedDatanode> holders = holders(container);
        scm.cluster.datanodes.stream()
                .filter(node -> !holders.subList(0, 2).contains(node))
                .forEach(scm.cluster::die);
        scm.live(LONG);
        holders.get(0).replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        holders.get(0).replicas.get(container).diskFailed = true;
        scm.live(LONG);
        assertThat(living(container))
                .hasSize(2)
                .allMatch(node -> node.replicas.get(container).state == ContainerState.CONTAINER_CLOSED);
    }

    /** The returning replica has missed deletions, which is no proof that all its blocks are deleted. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aReplicaOfAnEmptiedContainerReturnsAndKeepsOnlyWhatWasNotDeleted(boolean ownBlock, boolean restart) {
        long container = closedContainer(1, 2);
        SimulatedDatanode away = holders(container).get(0);
        scm.cluster.die(away);
        if (ownBlock) {
            away.replicas.get(container).blocks.add(3L);
        }
        if (restart) {
            scm.restart();
        }
        scm.live(LONG.multipliedBy(2));
        scm.delete(LongStream.of(1, 2)
                .mapToObj(id -> BlockId.newBuilder()
                        .setContainerId(container)
                        .setLocalId(id)
                        .build())
                .toList());
        scm.live(LONG);
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_DELETING);
        assertThat(reported()).doesNotContain(container);

        scm.cluster.comeBack(away);
        scm.live(LONG);
        assertThat(holders(container))
                .hasSize(ownBlock ? 3 : 0)
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(3L)));
    }

    @Test
    void aReplicaThatReturnsAfterTheLongestHoldKeepsItsBlocks() {
        long container = closedContainer();
        SimulatedDatanode away = holders(container).get(0);
        scm.cluster.die(away);
        away.replicas.get(container).blocks.add(3L);
        scm.live(LONG.multipliedBy(2));
        scm.delete(List.of(
                BlockId.newBuilder().setContainerId(container).setLocalId(1).build()));
        scm.live(LONG);
        scm.clock.advance(Duration.ofDays(29));
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
        scm.clock.advance(Duration.ofDays(1));
        scm.live(LONG);
        assertThat(living(container)).isEmpty();

        scm.cluster.comeBack(away);
        scm.live(LONG);

        assertThat(holders(container))
                .hasSize(3)
                .allMatch(node -> node.replicas.get(container).blocks.contains(3L));
    }

    /** A member that could not apply its log makes its replica only when it leaves the pipeline. */
    @Test
    void emptyReplicasAreKeptUntilTheirClosedPipelineIsGoneFromAllDatanodes() {
        long container = closedContainer();
        SimulatedDatanode late = holders(container).get(0);
        SimulatedDatanode.Replica replica = late.replicas.remove(container);
        late.deletedReplicas.put(container, replica);
        late.full = true;
        late.registered = false;
        late.keepsPipelines = true;
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);
        scm.delete(List.of(
                BlockId.newBuilder().setContainerId(container).setLocalId(1).build()));
        scm.live(LONG);

        late.replicas.put(container, replica);
        late.keepsPipelines = false;
        scm.live(LONG);
        assertThat(holders(container)).isEmpty();
    }

    /** A deposed leader has a write in its log that no other member got, and that the writer has given up. */
    @Test
    void aDeletionIsKeptForTheOnlyReplicaThatTurnsUpLate() {
        BlockLocation block = scm.allocate(3, 1).get(0);
        long container = block.getBlock().getId().getContainerId();
        SimulatedDatanode away = scm.cluster.datanodes.stream()
                .filter(node -> node.isIn(block.getPipeline().getMembersList()))
                .findFirst()
                .orElseThrow();
        scm.cluster.die(away);
        scm.live(LONG);
        scm.delete(List.of(block.getBlock().getId()));
        scm.live(LONG.multipliedBy(2));

        SimulatedDatanode.Replica replica =
                new SimulatedDatanode.Replica(block.getPipeline().getId());
        replica.state = ContainerState.CONTAINER_QUASI_CLOSED;
        replica.blocks.add(block.getBlock().getId().getLocalId());
        replica.bcsid = 1;
        away.replicas.put(container, replica);
        scm.cluster.comeBack(away);
        scm.live(LONG.multipliedBy(2));
        assertThat(holders(container)).isEmpty();
        assertThat(scm.deletions()).isEmpty();
    }

    /** The dead leader and the member with the unfinished log may have acknowledged a write. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aMemberThatHasNotFinishedItsLogDoesNotProveThatNothingWasWritten(boolean setAside) {
        BlockLocation block = scm.allocate(3, 1).get(0);
        String pipeline = block.getPipeline().getId();
        List<SimulatedDatanode> members = scm.cluster.datanodes.stream()
                .filter(node -> node.isIn(block.getPipeline().getMembersList()))
                .toList();
        scm.cluster.die(members.get(0));
        SimulatedDatanode unfinished = members.get(1);
        unfinished.alive = false;
        for (int second = 0; second < LONG.toSeconds(); second++) {
            Heartbeat.Builder heartbeat =
                    scm.cluster.heartbeat(unfinished).toBuilder().clearPipelines();
            if (setAside) {
                heartbeat.addKeptLogs(pipeline);
            } else {
                heartbeat.addFailedPipelinesBuilder().setPipelineId(pipeline);
            }
            send(heartbeat);
            scm.live(Duration.ofSeconds(1));
        }
        long container = block.getBlock().getId().getContainerId();
        assertThat(health(container) == ContainerHealth.CONTAINER_MISSING).isEqualTo(setAside);

        // A registration does not take back what the heartbeats have said.
        scm.components()
                .datanodeService
                .register(
                        scm.cluster.registration(unfinished, scm.clusterId()).toBuilder()
                                .clearPipelines()
                                .build(),
                        new SimulatedScm.Recorder<>(any -> {}, new AtomicReference<>()));
        scm.live(SHORT);
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSING);
    }

    private void send(Heartbeat.Builder heartbeat) {
        scm.components()
                .datanodeService
                .sendHeartbeat(heartbeat.build(), new SimulatedScm.Recorder<>(any -> {}, new AtomicReference<>()));
    }

    @Test
    void aDatanodeThatCannotCreatePipelinesDoesNotGetOneAfterAnother() {
        SimulatedDatanode broken = scm.datanode(0);
        broken.alive = false;
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        Set<String> failed = new HashSet<>();
        for (int second = 0; second < 60; second++) {
            Heartbeat.Builder heartbeat =
                    scm.cluster.heartbeat(broken).toBuilder().clearPipelines();
            scm.pipelines().stream()
                    .filter(row -> row.getState() == PipelineState.PIPELINE_ALLOCATED
                            && broken.isIn(row.getMembersList())
                            && failed.add(row.getId()))
                    .forEach(row -> heartbeat.addFailedPipelinesBuilder().setPipelineId(row.getId()));
            send(heartbeat);
            scm.live(Duration.ofSeconds(1));
        }
        assertThat(failed).hasSizeBetween(2, 14);
        assertThat(scm.pipelines()).anyMatch(row -> row.getState() == PipelineState.PIPELINE_OPEN);
    }

    private SimulatedDatanode spare(long container) {
        return scm.cluster.datanodes.stream()
                .filter(node -> !node.replicas.containsKey(container))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void replicasThatMissedADeletionAreKeptInFullWhileNoBetterOneIsLeft() {
        long container = closedContainer(1, 2);
        List<SimulatedDatanode> outdated = holders(container).subList(0, 2);
        outdated.forEach(scm.cluster::die);
        scm.delete(List.of(
                BlockId.newBuilder().setContainerId(container).setLocalId(1).build()));
        scm.live(LONG);
        assertThat(scm.deletions()).isEmpty();
        List<SimulatedDatanode> better = living(container);
        assertThat(better).hasSize(3);

        better.forEach(scm.cluster::die);
        scm.live(LONG);
        outdated.forEach(scm.cluster::comeBack);
        scm.live(LONG);
        assertThat(health(container)).isEqualTo(ContainerHealth.CONTAINER_UNDER_REPLICATED);

        scm.cluster.comeBack(better.get(0));
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
        assertThat(living(container))
                .allMatch(node -> node.replicas.get(container).blocks.equals(Set.of(2L)));
    }

    @Test
    void aPipelineThatIsNotOpenYetIsGivenUpForADatanodeThatLeaves() {
        scm.cluster.die(members(PipelineState.PIPELINE_OPEN).get(0));
        scm.loseReplies(() -> true);
        scm.live(Duration.ofSeconds(70));
        SimulatedDatanode leaving = members(PipelineState.PIPELINE_ALLOCATED).get(0);
        scm.setState(leaving, OperationalState.DECOMMISSIONING);
        scm.live(SHORT);
        assertThat(members(PipelineState.PIPELINE_ALLOCATED)).doesNotContain(leaving);
    }

    private List<SimulatedDatanode> members(PipelineState state) {
        return scm.cluster.datanodes.stream()
                .filter(node -> scm.pipelines().stream()
                        .anyMatch(row -> row.getState() == state && node.isIn(row.getMembersList())))
                .toList();
    }

    @Test
    void anOpenContainerWhoseDisksHaveAllFailedIsReported() {
        BlockLocation block = scm.allocate(3, 1).get(0);
        long container = block.getBlock().getId().getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, 10)).isTrue();
        scm.live(SHORT);

        for (SimulatedDatanode node : holders(container)) {
            node.replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
            node.pipelines.remove(block.getPipeline().getId());
        }
        scm.live(LONG);

        assertThat(scm.report().getClassesList())
                .filteredOn(some -> some.getHealth() == ContainerHealth.CONTAINER_UNHEALTHY)
                .singleElement()
                .matches(some -> some.getCount() == 1);
    }

    @Test
    void aSuppressedLossIsNotReportedAndIsRepairedWhenACopyReturns() {
        long container = closedContainer();
        List<SimulatedDatanode> holders = holders(container);
        holders.forEach(scm.cluster::die);
        scm.live(LONG);
        assertThat(reported()).contains(container);

        scm.suppress(container);
        scm.live(SHORT);
        assertThat(reported()).doesNotContain(container);

        scm.cluster.comeBack(holders.get(0));
        scm.live(LONG);
        assertThat(living(container)).hasSize(3);
    }

    /** As after a disk is replaced so quickly that the datanode never counts as stale. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatAFullReportLeavesOutIsReplacedAtOnce(boolean restarted) {
        long container = closedContainer();
        scm.live(SHORT);
        SimulatedDatanode node = holders(container).get(0);

        node.deletedReplicas.put(container, node.replicas.remove(container));
        node.registered = !restarted;
        scm.live(SHORT);

        assertThat(living(container)).hasSize(3);
    }

    private List<Long> reported() {
        return scm.report().getClassesList().stream()
                .flatMap(some -> some.getSampleList().stream())
                .map(ContainerFinding::getContainerId)
                .toList();
    }

    private long closedContainer() {
        return closedContainer(1);
    }

    private long closedContainer(long... blocks) {
        BlockLocation block = scm.allocate(3, 1).get(0);
        long container = block.getBlock().getId().getContainerId();
        for (long id : blocks) {
            assertThat(scm.cluster.write(block.getPipeline(), container, id, 1000 / blocks.length))
                    .isTrue();
        }
        scm.live(SHORT);
        assertThat(scm.container(container).getState()).isEqualTo(ContainerState.CONTAINER_CLOSED);
        return container;
    }

    private List<SimulatedDatanode> holders(long container) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(container))
                .toList();
    }

    private List<SimulatedDatanode> living(long container) {
        return holders(container).stream().filter(node -> node.alive).toList();
    }

    private ContainerHealth health(long container) {
        return scm.inspect(container).getHealth();
    }
}
