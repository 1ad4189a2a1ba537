package io.ozone.integration.compatibility;

import io.ozone.harness.cluster.ProcessCluster;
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
            proof.run();
        }
    }

    /** Only this one has something to finalize. */
    @Test
    void anUpgradeFromALowerClusterVersionFailsNoRequest() throws Exception {
        try (UpgradeProof proof = new UpgradeProof(Release.V0_2)) {
            proof.run();
        }
    }
}
