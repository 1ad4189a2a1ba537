package io.ozone.client.read;

import io.ozone.client.DatanodeException;
import io.ozone.client.datanode.Datanodes;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads from one replica at a time. After a failure it goes on with the next, behind the last good byte. */
public final class ReplicaReader implements RangeReader {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReader.class);

    private final Datanodes datanodes;
    private final BlockLocation location;
    private final int index;
    private final long end;
    private final ReadRetries retries;
    private final Queue<Datanode> untried;

    /** Null between two attempts. */
    private DataCall<ReadRequest, ReadReply> attempt;

    /** Of the bytes returned last. */
    private SharedBuffer lent = SharedBuffer.EMPTY;

    private long position;

    /** That of the last replica. */
    private OzoneException failure;

    private Checksum checksum = Checksum.getDefaultInstance();

    /**
     * Asks the first replica at once.
     *
     * @param index of the shard that the range is in; 0 = the block is not erasure-coded
     */
    ReplicaReader(Datanodes datanodes, BlockLocation location, int index, long start, long end, ReadRetries retries) {
        this.datanodes = datanodes;
        this.location = location;
        this.index = index;
        this.position = start;
        this.end = end;
        this.retries = retries;
        this.untried = new ArrayDeque<>(datanodes.readOrder(location, index));
        open();
    }

    /** Whether no other replica would do better. */
    public static boolean concernsAll(OzoneException failure) {
        return Thread.currentThread().isInterrupted()
                || failure.code() == ErrorCode.PERMISSION_DENIED
                || failure.code() == ErrorCode.BLOCK_TOKEN_EXPIRED;
    }

    private void open() {
        while (attempt == null && !untried.isEmpty()) {
            try {
                String address = address();
                attempt = datanodes.read(address, end - position, () -> retries.mayLeave(address));
                attempt.send(ReadRequest.newBuilder()
                        .setBlock(location.getBlock())
                        .setOffset(position)
                        .setLength(end - position)
                        .setToken(location.getToken())
                        .setReplicaIndex(index)
                        .build());
            } catch (OzoneException e) {
                failed(e);
            }
        }
    }

    private String address() {
        return Datanodes.address(untried.element());
    }

    @Override
    public ByteBuffer next() {
        release();
        while (attempt != null) {
            try {
                DataCall.Reply<ReadReply> reply = attempt.take();
                lent = reply.data();
                ByteBuffer bytes = check(reply.message(), lent.bytes());
                checksum = reply.message().getChecksum();
                position += bytes.remaining();
                if (position == end) {
                    attempt.finish();
                    attempt = null;
                }
                return bytes;
            } catch (OzoneException e) {
                failed(e);
                open();
            }
        }
        throw failure != null
                ? failure
                : ErrorCode.BLOCK_NOT_FOUND.failure(
                        "Block %s has no replicas%s", Datanodes.name(location), index == 0 ? "" : " of index " + index);
    }

    @Override
    public Checksum checksum() {
        return checksum;
    }

    /** Verifies the checksums of a reply and returns the part of it that lies in the range. */
    private ByteBuffer check(ReadReply reply, ByteBuffer data) {
        long from = reply.getOffset();
        long to = from + data.remaining();
        if (from > position || to <= position) {
            throw ErrorCode.CHECKSUM_MISMATCH.failure(
                    "Datanode %s sent bytes %d to %d of block %s where byte %d was next",
                    address(), from, to, Datanodes.name(location), position);
        }
        if (datanodes.readOptions().verify()) {
            Checksums.verify(
                    reply.getChecksum(),
                    data,
                    "block " + Datanodes.name(location) + " at offset " + from + " from datanode " + address());
        }
        return data.slice((int) (position - from), (int) (Math.min(to, end) - position));
    }

    private void failed(OzoneException cause) {
        close();
        failure = Thread.currentThread().isInterrupted() ? cause : new DatanodeException(address(), cause);
        retries.failed(address(), failure);
        if (concernsAll(cause)) {
            untried.clear();
            return;
        }
        // A reader that prefers its zone often asks a follower that is a moment behind.
        if (cause.code() != ErrorCode.BLOCK_NOT_COMMITTED) {
            LOG.info(
                    "Block {} can't be read from {} ({}: {})",
                    Datanodes.name(location),
                    address(),
                    cause.code(),
                    cause.getMessage());
        }
        Datanode replica = untried.remove();
        long container = location.getBlock().getId().getContainerId();
        switch (cause.code()) {
            case CHECKSUM_MISMATCH, CORRUPT -> {
                datanodes.markBadReplica(replica, container);
                datanodes.reportDamage(replica, location);
            }
            case CONTAINER_UNHEALTHY -> datanodes.markBadReplica(replica, container);
            default -> LOG.debug("This failure may be temporary", cause);
        }
    }

    /** The bytes returned last are not needed any more. */
    void release() {
        lent.release();
        lent = SharedBuffer.EMPTY;
    }

    @Override
    public void close() {
        release();
        if (attempt != null) {
            attempt.close();
            attempt = null;
        }
    }
}
