package io.ozone.client.rewrite;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.ozone.client.ClientSettings;
import io.ozone.client.datanode.Datanodes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.WaitNotices;
import io.ozone.common.settings.Settings;
import io.ozone.common.tls.Credentials;
import io.ozone.wire.Pipeline;
import io.ozone.wire.om.FinishRewritesRequest;
import io.ozone.wire.om.RewriteBatch;
import io.ozone.wire.om.RewriteJob;
import io.ozone.wire.om.TakeRewritesRequest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes batches of blocks from OM, copies and proves them, and has OM put the copies in their place. */
public final class Rewriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Rewriter.class);

    private static final int THREADS = 4;
    private static final int BATCH_SECONDS = 2;
    private static final long BATCH_BYTES = 256 << 20;
    private static final long AFTER_FAILURE_MILLIS = 5_000;

    /** With one thread that rests, a batch is about so many times slower. */
    private static final int YIELDING_SLOWDOWN = 20;

    private final long id = new SecureRandom().nextLong();
    private final Channels channels;
    private final GroupTurns groups;
    private final Datanodes datanodes;
    private final Pace pace;
    private final ExecutorService threads = Executors.newCachedThreadPool(new ThreadFactoryBuilder()
            .setNameFormat("rewriter-%d")
            .setDaemon(true)
            .build());
    private BlockCopy.Failures failures = new BlockCopy.Failures();

    /** One job of a batch, with what has become of it. */
    private static final class Task {
        final RewriteJob job;
        BlockCopy.@Nullable Written written;

        @Nullable
        RuntimeException failure;

        /** It was given up for another task's failure. OM must not postpone it, since nothing is wrong with it. */
        boolean skipped;

        Task(RewriteJob job) {
            this.job = job;
        }
    }

    private Rewriter(Settings settings, @Nullable Credentials own, long bytesPerSecond) {
        channels = new Channels(own);
        groups = new GroupTurns(channels, KnownPeers.following(settings.follow(ClientSettings::omAddresses)));
        datanodes = new Datanodes(
                channels,
                settings
                        // The copy gets new checksums, which would cover damage of the source.
                        .with(ClientSettings.VERIFY_CHECKSUM, true)
                        // The proof reads followers as soon as they have applied the copy.
                        .with(ClientSettings.READ_RETRY_INTERVAL, "100ms"),
                new WaitNotices(reason -> LOG.debug("The rewriter waits: {}", reason)));
        pace = new Pace(bytesPerSecond);
    }

    /**
     * @param own the gateway's certificate; null = the cluster has no security
     * @param bytesPerSecond above 0; counts each block once
     */
    public static Rewriter start(Settings settings, @Nullable Credentials own, long bytesPerSecond) {
        Rewriter rewriter = new Rewriter(settings, own, bytesPerSecond);
        rewriter.threads.execute(rewriter::run);
        return rewriter;
    }

    private void run() {
        while (!threads.isShutdown()) {
            GroupTurns.Group group = groups.awaitNext();
            long restMillis = AFTER_FAILURE_MILLIS;
            try {
                restMillis = runBatch(group);
            } catch (OzoneException e) {
                // Also while OM has no leader, or runs an earlier release. 'ozone admin rewrite status' says what
                // waits.
                LOG.debug("The rewriter tries again: {}", e.getMessage());
            } catch (RuntimeException e) {
                if (!threads.isShutdown()) {
                    LOG.error("A batch of the rewriter has failed", e);
                }
            }
            group.rest(restMillis);
        }
    }

    /** Returns the milliseconds until the group's next batch. */
    private long runBatch(GroupTurns.Group group) {
        TakeRewritesRequest request = TakeRewritesRequest.newBuilder()
                .setWorker(id)
                .setBytes(batchBytes(false))
                .setYieldingBytes(batchBytes(true))
                .addAllExcludeDatanodes(failures.datanodes())
                .addAllExcludePipelines(failures.pipelines())
                .build();
        failures = new BlockCopy.Failures();
        RewriteBatch batch = group.call(stub -> stub.takeRewrites(request));
        groups.learn(group, batch.getGroupsList());
        if (batch.getJobsCount() == 0) {
            return batch.getWaitMillis();
        }
        List<Task> tasks = batch.getJobsList().stream().map(Task::new).toList();
        pace.beginBatch(batch.getYields());
        int width = batch.getYields() ? 1 : THREADS;
        forEach(tasks, width, task -> task.written = new BlockCopy(datanodes, pace, failures, task.job).write());
        // Afterwards, so that followers have caught up.
        forEach(tasks, width, this::prove);
        FinishRewritesRequest results = results(batch.getLease(), tasks);
        group.call(stub -> stub.finishRewrites(results));
        return results.getCommand().getReplacementsCount() == 0 ? AFTER_FAILURE_MILLIS : 0;
    }

    /** A pause takes effect only after the batch. */
    private long batchBytes(boolean yields) {
        long unhindered = Math.min(BATCH_BYTES / BATCH_SECONDS, pace.bytesPerSecond(false));
        return BATCH_SECONDS
                * (yields ? Math.min(unhindered / YIELDING_SLOWDOWN, pace.bytesPerSecond(true)) : unhindered);
    }

    private void prove(Task task) {
        CopyProof proof = new CopyProof(datanodes, pace);
        BlockCopy.Written copy = Objects.requireNonNull(task.written);
        // Without checksums, only the other replicas can show that the one that was read has rotted.
        if (!copy.sourceHasChecksums()) {
            proof.require(task.job.getSource(), copy.sha256());
        }
        try {
            proof.require(copy.location(), copy.sha256());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CHECKSUM_MISMATCH) {
                // A member that lags or is away would cost each further proof its timeout.
                failures.pipelines().add(task.job.getTarget().getPipeline().getId());
            }
            throw e;
        }
    }

    private FinishRewritesRequest results(long lease, List<Task> tasks) {
        FinishRewritesRequest.Builder results =
                FinishRewritesRequest.newBuilder().setWorker(id);
        results.getCommandBuilder().setLease(lease);
        for (Task task : tasks) {
            if (task.skipped) {
                continue;
            }
            if (task.failure == null) {
                results.getCommandBuilder()
                        .addReplacements(task.job.getReplacement().toBuilder()
                                .setCopy(Objects.requireNonNull(task.written)
                                        .location()
                                        .getBlock()));
            } else {
                LOG.info(
                        "Block {} is rewritten later: {}",
                        Datanodes.name(task.job.getSource()),
                        task.failure.getMessage());
                results.addFailuresBuilder()
                        .setSource(task.job.getReplacement().getSource())
                        .setReason(String.valueOf(task.failure.getMessage()));
            }
        }
        return results.build();
    }

    /** Returns only when the step has ended for each task that is still under way. */
    private void forEach(List<Task> tasks, int width, Consumer<Task> step) {
        Queue<Task> left = tasks.stream()
                .filter(task -> task.failure == null && !task.skipped)
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        Runnable work = () -> {
            for (Task task = left.poll(); task != null; task = left.poll()) {
                try {
                    task.skipped = hasFailed(task.job.getTarget().getPipeline());
                    if (!task.skipped) {
                        step.accept(task);
                    }
                } catch (RuntimeException e) {
                    task.failure = e;
                }
            }
        };
        CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(work, threads))
                        .limit(Math.min(width, tasks.size()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** The batch must not wait for the same timeout again and again. */
    private boolean hasFailed(Pipeline target) {
        return failures.pipelines().contains(target.getId())
                || target.getMembersList().stream()
                        .anyMatch(member -> failures.datanodes().contains(member.getUuid()));
    }

    /** Gives up the batch. OM frees its copies when their lease ends. */
    @Override
    public void close() {
        threads.shutdownNow();
        datanodes.close();
        channels.close();
    }
}
