package io.ozone.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ScmOverview;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskNeedTest {
    private static final Datanode OWN = Datanode.newBuilder().setUuid("own").build();

    private final DiskState.Builder disk = DiskState.newBuilder().addFailedPaths("/disk2");
    private final ScmOverview.Builder cluster = ScmOverview.newBuilder();
    private final InspectContainersReply.Builder offline = InspectContainersReply.newBuilder();

    @BeforeEach
    void reportTheDisk() {
        cluster.getContainersBuilder().setCheckedMillis(1);
        cluster.addDatanodesBuilder()
                .setDatanode(OWN)
                .setHealth(NodeHealth.HEALTHY)
                .getReportBuilder()
                .addVolumesBuilder()
                .setPath("/disk2")
                .setFailed(true);
    }

    private DiskNeed need() {
        return new DiskNeed(OWN, disk.build(), cluster.build(), offline.build(), Set.of());
    }

    private static ContainerHealthCount.Builder containers(ContainerHealth health, long count, long... sample) {
        ContainerHealthCount.Builder kind =
                ContainerHealthCount.newBuilder().setHealth(health).setCount(count);
        LongStream.of(sample)
                .forEach(id -> kind.addSampleBuilder().setContainerId(id).setHealth(health));
        return kind;
    }

    @Test
    void anAcceptedLossLeavesOutOnlyTheNamedContainers() {
        cluster.getContainersBuilder()
                .addClasses(containers(ContainerHealth.CONTAINER_MISSING, 2, 7, 8))
                .addClasses(containers(ContainerHealth.CONTAINER_UNDER_REPLICATED, 1, 9));
        disk.addUnusedReplicas(12);

        assertThat(need().endangered()).containsExactly(7L, 8L, 12L);
        assertThat(need().without(Set.of(7L)).findLastCopy().orElseThrow())
                .isEqualTo("container 8, and of blocks in its unused replicas of the containers 12");
        DiskNeed rest = need().without(Set.of(7L, 8L, 12L));
        assertThat(rest.findLastCopy()).isEmpty();
        assertThat(rest.findRepair()).contains("the repair of container 9");
    }

    @ParameterizedTest
    @CsvSource({"CONTAINER_MISSING", "CONTAINER_UNDER_REPLICATED"})
    void acceptedContainersHideNoneBeyondTheSample(ContainerHealth health) {
        cluster.getContainersBuilder().addClasses(containers(health, 3, 1));
        Set<Long> accepted = Set.of(1L, 2L);

        ScmOverview all = DiskNeed.withFurtherFindings(
                cluster.build(),
                accepted,
                page -> ContainerReportReply.newBuilder()
                        .addClasses(containers(page.getHealth(), 3, page.getStartAfter() + 1))
                        .build());

        DiskNeed need = new DiskNeed(OWN, disk.build(), all, offline.build(), accepted);
        assertThat(need.findLastCopy().or(need::findRepair).orElseThrow()).endsWith("container 3");
    }

    @ParameterizedTest
    @CsvSource({
        "CONTAINER_MISSING, true, false",
        "CONTAINER_UNHEALTHY_UNDER_REPLICATED, true, false",
        "CONTAINER_QUASI_CLOSED_STUCK, true, false",
        "CONTAINER_UNDER_REPLICATED, false, true",
        "CONTAINER_OPEN_UNHEALTHY, false, true",
        "CONTAINER_OVER_REPLICATED, false, false",
        "CONTAINER_EMPTY, false, false"
    })
    void aContainerThatIsNotSafeNeedsTheDisk(ContainerHealth health, boolean lastCopy, boolean repair) {
        cluster.getContainersBuilder()
                .addClassesBuilder()
                .setHealth(health)
                .setCount(1)
                .addSampleBuilder()
                .setContainerId(7)
                .setHealth(health);

        assertThat(need().findLastCopy().isPresent()).isEqualTo(lastCopy);
        assertThat(need().findRepair().isPresent()).isEqualTo(repair);
    }

    @Test
    void anUnusedReplicaMayBeALastCopy() {
        disk.addUnusedReplicas(7);

        assertThat(need().findLastCopy()).isPresent();
    }

    @Test
    void aReportWithoutFindingsProvesNothingUntilScmKnowsOfTheFailure() {
        assertThat(need().findUnawareness()).isEmpty();

        offline.addContainersBuilder().addReplicasBuilder().setDatanode(OWN);
        assertThat(need().findUnawareness()).isPresent();

        offline.clear();
        cluster.getContainersBuilder().setCheckedMillis(0);
        assertThat(need().findUnawareness()).isPresent();

        cluster.getContainersBuilder().setCheckedMillis(1);
        cluster.getDatanodesBuilder(0).clearReport();
        assertThat(need().findUnawareness()).isPresent();
    }

    @Test
    void theReplicasOfASilentDatanodeAreInDoubt() {
        assertThat(need().findDoubt()).isEmpty();

        cluster.addDatanodesBuilder().setHealth(NodeHealth.STALE);
        assertThat(need().findDoubt()).isPresent();
    }
}
