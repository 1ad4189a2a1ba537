package io.ozone.integration.mirror;

import io.ozone.harness.store.Garage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Imports from Garage. */
@Tag("soak")
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs boto3 garage'")
final class GarageImportIT extends ForeignImportContract {
    GarageImportIT() {
        super(new Garage());
    }

    static boolean isInstalled() {
        return Garage.isInstalled() && CompareBuckets.isInstalled();
    }

    @Override
    boolean hasVersions() {
        return false;
    }
}
