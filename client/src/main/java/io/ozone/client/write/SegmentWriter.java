package io.ozone.client.write;

import io.ozone.client.DatanodeException;
import io.ozone.client.datanode.Datanodes;
import io.ozone.client.datanode.WriteOptions;
import io.ozone.client.write.SegmentTransfer.Chunk;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.common.rpc.Departures;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one segment of a key to stable storage and retries after failures. Used by one thread at a time.
 *
 * <p><b>Chunks in memory.</b> Nobody can read an uncommitted segment, so only the writer can repeat it when its
 * container closes or its pipeline fails. The writer therefore keeps every chunk until the segment is committed.
 *
 * <p><b>Retries.</b> When the {@link SegmentTransfer} can't go on, the writer sends all chunks again as the first
 * segment of a new block: in another container when this one takes no more writes, else on other datanodes. When the
 * writer has used up its number of blocks, it throws the last failure and the key is not committed. A key is never
 * committed with fewer bytes than were written.
 */
public final class SegmentWriter {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentWriter.class);

    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private final BlockSupply session;
    private final Datanodes datanodes;
    private final Departures departures;
    private final WriteOptions options;

    private final List<Chunk> chunks = new ArrayList<>();

    private Segment segment;
    private SegmentTransfer transfer;
    private int blocksTried;
    private long length;
    private long stuckSinceNanos;

    public SegmentWriter(BlockSupply session, Datanodes datanodes, Segment segment) {
        this(session, datanodes, datanodes.writeOptions(), segment);
    }

    public SegmentWriter(BlockSupply session, Datanodes datanodes, WriteOptions options, Segment segment) {
        this.session = session;
        this.datanodes = datanodes;
        this.departures = new Departures(datanodes::liveness);
        this.options = options;

        begin(segment);
    }

    /** Its current place, which a retry changes. */
    public Segment segment() {
        return segment;
    }

    /** Gives up the current place. The next call sends all chunks to the new place. */
    public void moveTo(Segment other) {
        transfer.cancel();
        blocksTried = 0;
        begin(other);
    }

    /** Bytes added so far. */
    public long length() {
        return length;
    }

    /**
     * Sends the segment's next chunk, and waits while too many bytes are unacknowledged.
     *
     * @param data is released here
     * @param last whether the chunk ends the segment
     */
    public void add(SharedBuffer data, boolean last) {
        chunks.add(new Chunk(length, data, last));
        length += data.length();
        drive(false);
    }

    /** Waits until the segment is committed, and returns its block up to there. Its last chunk must have been added. */
    public Block commit() {
        long bcsid = drive(true);
        abandon();
        return Block.newBuilder()
                .setId(segment.block())
                .setLaterSegments(segment.number())
                .setLength(segment.start() + length)
                .setBcsid(bcsid)
                .build();
    }

    /** Stops writing, and frees the chunks. */
    public void abandon() {
        transfer.cancel();
        chunks.forEach(chunk -> chunk.data().release());
        chunks.clear();
    }

    /** Returns the BCSID, if it waits for the commit. */
    private long drive(boolean untilCommitted) {
        stuckSinceNanos = System.nanoTime();
        while (true) {
            try {
                transfer.send(chunks);
                return untilCommitted ? transfer.awaitCommit(chunks) : 0;
            } catch (OzoneException e) {
                handleFailure(e);
            }
        }
    }

    private void handleFailure(OzoneException failure) {
        departures.recordIfSilent(transfer.address());
        transfer.cancel();
        if (Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        LOG.debug(
                "Block {} at {}: {} {}",
                Datanodes.name(segment.location()),
                transfer.address(),
                failure.code(),
                failure.getMessage());
        OzoneException named = new DatanodeException(transfer.address(), failure);
        if (failure.leader().isEmpty()) {
            notifyWaiting(named);
        }
        switch (failure.code()) {
            case PERMISSION_DENIED, NOT_IMPLEMENTED, SESSION_NOT_FOUND -> throw named;
            case BLOCK_TOKEN_EXPIRED -> retryOnNewBlock(named);
            case CONTAINER_NOT_OPEN, CONTAINER_NOT_FOUND, CONTAINER_UNHEALTHY -> {
                session.excludeContainer(segment.block().getContainerId());
                retryOnNewBlock(named);
            }
            default -> {
                if (!transfer.recover(failure, chunks)) {
                    retryOnNewBlock(named);
                }
            }
        }
    }

    private void retryOnNewBlock(OzoneException failure) {
        if (blocksTried > maxRetries()) {
            throw failure;
        }
        LOG.info(
                "Writing block {} of key '{}' again as a new block: {}",
                Datanodes.name(segment.location()),
                session.key(),
                failure.getMessage());
        long pauseMillis = options.retryInterval().toMillis();
        if (blocksTried > 1) {
            pauseMillis = Math.max(pauseMillis, Math.min(LONGEST_PAUSE_MILLIS, 50L << blocksTried));
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        begin(Segment.firstOf(nextBlock(failure)));
    }

    private int maxRetries() {
        return segment.isStriped() ? options.maxStripeRetries() : options.maxRetries();
    }

    private BlockLocation nextBlock(OzoneException failure) {
        // Waiting does not free a full disk, so pipelines that failed this way stay excluded.
        boolean permanent = failure.code() == ErrorCode.DISK_OUT_OF_SPACE;
        try {
            return session.nextBlock(!permanent, () -> !permanent && departures.hadFalseAlarm());
        } catch (OzoneException e) {
            throw permanent
                    ? failure
                    : new OzoneException(e.code(), e.getMessage() + "; before, " + failure.getMessage(), e);
        }
    }

    private void notifyWaiting(OzoneException reason) {
        datanodes.notices().waiting(Duration.ofNanos(System.nanoTime() - stuckSinceNanos), reason);
    }

    private void begin(Segment place) {
        segment = place;
        boolean mayMove = blocksTried < maxRetries();
        transfer = place.isStriped()
                ? new StripeTransfer(session, datanodes, options, place, mayMove, departures)
                : new PipelineTransfer(session, datanodes, options, place, mayMove, departures);
        // The container of a continued block may have closed long ago, which must not use up a retry.
        blocksTried += place.number() == 0 ? 1 : 0;
    }
}
