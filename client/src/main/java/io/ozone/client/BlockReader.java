package io.ozone.client;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Departures;
import io.ozone.wire.BlockLocation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a range of one block. When the known replicas have failed, it asks OM for the current ones and goes on with
 * those, a limited number of times.
 *
 * <p>Used by one thread at a time.
 */
final class BlockReader implements ReadRetries {
    private static final Logger LOG = LoggerFactory.getLogger(BlockReader.class);
    /**
     * How long replicas that are catching up are asked again. After a restart of the whole cluster, datanodes apply up
     * to hundreds of megabytes of their logs before they have the latest blocks.
     */
    private static final long CATCH_UP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Datanodes datanodes;
    private final Departures departures;
    private final ReadOptions options;

    private final Function<BlockLocation, BlockLocation> relocate;
    private final long end;

    private BlockLocation location;

    /** Null until it is needed. */
    private RangeReader reader;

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
            Function<BlockLocation, BlockLocation> relocate,
            Departures departures) {
        this.datanodes = datanodes;
        this.departures = departures;
        this.options = datanodes.readOptions();

        this.location = location;
        this.position = start;
        this.end = end;
        this.relocate = relocate;
    }

    /**
     * The next bytes, at least one; null at the end of the range. They are valid until the next call, or {@link
     * #close}.
     */
    ByteBuffer next() {
        stuckSinceNanos = System.nanoTime();
        while (position < end) {
            try {
                if (reader == null) {
                    reader = Schemes.isStriped(location.getPipeline().getReplication())
                            ? new StripeReader(datanodes, location, position, end, this, this::refresh)
                            : new ReplicaReader(datanodes, location, 0, position, end, this);
                }
                ByteBuffer bytes = reader.next();
                position += bytes.remaining();
                timesLocated = 0;
                return bytes;
            } catch (OzoneException e) {
                locateAgain(e);
            }
        }
        return null;
    }

    void close() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }

    @Override
    public boolean mayLeave(String address) {
        return hasAnotherRound() && departures.mayLeave(address);
    }

    private boolean hasAnotherRound() {
        return timesLocated <= options.maxRetries()
                || (catchingUp && System.nanoTime() - stuckSinceNanos < CATCH_UP_NANOS);
    }

    @Override
    public void failed(String address, OzoneException failure) {
        departures.recordIfSilent(address);
        failed(failure);
    }

    private void failed(OzoneException failure) {
        datanodes.notices().waiting(Duration.ofNanos(System.nanoTime() - stuckSinceNanos), failure);
        // A member of a pipeline has no replica until it applies the container's first entry, perhaps after an
        // election.
        catchingUp |= failure.code() == ErrorCode.BLOCK_NOT_COMMITTED
                || failure.code() == ErrorCode.NOT_READY
                || (failure.code() == ErrorCode.CONTAINER_NOT_FOUND
                        && !location.getPipeline().getId().isEmpty());
    }

    /** Degraded reads succeed, so OM would else keep naming a lost replica long after its repair. */
    private void refresh() {
        if (datanodes.isRefreshDue(location.getBlock().getId().getContainerId())) {
            try {
                location = relocate.apply(location);
            } catch (OzoneException e) {
                LOG.debug("Block {} keeps its known replicas: {}", Datanodes.name(location), e.getMessage());
            }
        }
    }

    private void locateAgain(OzoneException failure) {
        close();
        failed(failure);
        if (Thread.currentThread().isInterrupted()
                || failure.code() == ErrorCode.PERMISSION_DENIED
                || !hasAnotherRound()) {
            throw failure;
        }
        catchingUp = false;
        if (timesLocated > 0) {
            LockSupport.parkNanos(options.retryInterval().toNanos());
        }
        timesLocated++;
        try {
            location = relocate.apply(location);
        } catch (OzoneException e) {
            // A replica that was left may still have the block, even if the key was replaced.
            if (ReplicaReader.concernsAll(e) || !departures.stopLeaving()) {
                throw e;
            }
        }
    }
}
