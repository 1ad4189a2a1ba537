package io.ozone.om.service;

import com.google.common.base.Ascii;
import io.ozone.common.block.Segments;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.RewriteSearch;
import io.ozone.om.block.BlockSource;
import io.ozone.om.block.BlockTokens;
import io.ozone.om.block.ContainerLocations;
import io.ozone.om.block.Exclusions;
import io.ozone.om.block.ScmCalls;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.state.Counters;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.RememberedRows;
import io.ozone.server.Metrics;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.Pipeline;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BlockReplacement;
import io.ozone.wire.om.FailedRewrite;
import io.ozone.wire.om.FinishRewritesReply;
import io.ozone.wire.om.FinishRewritesRequest;
import io.ozone.wire.om.LeaseCopiesCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.ReplaceBlocksCommand;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewriteBatch;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.TakeRewritesRequest;
import io.ozone.wire.scm.RewriteConditions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives gateways batches of blocks to copy, and takes their results. Each method blocks, and is for the leader. */
@NullMarked
public final class RewriteWork {
    private static final Logger LOG = LoggerFactory.getLogger(RewriteWork.class);

    private static final long IDLE_MILLIS = 10_000;
    private static final long WAITING_MILLIS = 1_000;
    private static final int LONGEST_REASON = 1_000;

    private final Proposals proposals;
    private final RewriteSearch search;
    private final ScmCalls scm;
    private final BlockSource blocks;
    private final ContainerLocations locations;
    private final BlockTokens tokens;
    private final Replication serverDefault;
    private final RewriteProgress progress;

    /** @param clientCalls the number of reads and writes of keys so far */
    public RewriteWork(
            Proposals proposals,
            RewriteSearch search,
            ScmCalls scm,
            BlockSource blocks,
            ContainerLocations locations,
            BlockTokens tokens,
            Replication serverDefault,
            LongSupplier clientCalls) {
        this.proposals = proposals;
        this.search = search;
        this.scm = scm;
        this.blocks = blocks;
        this.locations = locations;
        this.tokens = tokens;
        this.serverDefault = serverDefault;
        this.progress = new RewriteProgress(Clock.SYSTEM, clientCalls);
    }

    RewriteBatch take(TakeRewritesRequest request) throws InterruptedException {
        RewriteBatch.Builder batch = RewriteBatch.newBuilder().setYields(progress.hasClients());
        search.release(request.getWorker(), List.of());
        try {
            RewriteSearch.Found found;
            try (Snapshot rows = proposals.rows()) {
                boolean hasWork = !RewriteQueue.isEmpty(rows);
                progress.rate(Counters.get(rows, OmTables.REWRITTEN_BYTES), hasWork);
                if (!hasWork) {
                    return batch.setWaitMillis(Passes.running(rows).isEmpty() ? IDLE_MILLIS : WAITING_MILLIS)
                            .build();
                }
                RewriteConditions conditions = join(scm.rewriteConditions());
                if (RewriteReport.findObstacle(rows, conditions).isPresent()) {
                    return batch.setWaitMillis(WAITING_MILLIS).build();
                }
                long bytes = batch.getYields() ? request.getYieldingBytes() : request.getBytes();
                found = search.next(new RememberedRows(rows), request.getWorker(), bytes, conditions);
            }
            if (!found.settled.isEmpty()) {
                submit(OmCommand.newBuilder()
                        .setReplaceBlocks(ReplaceBlocksCommand.newBuilder().addAllReplacements(found.settled)));
            }
            if (!found.copies.isEmpty()) {
                addJobs(batch, found, request);
            }
            return batch.setWaitMillis(found.mayBeMore() ? 0 : WAITING_MILLIS).build();
        } catch (OzoneException e) {
            // The next round of the backlog has these blocks again.
            LOG.debug("The rewriter gets no work now: {}", e.getMessage());
            search.release(request.getWorker(), List.of());
            progress.noteObstacle(String.valueOf(e.getMessage()));
            return batch.setWaitMillis(WAITING_MILLIS).build();
        }
    }

