package io.ozone.integration.mirror;

import io.ozone.harness.store.Minio;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Imports from MinIO. */
@Tag("soak")
@EnabledIf(value = "isInstalled", disabledReason = "run 'testing/install-programs boto3 minio'")
final class MinioImportIT extends ForeignImportContract {
    MinioImportIT() {
        super(new Minio());
    }

    static boolean isInstalled() {
        return Minio.isInstalled() && CompareBuckets.isInstalled();
    }
}
