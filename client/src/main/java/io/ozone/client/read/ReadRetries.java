package io.ozone.client.read;

import io.ozone.client.datanode.Datanodes;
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
public final class ReadRetries {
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
    /** The rounds that may follow this one. The last round waits for silent datanodes. */
    private int roundsLeft;

    private long stuckSinceNanos;

    /** @param relocate asks OM for the current replicas of a block */
    public ReadRetries(Datanodes datanodes, BlockLocation location, UnaryOperator<BlockLocation> relocate) {
        this.datanodes = datanodes;
        this.departures = new Departures(datanodes::liveness);
        this.location = location;
        this.relocate = relocate;
    }

    /** Returns the result of the first round that succeeds. Each call has all rounds. */
    public <T> T run(Function<BlockLocation, T> round) {
        stuckSinceNanos = System.nanoTime();
        // The first lookup is not a retry.
        roundsLeft = datanodes.readOptions().maxRetries() + 1;
        for (Duration pause = Duration.ZERO; ; pause = datanodes.readOptions().retryInterval()) {
            try {
                return round.apply(location);
            } catch (OzoneException e) {
                locateAgain(e, pause);
            }
        }
    }

    /** Whether this round need not wait for the datanode when the datanode is silent. */
    public boolean mayLeave(String address) {
        return roundsLeft > 0 && departures.mayLeave(address);
    }

    /** Called for each failure of a replica. */
    public void failed(String address, OzoneException failure) {
        departures.recordIfSilent(address);
        boolean unanswered = failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.TIMEOUT;
        if (unanswered && !Thread.currentThread().isInterrupted()) {
            datanodes.markUnreachable(address);
        }
        failed(failure);
    }

    private void failed(OzoneException failure) {
        long stuckNanos = System.nanoTime() - stuckSinceNanos;
        datanodes.notices().waiting(Duration.ofNanos(stuckNanos), failure);
        if (isCatchingUp(failure.code()) && stuckNanos < CATCH_UP_NANOS) {
            // The next round must not be the last, or a silent datanode would keep it from asking this replica.
            roundsLeft = Math.max(roundsLeft, 2);
        }
    }

    private boolean isCatchingUp(ErrorCode code) {
        // A member of a pipeline has no replica until it applies the container's first entry, perhaps after an
        // election.
        return code == ErrorCode.BLOCK_NOT_COMMITTED
                || code == ErrorCode.NOT_READY
                || (code == ErrorCode.CONTAINER_NOT_FOUND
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

    private void locateAgain(OzoneException failure, Duration pause) {
        failed(failure);
        if (Thread.currentThread().isInterrupted()
                || failure.code() == ErrorCode.PERMISSION_DENIED
                || roundsLeft == 0) {
            throw failure;
        }
        roundsLeft--;
        LockSupport.parkNanos(pause.toNanos());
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
