package io.ozone.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ScmOverview;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpaceProblemsTest {
    @Test
    void theClusterIsNotFullWhileADatanodeHasYetToReport() {
        ScmOverview.Builder scm = ScmOverview.newBuilder();
        scm.addDatanodesBuilder()
                .getReportBuilder()
                .addVolumesBuilder()
                .setCapacity(100)
                .setUsed(100);
        scm.addDatanodesBuilder().setHealth(NodeHealth.STALE);
        assertThat(SpaceProblems.of(scm.build(), Optional.empty(), 0)).isEmpty();

        scm.getDatanodesBuilder(1).setHealth(NodeHealth.DEAD);
        assertThat(SpaceProblems.of(scm.build(), Optional.empty(), 0)).isPresent();
    }
}
