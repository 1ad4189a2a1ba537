package io.ozone.recon.watch;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.recon.copy.Copies;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Asks the leading OM about the rewriter, because its rate and its obstacles are in no row. */
@NullMarked
public final class RewriteWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LeaderCalls leader;
    private final Copies namespace;

    public RewriteWatch(Channels channels, KnownPeers oms, Copies namespace) {
        this.leader =
                new LeaderCalls("OM", channels, oms, RetryPolicy.growing(TIMEOUT, TIMEOUT), (waited, reason) -> {});
        this.namespace = namespace;
    }

    /** Fails at once while OM is away, so that pages which wait for it don't take all of the console's threads. */
    public RewriteStatus status() {
        String obstacle = namespace.statusOfRoot().obstacle();
        if (!obstacle.isEmpty()) {
            throw ErrorCode.NOT_READY.failure("%s", obstacle);
        }
        try {
            return leader.call((channel, time) -> OmRewritesGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(time)
                    .getRewriteStatus(RewriteStatusRequest.getDefaultInstance()));
        } catch (OzoneException e) {
            // Recon is upgraded first, and nothing waits in a cluster without a rewriter.
            if (e.code() == ErrorCode.NOT_IMPLEMENTED || e.code() == ErrorCode.NOT_FINALIZED) {
                return RewriteStatus.getDefaultInstance();
            }
            throw e;
        }
    }
}
