package io.ozone.recon.watch;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.time.Clock;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmAdminGrpc.ScmAdminBlockingStub;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks the leading SCM, and keeps its last overview for the time when none answers. Verdicts on datanodes and
 * containers are SCM's alone.
 */
public final class ScmWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LeaderCalls leader;
    private final VanishedContainers vanished;
    private final Clock clock;
    private volatile Status status = new Status(Optional.empty(), 0, "Recon has not heard from SCM yet");

    /** @param obstacle why the last call failed; empty = it didn't */
    public record Status(Optional<ScmOverview> overview, long asOfMillis, String obstacle) {}

    public ScmWatch(Channels channels, KnownPeers addresses, VanishedContainers vanished, Clock clock) {
        this.vanished = vanished;
        this.leader = new LeaderCalls(
                "SCM", channels, addresses, RetryPolicy.growing(TIMEOUT, TIMEOUT), (waited, reason) -> {});
        this.clock = clock;
    }

    public void refresh() {
        try {
            long after = status.overview.map(ScmOverview::getScanned).orElse(0L);
            ScmOverview overview = call(stub -> stub.getOverview(
                    OverviewRequest.newBuilder().setScanAfter(after).build()));
            vanished.update(after, overview);
            status = new Status(Optional.of(overview), clock.millis(), "");
        } catch (OzoneException e) {
            status = new Status(status.overview, status.asOfMillis, e.getMessage());
        }
    }

    /** See {@link VanishedContainers#current}. */
    public NavigableMap<Long, Long> vanished() {
        return vanished.current();
    }

    public Status status() {
        return status;
    }

    /** By the last overview. */
    public List<DatanodeInfo> datanodes() {
        return status.overview.map(ScmOverview::getDatanodesList).orElse(List.of());
    }

    /** Empty when SCM can't tell now, or is too old to tell. */
    public Optional<Redundancy> redundancy(RedundancyRequest request) {
        try {
            return Optional.of(ask(stub -> stub.getRedundancy(request)));
        } catch (OzoneException e) {
            return Optional.empty();
        }
    }

    /** @throws OzoneException NOT_READY when SCM has never answered */
    public ScmOverview overview() {
        return status.overview.orElseThrow(() -> ErrorCode.NOT_READY.failure("%s", status.obstacle));
    }

    /** Fails at once while SCM is away, so that pages which wait for it don't take all of the console's threads. */
    public <T> T ask(Function<ScmAdminBlockingStub, T> question) {
        String obstacle = status.obstacle;
        if (!obstacle.isEmpty()) {
            throw ErrorCode.NOT_READY.failure("%s", obstacle);
        }
        return call(question);
    }

    private <T> T call(Function<ScmAdminBlockingStub, T> call) {
        return leader.call((channel, time) ->
                call.apply(ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }
}
