package io.ozone.raft.state;

import java.nio.ByteBuffer;

/**
 * Identifies one call of one client: the client id as two halves, and the client's number for the call. Nodes use
 * client ids with a common first half for calls of their own, so that every replica can tell them from clients'
 * calls.
 */
public record CallId(long clientHigh, long clientLow, long call) {
    public static final int CLIENT_BYTES = 16;
    /** Reads "ozonenod"; a random client id has it once in 2^64. */
    public static final long NODE = 0x6f7a_6f6e_656e_6f64L;

    public static CallId read(ByteBuffer client, long call) {
        return new CallId(client.getLong(), client.getLong(), call);
    }

    /** Whether the call is a node's own. Nodes do not repeat calls, so their replies are not kept. */
    public boolean ofNode() {
        return clientHigh == NODE;
    }
}
