package io.ozone.datanode.reconcile;

import io.ozone.common.lane.Lanes;
import io.ozone.common.rpc.Rpc;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.pipeline.LogTies;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.scm.DeleteReplicaCommand;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes replicas when Storage Container Manager asks for it and a {@link RemovalProof} holds. */
public final class ReplicaRemover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRemover.class);
    private static final int THREADS = 2;

    private final Containers containers;
    private final Lanes lanes;
    private final LogTies ties;
    private final ThreadPoolExecutor threads = DaemonThreads.pool("replica-removal", THREADS);
    /** A repair waits for these, so they don't queue behind surplus replicas. */
    private final ThreadPoolExecutor makingRoom = DaemonThreads.pool("replica-room", THREADS);

    public ReplicaRemover(Containers containers, Lanes lanes, LogTies ties) {
        this.containers = containers;
        this.lanes = lanes;
        this.ties = ties;
    }

    /**
     * Starts a deletion. When it can't be done now, the replica stays, and Storage Container Manager asks again.
     *
     * @param commands the thread that runs commands, which also calls this
     * @param isCurrent whether the command's sender still leads
     */
    public void start(DeleteReplicaCommand command, Executor commands, BooleanSupplier isCurrent) {
        long id = command.getContainerId();
        Optional<Container> found = containers.find(id);
        if (found.isEmpty()) {
            containers.changed(id);
            return;
        }
        Container container = found.get();
        if (container.isLeaving() || container.isOpen()) {
            return;
        }
        if (!ties.cut(container)) {
            LOG.debug("Container {} is kept until all members of its pipeline have its entries", id);
        } else if (container.state().isOffline()) {
            // This only takes it off the list; nothing is erased.
            containers.delete(container);
        } else if (command.getSurvivorsCount() == 0) {
            containers.deleteEmpty(container);
        } else {
            container.setLeaving(true);
            containers.changed(id);

            CompletableFuture<?> unused = CompletableFuture.runAsync(
                            () -> RemovalProof.require(container, command, lanes),
                            command.getReadSurvivors() ? makingRoom : threads)
                    .thenRunAsync(() -> delete(container, command, isCurrent), commands)
                    .whenComplete((done, failure) -> {
                        container.setLeaving(false);
                        containers.changed(id);
                        if (failure != null) {
                            LOG.warn(
                                    "Container {} is not deleted: {}",
                                    id,
                                    Rpc.unwrap(failure).getMessage());
                        }
                    });
        }
    }

    private void delete(Container container, DeleteReplicaCommand command, BooleanSupplier isCurrent) {
        // The lock keeps the state of the replica from changing after the last check.
        synchronized (container) {
            container.requirePresent();
            RemovalProof.requireStillDamaged(container, command);
            if (isCurrent.getAsBoolean()) {
                containers.delete(container);
            }
        }
    }

    /** Waits a short time for what is running. */
    @Override
    public void close() {
        Reconciler.stop(threads);
        Reconciler.stop(makingRoom);
    }
}
