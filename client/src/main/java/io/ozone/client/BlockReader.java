package io.ozone.client;

import io.ozone.common.lane.DataCall;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.checksum.Checksums;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.ReadReply;
import io.ozone.wire.datanode.ReadRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a range of one block from one replica at a time, and returns only bytes whose checksums match. After a failure
 * the reader continues with the next replica, behind the last good byte. When all replicas have failed, it asks OM for
 * the block's current replicas and tries those, a limited number of times.
 *
 * <p>Used by one thread at a time.
 */
final class BlockReader {
    private static final Logger LOG = LoggerFactory.getLogger(BlockReader.class);
    /**
     * How long replicas that are catching up are asked again. After a restart of the whole cluster, datanodes apply up
     * to hundreds of megabytes of their logs before they have the latest blocks.
     */
    private static final long CATCH_UP_NANOS = TimeUnit.MINUTES.toNanos(1);
    private final Datanodes datanodes;
    private final ReadOptions options;
    
    private final Function<BlockLocation, BlockLocation> relocate;
    private final long end;

    private BlockLocation location;
    private final Deque<Datanode> untried = new ArrayDeque<>();
    private Datanode replica;
    /** Null between two attempts. */
    private DataCall<ReadRequest, ReadReply> attempt;

/** Of the bytes returned last. */
private SharedBuffer lent = SharedBuffer.EMPTY;
    /** Offset in the block of the next byte to return. */
    private long position;

    private int timesLocated;
    /** Whether one of the replicas tried since the last lookup has still to apply the block from its log. */
    private boolean catchingUp;

    private long stuckSinceNanos = System.nanoTime();

    /**
     * @param start offset in the block of the first byte to read
     * @param end offset behind the last byte to read
     * @param relocate asks OM for the current replicas of a block
     */
    BlockReader(
            Datanodes datanodes,
            
            BlockLocation location,
            long start,
            long end,
            Function<BlockLocation, BlockLocation> relocate) {
        this.datanodes = datanodes;
        this.options = datanodes.readOptions();
        
        this.location = location;
        this.position = start;
        this.end = end;
        this.relocate = relocate;
        listReplicas();
    }

    /** The next bytes, at least one; null at the end of the range. They are valid until the next call, or {@link #close}. */
ByteBuffer next() {
lend(SharedBuffer.EMPTY);
        stuckSinceNanos = System.nanoTime();
        while (position < end) {
            try {
                if (attempt == null) {
                    open();
                }
                DataCall.Reply<ReadReply> reply = attempt.take();
lend(reply.data());
ByteBuffer bytes = check(reply.message(), lent.bytes());
                position += bytes.remaining();
                timesLocated = 0;
                if (position == end) { attempt.finish(); attempt = null;
                }
                return bytes;
            } catch (OzoneException e) {
                handleFailure(e);
            }
        }
        return null;
    }

    void close() { cancelAttempt(); lend(SharedBuffer.EMPTY); }

private void lend(SharedBuffer next) {
lent.release();
lent = next;
}

    private void open() {
        replica = untried.poll();
        if (replica == null) {
            throw ErrorCode.BLOCK_NOT_FOUND.failure("Block %s has no replicas", blockName());
        }
        String address = Datanodes.address(replica);
        long wanted = end - position;
        ReadRequest request = ReadRequest.newBuilder()
                .setBlock(location.getBlock())
                .setOffset(position)
                .setLength(wanted)
                .setToken(location.getToken())
                .build();
        attempt = datanodes.call(address, DatanodeDataGrpc.getReadMethod(), Math.min(options.readAhead(), wanted), options.timeout(), "has sent nothing yet");
attempt.send(request);
}

/** Verifies the checksums of a reply and returns the part of it that lies in the range. */
    private ByteBuffer check(ReadReply reply, ByteBuffer data) {
        long from = reply.getOffset();
        long to = from + data.remaining();
        if (from > position || to <= position) {
            throw ErrorCode.CHECKSUM_MISMATCH.failure(
                    "Datanode %s sent bytes %d to %d of block %s where byte %d was next",
                    Datanodes.address(replica), from, to, blockName(), position);
        }
        
        if (options.verify()) {
            Checksums.verify(
                    reply.getChecksum(),
                    data,
                    "block " + blockName() + " at offset " + from + " from datanode " + Datanodes.address(replica));
        }
        int skip = (int) (position - from);
        int count = (int) (Math.min(to, end) - position);
        return data.slice(data.position() + skip, count);
    }

    private void handleFailure(OzoneException failure) {
        cancelAttempt();
        if (Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        OzoneException named = replica == null ? failure : new DatanodeException(Datanodes.address(replica), failure);
        datanodes.notices().waiting(Duration.ofNanos(System.nanoTime() - stuckSinceNanos), named);
        if (failure.code() == ErrorCode.PERMISSION_DENIED) {
            throw named;
        }
        if (failure.code() == ErrorCode.BLOCK_TOKEN_EXPIRED) {
            untried.clear();
        } else if (replica != null) {
            recordFailure(failure);
        }
        if (!untried.isEmpty()) {
            return;
        }
        boolean patient = catchingUp && System.nanoTime() - stuckSinceNanos < CATCH_UP_NANOS;
        if (timesLocated > options.maxRetries() && !patient) {
            throw named;
        }
        catchingUp = false;
        if (timesLocated > 0) {
            LockSupport.parkNanos(
                    TimeUnit.MILLISECONDS.toNanos(options.retryInterval().toMillis()));
        }
        timesLocated++;
        location = relocate.apply(location);
        listReplicas();
    }

    private void recordFailure(OzoneException failure) {
        long container = location.getBlock().getId().getContainerId();
        LOG.info(
                "Block {} can't be read from {} ({}: {})",
                blockName(),
                Datanodes.address(replica),
                failure.code(),
                failure.getMessage());
        switch (failure.code()) {
            case UNREACHABLE, TIMEOUT -> datanodes.markUnreachable(Datanodes.address(replica));
            case CHECKSUM_MISMATCH, CORRUPT -> {
                datanodes.markBadReplica(replica, container);
                datanodes.reportDamage(replica, location);
            }
            case CONTAINER_UNHEALTHY -> datanodes.markBadReplica(replica, container);
            case BLOCK_NOT_COMMITTED -> catchingUp = true;
            default -> LOG.debug("This failure may be temporary", failure);
        }
    }

    private void listReplicas() {
        BlockId id = location.getBlock().getId();
        untried.clear();
        untried.addAll(datanodes.readOrder(location.getPipeline(), id.getContainerId(), id.getLocalId()));
        replica = null;
    }

    private void cancelAttempt() {
        if (attempt != null) {
            attempt.close();
            attempt = null;
        }
    }

    private String blockName() {
        return location.getBlock().getId().getContainerId() + "/"
                + location.getBlock().getId().getLocalId();
    }
}
