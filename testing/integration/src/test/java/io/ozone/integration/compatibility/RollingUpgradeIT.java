package io.ozone.integration.compatibility;

import static io.ozone.harness.cluster.Role.DATANODE;
import static io.ozone.harness.cluster.Role.GATEWAY;
import static io.ozone.harness.cluster.Role.OM;
import static io.ozone.harness.cluster.Role.SCM;

import io.ozone.harness.cluster.ProcessCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The long proof, with separate daemons. {@link NodeUpgradeIT} is the short one. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class RollingUpgradeIT {
    @Test
    void anUpgradeFromThePreviousReleaseFailsNoRequest() throws Exception {
        try (UpgradeProof proof = new UpgradeProof(Release.PREVIOUS)) {
            // The OMs go back under a new SCM, and the datanodes under an old one.
            proof.run(List.of(OM, SCM, DATANODE, GATEWAY), List.of(GATEWAY, DATANODE, OM, SCM));
        }
    }

    @Test
    void aClusterOfVersionTwoRefusesARollingUpgradeAndTakesOneWithStoppedDaemons() throws Exception {
        try (UpgradeProof proof = new UpgradeProof(Release.V0_2)) {
            proof.runStopped();
        }
    }
}
