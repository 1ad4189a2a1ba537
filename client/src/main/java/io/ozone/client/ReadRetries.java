package io.ozone.client;

import io.ozone.common.error.OzoneException;
import org.jspecify.annotations.NullMarked;

/** Repeats the read of a block after all its replicas have failed. */
@NullMarked
interface ReadRetries {
    /** Called for each failure of a replica. */
    void failed(String address, OzoneException failure);

    /** Whether this round need not wait for the datanode when the datanode is silent. */
    boolean mayLeave(String address);
}
