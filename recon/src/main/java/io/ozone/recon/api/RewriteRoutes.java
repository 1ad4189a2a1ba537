package io.ozone.recon.api;

import io.ozone.common.erasure.Schemes;
import io.ozone.recon.watch.RewriteWatch;
import io.ozone.wire.om.BacklogStatus;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewriteStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What waits for the rewriter. */
@NullMarked
final class RewriteRoutes {
    private final RewriteWatch rewriter;

    RewriteRoutes(RewriteWatch rewriter) {
        this.rewriter = rewriter;
    }

    List<Route<?>> all() {
        return List.of(Route.of(
                "/rewrites",
                "What waits for the rewriter, its rate and the time left; waiting bytes are of one copy",
                Rewrites.class,
                request -> rewrites(rewriter.status())));
    }

    /** @param backlogs the 100 that have waited longest */
    record Rewrites(
            boolean paused,
            String obstacle,
            long waitingKeys,
            long waitingBytes,
            long bytesPerSecond,
            Optional<Long> millisLeft,
            int workers,
            long unfreedBytes,
            List<Waiting> backlogs) {}

    record Waiting(String bucket, String replication, long keys, long bytes, long lastProgress, String obstacle) {}

    private static Rewrites rewrites(RewriteStatus status) {
        return new Rewrites(
                status.getPaused(),
                status.getObstacle(),
                status.getRows(),
                status.getBytes(),
                status.getBytesPerSecond(),
                // The rate is that of the last minute, so it outlasts the start of a pause.
                Optional.of(status.getEstimatedMillis())
                        .filter(millis -> millis > 0 && status.getObstacle().isEmpty()),
                status.getWorkers(),
                status.getUnfreedBytes(),
                status.getBacklogsList().stream().map(RewriteRoutes::waiting).toList());
    }

    private static Waiting waiting(BacklogStatus status) {
        RewriteBacklog backlog = status.getBacklog();
        return new Waiting(
                backlog.getBucket(),
                Schemes.name(backlog.getReplication()),
                backlog.getRows(),
                backlog.getBytes(),
                backlog.getProgressMillis(),
                status.getObstacle());
    }
}
