package io.ozone.scm;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.settings.Settings;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.PipelineRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six datanodes on two racks, in virtual time: where copies and members of pipelines are placed. */
@Tag("slow")
class RackTest {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private Path table;
    private long tables;
    private SimulatedScm scm;

    @BeforeEach
    void start() {
        table = directory.resolve("racks");
        scm = new SimulatedScm(
                directory.resolve("scm.db"),
                Settings.defaults()
                        .with(ScmSettings.CONTAINER_SIZE, 1000)
                        .with(ScmSettings.STALE_NODE_INTERVAL, "60s")
                        .with(ScmSettings.DEAD_NODE_INTERVAL, "120s")
                        .with(ScmSettings.CREATE_FACTOR_ONE, false)
                        .with(ScmSettings.RACK_MAPPING, "TableMapping")
                        .with(ScmSettings.RACK_TABLE, table),
                6,
                new Random(1));
    }

    @AfterEach
    void close() {
        scm.close();
    }

    @Test
    void aRackThatDiesTakesNoContainerWithIt() throws IOException {
        writeTable(1, 1, 1, 2, 2, 2);
        scm.live(SHORT);
        fillContainers(20);
        assertThat(closed()).hasSizeGreaterThanOrEqualTo(20).allMatch(this::isSpread);

        scm.cluster.datanodes.subList(0, 3).forEach(scm.cluster::die);
        assertThat(closed()).allMatch(row -> !living(row).isEmpty());
        scm.live(LONG);
        assertThat(closed()).allMatch(row -> living(row).size() == 3);

        scm.cluster.datanodes.subList(0, 3).forEach(scm.cluster::comeBack);
        scm.live(LONG);
        assertThat(closed()).allMatch(row -> living(row).size() == 3 && isSpread(row));
    }

    @Test
    void aDeadDatanodesCopiesGoToItsRackWhenTheOthersAreOnOne() throws IOException {
        writeTable(1, 1, 1, 1, 2, 2);
        scm.live(SHORT);
        fillContainers(30);
        long before = scm.repairs().getCopied();
        scm.cluster.die(scm.datanode(4));
        scm.live(LONG);
        assertThat(closed()).allMatch(row -> living(row).size() == 3 && isSpread(row));
        assertThat(scm.repairs().getCopied() - before)
                .as("one copy for each that was lost")
                .isEqualTo(scm.datanode(4).replicas.size());
    }

    @Test
    void anIntroducedRackGetsOneCopyOfEachContainerAndThenNothingMoves() throws IOException {
        writeTable(1, 1, 1, 1, 1, 1);
        scm.live(SHORT);
        fillContainers(20);
        long before = scm.repairs().getCopied();
        List<SimulatedDatanode> together = living(closed().get(0));
        writeTable(scm.cluster.datanodes.stream()
                .mapToInt(node -> together.contains(node) ? 1 : 2)
                .toArray());
        long misplaced = closed().stream()
                .filter(row ->
                        living(row).equals(together) || living(row).stream().noneMatch(together::contains))
                .count();
        assertThat(misplaced).isPositive();
        scm.live(LONG);
        assertThat(closed()).allMatch(row -> living(row).size() == 3 && isSpread(row));
        assertThat(scm.repairs().getCopied() - before).isEqualTo(misplaced);
        scm.live(LONG.multipliedBy(3));
        assertThat(scm.repairs().getCopied() - before).isEqualTo(misplaced);
        assertThat(open()).allMatch(row -> racks(row.getMembersList()) == 2);
    }

