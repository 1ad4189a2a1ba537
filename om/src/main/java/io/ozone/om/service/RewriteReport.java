package io.ozone.om.service;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Units;
import io.ozone.kv.Reader;
import io.ozone.om.background.RewriteSearch;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.rewrite.Targets;
import io.ozone.om.state.Counters;
import io.ozone.om.state.DeletionHolds;
import io.ozone.om.state.OmTables;
import io.ozone.wire.Replication;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.scm.RewriteConditions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Says what waits for the rewriter, and why. */
@NullMarked
record RewriteReport(Reader rows, RewriteSearch search, RewriteProgress progress, Replication serverDefault) {
    private static final int MOST_LISTED = 100;

    /** Why no block may be rewritten now. */
    static Optional<String> findObstacle(Reader rows, RewriteConditions conditions) {
        if (rows.contains(OmTables.META, OmTables.REWRITES_PAUSED)) {
            return Optional.of("An administrator has paused the rewriter; 'ozone admin rewrite resume' continues");
        }
        if (rows.contains(OmTables.META, OmTables.READ_ONLY) || DeletionHolds.restoredMillis(rows) > 0) {
            return Optional.of("OM takes no writes; 'ozone status' says why");
        }
        if (conditions.getRepairing()) {
            return Optional.of("SCM is repairing containers; the rewriter continues afterwards");
        }
        long unfreed = Counters.get(rows, OmTables.UNFREED_BYTES);
        if (unfreed > conditions.getFreeBytes() / 4) {
            return Optional.of(
                    "Replaced blocks take " + Units.formatSize(unfreed)
                            + ", more than a quarter of the free space. The rewriter continues when they are freed, after ozone.om.rewrite.lease and once no backup needs them");
        }
        return Optional.empty();
    }

    RewriteStatus status(Supplier<RewriteConditions> scm, long nowMillis) {
        List<RewriteBacklog> backlogs = RewriteQueue.backlogs(rows, null);
        long bytes = backlogs.stream().mapToLong(RewriteBacklog::getBytes).sum();
        long rewritten = Counters.get(rows, OmTables.REWRITTEN_BYTES);
        long rate = progress.rate(rewritten, !backlogs.isEmpty());
        List<RewritePass> passes = new ArrayList<>(Passes.running(rows));
        // "Nothing waits" would tell the operator that the old keys are safe.
        boolean unprotected =
                rows.contains(OmTables.META, OmTables.DEFAULT_IS_ONE) && !serverDefault.equals(Schemes.ONE_COPY);
        if (unprotected) {
            passes.addFirst(RewritePass.newBuilder()
                    .setName(Passes.PROTECT)
                    .setReplication(serverDefault)
                    .setBegunMillis(nowMillis)
                    .build());
        }
        boolean stillMarks = passes.stream().anyMatch(pass -> !pass.hasLeft());
        RewriteStatus.Builder status = RewriteStatus.newBuilder()
                .setPaused(rows.contains(OmTables.META, OmTables.REWRITES_PAUSED))
                .setRows(backlogs.stream().mapToLong(RewriteBacklog::getRows).sum())
                .setBytes(bytes)
                .setWorkers(search.workers())
                .setBytesPerSecond(rate)
                .setEstimatedMillis(rate == 0 || stillMarks ? 0 : (long) Math.ceil(1000.0 * bytes / rate))
                .setFailedCopies(progress.failures())
                .setLastFailure(progress.lastFailure())
                .setUnfreedBytes(Counters.get(rows, OmTables.UNFREED_BYTES))
                .setRewrittenBytes(rewritten)
                .setTimeMillis(nowMillis);
        passes.stream()
                .limit(MOST_LISTED)
                .forEach(pass ->
                        status.addPasses(pass.toBuilder().clearPosition().clearContainers()));
        if (backlogs.isEmpty() && passes.isEmpty()) {
            return status.build();
        }
        Optional<RewriteConditions> known = Optional.empty();
        try {
            RewriteConditions conditions = scm.get();
            known = Optional.of(conditions);
            status.setObstacle(findObstacle(rows, conditions)
                    .or(() -> Targets.findObstacle(serverDefault, conditions)
                            .filter(any -> unprotected)
                            .map(reason -> "Older keys still have one replica: " + reason))
                    .orElse(
                            backlogs.isEmpty()
                                    ? ""
                                    : status.getWorkers() == 0
                                            ? "No S3 gateway asks for work. Gateways do the copying: start one, and check ozone.s3g.rewrite.bandwidth"
                                            : progress.obstacle()));
        } catch (OzoneException e) {
            status.setObstacle(String.valueOf(e.getMessage()));
        }
        backlogs.sort(Comparator.comparingLong(RewriteBacklog::getProgressMillis));
        for (RewriteBacklog backlog : backlogs.subList(0, Math.min(MOST_LISTED, backlogs.size()))) {
            status.addBacklogsBuilder()
                    .setBacklog(backlog)
                    .setObstacle(known.flatMap(conditions -> Targets.findObstacle(backlog.getReplication(), conditions))
                            .orElseGet(() -> findWaiting(backlog)));
        }
        return status.build();
    }

    private String findWaiting(RewriteBacklog backlog) {
        long waiting = search.waitingIn(backlog);
        return waiting == 0
                ? ""
                : waiting
                        + " of them wait for their writers, for another attempt after a failure, or for the deletion of a snapshot that shares a file's blocks";
    }
}
