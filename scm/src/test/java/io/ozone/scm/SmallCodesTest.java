package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.RewriteConditionsRequest;
import io.ozone.wire.scm.SparseContainers;
import io.ozone.wire.scm.SparseContainersRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codes that need every datanode of their cluster, in virtual time. */
@Tag("slow")
class SmallCodesTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private SimulatedScm scm;
    private Replication code;

    private void start(String name, int datanodes) {
        code = Schemes.parse(name);
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, 1000)
                        .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                        .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                        .with(ScmSettings.SAFE_MODE_WAIT, "30s")
                        .with(ScmSettings.SPARSE_AGE, "10m")
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                datanodes,
                new Random(1));
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    private BlockLocation allocate(String... excluded) {
        return scm.allocate(AllocateBlocksRequest.newBuilder()
                        .setCount(1)
                        .setReplication(code)
                        .setMayFallBack(true)
                        .addAllExcludeDatanodes(List.of(excluded)))
                .get(0);
    }

    private BlockId write(int bytes) {
        BlockLocation block = scm.awaitBlock(code);
        BlockId id = block.getBlock().getId();
        assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), bytes))
                .isTrue();
        scm.live(SHORT);
        return id;
    }

    private void assertFallsBack(BlockLocation block) {
        assertThat(List.of(
                        block.getBlock().getReplication(), block.getPipeline().getReplication()))
                .containsOnly(Schemes.THREE_COPIES);
        RewriteConditions conditions = SimulatedScm.call(observer -> scm.components()
                .blockService
                .getRewriteConditions(RewriteConditionsRequest.getDefaultInstance(), observer));
        assertThat(conditions.getWritableDatanodes()).isEqualTo(code.getFactor() - 1);
        assertThat(conditions.getExpectedDatanodes()).isEqualTo(code.getFactor());
    }

    @ParameterizedTest
    @CsvSource({"rs-2-1, 3", "rs-2-2, 4", "rs-4-2, 6"})
    void blocksGetThreeReplicasFromTheFirstFailureUntilTheDatanodeReturns(String name, int datanodes) {
        start(name, datanodes);
        write(10);
        assertThat(allocate().getBlock().hasReplication()).isFalse();
        SimulatedDatanode away = scm.datanode(0);
        scm.cluster.die(away);

        assertFallsBack(allocate(away.uuid()));
        assertFallsBack(allocate());
        scm.live(LONG);
        assertFallsBack(allocate());
        assertThatThrownBy(() -> scm.awaitBlock(code))
                .as("without the fallback")
                .hasMessageContaining("needs " + datanodes);
        scm.restart();
        scm.live(LONG);
        assertFallsBack(allocate());

        scm.cluster.comeBack(away);
        scm.live(LONG);
        write(10);
        assertThat(allocate().getPipeline().getReplication()).isEqualTo(code);
    }

    @Test
    void aClientThatKeepsNamingARunningDatanodeMakesNoOtherFallBack() {
        start("rs-2-1", 3);
        write(10);
        String blamed = scm.datanode(0).uuid();
        assertFallsBack(allocate(blamed));
        scm.live(Duration.ofSeconds(40));

        assertThat(allocate(blamed).getPipeline().getReplication()).isEqualTo(Schemes.THREE_COPIES);
        assertThat(allocate().getPipeline().getReplication()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"rs-2-1", "3"})
    void copiesLeaveTheLastSpaceOfADatanodeToClients(String name) {
        start(name, 3);
        scm.datanode(0).capacity = 10_400;
        IntStream.range(0, 10).forEach(any -> write(1000));
        scm.live(LONG);

        assertThat(allocate().getPipeline().getReplication()).isEqualTo(code);
        assertThatThrownBy(() -> scm.allocate(AllocateBlocksRequest.newBuilder()
                        .setCount(1)
                        .setReplication(code)
                        .setLeavesRoom(true)))
                .hasMessageContaining("no pipeline");
    }

    @Test
    void aClusterThatIsTooSmallOrTooFullRefuses() {
        start("rs-2-2", 3);
        scm.live(LONG);
        assertThatThrownBy(this::allocate).hasMessageContaining("needs 4 datanodes");

        code = Schemes.parse("rs-2-1");
        scm.datanode(0).full = true;
        scm.live(LONG);
        assertThatThrownBy(this::allocate).hasMessageContaining("needs 3 datanodes");
    }

    @Test
    void halfOfTheIndexesAreEnoughForTwoDataShards() {
        start("rs-2-2", 4);
        BlockId block = write(10);
        scm.datanode(0).wipe();
        scm.datanode(1).wipe();
        scm.live(LONG.multipliedBy(4));

        assertThat(scm.inspect(block.getContainerId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_HEALTHY);
        assertThat(scm.cluster.datanodes)
                .allMatch(
                        node -> node.replicas.get(block.getContainerId()).blocks.contains(block.getLocalId()));
    }

    @Test
    void onlyOldHealthyContainersBelowAQuarterAreSparse() {
        start("rs-2-1", 3);
        write(1000);
        BlockId small = write(10);
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);
        assertThat(sparse()).isEmpty();

        scm.live(LONG.multipliedBy(2));
        assertThat(sparse()).containsExactly(small.getContainerId());

        scm.cluster.die(scm.datanode(0));
        scm.live(LONG);
        assertThat(sparse()).isEmpty();
    }

    private List<Long> sparse() {
        return SimulatedScm.<SparseContainers>call(observer -> scm.components()
                        .blockService
                        .listSparseContainers(SparseContainersRequest.getDefaultInstance(), observer))
                .getContainerIdsList();
    }
}
