package io.ozone.harness.cluster;

import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.OmEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** What OM's leader says of the rewriter. */
public final class Rewrites implements AutoCloseable {
    private static final Duration LONGEST_REWRITE = Duration.ofMinutes(4);

    private final Channels channels;
    private final LeaderCalls om;

    /** @param settings an administrator's */
    public Rewrites(Settings settings) {
        channels = new Channels(ClientCredentials.ofMember(settings));
        om = new LeaderCalls(
                "OM",
                channels,
                KnownPeers.following(settings.follow(OmEndpoints::namedOrLocal)),
                RetryPolicy.growing(Duration.ofMinutes(1), Duration.ofSeconds(30)),
                (waited, reason) -> {});
    }

    public RewriteStatus status() {
        return call(stub -> stub.getRewriteStatus(RewriteStatusRequest.getDefaultInstance()));
    }

    /** Gateways still finish the batches that they have. */
    public RewriteStatus setPaused(boolean paused) {
        return call(stub -> stub.pauseRewrites(
                PauseRewritesCommand.newBuilder().setPaused(paused).build()));
    }

    /** Waits until no pass runs and no block waits for its copy. */
    public RewriteStatus awaitCopied() {
        return awaitStatus("all blocks are copied", status -> status.getRows() == 0 && status.getPassesCount() == 0);
    }

    public RewriteStatus awaitStatus(String what, Predicate<RewriteStatus> condition) {
        return Awaitility.await(what)
                .atMost(LONGEST_REWRITE)
                .pollInterval(Duration.ofMillis(250))
                .until(this::status, condition);
    }

    private RewriteStatus call(Function<OmRewritesGrpc.OmRewritesBlockingStub, RewriteStatus> call) {
        return om.call((channel, time) ->
                call.apply(OmRewritesGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    @Override
    public void close() {
        channels.close();
    }
}
