package io.ozone.client.read;

import io.ozone.wire.Checksum;
import java.nio.ByteBuffer;

/** Reads a range of a block from the replicas that are known, and returns only bytes whose checksums match. */
interface RangeReader {
    /**
     * The next bytes of the range, which has more; at least one. They are valid until the next call, or {@link #close}.
     *
     * @throws io.ozone.common.error.OzoneException when these replicas can't give them
     */
    ByteBuffer next();

    /** That of the bytes which were read last, as they are stored. */
    Checksum checksum();

    void close();
}