    private void addJobs(RewriteBatch.Builder batch, RewriteSearch.Found found, TakeRewritesRequest request)
            throws InterruptedException {
        Map<Long, Pipeline> pipelines = join(locations.locate(
                containers(found.copies.stream()),
                containers(found.copies.stream().filter(RewriteSearch.Copy::hasFailed))));
        List<BlockLocation> targets = join(blocks.takeForCopies(
                found.target,
                found.copies.size(),
                new Exclusions(request.getExcludePipelinesList(), request.getExcludeDatanodesList(), List.of())));
        LeaseCopiesCommand.Builder lease = LeaseCopiesCommand.newBuilder().setReplication(found.target);
        targets.forEach(target -> lease.addBlocks(target.getBlock()));
        batch.setLease(submit(OmCommand.newBuilder().setLeaseCopies(lease))
                .getOpenedKey()
                .getSession());
        for (int i = 0; i < targets.size(); i++) {
            Block source = found.copies.get(i).source();
            batch.addJobsBuilder()
                    .setReplacement(found.copies.get(i).replacement())
                    .setSource(signed(
                            BlockLocator.withCode(source.getReplication(), BlockLocator.location(source, pipelines)),
                            false))
                    .setTarget(signed(targets.get(i), true));
        }
        progress.noteObstacle("");
    }

    private static Set<Long> containers(Stream<RewriteSearch.Copy> copies) {
        return copies.map(copy -> copy.source().getId().getContainerId()).collect(Collectors.toSet());
    }

    private BlockLocation signed(BlockLocation location, boolean write) {
        return location.toBuilder()
                .setToken(tokens.of(location.getBlock().getId(), write))
                .build();
    }

    /** A repeated call changes nothing, because its copies have left the lease. */
    FinishRewritesReply finish(FinishRewritesRequest request) throws InterruptedException {
        for (BlockReplacement replacement : request.getCommand().getReplacementsList()) {
            Block copy = replacement.getCopy();
            if (copy.getBcsid() <= 0 || !Segments.isValid(copy.getId().getLocalId(), copy.getLaterSegments())) {
                throw ErrorCode.INVALID_ARGUMENT.failure("Block %s is not committed", name(copy.getId()));
            }
        }
        if (request.getCommand().getReplacementsCount() > 0) {
            submit(OmCommand.newBuilder().setReplaceBlocks(request.getCommand()));
        }
        search.release(
                request.getWorker(),
                request.getFailuresList().stream().map(FailedRewrite::getSource).toList());
        for (FailedRewrite failure : request.getFailuresList()) {
            progress.failed("Block " + name(failure.getSource()) + ": "
                    + Ascii.truncate(failure.getReason(), LONGEST_REASON, "..."));
        }
        return FinishRewritesReply.getDefaultInstance();
    }

    private static String name(BlockId id) {
        return id.getContainerId() + "/" + id.getLocalId();
    }

    void pause(PauseRewritesCommand command) throws InterruptedException {
        submit(OmCommand.newBuilder().setPauseRewrites(command));
    }

    RewriteStatus status(long nowMillis) {
        try (Snapshot rows = proposals.rows()) {
            return new RewriteReport(rows, search, progress, serverDefault)
                    .status(() -> join(scm.rewriteConditions()), nowMillis);
        }
    }

    /** The gauges are 0 while another OM leads. */
    public void describe(Metrics metrics) {
        metrics.gauge(
                "ozone.om.rewrite.waiting.bytes",
                "Shows the bytes of the blocks that wait for the rewriter, counting one replica of each block. The value is 0 on followers.",
                () -> onLeader(rows -> RewriteQueue.backlogs(rows, null).stream()
                        .mapToLong(RewriteBacklog::getBytes)
                        .sum()));
        metrics.gauge(
                "ozone.om.rewrite.done.bytes",
                "Shows the bytes of all blocks that the rewriter has ever replaced. The value is 0 on followers.",
                () -> onLeader(rows -> Counters.get(rows, OmTables.REWRITTEN_BYTES)));
        metrics.gauge(
                "ozone.om.rewrite.failed.copies",
                "Shows the number of the rewriter's copies that have failed while this OM has led. Each is repeated later.",
                progress::failures);
    }

    private long onLeader(Function<Reader, Long> figure) {
        if (!proposals.isLeader()) {
            return 0;
        }
        try (Snapshot rows = proposals.rows()) {
            return figure.apply(rows);
        }
    }

    private OmReply submit(OmCommand.Builder command) throws InterruptedException {
        OmReply reply = proposals.submit(command.build());
        if (!reply.getError().isEmpty()) {
            throw OmService.failureOf(reply);
        }
        return reply;
    }

    /** Calls to SCM end within a second. */
    private static <T> T join(CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw Rpc.fromStatus(e);
        }
    }
}
