package io.ozone.common.snapshot;

import io.ozone.wire.om.MirrorOrBuilder;
import org.jspecify.annotations.NullMarked;

/** The names in the row that stands for all buckets of a remote. */
@NullMarked
public final class MirrorNames {
    public static final String ALL_BUCKETS = "*";

    private MirrorNames() {}

    /** No bucket can have this name. */
    public static String ofAllBuckets(String remote) {
        return remote + ":" + ALL_BUCKETS;
    }

    public static boolean isOfAllBuckets(MirrorOrBuilder mirror) {
        return mirror.getSourceBucket().equals(ALL_BUCKETS);
    }
}
