package io.ozone.s3.mirror;

import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.io.IOException;

/** What a pass does with each key. Thread-safe. */
interface KeyStep {
    /** Whether {@link #run} has anything to do. */
    boolean isNeeded(KeyWalk.Key key);

    /** @param counts gets what was copied, deleted and found, also if the step then fails */
    void run(KeyWalk.Key key, MirrorPass.Builder counts) throws IOException;

    static MirrorFinding finding(Version version, String reason) {
        return MirrorFinding.newBuilder()
                .setKey(version.key())
                .setVersionId(version.isNull() ? "" : version.id())
                .setReason(reason)
                .build();
    }
}
