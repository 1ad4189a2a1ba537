package io.ozone.common.snapshot;

import io.ozone.wire.om.PortableSettings;
import org.jspecify.annotations.NullMarked;

/** Tells the settings of a bucket that decide who reads its keys. */
@NullMarked
public final class PortableRights {
    private PortableRights() {}

    public static boolean areEqual(PortableSettings one, PortableSettings other) {
        return of(one).equals(of(other));
    }

    private static PortableSettings of(PortableSettings all) {
        PortableSettings.Builder rights = all.toBuilder();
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
