package io.ozone.common.snapshot;

import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.PortableSettings;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tells the settings of a bucket that decide who reads its keys. */
@NullMarked
public final class PortableRights {
    private static final Set<BucketConfigurationKind> OF_ACCESS = EnumSet.of(
            BucketConfigurationKind.POLICY,
            BucketConfigurationKind.ACL,
            BucketConfigurationKind.PUBLIC_ACCESS_BLOCK,
            BucketConfigurationKind.OWNERSHIP_CONTROLS,
            BucketConfigurationKind.TAGGING,
            BucketConfigurationKind.WEBSITE);

    private PortableRights() {}

    public static boolean areEqual(PortableSettings one, PortableSettings other) {
        return of(one).equals(of(other));
    }

    private static PortableSettings of(PortableSettings all) {
        PortableSettings.Builder rights = all.toBuilder().clearConfigurations();
        all.getConfigurationsList().stream()
                .filter(one -> OF_ACCESS.contains(one.getKind()))
                .forEach(rights::addConfigurations);
        rights.getBucketBuilder()
                .clearSpaceQuota()
                .clearNamespaceQuota()
                .clearVersioning()
                .clearObjectLock()
                .clearKeyAcls()
                .clearMetadata()
                .clearLimit()
                .getAttributesBuilder()
                .clearEntriesMillis()
                .clearAccessedMillis();
        return rights.build();
    }
}
