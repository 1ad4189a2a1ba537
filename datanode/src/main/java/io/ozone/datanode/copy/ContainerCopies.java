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
import io.ozone.datanode.volume.DiskPaces;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DatanodeCopiesGrpc;
import io.ozone.wire.datanode.ExportReply;
import io.ozone.wire.datanode.ExportRequest;
import io.ozone.wire.scm.CopyContainerCommand;
import io.ozone.wire.scm.CopyFailure;
import io.ozone.wire.scm.CopyProgress;
import io.ozone.wire.scm.ShardSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches copies of containers from other datanodes, or computes lost indexes of erasure-coded ones. A few run at a
 * time; the urgent ones go first. A broken stream goes on where it ended, at the same source or the next one.
 *
 * <p>A copy protects data only when it is complete. So while the bandwidth limits an older copy, the younger ones give
 * way. A copy that has come far waits for sources that restart, unless an urgent copy needs its thread.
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

    /** A copy of so many bytes is kept for {@link #LONGEST_OUTAGE} while its sources can't be reached. */
    private static final long WORTH_KEEPING_BYTES = 16 << 20;

    private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(5);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** A copy that gives way takes one piece after this time, so that its connections stay in use. */
    private static final Duration LONGEST_YIELD = Duration.ofSeconds(10);
    /** An older copy counts as limited for this long after it has waited. Its source may have stalled since. */
    private static final Duration LIMITED_FOR = Duration.ofSeconds(2);

    private static final Comparator<Copy> ORDER =
            Comparator.comparing((Copy copy) -> !copy.command.getUrgent()).thenComparing(copy -> copy.number);

    private final Containers containers;
    private final Lanes lanes;
    private final DiskPaces paces;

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

        /** The pace that has last made it wait, and when; null = none. */
        volatile @Nullable DiskPace limitedBy;

        volatile long limitedNanos;
        /** When its last piece has passed the pace. */
        long passedNanos = System.nanoTime();

        final AtomicBoolean gotThread = new AtomicBoolean();
        final CountDownLatch ended = new CountDownLatch(1);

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
                ended.countDown();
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
            DiskPaces paces,
            int streams,
            int queueLimit,
            Consumer<CopyFailure> onFailure) {
        this.containers = containers;
        this.lanes = lanes;
        this.paces = paces;

        this.queueLimit = queueLimit;
        this.onFailure = onFailure;
        this.threads = new ThreadPoolExecutor(
                streams,
                streams,
                10,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(16, Comparator.comparing(Copy.class::cast, ORDER)),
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
            Attempts attempts = new Attempts(copy, replica, failure);
            long progressNanos = System.nanoTime();
            long furthest = 0;
            for (int round = 1; ; round++) {
                if (attempts.round() || copy.cancelled) {
                    return null;
                }
                if (replica.nextLocalId() > furthest) {
                    furthest = replica.nextLocalId();
                    round = 0;
                    progressNanos = System.nanoTime();
                } else if (round >= ROUNDS) {
                    if (!attempts.sourceMayReturn
                            || replica.storedBytes() < WORTH_KEEPING_BYTES
                            || System.nanoTime() - progressNanos > LONGEST_OUTAGE.toNanos()
                            || givesThreadAway(copy.command)) {
                        break;
                    }
                    LockSupport.parkNanos(RETRY_PAUSE.toNanos());
                }
            }
        } catch (OzoneException e) {
            failure.setReason(e.getMessage());
        }
        return failure.build();
    }

    /** An urgent copy takes the thread of one copy whose sources are away, unless it would wait for the same ones. */
    private boolean givesThreadAway(CopyContainerCommand stalled) {
        for (Runnable queued : threads.getQueue()) {
            if (queued instanceof Copy next
                    && next.command.getUrgent()
                    && !(stalled.getUrgent() && senders(stalled).containsAll(senders(next.command)))
                    && next.gotThread.compareAndSet(false, true)) {
                return true;
            }
        }
        return false;
    }

    private static List<Datanode> senders(CopyContainerCommand command) {
        return command.getSourcesCount() > 0
                ? command.getSourcesList()
                : command.getShardsList().stream().map(ShardSource::getDatanode).toList();
    }

    /** The attempts of one copy, each of which continues the one before. */
    private final class Attempts {
        private final Copy copy;
        private final IncomingReplica replica;
        private final CopyFailure.Builder failure;
        private @Nullable Datanode last;
        /** Whether a source of the last round was unreachable, silent or starting. */
        boolean sourceMayReturn;

        Attempts(Copy copy, IncomingReplica replica, CopyFailure.Builder failure) {
            this.copy = copy;
            this.replica = replica;
            this.failure = failure;
        }

        /** Tries each source, and returns whether the replica is complete. */
        boolean round() {
            sourceMayReturn = false;
            return copy.command.getSourcesCount() == 0
                    ? compute()
                    : copy.command.getSourcesList().stream().anyMatch(source -> !copy.cancelled && copyFrom(source));
        }

        private boolean compute() {
            try {
                new Reconstruction(
                                copy.command,
                                lanes,
                                replica,
                                copy.idleTimeout(),
                                bytes -> advance(copy, replica, bytes))
                        .run();
                return true;
            } catch (OzoneException e) {
                if (!Reconstruction.mayReturn(e) || replica.storedBytes() < WORTH_KEEPING_BYTES) {
                    throw e;
                }
                sourceMayReturn = true;
                failure.setReason(e.getMessage());
                return false;
            }
        }

        private boolean copyFrom(Datanode source) {
            try {
                while (!fetch(copy, source, replica, () -> continuesAt(source))) {
                    LOG.info(
                            "The copy of quasi-closed container {} begins again at another source",
                            failure.getContainerId());
                }
            } catch (OzoneException e) {
                String address = Units.format(source.getHost(), source.getReplicationPort());
                LOG.info("A copy of container {} from {} broke: {}", failure.getContainerId(), address, e.getMessage());
                failure.setReason(address + ": " + e.getMessage());
                if (e.code() == ErrorCode.CONTAINER_UNHEALTHY) {
                    failure.setDamagedSource(source.getUuid());
                }
                sourceMayReturn |= Reconstruction.mayReturn(e);
                return false;
            }
            replica.finish();
            return true;
        }

        /** A change of the source may discard what the copy has, so it waits until the source has answered. */
        private boolean continuesAt(Datanode source) {
            long before = replica.nextLocalId();
            if (last != null && !source.equals(last)) {
                replica.changeSource();
            }
            last = source;
            return replica.nextLocalId() == before;
        }
    }

    /** @return false when the copy does not continue where it has asked the source to begin */
    private boolean fetch(Copy copy, Datanode source, IncomingReplica replica, BooleanSupplier continues) {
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
                if (!continues.getAsBoolean()) {
                    return false;
                }
                replica.add(reply.message(), reply.data().bytes());
                reply.data().release();
                advance(copy, replica, reply.data().length());
            } while (!reply.message().getEnd());
            call.finish();
            return true;
        }
    }

    private void advance(Copy copy, IncomingReplica replica, long bytes) {
        copy.step = 0;
        long fetchNanos = System.nanoTime() - copy.passedNanos;
        DiskPace pace = paces.of(replica.volume());
        if (bytes > 0 && copy.command.getUsedBytes() > LEAST_BYTES) {
            giveWay(copy, pace);
        }
        long before = System.nanoTime();
        boolean waited =
                pace.await(bytes, !copy.command.getUrgent() && replica.volume().servesClients());
        copy.passedNanos = System.nanoTime();
        // A copy with a slow source could not use the bandwidth of the others.
        if (waited && copy.passedNanos - before > fetchNanos) {
            copy.limitedNanos = copy.passedNanos;
            copy.limitedBy = pace;
        }
        copy.step = steps.incrementAndGet();
        copy.requireWanted();
    }

    private void giveWay(Copy copy, DiskPace pace) {
        long until = System.nanoTime() + LONGEST_YIELD.toNanos();
        try {
            for (Copy older : copies.values()) {
                while (ORDER.compare(older, copy) < 0
                        && pace.equals(older.limitedBy)
                        && System.nanoTime() - older.limitedNanos < LIMITED_FOR.toNanos()
                        && System.nanoTime() - until < 0
                        && !older.ended.await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS)) {
                    copy.requireWanted();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            copy.cancel();
        }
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
