package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.scm.DeletionStage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletions that can't be completed soon, in virtual time: what they wait for, and that they hold up no others. */
@Tag("slow")
class BlockDeletionTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final int IN_MEMORY = 1000;

    @TempDir
    Path directory;

    private SimulatedScm scm;

    @AfterEach
    void close() {
        scm.close();
    }

    @Test
    void aDeletionForAnUnknownContainerHoldsUpNoOthers() {
        start(3);
        BlockId block = write();
        scm.delete(List.of(id(424_242, 1), block));
        scm.live(SHORT);
        assertThat(scm.deletions()).isEmpty();
        assertGone(block);
    }

    @Test
    void aDeletionThatWaitsForADeadDatanodeIsParkedAndNamesItWhileOthersGoOn() {
        start(4);
        BlockId waiting = write();
        SimulatedDatanode dead = scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(waiting.getContainerId()))
                .findFirst()
                .orElseThrow();
        scm.cluster.die(dead);
        scm.delete(List.of(waiting), 700L);
        scm.live(Duration.ofSeconds(70));

        DeletionStage parked = stage("parked");
        assertThat(parked.getTransactions()).isOne();
        assertThat(parked.getBlocks()).isOne();
        assertThat(parked.getBytes()).isEqualTo(700);
        assertThat(parked.getOldestMillis()).isEqualTo(scm.clock.millis() - 70_000);
        assertThat(parked.getWaitsFor())
                .isEqualTo(
                        "container " + waiting.getContainerId() + " at " + dead.identity.getHost() + ":9859 (STALE)");

        BlockId other = write(1);
        scm.delete(List.of(other));
        scm.live(SHORT);
        assertThat(scm.deletions()).extracting(row -> row.getContainerId()).containsExactly(waiting.getContainerId());
        assertGone(other);
    }

    @Test
    void parkedDeletionsMakeRoomForOthersAndAreCompletedWhenTheirDatanodeReturns() {
        start(3);
        int count = 3 * IN_MEMORY;
        List<BlockId> blocks = write(3, count);
        scm.cluster.die(scm.datanode(0));
        blocks.forEach(block -> scm.delete(List.of(block), 10L));
        scm.live(LONG);
        for (SimulatedDatanode living : scm.cluster.datanodes.subList(1, 3)) {
            assertThat(living.replicas.values())
                    .extracting(replica -> replica.blocks.size())
                    .containsOnly(0);
        }
        assertThat(stage("parked").getTransactions()).isEqualTo(count);
        assertThat(stage("parked").getBytes()).isEqualTo(10L * count);
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG.multipliedBy(4));
        assertThat(scm.deletions()).isEmpty();
        assertThat(scm.deletionStages().values()).allMatch(stage -> stage.getTransactions() == 0);
        blocks.forEach(this::assertGone);
    }

    @Test
    void theFiguresAreExactAfterARestart() {
        start(3);
        List<BlockId> blocks = write(3, 2 * IN_MEMORY);
        scm.cluster.datanodes.forEach(scm.cluster::die);
        scm.live(LONG);
        for (int i = 0; i < blocks.size(); i++) {
            scm.delete(List.of(blocks.get(i)), (long) i);
        }
        Map<String, DeletionStage> before = scm.deletionStages();
        scm.restart();
        scm.run();
        for (Map<String, DeletionStage> now : List.of(before, scm.deletionStages())) {
            assertThat(now.values()).noneMatch(DeletionStage::getMore);
            assertThat(now.get("parked").getTransactions()).isEqualTo(blocks.size());
            assertThat(now.values().stream().mapToLong(DeletionStage::getBytes).sum())
                    .isEqualTo(LongStream.range(0, blocks.size()).sum());
        }
    }

    @Test
    void aKeyOfAnyNumberOfBlocksFitsIntoTheLog() {
        start(3, 200_000);
        List<BlockId> blocks = new ArrayList<>();
        for (int i = 0; i < 160_000; i++) {
            blocks.add(id(1_000_000_000_000L + i, 1L << 60));
        }
        scm.delete(blocks, blocks.stream().map(block -> 256L << 20).toArray(Long[]::new));
        scm.live(SHORT);
        assertThat(scm.deletions()).isEmpty();
    }

    @Test
    void aReplicaThatMissedADeletionIsReplacedWhenItReturns() {
        start(4);
        BlockId block = write();
        SimulatedDatanode away = scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(block.getContainerId()))
                .findFirst()
                .orElseThrow();
        scm.cluster.die(away);
        scm.live(LONG);
        scm.delete(List.of(block));
        scm.live(LONG);
        assertThat(scm.deletions()).as("a copy has taken its place").isEmpty();
        scm.cluster.comeBack(away);
        scm.live(LONG);
        assertGone(block);
    }

    /** The later deletion would make the outdated replica pass for one that has all deletions. */
    @Test
    void aReplicaThatMissedADeletionSkipsItOnlyWhenNoneThatHasItIsAway() {
        start(6);
        List<BlockId> blocks = write(3, 30);
        long container = blocks.get(0).getContainerId();
        List<BlockId> together = blocks.stream()
                .filter(block -> block.getContainerId() == container)
                .toList();
        SimulatedDatanode outdated = holders(container).get(0);
        scm.cluster.die(outdated);
        scm.live(LONG);
        scm.delete(List.of(together.get(0)));
        scm.live(LONG);
        assertThat(scm.deletions()).isEmpty();

        List<SimulatedDatanode> current =
                holders(container).stream().filter(node -> node.alive).toList();
        current.forEach(scm.cluster::die);
        scm.live(LONG);
        scm.restart();
        scm.cluster.comeBack(outdated);
        scm.delete(List.of(together.get(1)));
        scm.live(LONG.multipliedBy(2));

        current.forEach(scm.cluster::comeBack);
        scm.live(LONG.multipliedBy(2));
        assertGone(together.get(0));
        assertGone(together.get(1));
    }

    private List<SimulatedDatanode> holders(long container) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(container))
                .toList();
    }

    /** A leader creates its replica before it proposes the first chunk, which may then fail for lack of space. */
    @Test
    void followersThatCreateTheirReplicasAfterADeletionStillApplyLaterOnes() {
        start(3);
        BlockLocation first = scm.allocate(3, 1).get(0);
        BlockId unwritten = first.getBlock().getId();
        String pipelineId = first.getPipeline().getId();
        scm.cluster.datanodes.stream()
                .filter(node -> scm.cluster.leads(node, pipelineId))
                .forEach(node ->
                        node.replicas.put(unwritten.getContainerId(), new SimulatedDatanode.Replica(pipelineId)));
        scm.live(SHORT);
        scm.delete(List.of(unwritten));
        scm.live(SHORT);

        BlockId later = id(unwritten.getContainerId(), unwritten.getLocalId() + 1);
        assertThat(scm.cluster.write(first.getPipeline(), later.getContainerId(), later.getLocalId(), 10))
                .isTrue();
        scm.delete(List.of(later));
        scm.live(LONG);
        assertGone(later);
        assertThat(scm.deletions()).isEmpty();
    }

    private void start(int datanodes) {
        start(datanodes, IN_MEMORY);
    }

    private void start(int datanodes, int inMemory) {
        Settings settings = Settings.defaults()
                .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                .with(ScmSettings.DELETIONS_IN_MEMORY, inMemory)
                .with(ScmSettings.CREATE_FACTOR_ONE, true);
        scm = new SimulatedScm(directory.resolve("scm.db"), settings, datanodes, new Random(1));
        scm.live(SHORT);
    }

    private BlockId write() {
        return write(3);
    }

    private BlockId write(int factor) {
        return write(factor, 1).get(0);
    }

    private List<BlockId> write(int factor, int count) {
        List<BlockId> written = new ArrayList<>();
        for (BlockLocation block : scm.allocate(factor, count)) {
            BlockId id = block.getBlock().getId();
            assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), 10))
                    .isTrue();
            written.add(id);
        }
        return written;
    }

    private DeletionStage stage(String name) {
        return scm.deletionStages().get(name);
    }

    private void assertGone(BlockId block) {
        assertThat(scm.cluster.datanodes)
                .map(node -> node.replicas.get(block.getContainerId()))
                .allMatch(replica -> replica == null || !replica.blocks.contains(block.getLocalId()));
    }

    private static BlockId id(long container, long local) {
        return BlockId.newBuilder().setContainerId(container).setLocalId(local).build();
    }
}
