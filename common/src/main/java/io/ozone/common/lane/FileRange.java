package io.ozone.common.lane;

import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** Bytes of a file that the kernel sends to a socket by itself. */
public interface FileRange {
    int length();

    /**
     * Sends what the socket takes without waiting, and returns how much that was.
     *
     * @param done bytes of the range that were sent before
     */
    long sendTo(WritableByteChannel socket, long done) throws IOException;
}
