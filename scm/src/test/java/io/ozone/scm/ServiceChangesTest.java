package io.ozone.scm;

import static io.ozone.wire.scm.OperationalState.DECOMMISSIONED;
import static io.ozone.wire.scm.OperationalState.DECOMMISSIONING;
import static io.ozone.wire.scm.OperationalState.ENTERING_MAINTENANCE;
import static io.ozone.wire.scm.OperationalState.IN_MAINTENANCE;
import static io.ozone.wire.scm.OperationalState.IN_SERVICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ChangePipelinesRequest;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.SetOperationalStateRequest;
import io.ozone.wire.scm.VolumeReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Datanodes that leave service and return, in virtual time. */
@Tag("slow")
class ServiceChangesTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private SimulatedScm scm;
    private Pipeline pipeline;
    private long container;

    /** Starts a cluster with one closed container. */
    private void start(int datanodes, Replication replication) {
        start(datanodes, replication, 1000);
    }

    /** @param bytes of the container's block; 1000 close it */
    private void start(int datanodes, Replication replication, int bytes) {
        Settings settings = Settings.defaults()
                .with(ScmSettings.CONTAINER_SIZE, 1000)
                .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                .with(ScmSettings.DEAD_NODE_INTERVAL, "1h")
                .with(ScmSettings.CREATE_FACTOR_ONE, false);
        scm = new SimulatedScm(directory.resolve("scm.db"), settings, datanodes, new Random(1));
        scm.live(SHORT);
        BlockLocation block = scm.awaitBlock(replication);
        pipeline = block.getPipeline();
        container = block.getBlock().getId().getContainerId();
        assertThat(scm.cluster.write(block.getPipeline(), container, 1, bytes)).isTrue();
        scm.live(SHORT);
    }

    @AfterEach
    void close() {
        scm.close();
    }

    private List<SimulatedDatanode> holders() {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.replicas.containsKey(container))
                .toList();
    }

    private static SetOperationalStateRequest.Builder request(OperationalState state, List<SimulatedDatanode> nodes) {
        return SetOperationalStateRequest.newBuilder()
                .setState(state)
                .addAllDatanodes(nodes.stream().map(SimulatedDatanode::uuid).toList());
    }

    private DatanodeInfo info(SimulatedDatanode node) {
        return scm.datanodes().stream()
                .filter(info -> info.getDatanode().getUuid().equals(node.uuid()))
                .findAny()
                .orElseThrow();
    }

    private void assertStates(List<SimulatedDatanode> nodes, OperationalState state) {
        assertThat(nodes).extracting(node -> info(node).getOperationalState()).containsOnly(state);
    }

    private void stallCopies(boolean stalled) {
        scm.cluster.datanodes.forEach(node -> node.stalled = stalled);
    }

    /** Without another pipeline to take their place, pipelines keep their members from leaving. */
    private void closePipelinesAndWait() {
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(LONG);
    }

    @ParameterizedTest
    @CsvSource({"6, THREE, 2", "8, rs-3-2, 4"})
    void maintenanceWaitsUntilEnoughCopiesAreInService(int datanodes, String scheme, int inService) {
        start(datanodes, Schemes.parse(scheme));
        List<SimulatedDatanode> leaving = holders().subList(0, 3);
        stallCopies(true);

        scm.setState(request(ENTERING_MAINTENANCE, leaving));
        closePipelinesAndWait();
        assertStates(leaving, ENTERING_MAINTENANCE);

        stallCopies(false);
        scm.live(LONG);
        assertStates(leaving, IN_MAINTENANCE);
        assertThat(holders()).filteredOn(node -> !leaving.contains(node)).hasSize(inService);
    }

    @Test
    void maintenanceIsRefusedWhenTheRestCannotServeAnErasureCode() {
        start(5, Schemes.parse("rs-3-2"));

        assertThatThrownBy(() ->
                        scm.setState(request(ENTERING_MAINTENANCE, holders().subList(0, 2))))
                .hasMessageContaining("3 datanodes would stay in service, and the containers need 4");
        scm.setState(holders().get(0), ENTERING_MAINTENANCE);
        assertThatThrownBy(() -> scm.setState(holders().get(1), ENTERING_MAINTENANCE))
                .hasMessageContaining("need 4");
    }

    @Test
    void aDecommissionIsRefusedWhenTheRestCannotHoldAnErasureCode() {
        start(5, Schemes.parse("rs-3-2"));

        assertThatThrownBy(() -> scm.setState(holders().get(0), DECOMMISSIONING))
                .hasMessageContaining("4 datanodes would stay");
    }

    @Test
    void aCopyOnASilentDatanodeReleasesNobody() {
        start(3, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        SimulatedDatanode silent = holders().get(1);
        scm.setState(request(ENTERING_MAINTENANCE, leaving));
        scm.cluster.die(silent);
        scm.live(LONG);

        closePipelinesAndWait();
        assertStates(leaving, ENTERING_MAINTENANCE);

        scm.cluster.comeBack(silent);
        scm.live(LONG);
        assertStates(leaving, IN_MAINTENANCE);
    }

    @Test
    void onlyForceDecommissionsWithFewerCopies() {
        start(4, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        stallCopies(true);
        scm.setState(request(DECOMMISSIONING, leaving));
        scm.cluster.datanodes.stream().filter(node -> !holders().contains(node)).forEach(scm.cluster::die);

        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @Test
    void aForcedDecommissionDoesNotWaitForAFullDatanode() {
        start(4, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        scm.cluster.datanodes.stream().filter(node -> !holders().contains(node)).forEach(node -> node.capacity = 10);
        scm.live(SHORT);
        scm.setState(request(DECOMMISSIONING, leaving));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @ParameterizedTest
    @CsvSource({"4", "5"})
    void aCopyThatCantBeComparedWithTheOthersIsNotDecommissioned(int copies) {
        start(copies, Schemes.THREE_COPIES);
        scm.cluster.datanodes.forEach(node -> node.slowToDelete = true);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        SimulatedDatanode.Replica own = leaving.get(0).replicas.get(container);
        scm.cluster.datanodes.stream()
                .filter(node -> !holders().contains(node))
                .forEach(node -> node.replicas.put(container, own.copy(node.uuid())));
        stallCopies(true);
        own.blocks.add(2L);
        own.deletedTransaction = 1;

        scm.setState(request(DECOMMISSIONING, leaving));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        stallCopies(false);
        holders().forEach(node -> node.replicas.get(container).deletedTransaction = 1);
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
        assertThat(holders())
                .allMatch(node -> node.replicas.get(container).blocks.contains(2L));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aCopyThatAnEarlierLeaderMayStillDeleteReleasesNobody(boolean forced) {
        start(4, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        scm.setState(request(DECOMMISSIONING, leaving));
        closePipelinesAndWait();
        scm.cluster.datanodes.forEach(node -> node.slowToDelete = true);
        scm.setState(request(IN_SERVICE, leaving));
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(SHORT);
        SimulatedDatanode deaf = holders().stream()
                .filter(node -> !leaving.contains(node))
                .findFirst()
                .orElseThrow();
        scm.setState(request(DECOMMISSIONING, leaving));

        scm.restart();
        scm.cluster.datanodes.forEach(node -> node.registered = false);
        deaf.hearsNothing = true;
        scm.live(SHORT);
        scm.setState(request(DECOMMISSIONING, leaving).setForce(forced));
        closePipelinesAndWait();
        assertThat(scm.departures().get(0).getBlockersList())
                .extracting(ContainerFinding::getContainerId)
                .containsExactly(container);

        deaf.hearsNothing = false;
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @Test
    void aShardOfALostContainerIsGivenUpWhenItIsSuppressedAndTheDepartureIsForced() {
        start(5, Schemes.parse("rs-3-2"));
        closePipelinesAndWait();
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        holders().subList(2, 5).forEach(scm.cluster::die);
        scm.live(Duration.ofMinutes(65));
        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        scm.containers().forEach(row -> scm.suppress(row.getId()));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @Test
    void oneLostBlockGivesUpNoShardsOfTheOthers() {
        start(5, Schemes.parse("rs-3-2"));
        closePipelinesAndWait();
        List<SimulatedDatanode> leaving = holders().subList(0, 3);
        holders().get(4).replicas.get(container).lost.add(2L);
        scm.suppress(container);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();

        assertStates(leaving, DECOMMISSIONING);
    }

    @Test
    void notEvenForceDecommissionsWhileTheOnlyOtherCopiesAreInMaintenance() {
        start(3, Schemes.THREE_COPIES);
        List<SimulatedDatanode> away = holders().subList(0, 2);
        List<SimulatedDatanode> leaving = holders().subList(2, 3);

        scm.setState(request(ENTERING_MAINTENANCE, away).setForce(true));
        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();

        assertStates(away, IN_MAINTENANCE);
        assertStates(leaving, DECOMMISSIONING);
    }

    @ParameterizedTest
    @CsvSource({
        "DECOMMISSIONING, DECOMMISSIONED, ENTERING_MAINTENANCE",
        "ENTERING_MAINTENANCE, IN_MAINTENANCE, DECOMMISSIONING"
    })
    void oneWayOutOfServiceDoesNotOverrideTheOther(
            OperationalState first, OperationalState reached, OperationalState second) {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> both = holders().subList(0, 2);
        List<SimulatedDatanode> leaving = both.subList(1, 2);
        scm.setState(request(first, leaving));

        for (OperationalState now : List.of(first, reached)) {
            assertThatThrownBy(() -> scm.setState(request(second, both).setForce(true)))
                    .hasMessageContaining("is " + now)
                    .hasMessageContaining("recommission");
            assertStates(both.subList(0, 1), IN_SERVICE);
            scm.live(LONG);
        }

        scm.setState(request(first, leaving));
        assertStates(leaving, reached);
        scm.setState(request(IN_SERVICE, leaving));
        scm.setState(request(second, leaving));
    }

    @Test
    void aRepeatedMaintenanceMovesItsEnd() {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        long end = scm.clock.millis() + LONG.plus(SHORT).toMillis();
        scm.setState(request(ENTERING_MAINTENANCE, leaving).setMaintenanceEndMillis(end));
        scm.live(LONG);

        scm.setState(request(ENTERING_MAINTENANCE, leaving).setMaintenanceEndMillis(end + LONG.toMillis()));
        scm.live(LONG);
        assertStates(leaving, IN_MAINTENANCE);

        scm.live(SHORT.plus(SHORT));
        assertStates(leaving, IN_SERVICE);
    }

    @Test
    void aDamagedReplicaThatMayHaveTheLastWritesIsOnlyDecommissionedByForce() {
        start(6, Schemes.THREE_COPIES, 10);
        List<SimulatedDatanode> members = holders();
        List<SimulatedDatanode> leaving = members.subList(0, 1);
        SimulatedDatanode lagging = members.get(2);
        scm.cluster.die(lagging);
        assertThat(scm.cluster.write(pipeline, container, 2, 10)).isTrue();
        scm.cluster.die(members.get(1));
        leaving.get(0).replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY;
        leaving.get(0).pipelines.clear();
        lagging.pipelines.clear();
        lagging.alive = true;
        scm.live(Duration.ofMinutes(70));

        scm.setState(request(DECOMMISSIONING, leaving));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aCopyThatIsBeingDeletedReleasesNobody(boolean forced) {
        start(4, Schemes.THREE_COPIES);
        List<SimulatedDatanode> first = holders().subList(0, 1);
        scm.setState(request(DECOMMISSIONING, first));
        closePipelinesAndWait();
        scm.cluster.datanodes.forEach(node -> node.slowToDelete = true);
        scm.setState(request(IN_SERVICE, first));
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(SHORT);
        List<SimulatedDatanode> leaving =
                holders().stream().filter(node -> !node.toldToDelete).limit(1).toList();
        assertThat(holders()).hasSize(4).anyMatch(node -> node.toldToDelete);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(forced));
        scm.changePipelines(ChangePipelinesRequest.Action.CLOSE);
        scm.live(Duration.ofSeconds(90));
        assertStates(leaving, DECOMMISSIONING);

        List<SimulatedDatanode.Replica> proving = holders().stream()
                .filter(node -> node.toldToDelete)
                .flatMap(node -> node.replicas.values().stream())
                .toList();
        proving.forEach(replica -> replica.leaving = true);
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONING);

        proving.forEach(replica -> replica.leaving = false);
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @Test
    void anUnusedReplicaWithBlocksOfItsOwnIsOnlyDecommissionedByForce() {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        leaving.get(0).otherDisk =
                VolumeReport.newBuilder().addUnusedReplicas(container).build();

        scm.setState(request(DECOMMISSIONING, leaving));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
    }

    @ParameterizedTest
    @CsvSource({"3, THREE", "5, rs-3-2"})
    void anOpenContainerWhoseDisksAreAllAwayIsMissing(int datanodes, String scheme) {
        start(datanodes, Schemes.parse(scheme), 10);
        for (SimulatedDatanode node : holders()) {
            node.wipe();
            node.otherDisk = VolumeReport.newBuilder().setFailed(true).build();
        }

        scm.live(LONG);

        assertThat(scm.inspect(container).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MISSING);
    }

    @Test
    void aDatanodeThatRegistersLateAfterAStartOfScmIsNotReleasedUnheard() {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        leaving.get(0).otherDisk =
                VolumeReport.newBuilder().addUnusedReplicas(container).build();
        scm.setState(request(DECOMMISSIONING, leaving));
        closePipelinesAndWait();

        scm.cluster.die(leaving.get(0));
        scm.restart();
        scm.live(SHORT);
        assertStates(leaving, DECOMMISSIONING);

        scm.live(Duration.ofHours(1));
        assertStates(leaving, DECOMMISSIONED);
    }

    @Test
    void notEvenForceDecommissionsACopyWithBlocksThatTheOthersLack() {
        start(3, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 2);
        SimulatedDatanode.Replica staying = holders().get(2).replicas.get(container);
        stallCopies(true);
        leaving.forEach(node -> node.replicas.get(container).blocks.add(2L));

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        stallCopies(false);
        scm.live(LONG);
        assertStates(leaving, DECOMMISSIONED);
        assertThat(staying.blocks).contains(2L);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void notEvenForceDecommissionsAQuasiClosedCopyBeforeItIsCompared(int datanodes) {
        start(datanodes, Schemes.THREE_COPIES);
        closePipelinesAndWait();
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        List<SimulatedDatanode> staying = holders().subList(1, 3);
        SimulatedDatanode.Replica own = leaving.get(0).replicas.get(container);
        own.state = ContainerState.CONTAINER_QUASI_CLOSED;
        own.bcsid--;
        own.blocks.add(2L);
        stallCopies(true);
        scm.live(LONG);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        stallCopies(false);
        scm.live(Duration.ofHours(1));
        assertStates(leaving, DECOMMISSIONED);
        assertThat(staying).allMatch(node -> node.replicas.get(container).blocks.contains(2L));
    }

    @Test
    void aSurplusCopyThatIsNotWholeLeavesWhileAnotherHolderIsInMaintenance() {
        start(4, Schemes.THREE_COPIES);
        closePipelinesAndWait();
        SimulatedDatanode leaver = holders().get(0);
        SimulatedDatanode resting = holders().get(1);
        scm.cluster.die(leaver);
        scm.live(Duration.ofHours(2));
        scm.setState(request(ENTERING_MAINTENANCE, List.of(resting)).setForce(true));
        closePipelinesAndWait();
        scm.cluster.die(resting);
        scm.live(LONG);
        leaver.replicas.get(container).state = ContainerState.CONTAINER_QUASI_CLOSED;
        leaver.replicas.get(container).bcsid--;
        scm.cluster.comeBack(leaver);
        scm.live(SHORT);

        scm.setState(request(DECOMMISSIONING, List.of(leaver)).setForce(true));
        closePipelinesAndWait();

        assertStates(List.of(leaver), DECOMMISSIONED);
    }

    @Test
    void aLostContainerReleasesItsDamagedReplicasWhenItIsSuppressedAndTheDepartureIsForced() {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> leaving = holders().subList(0, 1);
        holders().forEach(node -> node.replicas.get(container).state = ContainerState.CONTAINER_UNHEALTHY);
        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        closePipelinesAndWait();
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving));
        scm.suppress(container);
        scm.live(SHORT);
        assertStates(leaving, DECOMMISSIONING);

        scm.setState(request(DECOMMISSIONING, leaving).setForce(true));
        scm.live(SHORT);
        assertStates(leaving, DECOMMISSIONED);
    }

    /** Its pipeline has containers that were created in advance, and one member can't prove that they are unwritten. */
    @Test
    void theLastMemberOfAPipelineLeavesOnceTheContainersThatNeverCloseAreSuppressed() {
        start(6, Schemes.THREE_COPIES);
        List<SimulatedDatanode> members = holders();
        List<SimulatedDatanode> leaving = members.subList(0, 1);
        members.subList(1, 3).forEach(scm.cluster::die);
        scm.setState(request(ENTERING_MAINTENANCE, leaving));
        scm.live(Duration.ofMinutes(65));
        assertStates(leaving, ENTERING_MAINTENANCE);

        List<ContainerFinding> blockers = scm.departures().get(0).getBlockersList();
        assertThat(blockers)
                .isNotEmpty()
                .allMatch(blocker -> blocker.getNextStep().contains("--suppress"));
        blockers.forEach(blocker -> scm.suppress(blocker.getContainerId()));
        scm.live(SHORT);
        assertStates(leaving, IN_MAINTENANCE);
    }
}
