package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A container that was full when it closed has a tenth left. The only other datanode has room for just that. */
class SparseContainerTest {
    private static final int FULL_BYTES = 1000;
    private static final int LEFT_BYTES = 100;
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofSeconds(150);

    @TempDir
    Path directory;

    private SimulatedScm scm;
    private long container;
    private List<SimulatedDatanode> holders;
    private SimulatedDatanode spare;

    private void start(Replication replication) {
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, FULL_BYTES)
                        .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                        .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                replication.getFactor() + 1,
                new Random(1));
        BlockLocation block = scm.awaitBlock(replication);
        container = block.getBlock().getId().getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, FULL_BYTES))
                .isTrue();
        scm.live(SHORT);
        assertThat(scm.container(container).getUsedBytes()).isEqualTo(FULL_BYTES);

        holders = scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(container))
                .toList();
        spare = scm.cluster.datanodes.stream()
                .filter(node -> !holders.contains(node))
                .findAny()
                .orElseThrow();
        holders.forEach(node -> node.replicas.get(container).usedBytes = LEFT_BYTES);
        spare.capacity = 2 * LEFT_BYTES;
        // The copy stays in sight.
        spare.stalled = true;
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    /** The datanode chooses a disk by the size in the command. */
    private void assertCopyOf(long bytes) {
        assertThat(spare.copying.values())
                .extracting(CopyContainerCommand::getUsedBytes)
                .containsExactly(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "rs-3-2"})
    void aLostReplicaIsReplacedWhereItsRemainingBlocksFit(String replication) {
        start(Schemes.parse(replication));
        scm.cluster.die(holders.getFirst());
        scm.live(LONG);

        assertCopyOf(LEFT_BYTES);
    }

    @Test
    void aLostReplicaFromBeforeTheDeletionsDoesNotEnlargeTheCopy() {
        start(Schemes.THREE_COPIES);
        holders.getFirst().replicas.get(container).usedBytes = FULL_BYTES;
        scm.live(SHORT);
        scm.cluster.die(holders.getFirst());
        scm.live(LONG);

        assertCopyOf(LEFT_BYTES);
    }

    /** Short blocks have bytes only on the first index and on the parity. */
    @Test
    void aComputedIndexGetsTheRoomOfTheLargestOne() {
        start(Schemes.parse("rs-3-2"));
        for (SimulatedDatanode node : holders) {
            SimulatedDatanode.Replica replica = node.replicas.get(container);
            replica.usedBytes = replica.index == 2 || replica.index == 3 ? 1 : LEFT_BYTES;
            if (replica.index == 1) {
                scm.cluster.die(node);
            }
        }
        scm.live(LONG);

        assertCopyOf(LEFT_BYTES);
    }

    @Test
    void aDatanodeWithoutRoomForTheRemainingBlocksGetsNoCopy() {
        start(Schemes.THREE_COPIES);
        spare.capacity = LEFT_BYTES - 1;
        scm.cluster.die(holders.getFirst());
        scm.live(LONG);

        assertThat(spare.copying).isEmpty();
    }

    @Test
    void aDamagedReplicaIsNotDeletedToMakeRoomThatAnotherDatanodeHas() {
        start(Schemes.THREE_COPIES);
        holders.getFirst().replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        scm.live(SHORT);

        assertThat(holders.getFirst().toldToDelete).isFalse();
        assertCopyOf(LEFT_BYTES);
    }

    @Test
    void aForcedDecommissionWaitsForACopyThatFits() {
        start(Schemes.THREE_COPIES);
        String leaving = holders.getFirst().uuid();
        scm.setState(SetOperationalStateRequest.newBuilder()
                .addDatanodes(leaving)
                .setState(OperationalState.DECOMMISSIONING)
                .setForce(true));
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);
        assertThat(state(leaving)).isEqualTo(OperationalState.DECOMMISSIONING);

        spare.stalled = false;
        scm.live(SHORT);
        assertThat(state(leaving)).isEqualTo(OperationalState.DECOMMISSIONED);
        assertThat(spare.replicas).containsKey(container);
    }

    @Test
    void theBalancerTellsTheTargetTheSizeOfTheReplica() {
        start(Schemes.THREE_COPIES);
        holders.forEach(node -> node.capacity = LEFT_BYTES);
        holders.forEach(node -> node.otherDisk =
                VolumeReport.newBuilder().setCapacity(FULL_BYTES).build());
        scm.live(SHORT);

        scm.balancer(
                ReplicationManagerRequest.Action.START,
                BalancerOptions.newBuilder().setThreshold(1));
        scm.live(SHORT);

        assertCopyOf(LEFT_BYTES);
    }

    private OperationalState state(String uuid) {
        return scm.datanodes().stream()
                .filter(info -> info.getDatanode().getUuid().equals(uuid))
                .findAny()
                .orElseThrow()
                .getOperationalState();
    }
}
