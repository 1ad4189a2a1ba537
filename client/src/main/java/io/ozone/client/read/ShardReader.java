package io.ozone.client.read;

import io.ozone.client.datanode.Datanodes;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import java.nio.ByteBuffer;

/** Reads ranges of one shard. Ranges that follow each other take one call. */
final class ShardReader {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Datanodes datanodes;
    private final BlockLocation location;
    private final int index;
    private final ReadRetries retries;

    /** Null before the first range. */
    private ReplicaReader reader;

    private ByteBuffer received = NOTHING;
    private Checksum checksum = Checksum.getDefaultInstance();
    private long position;
    private long end;

    ShardReader(Datanodes datanodes, BlockLocation location, int index, ReadRetries retries) {
        this.datanodes = datanodes;
        this.location = location;
        this.index = index;
        this.retries = retries;
    }

    int index() {
        return index;
    }

    /** Whether it has no replica that is thought to be well. */
    boolean isDoubtful() {
        return datanodes.readOrder(location, index).stream()
                .allMatch(replica -> datanodes.isDoubtful(replica, location));
    }

    /** Asks for a range of the shard, unless it is on its way. */
    void expect(long from, long to) {
        if (from < to && (reader == null || position != from || end < to)) {
            close();
            reader = new ReplicaReader(datanodes, location, index, from, to, retries);
            position = from;
            end = to;
        }
    }

    /** The next bytes, at least one and at most so many. They are valid until this reader is used again. */
    ByteBuffer next(long most) {
        if (!received.hasRemaining()) {
            received = reader.next();
            checksum = reader.checksum();
        }
        ByteBuffer bytes = received.slice(received.position(), (int) Math.min(most, received.remaining()));
        received.position(received.position() + bytes.remaining());
        position += bytes.remaining();
        return bytes;
    }

    Checksum checksum() {
        return checksum;
    }

    /** Frees the memory of what was returned. */
    void release() {
        if (reader != null && !received.hasRemaining()) {
            reader.release();
        }
    }

    void close() {
        received = NOTHING;
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
