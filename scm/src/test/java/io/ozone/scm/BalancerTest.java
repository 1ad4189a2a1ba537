package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.BalancedDatanode;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.BalancerStatus;
import io.ozone.wire.scm.ReplicationManagerRequest.Action;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ten datanodes in virtual time, two of them new. The others have containers in copies and in stripes. */
@Tag("slow")
class BalancerTest {
    private static final int CONTAINER_BYTES = 1000;
    private static final long CAPACITY = 100_000;

    @TempDir
    Path directory;

    private final Map<Long, Replication> containers = new TreeMap<>();
    private final BalancerOptions.Builder options = BalancerOptions.newBuilder().setThreshold(2.5);
    private SimulatedScm scm;
    private List<SimulatedDatanode> fresh;

    @BeforeEach
    void fill() {
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, CONTAINER_BYTES)
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                10,
                new Random(1));
        scm.cluster.datanodes.forEach(node -> node.capacity = CAPACITY);
        fresh = scm.cluster.datanodes.subList(8, 10);
        fresh.forEach(scm.cluster::die);
        for (int i = 0; i < 60; i++) {
            Replication replication = Schemes.parse(i % 3 == 0 ? "rs-3-2" : "3");
            BlockLocation block = scm.awaitBlock(replication);
            long id = block.getBlock().getId().getContainerId();
            assertThat(scm.cluster.write(block.getPipeline(), id, 1, CONTAINER_BYTES))
                    .isTrue();
            containers.put(id, replication);
            scm.live(Duration.ofSeconds(1));
        }
        fresh.forEach(scm.cluster::comeBack);
        live(30);
    }

    @AfterEach
    void everyContainerHasJustItsReplicas() {
        try {
            live(120);
            containers.forEach((id, replication) -> assertThat(indexes(id)).hasSize(replication.getFactor()));
        } finally {
            scm.close();
        }
    }

    private List<Integer> indexes(long id) {
        return scm.cluster.datanodes.stream()
                .map(node -> node.replicas.get(id))
                .filter(Objects::nonNull)
                .map(replica -> replica.index)
                .toList();
    }

    /** No container lacks a replica at any time. */
    private void live(int seconds) {
        for (int i = 0; i < seconds; i++) {
            scm.live(Duration.ofSeconds(1));
            containers.forEach((id, replication) -> assertThat(
                            Schemes.isStriped(replication)
                                    ? Set.copyOf(indexes(id)).size()
                                    : indexes(id).size())
                    .isGreaterThanOrEqualTo(replication.getFactor()));
        }
    }

    private BalancerStatus status() {
        return scm.balancer(Action.STATUS, options);
    }

    private BalancerRow finish() {
        for (int i = 0; i < 2000 && status().getRun().getRunning(); i++) {
            live(1);
        }
        return status().getRun();
    }

    private void assertEven(List<SimulatedDatanode> datanodes) {
        LongSummaryStatistics used =
                datanodes.stream().mapToLong(SimulatedDatanode::usedBytes).summaryStatistics();
        assertThat(used.getMax() - used.getMin()).isLessThanOrEqualTo(CAPACITY / 20);
    }

    @Test
    void newDatanodesFillWithoutLongWaitsBetweenRounds() {
        long needed = scm.balancer(Action.START, options).getRemainingBytes();
        live(5);
        assertThat(status().getEstimatedMillis()).isPositive();

        BalancerRow run = finish();

        assertThat(run.getResult()).isEqualTo("The 10 datanodes that take part are balanced");
        assertEven(scm.cluster.datanodes);
        assertThat(run.getMovedBytes()).isBetween(needed, needed * 3 / 2);
        assertThat(run.getFailedMoves()).isZero();
        assertThat(run.getEndedMillis() - run.getStartedMillis()).isLessThan(2000 * run.getMovedContainers());
    }

    @Test
    void theNextLeaderGoesOnAlsoWhenCommandsGetLost() {
        Random random = new Random(1);
        scm.balancer(Action.START, options);
        scm.loseReplies(() -> random.nextInt(5) == 0);
        for (int i = 0; i < 3; i++) {
            live(3 + 4 * i);
            assertThat(status().getRun().getRunning()).isTrue();
            scm.restart();
        }
        scm.loseReplies(() -> false);

        assertThat(finish().getResult()).endsWith("are balanced");
        assertEven(scm.cluster.datanodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveThatIsStoppedOrTimesOutIsCancelledAndLeavesNoFourthCopy(boolean stopped) {
        scm.cluster.datanodes.forEach(node -> node.stalled = true);
        scm.balancer(
                Action.START,
                options.setMoveTimeoutMillis(20_000).setIterations(1).setMovedBytes(2 * CONTAINER_BYTES));
        live(5);
        assertThat(fresh).allMatch(node -> node.copying.size() == 1);

        scm.balancer(stopped ? Action.STOP : Action.STATUS, options);
        live(stopped ? 3 : 30);

        assertThat(scm.cluster.datanodes).allMatch(node -> node.copying.isEmpty());
        assertThat(status().getRun().getFailedMoves()).isEqualTo(stopped ? 0 : 2);
        assertThat(status().getRun().getResult()).contains(stopped ? "stopped" : "1 iterations");
    }

    @Test
    void anIterationKeepsItsLimits() {
        scm.balancer(
                Action.START, options.setIterations(1).setDatanodesPercent(20).setEnteringBytes(3 * CONTAINER_BYTES));

        assertThat(finish().getMovedContainers()).isEqualTo(3);
        assertThat(fresh).extracting(SimulatedDatanode::usedBytes).containsExactlyInAnyOrder(0L, 3L * CONTAINER_BYTES);
    }

    @Test
    void whatIsExcludedStaysAndEachDatanodeHasItsReason() {
        List<Long> some = containers.keySet().stream().limit(6).toList();
        scm.balancer(
                Action.START,
                options.addExcludeDatanodes("host9")
                        .addAllIncludeContainers(some)
                        .addExcludeContainers(some.get(0)));

        assertThat(finish().getResult()).startsWith("No container can be moved");
        assertThat(fresh.get(0).replicas).isEmpty();
        assertThat(fresh.get(1).replicas.keySet()).isNotEmpty().isSubsetOf(some.subList(1, 6));
        Map<String, String> reasons = status().getDatanodesList().stream()
                .collect(Collectors.toMap(one -> one.getDatanode().getHost(), BalancedDatanode::getReason));
        assertThat(reasons.get("host9")).isEqualTo("excluded");
        assertThat(reasons.get("host10")).startsWith("too empty; no closed, healthy container");
        assertThatThrownBy(() -> scm.balancer(Action.START, options.setThreshold(Double.NaN)))
                .hasMessageContaining("threshold can't be NaN");
    }
}
