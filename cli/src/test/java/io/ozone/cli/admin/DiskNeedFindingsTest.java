package io.ozone.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmOverview;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of SCM's findings count for a lost disk, and how a refusal names them. */
class DiskNeedFindingsTest {
    private final ScmOverview.Builder cluster = ScmOverview.newBuilder();
    private final InspectContainersReply.Builder offline = InspectContainersReply.newBuilder();

    @Test
    void aSuppressedContainerDoesNotCount() {
        offline.addFindings(missing(7)).addFindings(missing(8));
        offline.addContainersBuilder().getRowBuilder().setId(7).setSuppressed(true);
        offline.addContainersBuilder().getRowBuilder().setId(8);

        assertThat(need().endangered()).containsExactly(8L);
        assertThat(need().findRepair()).isEmpty();
    }

    @Test
    void aContainerThatWentMissingSinceItsLastCheckCounts() {
        cluster.getContainersBuilder()
                .addClassesBuilder()
                .setHealth(ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE)
                .setCount(1)
                .addSample(missing(7));

        assertThat(need().findLastCopy()).contains("container 7");
        assertThat(need().findRepair()).contains("the repair of container 7");
    }

    @Test
    void nothingIsCertainInSafeMode() {
        cluster.getSafeModeBuilder().setOn(true);

        assertThat(need().findDoubt().orElseThrow()).startsWith("SCM to leave safe mode");
    }

    @ParameterizedTest
    @CsvSource({"DECOMMISSIONING, true", "DECOMMISSIONED, false", "IN_MAINTENANCE, false"})
    void aSilentDatanodeThatHasLeftRaisesNoDoubt(OperationalState state, boolean doubt) {
        cluster.addDatanodesBuilder().setHealth(NodeHealth.STALE).setOperationalState(state);

        assertThat(need().findDoubt().isPresent()).isEqualTo(doubt);
    }

    @Test
    void aRefusalNamesTenContainersAndExplainsTheFirst() {
        List<ContainerFinding> findings = LongStream.rangeClosed(1, 11)
                .mapToObj(id -> missing(id)
                        .setReason("no replica")
                        .setNextStep("Start host4")
                        .build())
                .toList();

        assertThat(DiskNeed.describe(findings.subList(0, 1), 0)).isEqualTo("container 1 (no replica. Start host4)");
        assertThat(DiskNeed.describe(findings, 40))
                .isEqualTo("40 containers: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and more"
                        + " (container 1: no replica. Start host4)");
    }

    private static ContainerFinding.Builder missing(long id) {
        return ContainerFinding.newBuilder().setContainerId(id).setHealth(ContainerHealth.CONTAINER_MISSING);
    }

    private DiskNeed need() {
        return new DiskNeed(
                Datanode.getDefaultInstance(),
                DiskState.getDefaultInstance(),
                cluster.build(),
                offline.build(),
                Set.of());
    }
}
