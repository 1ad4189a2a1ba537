package io.ozone.datanode.heartbeat;

import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.HighestTerm;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.Provenance;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.copy.ContainerCopies;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.reconcile.Reconciler;
import io.ozone.datanode.reconcile.ReplicaRemover;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.CloseContainerCommand;
import io.ozone.wire.scm.DatanodeCommand;
import io.ozone.wire.scm.DeleteReplicaCommand;
import io.ozone.wire.scm.HeartbeatReply;
import io.ozone.wire.scm.TransferPipelineCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out Storage Container Manager's commands. All commands are idempotent, because it sends them again
 * until a report shows their effect. Commands with a lower Raft term than the highest seen are ignored: their
 * sender is no longer the leader. Deletions of blocks run on threads of their own, because there can be many.
 */
public final class Commands implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Commands.class);
    private static final int QUEUE_LIMIT = 5_000;
    private static final int HAND_OVER_MILLIS = 2_000;

    private final Containers containers;
    private final Pipelines pipelines;
    private final ReplicaRemover remover;
    /** Without an intact replica, SCM repeats its command for ever. One entry in the log is enough. */
    private final Set<Long> closedWhileDamaged = ConcurrentHashMap.newKeySet();

    private final ContainerCopies copies;
    private final Reconciler reconciler;
    private final PendingReports pendingReports;
    private final ThreadPoolExecutor main = DaemonThreads.pool("datanode-commands", 1);
    private final BlockDeleter deleter;
    private final HighestTerm highestTerm = new HighestTerm();
    /** Highest term of which no command of an earlier one is running any more. */
    private volatile long obeyedTerm;

    public Commands(
            Containers containers,
            Pipelines pipelines,
            ReplicaRemover remover,
            ContainerCopies copies,
            Reconciler reconciler,
            PendingReports pendingReports) {
        this.containers = containers;
        this.pipelines = pipelines;
        this.remover = remover;
        this.copies = copies;
        this.deleter = new BlockDeleter(containers, pipelines, pendingReports);
        this.reconciler = reconciler;
        this.pendingReports = pendingReports;
    }

    void accept(HeartbeatReply reply) {
        long term = reply.getTerm();
        if (!highestTerm.admits(term)) {
            if (reply.getCommandsCount() > 0) {
                LOG.warn(
                        "{} commands of term {} are ignored: a leader of term {} has answered",
                        reply.getCommandsCount(),
                        term,
                        highestTerm.value());
            }
            return;
        }
        if (term > obeyedTerm) {
            main.execute(() -> obeyedTerm = Math.max(obeyedTerm, term));
        }
        for (DatanodeCommand command : reply.getCommandsList()) {
            if (command.hasDeleteBlocks()) {
                deleter.start(command.getDeleteBlocks(), () -> highestTerm.admits(term));
                continue;
            }
            if (main.getQueue().size() >= QUEUE_LIMIT) {
                LOG.warn(
                        "{} commands are queued; {} is dropped, and Storage Container Manager sends it again",
                        QUEUE_LIMIT,
                        command.getCommandCase());
                continue;
            }
            main.execute(() -> run(command, term));
        }
    }

    /** Highest term whose leader this datanode obeys. Its reports show the effect of all earlier leaders' commands. */
    long term() {
        return obeyedTerm;
    }

    private void run(DatanodeCommand command, long term) {
        if (!highestTerm.admits(term)) {
            return;
        }
        try {
            switch (command.getCommandCase()) {
                case CREATE_PIPELINE:
                    create(command.getCreatePipeline());
                    break;
                case CLOSE_PIPELINE:
                    pipelines.remove(command.getClosePipeline());
                    pendingReports.pipelineRemoved(command.getClosePipeline());
                    break;
                case CLOSE_CONTAINER:
                    close(command.getCloseContainer());
                    break;
                case DELETE_CONTAINER:
                    remove(
                            DeleteReplicaCommand.newBuilder()
                                    .setContainerId(command.getDeleteContainer())
                                    .build(),
                            term);
                    break;
                case DELETE_REPLICA:
                    remove(command.getDeleteReplica(), term);
                    break;
                case COPY_CONTAINER:
                    copies.start(command.getCopyContainer());
                    break;
                case RECONCILE_CONTAINER:
                    reconciler.start(command.getReconcileContainer());
                    break;
                case CANCEL_COPY:
                    copies.cancel(command.getCancelCopy());
                    break;
                case TRANSFER_LEADERSHIP:
                    handOver(command.getTransferLeadership());
                    break;
                default:
                    LOG.warn("Unknown command ignored; this release does not support it: {}", command);
            }
        } catch (RuntimeException e) {
            LOG.error("Command {} failed", command.getCommandCase(), e);
        }
    }

    private void create(Pipeline pipeline) {
        try {
            pipelines.create(pipeline);
            pendingReports.pipelineChanged(pipeline.getId());
        } catch (OzoneException e) {
            pendingReports.pipelineFailed(pipeline.getId(), "it can't be created: " + e.getMessage());
        }
    }

    private void handOver(TransferPipelineCommand command) {
        try {
            if (pipelines.leads(command.getPipelineId())) {
                pipelines.transferLeadership(command.getPipelineId(), command.getDatanodeUuid(), HAND_OVER_MILLIS);
            }
        } catch (IOException e) {
            LOG.info("Pipeline {} keeps its leader: {}", command.getPipelineId(), e.getMessage());
        }
    }

    private void close(CloseContainerCommand command) {
        long id = command.getContainerId();
        pipelines.writes().ensureShards(command.getPipelineId(), id);
        Optional<Container> found = containers.find(id);
        if (found.isPresent()) {
            Container container = found.get();
            if (container.isUnhealthy()
                    && pipelines.contains(command.getPipelineId())
                    && pipelines.leads(command.getPipelineId())
                    && closedWhileDamaged.add(id)) {
                // The intact replicas of the followers close only through the log.
                proposeClose(command.getPipelineId(), id);
            }
            if (container.isOpen() && pipelines.contains(container.pipelineId())) {
                if (pipelines.leads(container.pipelineId())) {
                    proposeClose(container.pipelineId(), id);
                    return;
                }
                if (!command.getPipelineId().isEmpty()) {
                    return;
                }
                // SCM has closed the pipeline, and this datanode has not applied the rest of its log yet.
                pipelines.remove(container.pipelineId());
            }
            if (command.getForce()) {
                container.change(ReplicaState.Event.CLOSE);
            } else {
                container.change(ReplicaState.Event.QUASI_CLOSE, Provenance.WITHOUT_LOG);
            }
        }
        // Report the replica even when nothing changed: SCM sends the command because it does not know the
        // state.
        pendingReports.containerChanged(id);
    }

    private void proposeClose(String pipelineId, long id) {
        try {
            pipelines.writes().close(pipelineId, id).whenComplete((index, failure) -> {
                if (failure != null) {
                    closeFailed(id, failure);
                }
            });
        } catch (OzoneException e) {
            closeFailed(id, e);
        }
    }

    private void closeFailed(long id, Throwable failure) {
        closedWhileDamaged.remove(id);
        LOG.warn("Container {} could not be closed: {}", id, Rpc.unwrap(failure).getMessage());
    }

    private void remove(DeleteReplicaCommand command, long term) {
        remover.start(command, main, () -> highestTerm.admits(term));
    }

    /** Waits a short time for the running command. */
    @Override
    public void close() {
        remover.close();
        main.shutdownNow();
        List<ThreadPoolExecutor> all = new ArrayList<>(deleter.shutDown());
        all.add(main);
        try {
            for (ThreadPoolExecutor thread : all) {
                if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                    LOG.warn("A command is still running");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
