package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.Zones;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.AllocateBlocksRequest;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ReplicationManagerRequest;
import io.ozone.wire.scm.RewriteConditions;
import io.ozone.wire.scm.RewriteConditionsRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Placement over three racks, in virtual time. A text such as "aab" has the zone of each datanode. */
@Tag("slow")
class ZoneTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final List<Long> containers = new ArrayList<>();
    private SimulatedScm scm;

    private void start(String zones) {
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.PLACEMENT_RACKS, 3)
                        .with(ScmSettings.CONTAINER_SIZE, 1000)
                        .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                        .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                        .with(ScmSettings.SAFE_MODE_WAIT, "10s")
                        .with(ScmSettings.REPLICATION_INTERVAL, "30s")
                        .with(ScmSettings.CREATE_FACTOR_ONE, false),
                zones.length(),
                new Random(1));
        for (int i = 0; i < zones.length(); i++) {
            StripedCluster.locate(scm.datanode(i), "/" + zones.charAt(i));
            scm.datanode(i).capacity = 100_000;
        }
    }

    @AfterEach
    void close() {
        scm.close();
    }

    /** The larger zones have capacity for more pipelines, which must stay unused. */
    @ParameterizedTest
    @ValueSource(strings = {"abc", "aabbcc", "aaaabc", "aaabbbc", "cbaaaaaaa"})
    void eachPipelineHasAMemberInEachZoneAndNoDatanodeIsIdle(String zones) {
        start(zones);
        scm.live(SHORT);

        assertThat(pipelines()).containsOnly("abc");
        assertThat(scm.cluster.datanodes).noneMatch(node -> node.pipelines.isEmpty());
        assertNothingChanges();
    }

    @ParameterizedTest
    @CsvSource({"aabbcc, a", "aaabbbc, c"})
    void writesAndRepairContinueWithoutAZoneAndItsReturnRestoresTheSpread(String zones, String lost) {
        start(zones);
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 6);
        assertThat(replicas()).containsOnly("abc");

        in(lost).forEach(scm.cluster::die);
        fill(Schemes.THREE_COPIES, 2);
        scm.live(LONG);
        fill(Schemes.THREE_COPIES, 4);
        assertThat(Stream.concat(pipelines().stream(), replicas().stream()))
                .allMatch(some -> some.length() == 3 && some.chars().distinct().count() == 2 && !some.contains(lost));

        in(lost).forEach(SimulatedDatanode::wipe);
        in(lost).forEach(scm.cluster::comeBack);
        scm.live(LONG);
        assertThat(pipelines()).containsOnly("abc");
        assertThat(replicas()).containsOnly("abc");
        assertNothingChanges();
    }

    /** Each container then has a replica too many, and the one on the fullest datanode is not the one to delete. */
    @Test
    void aZoneThatReturnsWithItsDisksKeepsItsReplicas() {
        start("aabbc");
        scm.datanode(4).capacity = 20_000;
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 6);
        scm.cluster.die(scm.datanode(4));
        scm.live(LONG);
        long copied = scm.repairs().getCopied();

        scm.cluster.comeBack(scm.datanode(4));
        scm.live(LONG);

        assertThat(replicas()).containsOnly("abc");
        assertThat(scm.repairs().getCopied()).isEqualTo(copied).isEqualTo(6);
    }

    @Test
    void aZoneThatSendsHeartbeatsButCreatesNoPipelineStopsNoWrite() {
        start("aabbc");
        SimulatedDatanode failing = scm.datanode(4);
        failing.hearsNothing = true;
        for (int second = 0; second < 30; second++) {
            scm.pipelines().stream()
                    .filter(row -> failing.isIn(row.getMembersList()))
                    .forEach(row -> failing.unfinishedLogs.add(row.getId()));
            scm.live(Duration.ofSeconds(1));
        }
        assertThat(pipelines()).hasSize(1);
        fill(Schemes.THREE_COPIES, 1);

        failing.hearsNothing = false;
        scm.live(LONG);

        assertThat(pipelines()).containsOnly("abc");
        assertThat(replicas()).containsOnly("abc");
    }

    @Test
    void aLostReplicaIsReplacedInItsZoneWithOneCopy() {
        start("aabbcc");
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 12);

        scm.cluster.die(scm.datanode(0));
        scm.live(LONG);
        assertThat(replicas()).containsOnly("abc");
        assertThat(scm.repairs().getCopied())
                .isEqualTo(scm.datanode(0).replicas.size())
                .isPositive();

        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG);
        assertThat(replicas()).containsOnly("abc");
    }

    @Test
    void containersInOneZoneGetTwoCopiesWhenTheOtherZonesArrive() {
        start("aaabc");
        List<SimulatedDatanode> later = scm.cluster.datanodes.subList(3, 5);
        later.forEach(scm.cluster::die);
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 5);
        assertThat(replicas()).containsOnly("aaa");

        later.forEach(scm.cluster::comeBack);
        scm.live(LONG);

        assertThat(replicas()).containsOnly("abc");
        assertThat(scm.repairs().getCopied()).isEqualTo(10);
    }

    @Test
    void aContainerThatFindsNoRoomInTheThirdZoneSaysSoAndKeepsItsCopies() {
        start("aabbc");
        scm.cluster.die(scm.datanode(4));
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 1);

        scm.datanode(4).capacity = 10;
        scm.cluster.comeBack(scm.datanode(4));
        scm.live(LONG);

        assertThat(scm.inspect(containers.getFirst())).satisfies(finding -> {
            assertThat(finding.getHealth()).isEqualTo(ContainerHealth.CONTAINER_MIS_REPLICATED);
            assertThat(finding.getReason()).isEqualTo("all its copies are on the racks /a and /b");
            assertThat(finding.getNextStep()).contains("waits for a datanode on another rack");
        });
        assertThat(scm.repairs().getCopied()).isZero();
    }

    @Test
    void theBalancerMovesReplicasOnlyWithinTheirZone() {
        start("aabc");
        scm.cluster.die(scm.datanode(0));
        scm.live(SHORT);
        fill(Schemes.THREE_COPIES, 20);
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(SHORT);

        scm.balancer(
                ReplicationManagerRequest.Action.START,
                BalancerOptions.newBuilder().setThreshold(1));
        scm.live(LONG);

        assertThat(scm.datanode(0).replicas).isNotEmpty();
        assertThat(replicas()).containsOnly("abc");
        assertThat(scm.repairs().getCopied()).isEqualTo(scm.datanode(0).replicas.size());
    }

    @Test
    void theBalancerKeepsACodeSafeWhileAZoneHasADatanodeInMaintenance() {
        start("aaabbbcc");
        scm.cluster.die(scm.datanode(0));
        scm.live(LONG);
        fill(Schemes.parse("rs-4-2"), 20);
        scm.cluster.comeBack(scm.datanode(0));
        scm.setState(scm.datanode(7), OperationalState.ENTERING_MAINTENANCE);
        scm.live(LONG);

        scm.balancer(
                ReplicationManagerRequest.Action.START,
                BalancerOptions.newBuilder().setThreshold(1));
        scm.live(LONG);

        assertThat(scm.datanode(0).replicas).isNotEmpty();
        assertThat(replicas()).containsOnly("aabbcc");
    }

    @ParameterizedTest
    @CsvSource({"xor-2-1, 1", "rs-3-2, 2", "rs-6-3, 3"})
    void aCodeThatWasWrittenWithoutAZoneIsSpreadEvenlyAfterItsReturn(String code, int most) {
        start("aaaaabbbbbccccc");
        in("c").forEach(scm.cluster::die);
        scm.live(SHORT);
        Replication replication = Schemes.parse(code);
        fill(replication, 2);

        in("c").forEach(scm.cluster::comeBack);
        scm.live(LONG);
        fill(replication, 2);
        scm.live(SHORT);

        assertThat(replicas())
                .allSatisfy(some -> assertThat(some)
                        .hasSize(replication.getFactor())
                        .matches("a{1,N}b{1,N}c{1,N}".replace("N", Integer.toString(most))));
    }

    @ParameterizedTest
    @CsvSource({"rs-2-1, aabbc", "rs-6-3, aaaabbbccc"})
    void aCodeThatWouldDependOnOneZoneFallsBackAndIsNoTargetOfTheRewriter(String code, String zones) {
        start(zones);
        scm.live(SHORT);
        Replication replication = Schemes.parse(code);
        SimulatedDatanode away = in("c").getFirst();
        scm.cluster.die(away);
        scm.live(LONG);
        // The pipeline of a writer that has no choice.
        scm.awaitBlock(replication);
        AllocateBlocksRequest.Builder request =
                AllocateBlocksRequest.newBuilder().setCount(1).setReplication(replication);

        assertThat(scm.allocate(request.clone().setMayFallBack(true))
                        .getFirst()
                        .getPipeline()
                        .getReplication())
                .isEqualTo(Schemes.THREE_COPIES);
        assertThatThrownBy(() -> scm.allocate(request.clone().setLeavesRoom(true)))
                .hasMessageContaining("would not survive the loss of a zone");

        RewriteConditions conditions = SimulatedScm.call(observer -> scm.components()
                .blockService
                .getRewriteConditions(RewriteConditionsRequest.getDefaultInstance(), observer));
        assertThat(Zones.suffice(replication, conditions.getWritableDatanodes(), conditions.getWritableInZonesList()))
                .isFalse();
        assertThat(Zones.suffice(replication, conditions.getExpectedDatanodes(), conditions.getExpectedInZonesList()))
                .isTrue();

        scm.cluster.comeBack(away);
        scm.live(LONG);
        scm.awaitBlock(replication);
        scm.live(SHORT);
        for (int i = 0; i < 10; i++) {
            BlockLocation block =
                    scm.allocate(request.clone().setLeavesRoom(true)).getFirst();
            assertThat(zones(block.getPipeline().getMembersList().stream())).isIn("abc", "aaabbbccc");
        }
    }

    @Test
    void aCodeThatRepairHasCrowdedIntoOneZoneIsReportedUntilTheOtherZoneHasRoom() {
        start("aaabbbcc");
        scm.live(SHORT);
        fill(Schemes.parse("rs-4-2"), 1);

        scm.cluster.die(scm.datanode(7));
        scm.live(LONG);
        assertThat(scm.inspect(containers.getFirst())).satisfies(finding -> {
            assertThat(finding.getHealth()).isEqualTo(ContainerHealth.CONTAINER_MIS_REPLICATED);
            assertThat(finding.getReason()).contains("lost with that zone");
        });
        assertNothingChanges();

        scm.datanode(7).wipe();
        scm.cluster.comeBack(scm.datanode(7));
        scm.live(LONG);
        assertThat(replicas()).containsOnly("aabbcc");
    }

    @Test
    void theBalancerStillMovesACodeThatDependsOnOneZone() {
        start("aaaabbbc");
        scm.cluster.die(scm.datanode(0));
        scm.live(LONG);
        fill(Schemes.parse("rs-4-2"), 20);
        scm.cluster.comeBack(scm.datanode(0));
        scm.live(LONG);

        scm.balancer(
                ReplicationManagerRequest.Action.START,
                BalancerOptions.newBuilder().setThreshold(1));
        scm.live(LONG);

        assertThat(scm.datanode(0).replicas).isNotEmpty();
    }

    @Test
    void aWriterThatHasFailedTwiceInOneZoneFallsBack() {
        start("aaaabbbbcccc");
        scm.live(SHORT);
        Replication code = Schemes.parse("rs-2-1");
        scm.awaitBlock(code);
        AllocateBlocksRequest.Builder request = AllocateBlocksRequest.newBuilder()
                .setCount(1)
                .setReplication(code)
                .setMayFallBack(true);
        in("c").subList(0, 2).forEach(silent -> request.addExcludeDatanodes(silent.identity.getUuid()));

        assertThat(scm.allocate(request).getFirst().getPipeline().getReplication())
                .isEqualTo(Schemes.THREE_COPIES);
    }

    private void assertNothingChanges() {
        long copied = scm.repairs().getCopied();
        var pipelines = scm.pipelines();
        scm.live(Duration.ofMinutes(1));
        assertThat(scm.repairs().getCopied()).isEqualTo(copied);
        assertThat(scm.pipelines()).isEqualTo(pipelines);
    }

    private void fill(Replication replication, int count) {
        for (int i = 0; i < count; i++) {
            BlockLocation block = scm.awaitBlock(replication);
            BlockId id = block.getBlock().getId();
            assertThat(scm.cluster.write(block.getPipeline(), id.getContainerId(), id.getLocalId(), 1000))
                    .isTrue();
            containers.add(id.getContainerId());
            scm.live(Duration.ofSeconds(3));
        }
    }

    private List<SimulatedDatanode> in(String zone) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.identity.getLocation().equals("/" + zone))
                .toList();
    }

    /** The zones of each open pipeline. */
    private List<String> pipelines() {
        return scm.pipelines().stream()
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .map(row -> zones(row.getMembersList().stream()))
                .toList();
    }

    /** The zones of each container's live replicas. */
    private List<String> replicas() {
        return containers.stream()
                .map(id -> zones(scm.cluster.datanodes.stream()
                        .filter(node -> node.alive && node.replicas.containsKey(id))
                        .map(node -> node.identity)))
                .toList();
    }

    private static String zones(Stream<Datanode> datanodes) {
        return datanodes
                .map(datanode -> datanode.getLocation().substring(1))
                .sorted()
                .collect(Collectors.joining());
    }
}