    @Test
    void aContainerThatCantBeSpreadSaysWhyAndKeepsItsCopies() throws IOException {
        writeTable(1, 1, 1, 1, 1, 2);
        scm.cluster.die(scm.datanode(5));
        scm.live(SHORT);
        fillContainers(5);
        long before = scm.repairs().getCopied();
        scm.datanode(5).full = true;
        scm.cluster.comeBack(scm.datanode(5));
        scm.live(LONG);
        ContainerRow row = closed().get(0);
        assertThat(scm.inspect(row.getId()).getHealth()).isEqualTo(ContainerHealth.CONTAINER_MIS_REPLICATED);
        assertThat(scm.inspect(row.getId()).getReason()).isEqualTo("all its copies are on rack /rack1");
        assertThat(scm.inspect(row.getId()).getNextStep()).contains("waits for a datanode on another rack");
        assertThat(closed()).allMatch(one -> living(one).size() == 3);
        assertThat(scm.repairs().getCopied()).isEqualTo(before);
    }

    @Test
    void pipelinesSpanTwoRacksAlsoWhenOneRackRegistersFirst() throws IOException {
        writeTable(1, 1, 1, 2, 2, 2);
        scm.cluster.datanodes.subList(3, 6).forEach(scm.cluster::die);
        scm.live(SHORT);
        assertThat(open()).isNotEmpty().allMatch(row -> racks(row.getMembersList()) == 1);
        scm.cluster.datanodes.subList(3, 6).forEach(scm.cluster::comeBack);
        scm.live(LONG);
        assertThat(open()).isNotEmpty().allMatch(row -> racks(row.getMembersList()) == 2);
    }

    @Test
    void aMissingTableStopsNothingAndCountsFromTheMinuteItIsThere() throws IOException {
        scm.live(SHORT);
        fillContainers(5);
        assertThat(closed()).isNotEmpty();
        assertThat(location(0)).isEmpty();
        writeTable(1, 1, 1, 2, 2, 2);
        scm.live(Duration.ofSeconds(61));
        assertThat(location(0)).isEqualTo("/rack1");
        assertThat(location(5)).isEqualTo("/rack2");
    }

    @Test
    void datanodesKeepTheirRacksWhileTheTableIsWrong() throws IOException {
        writeTable(1, 1, 1, 2, 2, 2);
        scm.live(SHORT);
        Files.writeString(table, "host1 rack1");
        scm.live(LONG);
        assertThat(location(0)).isEqualTo("/rack1");
        assertThat(location(5)).isEqualTo("/rack2");
    }

    private void writeTable(int... racks) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < racks.length; i++) {
            lines.add("host" + (i + 1) + " /rack" + racks[i]);
        }
        Files.write(table, lines);
        Files.setLastModifiedTime(table, FileTime.fromMillis(1_000_000 * ++tables));
    }

    private void fillContainers(int count) {
        for (int i = 0; i < count; i++) {
            BlockLocation block = scm.allocate(3, 1).get(0);
            assertThat(scm.cluster.write(
                            block.getPipeline(),
                            block.getBlock().getId().getContainerId(),
                            block.getBlock().getId().getLocalId(),
                            1000))
                    .isTrue();
            scm.live(SHORT);
        }
    }

    private List<ContainerRow> closed() {
        return scm.containers().stream()
                .filter(row -> row.getState() == ContainerState.CONTAINER_CLOSED)
                .toList();
    }

    private List<PipelineRow> open() {
        return scm.pipelines().stream()
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .toList();
    }

    private List<SimulatedDatanode> living(ContainerRow row) {
        return scm.cluster.datanodes.stream()
                .filter(node -> node.alive && node.replicas.containsKey(row.getId()))
                .toList();
    }

    private boolean isSpread(ContainerRow row) {
        return racks(living(row).stream().map(node -> node.identity).toList()) == 2;
    }

    private long racks(List<Datanode> datanodes) {
        return datanodes.stream()
                .map(datanode -> location(scm.cluster.datanodes.stream()
                        .map(SimulatedDatanode::uuid)
                        .toList()
                        .indexOf(datanode.getUuid())))
                .distinct()
                .count();
    }

    private String location(int datanode) {
        return scm.datanodes().stream()
                .filter(info -> info.getDatanode()
                        .getUuid()
                        .equals(scm.datanode(datanode).uuid()))
                .findFirst()
                .orElseThrow()
                .getDatanode()
                .getLocation();
    }
}
