package io.ozone.client;

import io.ozone.common.error.OzoneException;
import org.jspecify.annotations.NullMarked;

/** Repeats the read of a block after all its replicas have failed. */
@NullMarked
interface ReadRetries {
    /** Called for each failure of a replica. */
    void failed(OzoneException failure);

    /** Whether the replicas will be tried again, so that this round need not wait for a silent datanode. */
    boolean hasAnotherRound();
}
