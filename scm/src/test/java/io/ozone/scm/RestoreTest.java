package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.scm.state.Invariants;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AdoptContainersRequest;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OperationalState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SCM is restored from a backup, and the datanodes keep what was written since. */
@Tag("slow")
class RestoreTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(6);
    private static final Replication CODE = Schemes.parse("rs-3-2");

    @TempDir
    Path directory;

    private SimulatedScm scm;
    private final List<BlockId> given = new ArrayList<>();

    @BeforeEach
    void start() {
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, 1000)
                        .with(ScmSettings.OWNER_CONTAINER_COUNT, 1)
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                6,
                new Random(1));
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    /** A thousand bytes close its container. */
    private BlockId write(Replication replication, int bytes) {
        BlockLocation block = scm.awaitBlock(replication);
        BlockId id = block.getBlock().getId();
        assertThat(given).extracting(BlockId::getLocalId).doesNotContain(id.getLocalId());
        given.add(id);
        assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), bytes))
                .isTrue();
        scm.live(SHORT);
        return id;
    }

    private int backUpAndRestart() {
        int backup = scm.log.backup();
        scm.restart();
        scm.live(SHORT);
        return backup;
    }

    private List<SimulatedDatanode> holders(BlockId block) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(block.getContainerId())
                        && node.replicas.get(block.getContainerId()).blocks.contains(block.getLocalId()))
                .toList();
    }

    /** The virtual clock is before the time from which the floor of block ids counts. */
    @Test
    void withAWrongClockTheReportsKeepBlockIdsFromBeingUsedAgain() {
        write(Schemes.THREE_COPIES, 1);
        write(Schemes.THREE_COPIES, 1);
        int backup = backUpAndRestart();
        BlockId lost = write(Schemes.THREE_COPIES, 1);
        scm.restore(backup);
        scm.live(SHORT);
        assertThat(write(Schemes.THREE_COPIES, 1).getLocalId()).isGreaterThan(lost.getLocalId() + 1_000_000);
    }

    @Test
    void idsThatNoDatanodeReportsAreNotUsedAgain() {
        scm.clock.advance(Duration.ofDays(5 * 365));
        scm.live(LONG);
        write(Schemes.THREE_COPIES, 1);
        int backup = backUpAndRestart();
        BlockId unwritten = scm.awaitBlock(CODE).getBlock().getId();
        scm.live(SHORT);
        scm.restore(backup);
        scm.live(SHORT);
        BlockId next = scm.awaitBlock(CODE).getBlock().getId();
        assertThat(next.getLocalId()).isGreaterThan(unwritten.getLocalId());
        assertThat(next.getContainerId()).isGreaterThan(unwritten.getContainerId());
    }

    @Test
    void idsThatAreAheadOfTheClockAreNotUsedAgainEither() {
        write(Schemes.THREE_COPIES, 1);
        int first = backUpAndRestart();
        write(Schemes.THREE_COPIES, 1);
        write(CODE, 1);
        scm.restore(first);
        scm.live(SHORT);
        scm.adopt(AdoptContainersRequest.newBuilder().setReplication(CODE));
        scm.live(SHORT);
        write(Schemes.THREE_COPIES, 1);
        write(CODE, 1000);
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);

        int second = backUpAndRestart();
        BlockId unwritten = scm.awaitBlock(CODE).getBlock().getId();
        scm.live(SHORT);
        scm.restore(second);
        scm.live(SHORT);
        BlockId next = scm.awaitBlock(CODE).getBlock().getId();

        assertThat(next.getLocalId()).isNotEqualTo(unwritten.getLocalId());
        assertThat(next.getContainerId()).isNotEqualTo(unwritten.getContainerId());
    }

    @Test
    void unknownContainersKeepSafeModeOnUntilTheyAreAdopted() {
        write(Schemes.THREE_COPIES, 1000);
        int backup = backUpAndRestart();
        List<BlockId> blocks = List.of(
                write(Schemes.THREE_COPIES, 1000), write(Schemes.THREE_COPIES, 1000), write(Schemes.THREE_COPIES, 1));
        BlockId striped = write(CODE, 1);
        BlockId deleted = write(Schemes.THREE_COPIES, 1000);
        scm.restore(backup);
        scm.live(LONG);
        assertThatThrownBy(() -> scm.allocate(3, 1))
                .hasMessageContaining("safe mode")
                .hasMessageContaining("ozone admin container adopt");
        scm.delete(List.of(deleted));

        assertThat(scm.adopt(AdoptContainersRequest.newBuilder().setDryRun(true))
                        .getAdopted())
                .isPositive();
        assertThat(scm.adopt(AdoptContainersRequest.newBuilder()).getSkipped()).isOne();
        scm.live(SHORT);
        assertThat(scm.safeMode().getOn()).isTrue();
        assertThatThrownBy(
                        () -> scm.adopt(AdoptContainersRequest.newBuilder().setReplication(Schemes.parse("xor-2-1"))))
                .hasMessageContaining("indexes up to 5");
        assertThat(scm.adopt(AdoptContainersRequest.newBuilder().setReplication(CODE))
                        .getAdopted())
                .isOne();
        scm.live(LONG);

        assertThat(scm.safeMode().getOn()).isFalse();
        assertThat(blocks).allSatisfy(block -> assertThat(holders(block)).hasSize(3));
        assertThat(holders(striped)).hasSize(5);
        assertThat(holders(deleted)).isEmpty();
        assertThat(scm.locate(striped.getContainerId()).getPipeline().getReplicaIndexesList())
                .containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        assertThat(scm.report().getClassesList())
                .allMatch(some -> some.getCount() == 0 || some.getHealth() == ContainerHealth.CONTAINER_HEALTHY);
        assertThat(Invariants.violations(scm.log.reader())).isEmpty();
        write(Schemes.THREE_COPIES, 1000);
    }

    @Test
    void aLateDatanodeWithAnUnknownContainerIsReportedAndStopsNoWrites() {
        scm.live(LONG.multipliedBy(2));
        SimulatedDatanode.Replica replica = new SimulatedDatanode.Replica("");
        replica.state = ContainerState.CONTAINER_CLOSED;
        replica.blocks.add(1L);
        scm.datanode(0).replicas.put(5_000L, replica);
        scm.live(SHORT);
        assertThat(scm.safeMode().getRulesList())
                .anyMatch(rule -> !rule.getPassed() && rule.getDetail().contains("[5000]"));
        assertThat(write(Schemes.THREE_COPIES, 1).getContainerId()).isGreaterThan(5_000);
    }

    @Test
    void decommissioningWaitsForContainersThatAreNotAdopted() {
        write(Schemes.THREE_COPIES, 1000);
        int backup = backUpAndRestart();
        BlockId block = write(CODE, 1000);
        List<SimulatedDatanode> leaving = holders(block).subList(0, 3);
        scm.restore(backup);
        scm.live(LONG);
        assertThat(scm.adopt(AdoptContainersRequest.newBuilder()).getSkipped()).isPositive();
        leaving.forEach(node -> scm.setState(node, OperationalState.DECOMMISSIONING));
        scm.exitSafeMode();
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG.multipliedBy(2));
        assertThat(scm.datanodes())
                .extracting(DatanodeInfo::getOperationalState)
                .doesNotContain(OperationalState.DECOMMISSIONED);
    }

    @Test
    void aContainerThatWasDeletedAfterTheBackupHoldsUpNothingOnceItIsSuppressed() {
        write(Schemes.THREE_COPIES, 1000);
        List<BlockId> blocks = List.of(write(Schemes.THREE_COPIES, 1000), write(CODE, 1000));
        scm.loseReplies(() -> true);
        scm.delete(blocks);
        int backup = scm.log.backup();
        scm.loseReplies(() -> false);
        scm.live(LONG);

        scm.restore(backup);
        scm.live(SHORT);
        assertThat(scm.safeMode().getOn()).isTrue();
        blocks.forEach(block -> scm.suppress(block.getContainerId()));
        scm.live(LONG);

        assertSoftly(softly -> {
            softly.assertThat(scm.safeMode().getOn()).isFalse();
            softly.assertThat(scm.deletions()).isEmpty();
        });
    }

    /** Datanodes of release 0.2 obey a plain deletion, whatever the replica holds. */
    @Test
    void unknownReplicasAreDeletedOnlyIfTheyAreEmpty() {
        scm.close();
        scm = new SimulatedScm(
                directory.resolve("other.db"),
                Settings.defaults().with(ScmSettings.UNKNOWN_CONTAINER_ACTION, "DELETE"),
                3,
                new Random(1));
        Map<Long, SimulatedDatanode.Replica> replicas = scm.datanode(0).replicas;
        for (long id : List.of(5_000L, 5_001L)) {
            replicas.put(id, new SimulatedDatanode.Replica(""));
            replicas.get(id).state = ContainerState.CONTAINER_CLOSED;
        }
        replicas.get(5_000L).blocks.add(1L);

        scm.live(SHORT);

        assertThat(replicas).containsOnlyKeys(5_000L);
    }
}
