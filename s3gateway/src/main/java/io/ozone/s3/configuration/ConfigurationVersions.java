package io.ozone.s3.configuration;

import io.ozone.access.policy.NewerNames;
import io.ozone.common.version.ClusterVersion;
import io.ozone.s3.error.PolicyErrors;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** Keeps what gateways of earlier releases would misread out of configurations, until an upgrade is finalized. */
@NullMarked
public final class ConfigurationVersions {
    private ConfigurationVersions() {}

    /** @throws io.ozone.common.error.OzoneException NOT_FINALIZED */
    public static void require(BucketConfiguration configuration, IntSupplier active) {
        String document = configuration.getDocument().toStringUtf8();
        BucketConfigurationKind kind = configuration.getKind();
        if (kind == BucketConfigurationKind.POLICY) {
            PolicyErrors.check(() -> NewerNames.requireReadable(document, active));
        }
        if (configuration.getLifecycle().getRulesList().stream().anyMatch(LifecycleTransitions::areIn)) {
            ClusterVersion.requireActive("A transition", ClusterVersion.REWRITING, active.getAsInt());
        }
        if (kind == BucketConfigurationKind.ENCRYPTION && document.contains(DefaultEncryption.BLOCKED)) {
            ClusterVersion.requireActive(DefaultEncryption.BLOCKED, ClusterVersion.PROVISIONING, active.getAsInt());
        }
    }
}
