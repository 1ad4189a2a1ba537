package io.ozone.datanode.reconcile;

import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.Lanes;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.pipeline.LogTies;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.datanode.volume.Volume;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.scm.ReconcileContainerCommand;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles replicas when Storage Container Manager asks for it, as many at a time as there are volumes. Merges have
 * threads of their own, because a scan takes long.
 */
public final class Reconciler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final int QUEUE_LIMIT = 10_000;

    private record Work(long containerId, boolean mergeOnly) {}

    private final Containers containers;
    private final Lanes lanes;
    private final LogTies ties;
    private final Clock clock;
    private final DiskPaces paces;
    private final ThreadPoolExecutor threads;
    private final ThreadPoolExecutor merges;
    private final DiskPaces mergePaces;
    /** Reconciliations that run or wait. */
    private final Set<Work> accepted = ConcurrentHashMap.newKeySet();

    /**
     * @param bytesPerSecond that scans read from each volume; 0 = no limit
     * @param mergePaces of the blocks that merges fetch
     */
    public Reconciler(
            Containers containers,
            Collection<Volume> volumes,
            Lanes lanes,
            LogTies ties,
            long bytesPerSecond,
            DiskPaces mergePaces,
            ClientDelay delay,
            Clock clock) {
        this.containers = containers;
        this.lanes = lanes;
        this.ties = ties;
        this.clock = clock;
        this.paces = DiskPaces.forEachDisk(any -> new DiskPace(bytesPerSecond, delay, clock));
        this.threads = DaemonThreads.pool("reconcile", Math.max(1, volumes.size()));
        this.merges = DaemonThreads.pool("merge", volumes.size() + 1);
        this.mergePaces = mergePaces;
    }

    /** Starts a reconciliation, or queues it. */
    public void start(ReconcileContainerCommand command) {
        long id = command.getContainerId();
        Work work = new Work(id, command.getMergeOnly());
        if (accepted.size() >= QUEUE_LIMIT) {
            LOG.warn("{} reconciliations wait; that of container {} is dropped, ask again later", QUEUE_LIMIT, id);
        } else if (accepted.add(work)) {
            (work.mergeOnly ? merges : threads).execute(() -> {
                try {
                    run(command);
                } finally {
                    accepted.remove(work);
                    // The report tells administrators that it has ended.
                    containers.changed(id);
                }
            });
        }
    }

    private void run(ReconcileContainerCommand command) {
        Optional<Container> found = containers.find(command.getContainerId());
        if (found.isEmpty()) {
            return;
        }
        Container container = found.get();
        if (container.state().isOffline()) {
            LOG.info("Container {} is not reconciled: its disk has failed, or its log is missing", container.id());
            return;
        }
        if (container.isOpen()) {
            LOG.info("Container {} is {} here and is not reconciled", container.id(), container.state());
            return;
        }
        if (command.getCode().getData() > 0 && container.replicaIndex() == 0) {
            // A repair would replace the descriptor, which is the only record of the index.
            LOG.warn(
                    "Container {} is not reconciled, because its replica index is unknown. Make its .container file"
                            + " readable and restart the datanode, or wait until SCM has replaced the replica",
                    container.id());
            return;
        }
        // The space of blocks that are deleted meanwhile is not freed, so it does not look damaged.
        container.beginExport();
        try {
            new Reconciliation(
                            container,
                            command,
                            lanes,
                            ties,
                            (command.getMergeOnly() ? mergePaces : paces).of(container.volume()),
                            clock,
                            () -> containers.changed(container.id()))
                    .run();
        } catch (IOException | OzoneException e) {
            LOG.warn("Container {} can't be reconciled now; ask again later: {}", container.id(), e.toString());
        } finally {
            container.endExport();
        }
    }

    /** Waits a short time for what is running. */
    @Override
    public void close() {
        stop(merges);
        stop(threads);
    }

    static void stop(ThreadPoolExecutor threads) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("A reconciliation is still running");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
