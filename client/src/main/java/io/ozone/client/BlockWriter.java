package io.ozone.client;

import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.wire.datanode.WriteReply;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Checksum;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.DatanodeDataGrpc;
import io.ozone.wire.datanode.GetBlockRequest;
import io.ozone.wire.datanode.WriteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one block of a key to stable storage and retries after failures. Used by one thread at a time.
 *
 * <p><b>Chunks in memory.</b> Nobody can read an uncommitted block, so only the writer can repeat it when its container
 * closes or its pipeline fails. The writer therefore keeps every chunk until the whole block is committed. {@link
 * KeyOutputStream} bounds that memory: it ends blocks after half of {@code ozone.client.stream.buffer.max.size}, far
 * below the longest block that the server takes. 

*
 * <p><b>Retries.</b> The failure decides where the writer continues:
 * <ol>
 *   <li><i>At another member of the same pipeline</i>, when the datanode does not lead, does not answer or is not
 *       ready. The writer follows a leader hint at once; without one it tries the members in turn until {@code
 *       ozone.client.pipeline.failover.timeout}. Acknowledged chunks are in the pipeline's log, so the writer sends
 *       only the later ones. A chunk may arrive twice, with the same offset and length.
 *   <li><i>On a new block in another container</i>, when the container takes no more writes.
 *   <li><i>On a new block in another pipeline</i>, after any other failure.
 * </ol>
 * The writer sends all chunks again to a new block. The commit of the key does not name the abandoned block, so OM
 * deletes it. When the writer has used up its number of blocks, it throws the last failure and the key is not
 * committed. A key is never committed with fewer bytes than were written.
 *
 * <p><b>Commit.</b> The block is committed once the reply to its last chunk acknowledges the block's length; the
 * reply's log index is the block's BCSID. If that reply is lost, the next attempt fails with BLOCK_ALREADY_COMMITTED,
 * and the writer reads length and BCSID from the datanode.
 *
 * <p>Rejected: to keep only unacknowledged chunks, and to end the block at its acknowledged length when its pipeline
 * fails. The failed container would have to cooperate while it refuses writes.
 */
final class BlockWriter {
    private static final Logger LOG = LoggerFactory.getLogger(BlockWriter.class);

    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private final KeySession session;
    private final Datanodes datanodes;
    private final WriteOptions options;
    
    private final List<Chunk> chunks = new ArrayList<>();

    private BlockLocation location;
    private PipelineRoute route;
    /** Null between two attempts. */
    private DataCall<WriteRequest, WriteReply> attempt;

private String address;
    /** Chunks that this attempt has sent or may skip. */
    private int sent;

/** Those of them that need no reply any more. */
private int answered;
    /** Bytes of the block that its pipeline has acknowledged, over all attempts. */
    private long acknowledged;
    /** The last chunk was sent at least once, so the block may be committed although no reply arrived. */
    private boolean endSent;

    private int blocksTried;
    /** Last progress of the block, over all attempts. */

    private long stuckSinceNanos;
    private Block committed;

    private record Chunk(long offset, SharedBuffer data, Checksum checksum, boolean last) {
        long end() {
            return offset + data.length();
        }
    }

    BlockWriter(KeySession session, Datanodes datanodes) {
        this.session = session;
        this.datanodes = datanodes;
        this.options = datanodes.writeOptions();
        
        begin(session.nextBlock(true));
    }

    /** Bytes added so far. */
    long length() {
        if (committed != null) {
            return committed.getLength();
        }
        return chunks.isEmpty() ? 0 : chunks.get(chunks.size() - 1).end();
    }

    /**
     * Sends the block's next chunk, and waits while too many bytes are unacknowledged.
     *
     * @param data is released here
     * @param last whether the chunk ends the block
     */
    void add(SharedBuffer data, Checksum checksum, boolean last) {
        chunks.add(new Chunk(length(), data, checksum, last));
        drive(options.window() - data.length(), false);
    }

    /** Waits until the block is committed; its last chunk must have been added. */
    Block commit() {
        drive(0, true);
        return committed;
    }

    /** Stops writing; the block stays uncommitted. */
    void abandon() {
        cancelAttempt();
chunks.forEach(chunk -> chunk.data().release());
chunks.clear();
    }

    // ------------------------------------------------------------ one attempt

