package io.ozone.client.write;

import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import java.util.List;

/** Sends the chunks of a {@link SegmentWriter} to the datanodes of one block. Failures are OzoneExceptions. */
interface SegmentTransfer {
    /** @param offset in the segment */
    record Chunk(long offset, SharedBuffer data, boolean last) {
        long end() {
            return offset + data.length();
        }
    }

    /**
     * Sends what it has not sent of the chunks, and waits while too many bytes are unacknowledged.
     *
     * @param chunks all so far
     */
    void send(List<Chunk> chunks);

    /** Waits until the segment is committed, and returns its BCSID. Its last chunk was sent. */
    long awaitCommit(List<Chunk> chunks);

    /** host:port of the datanode that the last failure is about. */
    String address();

    /** Returns whether to go on with this block. Otherwise it has told the session what the next one must avoid. */
    boolean recover(OzoneException failure, List<Chunk> chunks);

    /** Cancels the calls that are under way. */
    void cancel();
}
