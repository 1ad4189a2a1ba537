package io.ozone.integration.blocks;

import io.ozone.harness.cluster.ProcessCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A short proof with a fixed seed, for every build; {@link BlockProofSoakIT} is the long one. */
@Timeout(900)
@ResourceLock(ProcessCluster.MACHINE)
final class BlockProofIT {
    private static final long SEED = 1;
    private static final Duration DURATION = Duration.ofMinutes(1);

    @Test
    void everyBlockSurvivesAndHasAllCopiesAgainWhateverHappensToOneDatanode() throws Exception {
        try (BlockProof proof = new BlockProof("blocks", SEED, Redundancy.COPIES)) {
            long end = System.nanoTime() + DURATION.toNanos();
            proof.run(() -> System.nanoTime() > end);
        }
    }
}
