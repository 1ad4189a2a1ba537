package io.ozone.client;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Departures;
import io.ozone.wire.BlockLocation;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retry policy for the data and the checksums of one block. A <i>round</i> tries the known replicas. When they have
 * failed, the next round uses the replicas that OM names now, because repair and the balancer move replicas.
 *
 * <p>Used by one thread at a time.
 */
@NullMarked
final class ReadRetries {
    private static final Logger LOG = LoggerFactory.getLogger(ReadRetries.class);
    /**
     * How long replicas that are catching up are asked again. After a restart of the whole cluster, datanodes apply up
     * to hundreds of megabytes of their logs before they have the latest blocks.
     */
    private static final long CATCH_UP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Datanodes datanodes;
    private final Departures departures;
    private final UnaryOperator<BlockLocation> relocate;

    private BlockLocation location;
    private int timesLocated;
    /** Whether one of the replicas tried since the last lookup has still to apply the block from its log. */
    private boolean catchingUp;

    private long stuckSinceNanos;

    /** @param relocate asks OM for the current replicas of a block */
    ReadRetries(Datanodes datanodes, BlockLocation location, UnaryOperator<BlockLocation> relocate) {
        this.datanodes = datanodes;
        this.departures = new Departures(datanodes::liveness);
        this.location = location;
        this.relocate = relocate;
    }

    /** Returns the result of the first round that succeeds. A success renews the allowed rounds. */
    <T> T run(Function<BlockLocation, T> round) {
        stuckSinceNanos = System.nanoTime();
        while (true) {
            try {
                T result = round.apply(location);
                timesLocated = 0;
                return result;
            } catch (OzoneException e) {
                locateAgain(e);
            }
        }
    }

    /** Whether this round need not wait for the datanode when the datanode is silent. */
    boolean mayLeave(String address) {
        return hasAnotherRound() && departures.mayLeave(address);
    }

    private boolean hasAnotherRound() {
        return timesLocated <= datanodes.readOptions().maxRetries()
                || (catchingUp && System.nanoTime() - stuckSinceNanos < CATCH_UP_NANOS);
    }

    /** Called for each failure of a replica. */
    void failed(String address, OzoneException failure) {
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

    /** Degraded reads succeed, so OM would otherwise keep naming a lost replica long after its repair. */
    void degraded() {
        if (datanodes.isRefreshDue(location.getBlock().getId().getContainerId())) {
            try {
                location = relocate.apply(location);
            } catch (OzoneException e) {
                LOG.debug("Block {} keeps its known replicas: {}", Datanodes.name(location), e.getMessage());
            }
        }
    }

    private void locateAgain(OzoneException failure) {
        failed(failure);
        if (Thread.currentThread().isInterrupted()
                || failure.code() == ErrorCode.PERMISSION_DENIED
                || !hasAnotherRound()) {
            throw failure;
        }
        catchingUp = false;
        if (timesLocated > 0) {
            LockSupport.parkNanos(datanodes.readOptions().retryInterval().toNanos());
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
