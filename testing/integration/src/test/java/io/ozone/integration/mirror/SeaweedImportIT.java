package io.ozone.integration.mirror;

import static org.awaitility.Awaitility.await;

import io.ozone.harness.store.Seaweed;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Imports from SeaweedFS. */
@Tag("soak")
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs boto3 seaweedfs'")
final class SeaweedImportIT extends ForeignImportContract {
    SeaweedImportIT() {
        super(new Seaweed());
    }

    static boolean isInstalled() {
        return Seaweed.isInstalled() && CompareBuckets.isInstalled();
    }

    @Override
    boolean changesTimeWithLock() {
        return true;
    }

    /** SeaweedFS shows its times in whole seconds. */
    @Override
    void awaitLaterTime() {
        long second = Instant.now().getEpochSecond();
        await().until(() -> Instant.now().getEpochSecond() > second);
    }
}
