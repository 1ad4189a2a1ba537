package io.ozone.integration.mirror;

import io.ozone.harness.store.Ceph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Imports from Ceph's gateway. */
@Tag("soak")
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs boto3 ceph'")
final class CephImportIT extends ForeignImportContract {
    CephImportIT() {
        super(new Ceph());
    }

    static boolean isInstalled() {
        return Ceph.isInstalled() && CompareBuckets.isInstalled();
    }
}
