package io.ozone.simulation.runtime;

import java.nio.ByteBuffer;

/**
 * Flips bits in one direction of a lane. It follows the frames, and changes only their data. The rest of a frame has no
 * checksum but those of TCP and TLS.
 */
final class LaneNoise {
    /** The kind, the length of the message and the length of the data. */
    private final ByteBuffer header = ByteBuffer.allocate(9);

    private int messageLeft;
    private int dataLeft;

    /** @param bytes the next bytes of the connection */
    void pass(byte[] bytes) {
        for (int at = 0; at < bytes.length; ) {
            if (messageLeft > 0) {
                int count = Math.min(messageLeft, bytes.length - at);
                messageLeft -= count;
                at += count;
            } else if (dataLeft > 0) {
                int count = Math.min(dataLeft, bytes.length - at);
                if (Network.get().flips()) {
                    int bit = Scheduler.get().random.nextInt(8 * count);
                    bytes[at + bit / 8] ^= (byte) (1 << (bit % 8));
                }
                dataLeft -= count;
                at += count;
            } else if (!header.put(bytes[at++]).hasRemaining()) {
                messageLeft = header.getInt(1);
                dataLeft = header.getInt(5);
                header.clear();
            }
        }
    }
}
