package io.ozone.datanode.copy;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.DataCall;
import io.ozone.common.lane.IdleTimeout;
import io.ozone.common.lane.Lanes;
import io.ozone.common.settings.Units;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.IncomingReplica;
import io.ozone.datanode.erasure.Reconstruction;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.CopyProgress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches copies of containers from other datanodes, or computes lost indexes of erasure-coded ones. A few run at a
 * time; the urgent ones go first. A broken stream goes on where it ended, at the same source or the next one.
 */
public final class ContainerCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerCopies.class);
    /** A source that sends nothing for so long is given up. It may be paused or cut off. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final long WINDOW_BYTES = 2 << 20;
    /** Also an empty replica costs the disk several syncs. */
    private static final long LEAST_BYTES = 1 << 20;
    /** Times that every source is tried without any progress. */
    private static final int ROUNDS = 2;

    private final Containers containers;
    private final Lanes lanes;
    private final DiskPace pace;

    private final int queueLimit;
    private final Consumer<CopyFailure> onFailure;
    private final Map<Long, Copy> copies = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    /** Counts the pieces that all copies have got through. */
    private final AtomicLong steps = new AtomicLong();

    private final ThreadPoolExecutor threads;

    private final class Copy implements Runnable {
        final CopyContainerCommand command;
        final long number = numbers.incrementAndGet();
        volatile boolean cancelled;
        /** Its latest of the {@link #steps}; 0 while it waits for a thread or for its share of the bandwidth. */
        volatile long step;

        Copy(CopyContainerCommand command) {
            this.command = command;
        }

        @Override
        public void run() {
            step = steps.incrementAndGet();
            try {
                CopyFailure failure = cancelled ? null : fetch(this);
                if (failure != null && !cancelled) {
                    LOG.warn("Container {} could not be copied: {}", failure.getContainerId(), failure.getReason());
                    onFailure.accept(failure);
                }
            } finally {
                copies.remove(command.getContainerId(), this);
            }
        }

        void cancel() {
            cancelled = true;
        }

        IdleTimeout idleTimeout() {
            return new IdleTimeout(SILENCE, waited -> requireWanted());
        }

        void requireWanted() {
            if (cancelled) {
                throw ErrorCode.INVALID_STATE.failure("the copy is not needed any more");
            }
        }
    }

    /**
     * @param streams copies at a time
     * @param queueLimit most copies that wait
     */
    public ContainerCopies(
            Containers containers,
            Lanes lanes,
            DiskPace pace,
            int streams,
            int queueLimit,
            Consumer<CopyFailure> onFailure) {
        this.containers = containers;
        this.lanes = lanes;
        this.pace = pace;

        this.queueLimit = queueLimit;
        this.onFailure = onFailure;
        this.threads = new ThreadPoolExecutor(
                streams,
                streams,
                10,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(
                        16,
                        Comparator.comparing((Runnable one) -> !((Copy) one).command.getUrgent())
                                .thenComparing(one -> ((Copy) one).number)),
                DaemonThreads.factory("container-copy"));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Starts a copy, or queues it. Does nothing when there is a replica or a copy of it already. */
    public void start(CopyContainerCommand command) {
        long id = command.getContainerId();
        if (containers.find(id).isPresent()) {
            containers.changed(id);
            return;
        }
        if (copies.size() >= queueLimit) {
            LOG.warn("{} copies wait; that of container {} is dropped, and SCM asks again", queueLimit, id);
            return;
        }
        Copy copy = new Copy(command);
        if (copies.putIfAbsent(id, copy) == null) {
            threads.execute(copy);
        }
    }

    public void cancel(long containerId) {
        Copy copy = copies.get(containerId);
        if (copy != null) {
            copy.cancel();
        }
    }

    /** Containers that are being copied or wait for it. */
    public List<Long> containers() {
        return List.copyOf(copies.keySet());
    }

    public List<CopyProgress> progress() {
        return copies.values().stream()
                .map(copy -> {
                    long step = copy.step;
                    return CopyProgress.newBuilder()
                            .setContainerId(copy.command.getContainerId())
                            .setStep(step == 0 ? steps.get() : step)
                            .build();
                })
                .toList();
    }

    /** @return null when the copy is done */
    private CopyFailure fetch(Copy copy) {
        CopyFailure.Builder failure = CopyFailure.newBuilder().setContainerId(copy.command.getContainerId());
        try (IncomingReplica replica = containers.receive(copy.command.getContainerId(), copy.command.getUsedBytes())) {
            advance(copy, replica, LEAST_BYTES);
            if (copy.command.getSourcesCount() == 0) {
                new Reconstruction(
                                copy.command,
                                lanes,
                                replica,
                                copy.idleTimeout(),
                                bytes -> advance(copy, replica, bytes))
                        .run();
                return null;
            }
            Datanode last = null;
            for (int round = 0; round < ROUNDS; ) {
                long before = replica.nextLocalId();
                for (Datanode source : copy.command.getSourcesList()) {
                    if (last != null && !source.equals(last)) {
                        replica.changeSource();
                    }
                    last = source;
                    try {
                        fetch(copy, source, replica);
                        replica.finish();
                        return null;
                    } catch (OzoneException e) {
                        if (copy.cancelled) {
                            return null;
                        }
                        String address = Units.format(source.getHost(), source.getReplicationPort());
                        LOG.info(
                                "A copy of container {} from {} broke: {}",
                                failure.getContainerId(),
                                address,
                                e.getMessage());
                        failure.setReason(address + ": " + e.getMessage());
                        if (e.code() == ErrorCode.CONTAINER_UNHEALTHY) {
                            failure.setDamagedSource(source.getUuid());
                        }
                    }
                }
                round = replica.nextLocalId() > before ? 0 : round + 1;
            }
        } catch (OzoneException e) {
            failure.setReason(e.getMessage());
        }
        return failure.build();
    }

    private void fetch(Copy copy, Datanode source, IncomingReplica replica) {
        ExportRequest request = ExportRequest.newBuilder()
                .setContainerId(copy.command.getContainerId())
                .setBcsid(copy.command.getBcsid())
                .setFromLocalId(replica.nextLocalId())
                .setUrgent(copy.command.getUrgent())
                .setReplicaIndex(copy.command.getReplicaIndex())
                .build();
        try (DataCall<ExportRequest, ExportReply> call = lanes.call(
                Units.format(source.getHost(), source.getReplicationPort()),
                DatanodeCopiesGrpc.getExportMethod(),
                WINDOW_BYTES,
                copy.idleTimeout())) {
            call.send(request);
            DataCall.Reply<ExportReply> reply;
            do {
                reply = call.take();
                replica.add(reply.message(), reply.data().bytes());
                reply.data().release();
                advance(copy, replica, reply.data().length());
            } while (!reply.message().getEnd());
            call.finish();
        }
    }

    private void advance(Copy copy, IncomingReplica replica, long bytes) {
        copy.step = 0;
        pace.await(bytes, !copy.command.getUrgent() && replica.volume().servesClients());
        copy.step = steps.incrementAndGet();
        copy.requireWanted();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        copies.values().forEach(Copy::cancel);
        try {
            if (!threads.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("A copy is still running");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