    /**
     * Sends the chunks added, then waits until few enough bytes are unacknowledged, or until the block is committed.
     */
    private void drive(long mostUnacknowledged, boolean untilCommitted) {
        stuckSinceNanos = System.nanoTime();
while (committed == null) {
try {
if (attempt == null) { open(); }
boolean mustWait = sent == chunks.size() && (untilCommitted || length() - acknowledged > mostUnacknowledged);
if (answered < sent && (mustWait || attempt.arrives(0))) { note(attempt.take().message()); }
else if (sent < chunks.size()) { send(chunks.get(sent)); }
else { return; }
} catch (OzoneException e) { handleFailure(e); }
}}

private void open() {
address = route.next();
boolean whole = chunks.size() == 1 && chunks.get(0).last();
attempt = datanodes.call(address, whole ? DatanodeDataGrpc.getWriteMethod() : DatanodeDataGrpc.getWriteStreamMethod(), whole ? length() : options.window(), options.timeout(), "has not acknowledged the data yet");
sent = 0;
while (sent < chunks.size() && chunks.get(sent).end() <= acknowledged && !chunks.get(sent).last()) { sent++; }
answered = sent;
}

private void send(Chunk chunk) {
        WriteRequest.Builder request = WriteRequest.newBuilder()
                .setPipelineId(location.getPipeline().getId())
                .setBlock(location.getBlock().getId())
                .setOffset(chunk.offset())
                .setChecksum(chunk.checksum())
                .setEndOfBlock(chunk.last())
                .setToken(location.getToken())
                .setCaller(session.caller())
                ;
endSent |= chunk.last();
attempt.send(request.build(), chunk.data(), chunk.last());
sent++;
}

private void note(WriteReply reply) {
Chunk chunk = chunks.get(answered++);
if (reply.getAcknowledged() < chunk.end()) {
throw ErrorCode.IO_ERROR.failure("Datanode %s acknowledged %d of %d bytes", address, reply.getAcknowledged(), chunk.end());
}
acknowledged = chunk.end();
stuckSinceNanos = System.nanoTime();
route.succeeded();
if (chunk.last()) { attempt.finish(); committed(reply.getIndex()); }
}

private void committed(long index) {
        committed = Block.newBuilder()
                .setId(location.getBlock().getId())
                .setLength(length())
                .setBcsid(index)
                .build();
        abandon();
    }

    // ------------------------------------------------------------ retries

    private void handleFailure(OzoneException failure) {
        
        cancelAttempt();
        if (Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        LOG.debug("Block {} at {}: {} {}", blockName(), address, failure.code(), failure.getMessage());
        OzoneException named = new DatanodeException(address, failure);
        if (failure.leader().isEmpty()) {
            notifyWaiting(named);
        }
        switch (failure.code()) {
            case PERMISSION_DENIED, NOT_IMPLEMENTED -> throw named;
            case NOT_LEADER, NOT_READY, BUSY, UNREACHABLE, TIMEOUT, IO_ERROR -> {
                if (!route.shouldRetry(address, failure)) {
                    session.excludePipeline(location.getPipeline().getId());
                    retryOnNewBlock(named);
                }
            }
            case BLOCK_TOKEN_EXPIRED -> retryOnNewBlock(named);
            case CONTAINER_NOT_OPEN, CONTAINER_NOT_FOUND, CONTAINER_UNHEALTHY -> {
                session.excludeContainer(location.getBlock().getId().getContainerId());
                retryOnNewBlock(named);
            }
            case BLOCK_ALREADY_COMMITTED -> {
                if (!endSent || !findCommitted()) {
                    retryOnNewBlock(named);
                }
            }
            default -> {
                session.excludePipeline(location.getPipeline().getId());
                retryOnNewBlock(named);
            }
        }
    }

    private void retryOnNewBlock(OzoneException failure) {
        if (blocksTried > options.maxRetries()) {
            throw failure;
        }
        LOG.info(
                "Writing block {} of key '{}' again as a new block: {}",
                blockName(),
                session.key(),
                failure.getMessage());
        long pauseMillis = options.retryInterval().toMillis();
        if (blocksTried > 1) {
            pauseMillis = Math.max(pauseMillis, Math.min(LONGEST_PAUSE_MILLIS, 50L << blocksTried));
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        begin(nextBlock(failure));
    }

    private BlockLocation nextBlock(OzoneException failure) {
        // Waiting does not free a full disk, so pipelines that failed this way stay excluded.
        boolean permanent = failure.code() == ErrorCode.DISK_OUT_OF_SPACE;
        try {
            return session.nextBlock(!permanent);
        } catch (OzoneException e) {
            throw permanent
                    ? failure
                    : new OzoneException(e.code(), e.getMessage() + "; before, " + failure.getMessage(), e);
        }
    }

    private void notifyWaiting(OzoneException reason) {
        datanodes.notices().waiting(Duration.ofNanos(System.nanoTime() - stuckSinceNanos), reason);
    }

    private void begin(BlockLocation block) {
        location = block;
        route = new PipelineRoute(datanodes, block.getPipeline(), options.leaderTimeout());
        acknowledged = 0;
        endSent = false;
        blocksTried++;
    }

    /** Asks the datanode whether the block is committed with all of its bytes. */
    private boolean findCommitted() {
        GetBlockRequest request = GetBlockRequest.newBuilder()
                .setBlock(Block.newBuilder().setId(location.getBlock().getId()))
                .setToken(location.getToken())
                .build();
        try {
            BlockRow row = DatanodeDataGrpc.newBlockingStub(datanodes.channel(address))
                    .withDeadlineAfter(options.timeout().toNanos(), TimeUnit.NANOSECONDS)
                    .getBlock(request)
                    .getBlock();
            if (row.getBcsid() <= 0 || row.getLength() != length()) {
                return false;
            }
            committed(row.getBcsid());
            return true;
        } catch (StatusRuntimeException e) {
            LOG.debug("Block {} can't be looked up: {}", blockName(), e.getMessage());
            return false;
        }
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
