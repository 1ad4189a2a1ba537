package io.ozone.client.read;

import io.ozone.client.datanode.Datanodes;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import java.nio.ByteBuffer;

/** Reads a range of one block. A retry continues behind the last good byte. Used by one thread at a time. */
public final class BlockReader {
    private final Datanodes datanodes;
    private final ReadRetries retries;
    private final long end;

    /** Null until it is needed. */
    private RangeReader reader;

    /** Offset in the block of the next byte to return. */
    private long position;

    /**
     * @param start offset in the block of the first byte to read
     * @param end offset behind the last byte to read
     */
    public BlockReader(Datanodes datanodes, ReadRetries retries, long start, long end) {
        this.datanodes = datanodes;
        this.retries = retries;
        this.position = start;
        this.end = end;
    }

    /**
     * The next bytes, at least one; null at the end of the range. They are valid until the next call, or {@link
     * #close}.
     */
    public ByteBuffer next() {
        return position < end ? retries.run(this::read) : null;
    }

    /** Tells the type and the window of the block's checksums, after {@link #next} has returned bytes. */
    public Checksum checksum() {
        return reader.checksum();
    }

    private ByteBuffer read(BlockLocation location) {
        try {
            if (reader == null) {
                reader = Schemes.isStriped(location.getPipeline().getReplication())
                        ? new StripeReader(datanodes, location, position, end, retries)
                        : new ReplicaReader(datanodes, location, 0, position, end, retries);
            }
            ByteBuffer bytes = reader.next();
            position += bytes.remaining();
            return bytes;
        } catch (OzoneException e) {
            close();
            throw e;
        }
    }

    public void close() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
