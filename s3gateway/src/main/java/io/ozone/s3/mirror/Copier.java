package io.ozone.s3.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.common.time.Clock;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Takes the mirrors that need a gateway, and reports their progress. It takes one when OM says so, or when its row has
 * not changed for a while. That covers both the rest between two passes and the death of another gateway, and needs no
 * common clock.
 */
public final class Copier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

    private static final int MOST_PASSES = 2;

    /** Rounds have their own places, so that they don't wait for passes that take days. */
    private static final int MOST_ROUNDS = 4;

    /** So many reports of a gateway would have to be missing before another takes its mirror. */
    private static final int POLLS_OF_INTERVAL = 6;

    private static final Duration LONGEST_POLL = Duration.ofSeconds(5);

    /** Does what a mirror needs next. */
    public interface Jobs {
        void run(MirrorLease lease, S3Client remote, ExecutorService workers) throws InterruptedException;
    }

    /** @param threads for each mirror */
    public record Means(Mirrors mirrors, Jobs jobs, RemoteAddresses addresses, int threads, Clock clock) {}

    private record Seen(long changes, long sinceNanos) {}

    private record Running(MirrorLease lease, Future<?> thread, long begunNanos) {}

    private final Means means;
    private final long intervalNanos;
    private final long pollNanos;
    private final SecureRandom random = new SecureRandom();
    private final Semaphore endedJobs = new Semaphore(0);
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("mirror"));

    // Only for the thread that polls; by name.
    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, Running> running = new HashMap<>();

    /** As of the last poll, and the longest wait first. */
    private final Deque<Mirror> wanted = new ArrayDeque<>();

    private Copier(Means means, Duration interval) {
        this.means = means;
        this.intervalNanos = interval.toNanos();
        this.pollNanos = Math.min(LONGEST_POLL.toNanos(), intervalNanos / POLLS_OF_INTERVAL);
    }

    public static Copier start(Means means, Duration interval) {
        Copier copier = new Copier(means, interval);
        copier.threads.execute(copier::run);
        return copier;
    }

    private void run() {
        long nextPoll = means.clock().nanos() + pollNanos;
        while (!threads.isShutdown()) {
            try {
                long left = nextPoll - means.clock().nanos();
                boolean polls = left <= 0
                        || !endedJobs.tryAcquire(left, TimeUnit.NANOSECONDS)
                        || running.values().stream().anyMatch(this::hasEndedLongRound);
                running.values().removeIf(one -> one.thread.isDone());
                if (polls) {
                    nextPoll = means.clock().nanos() + pollNanos;
                    reportJobs();
                    findWanted();
                }
                takeWanted();
            } catch (InterruptedException e) {
                return;
            } catch (OzoneException e) {
                // Also while OM has no leader, or runs an earlier release.
                LOG.debug("The gateway looks for mirrors again: {}", e.getMessage());
            } catch (RuntimeException e) {
                if (!threads.isShutdown()) {
                    LOG.error("The gateway can't look for mirrors", e);
                }
            }
        }
    }

    /** Changes have gathered meanwhile, and any rest would add to their lag. */
    private boolean hasEndedLongRound(Running one) {
        return one.thread.isDone()
                && isRound(one.lease.mirror())
                && means.clock().nanos() - one.begunNanos > pollNanos;
    }

    private void reportJobs() {
        for (Running one : running.values()) {
            if (!one.lease.tryReport(Step.CONTINUE)) {
                one.thread.cancel(true);
            }
        }
    }

    private void findWanted() {
        wanted.clear();
        List<Mirror> mirrors = means.mirrors().list();
        long now = means.clock().nanos();
        seen.keySet().retainAll(mirrors.stream().map(this::nameOf).collect(Collectors.toSet()));
        mirrors.forEach(mirror -> seen.merge(
                nameOf(mirror),
                new Seen(mirror.getChanges(), now),
                (old, fresh) -> old.changes == fresh.changes ? old : fresh));
        mirrors.stream()
                .filter(mirror -> !mirror.getPaused() && !running.containsKey(nameOf(mirror)))
                .filter(mirror -> mirror.getDue() || unchangedNanos(mirror, now) >= restNanos(mirror))
                .sorted(Comparator.comparingLong(mirror -> -unchangedNanos(mirror, now)))
                .forEach(wanted::add);
    }

    /** A round costs only its changes, so the next begins with the next poll. An idle bucket skips one. */
    private long restNanos(Mirror mirror) {
        if (!mirror.getSite() || mirror.getLease() != 0) {
            return intervalNanos;
        }
        MirrorState state = mirror.getState();
        boolean isAwaited =
                mirror.getRequest().getNumber() > state.getAnswered().getRequest();
        boolean isBusy = state.hasVerifying() || state.getCopied().getVersions() > 0;
        return isAwaited || isBusy ? 0 : pollNanos / 2;
    }

    private long unchangedNanos(Mirror mirror, long now) {
        return now - seen.getOrDefault(nameOf(mirror), new Seen(0, now)).sinceNanos;
    }

    private void takeWanted() {
        for (Iterator<Mirror> next = wanted.iterator(); next.hasNext(); ) {
            Mirror mirror = next.next();
            if (hasRoomFor(mirror)) {
                next.remove();
                take(mirror);
            }
        }
    }

    /** A round that takes long frees its place, and no bucket keeps the identities waiting. */
    private boolean hasRoomFor(Mirror mirror) {
        if (MirrorNames.isOfAllBuckets(mirror)) {
            return true;
        }
        long now = means.clock().nanos();
        List<Running> alike = running.values().stream()
                .filter(one -> !MirrorNames.isOfAllBuckets(one.lease.mirror()))
                .filter(one -> isRound(one.lease.mirror()) == isRound(mirror))
                .toList();
        long young = alike.stream()
                .filter(one -> now - one.begunNanos < 2 * pollNanos)
                .count();
        return isRound(mirror) ? young < MOST_ROUNDS && alike.size() < 2 * MOST_ROUNDS : alike.size() < MOST_PASSES;
    }

    private static boolean isRound(Mirror mirror) {
        return mirror.getSite() && (mirror.getState().hasCopied() || mirror.getWaiting());
    }

    private void take(Mirror mirror) {
        MirrorLease lease;
        try {
            lease = MirrorLease.take(means.mirrors(), mirror, random.nextLong() | 1, means.clock());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.SESSION_NOT_FOUND) {
                throw e;
            }
            // Another gateway was faster.
            return;
        }
        FutureTask<Void> job = new FutureTask<>(() -> lease.run(() -> runJob(lease)), null) {
            @Override
            protected void done() {
                endedJobs.release();
            }
        };
        running.put(lease.name(), new Running(lease, job, means.clock().nanos()));
        threads.execute(job);
    }

    private void runJob(MirrorLease lease) throws InterruptedException {
        Remote remote = means.mirrors().remote(lease.mirror().getRemote());
        ExecutorService workers = DaemonThreads.pool("mirror-copy", means.threads());
        try (S3Client s3 = RemoteClients.connect(remote, means.addresses(), 2 * means.threads() + 1)) {
            means.jobs().run(lease, s3, workers);
        } finally {
            workers.shutdownNow();
        }
    }

    private String nameOf(Mirror mirror) {
        return means.mirrors().nameOf(mirror);
    }

    /** Another gateway continues the mirrors after the interval. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
