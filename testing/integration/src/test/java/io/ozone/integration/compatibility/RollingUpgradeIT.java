package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.harness.cluster.ProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * {@code -Dupgrade.from=DIR} is the unpacked distribution of the earlier release. Without it, the test builds the
 * newest release from git.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class RollingUpgradeIT {
    @Test
    void upgradeRollbackAndFinalizationUnderLoadFailNoRequest() throws Exception {
        String from = System.getProperty("upgrade.from", "");
        Path earlier = from.isEmpty() ? Release.build() : Path.of(from).toAbsolutePath();
        assertThat(earlier.resolve("lib"))
                .as("the libraries of the earlier release")
                .isDirectory();

        try (UpgradeProof proof = new UpgradeProof("upgrade", earlier)) {
            proof.run();
        }
    }
}
