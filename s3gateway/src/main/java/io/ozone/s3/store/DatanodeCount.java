package io.ozone.s3.store;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The size of the cluster, which decides what codes fit. A datanode that is only away still counts. Thread-safe. */
@NullMarked
public final class DatanodeCount {
    private static final Logger LOG = LoggerFactory.getLogger(DatanodeCount.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long REUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Supplier<List<DatanodeInfo>> scm;
    private final Clock clock;
    private OptionalInt latest = OptionalInt.empty();
    private long dueNanos;

    DatanodeCount(Supplier<List<DatanodeInfo>> scm, Clock clock) {
        this.scm = scm;
        this.clock = clock;
        this.dueNanos = clock.nanos();
    }

    public static DatanodeCount ofScm(Settings settings, Channels channels, Clock clock) {
        Supplier<Settings> current = settings.follow(latest -> latest);
        return new DatanodeCount(
                () -> new LeaderCalls(
                                channels, ScmEndpoints.CLIENT.of(current.get()), RetryPolicy.growing(TIMEOUT, TIMEOUT))
                        .call((channel, deadline) -> ScmAdminGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(deadline)
                                .listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                        .getDatanodesList(),
                clock);
    }

    /** Returns SCM's latest answer; empty = it has never answered, or the gateway has no address of it. */
    public OptionalInt find() {
        synchronized (this) {
            if (latest.isPresent() && clock.nanos() - dueNanos < 0) {
                return latest;
            }
            // Other requests use the old count meanwhile, so an outage of SCM delays few of them.
            dueNanos = clock.nanos() + REUSE_NANOS;
        }
        OptionalInt asked = ask();
        synchronized (this) {
            latest = asked.isPresent() ? asked : latest;
            return latest;
        }
    }

    /** @throws OzoneException NOT_READY, because a guess could store an object with too little protection */
    public int require() {
        return find().orElseThrow(() -> ErrorCode.NOT_READY.failure(
                "SCM has not said how many datanodes there are, which decides the erasure code. Try again, or name a"
                        + " code in ozone.s3.standard-ia.code"));
    }

    private OptionalInt ask() {
        try {
            // SCM keeps the row of a replaced datanode, which has the address of its successor.
            return OptionalInt.of((int) scm.get().stream()
                    .filter(info -> info.getOperationalState() != OperationalState.DECOMMISSIONING
                            && info.getOperationalState() != OperationalState.DECOMMISSIONED)
                    .map(info -> info.getDatanode().getHost() + ":"
                            + info.getDatanode().getDataPort())
                    .distinct()
                    .count());
        } catch (OzoneException e) {
            LOG.debug("The number of datanodes is not known: {}", e.getMessage());
            return OptionalInt.empty();
        }
    }
}
