package io.ozone.datanode.heartbeat;

import io.ozone.common.rpc.Rpc;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.BlockChanges;
import io.ozone.datanode.container.BlockDeletion;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.volume.DeletionPace;
import io.ozone.datanode.volume.Volume;
import io.ozone.raft.OnDemandThread;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.datanode.DeleteBlocksEntry;
import io.ozone.wire.scm.DeleteBlocksCommand;
import io.ozone.wire.scm.DeletedBlocksTx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes blocks for Storage Container Manager. Each disk has a thread, so a slow disk holds up no other. */
final class BlockDeleter {
    private static final Logger LOG = LoggerFactory.getLogger(BlockDeleter.class);
    private static final int QUEUE_LIMIT = 5_000;

    private final Clock clock = Clock.SYSTEM;
    private final Containers containers;
    private final Pipelines pipelines;
    private final PendingReports pendingReports;
    /** Guarded by this, as is {@link #closed}. */
    private final Map<Volume, ThreadPoolExecutor> threads = new LinkedHashMap<>();

    private boolean closed;
    /** Transactions that wait for their disk. SCM repeats them, and those for a stuck disk must not pile up. */
    private final Set<Long> queued = ConcurrentHashMap.newKeySet();
    /** Transactions that were proposed to a pipeline and are not applied yet. */
    private final Set<Long> proposed = ConcurrentHashMap.newKeySet();

    /** By pipeline. */
    private final Map<String, Chain> chains = new ConcurrentHashMap<>();

    /**
     * The transactions that were given to one pipeline.
     *
     * @param thread of its own, because Ratis may hold its locks when it completes an entry, and a full log blocks
     * @param ended completes when all are applied or refused, and have had their rests
     */
    private record Chain(Executor thread, CompletableFuture<?> ended) {
        static Chain empty() {
            return new Chain(
                    OnDemandThread.named("datanode-deletion-entries"), CompletableFuture.completedFuture(null));
        }
    }

    BlockDeleter(Containers containers, Pipelines pipelines, PendingReports pendingReports) {
        this.containers = containers;
        this.pipelines = pipelines;
        this.pendingReports = pendingReports;
    }

    /** @param obeyed whether the command's sender still leads */
    void start(DeleteBlocksCommand command, BooleanSupplier obeyed) {
        Map<Volume, List<DeletedBlocksTx>> byVolume = new LinkedHashMap<>();
        for (DeletedBlocksTx transaction : command.getTransactionsList()) {
            Optional<Container> found = containers.find(transaction.getContainerId());
            // An unknown replica may be on an absent disk, so its deletion is not confirmed.
            if (found.isPresent() && queued.add(transaction.getId())) {
                byVolume.computeIfAbsent(found.get().volume(), volume -> new ArrayList<>())
                        .add(transaction);
            }
        }
        byVolume.forEach((volume, transactions) -> enqueue(volume, transactions, obeyed));
    }

    private synchronized void enqueue(Volume volume, List<DeletedBlocksTx> transactions, BooleanSupplier obeyed) {
        Runnable dequeue = () -> transactions.forEach(transaction -> queued.remove(transaction.getId()));
        ThreadPoolExecutor thread = threads.computeIfAbsent(volume, any -> DaemonThreads.pool("datanode-deletions", 1));
        if (closed || thread.getQueue().size() >= QUEUE_LIMIT) {
            LOG.warn("{} takes no more deletions now; Storage Container Manager sends them again", volume);
            dequeue.run();
            return;
        }
        DeletionPace pace = DeletionPace.on(volume, clock);
        thread.execute(() -> {
            dequeue.run();
            delete(volume, transactions, obeyed, pace);
        });
    }

    /** A container that fails keeps its blocks, and holds up no others. */
    private void delete(Volume volume, List<DeletedBlocksTx> transactions, BooleanSupplier obeyed, DeletionPace pace) {
        List<Long> done = new ArrayList<>();
        for (DeletedBlocksTx transaction : transactions) {
            if (!obeyed.getAsBoolean()) {
                break;
            }
            Container container = containers.find(transaction.getContainerId()).orElse(null);
            // A disk that is away may return with the blocks, after SCM has forgotten the deletion.
            if (container == null || container.volume() != volume || container.mayReopen()) {
                continue;
            }
            long startNanos = clock.nanos();
            try {
                if (container.isOpen() && pipelines.contains(container.pipelineId())) {
                    propose(container, transaction, obeyed, pace);
                } else if (delete(container, transaction)) {
                    done.add(transaction.getId());
                }
            } catch (RuntimeException e) {
                LOG.warn("Container {} keeps its deleted blocks: {}", container.id(), e.toString());
            }
            pace.restAfterStep(startNanos);
        }
        try {
            if (!done.isEmpty()) {
                volume.store().flush();
                done.forEach(pendingReports::blocksDeleted);
            }
        } catch (RuntimeException e) {
            LOG.warn("Deletions on {} are not confirmed: {}", volume, e.toString());
        }
    }

    private boolean delete(Container container, DeletedBlocksTx transaction) {
        boolean deleted = BlockChanges.delete(
                container,
                new BlockDeletion(transaction.getLocalIdsList(), transaction.getId(), transaction.getPrevious()),
                container.pipelineId(),
                pipelines.appliedIndex(container.pipelineId()),
                null);
        // The report shows the deletion, and goes before the confirmation or with it.
        pendingReports.containerChanged(container.id());
        return deleted;
    }

    /**
     * Proposes the deletion to the pipeline when the earlier ones are applied, so that a write waits for one at most.
     * Each member acknowledges it to SCM when it has applied the entry.
     */
    private void propose(Container container, DeletedBlocksTx transaction, BooleanSupplier obeyed, DeletionPace pace) {
        if (!pipelines.leads(container.pipelineId()) || !proposed.add(transaction.getId())) {
            return;
        }
        DeleteBlocksEntry entry = DeleteBlocksEntry.newBuilder()
                .setContainerId(container.id())
                .addAllLocalIds(transaction.getLocalIdsList())
                .setTransactionId(transaction.getId())
                .setPrevious(transaction.getPrevious())
                .build();
        chains.compute(container.pipelineId(), (pipelineId, found) -> {
            Chain chain = found == null ? Chain.empty() : found;
            CompletableFuture<?> applied = chain.ended()
                    .thenComposeAsync(
                            ended -> {
                                if (!obeyed.getAsBoolean()) {
                                    return CompletableFuture.completedFuture(null);
                                }
                                long startNanos = clock.nanos();
                                return pipelines
                                        .writes()
                                        .delete(pipelineId, entry)
                                        .thenRunAsync(() -> pace.restAfterStep(startNanos), chain.thread());
                            },
                            chain.thread());
            return new Chain(chain.thread(), applied.handle((nothing, failure) -> {
                proposed.remove(transaction.getId());
                if (failure != null) {
                    LOG.info(
                            "Deletion {} waits to be sent again: {}",
                            transaction.getId(),
                            Rpc.unwrap(failure).getMessage());
                }
                return null;
            }));
        });
        chains.values().removeIf(chain -> chain.ended().isDone());
    }

    /** Interrupts the threads, and returns them. */
    synchronized List<ThreadPoolExecutor> shutDown() {
        closed = true;
        threads.values().forEach(ThreadPoolExecutor::shutdownNow);
        return List.copyOf(threads.values());
    }
}
