package io.ozone.datanode.pipeline;

import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.datanode.WriteChunk;
import java.nio.ByteBuffer;

/**
 * What a leader sends for a large chunk whose bytes it no longer has, because Ratis sends no entry without data. A
 * follower that has the entry ignores it. Any other follower must not store it.
 */
final class Placeholders {
    private Placeholders() {}

    /**
     * Zeros of the chunk's length, because a follower of release 0.2 stores them, and takes a short data file
     * for damage. If no checksum tells them from the chunk, a wrong length marks the placeholder.
     */
    static ByteBuffer of(WriteChunk chunk) {
        int length = Math.toIntExact(chunk.getExtent().getLength());
        ByteBuffer zeros = ByteBuffer.allocate(length);
        return isOne(zeros, chunk) ? zeros : ByteBuffer.allocate(length == 1 ? 2 : 1);
    }

    static boolean isOne(ByteBuffer bytes, WriteChunk chunk) {
        if (bytes.remaining() != chunk.getExtent().getLength()) {
            return true;
        }
        if (!bytes.hasRemaining() || bytes.get(bytes.position()) != 0 || bytes.get(bytes.limit() - 1) != 0) {
            return false;
        }
        try {
            Checksums.verify(chunk.getChecksum(), bytes.duplicate(), "a chunk from the leader");
            return false;
        } catch (OzoneException e) {
            return true;
        }
    }
}
