package io.ozone.s3.mirror;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.ozone.client.Mirrors;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.encryption.ObjectEncryption;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.ReportMirrorCommand;
import io.ozone.wire.om.ReportMirrorCommand.Step;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the mirrors that need a gateway, and reports their progress. It takes one when OM says so, or when its row has
 * not changed for an interval. That covers both the rest between two passes and the death of another gateway, and needs
 * no common clock.
 */
public final class Copier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);

    private static final int MOST_JOBS = 2;

    /** So many reports of a gateway would have to be missing before another takes its mirror. */
    private static final int POLLS_OF_INTERVAL = 6;

    private static final Duration LONGEST_POLL = Duration.ofSeconds(5);

    /** @param threads for each mirror */
    public record Means(
            OzoneObjectStore store, ObjectEncryption encryption, RemoteAddresses addresses, int threads, Clock clock) {
        Mirrors mirrors() {
            return store.mirrors();
        }
    }

    private record Seen(long changes, long sinceNanos) {}

    private record Running(MirrorJob job, Future<?> thread) {}

    private final Means means;
    private final long intervalNanos;
    private final SecureRandom random = new SecureRandom();
    private final ExecutorService threads = Executors.newCachedThreadPool(new ThreadFactoryBuilder()
            .setNameFormat("mirror-%d")
            .setDaemon(true)
            .build());

    // Only for the thread that polls; by bucket.
    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, Running> running = new HashMap<>();

    private Copier(Means means, Duration interval) {
        this.means = means;
        this.intervalNanos = interval.toNanos();
    }

    public static Copier start(Means means, Duration interval) {
        Copier copier = new Copier(means, interval);
        copier.threads.execute(copier::run);
        return copier;
    }

    private void run() {
        long pollNanos = Math.min(LONGEST_POLL.toNanos(), intervalNanos / POLLS_OF_INTERVAL);
        for (LockSupport.parkNanos(pollNanos); !threads.isShutdown(); LockSupport.parkNanos(pollNanos)) {
            try {
                reportJobs();
                takeMirrors();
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

    private void reportJobs() {
        running.values().removeIf(one -> {
            if (!one.thread.isDone() && !one.job.report(Step.CONTINUE)) {
                one.thread.cancel(true);
            }
            return one.thread.isDone();
        });
    }

    private void takeMirrors() {
        List<Mirror> mirrors = means.mirrors().list();
        long now = means.clock().nanos();
        seen.keySet().retainAll(mirrors.stream().map(Mirror::getBucket).collect(Collectors.toSet()));
        mirrors.forEach(mirror -> seen.merge(
                mirror.getBucket(),
                new Seen(mirror.getChanges(), now),
                (old, fresh) -> old.changes == fresh.changes ? old : fresh));
        mirrors.stream()
                .filter(mirror -> !mirror.getPaused() && !running.containsKey(mirror.getBucket()))
                .filter(mirror -> mirror.getDue() || unchangedNanos(mirror, now) >= intervalNanos)
                .sorted(Comparator.comparingLong(mirror -> -unchangedNanos(mirror, now)))
                .limit(MOST_JOBS - running.size())
                .toList()
                .forEach(this::take);
    }

    private long unchangedNanos(Mirror mirror, long now) {
        return now - seen.getOrDefault(mirror.getBucket(), new Seen(0, now)).sinceNanos;
    }

    private void take(Mirror mirror) {
        long lease = random.nextLong() | 1;
        means.mirrors()
                .report(
                        mirror.getBucket(),
                        ReportMirrorCommand.newBuilder()
                                .setStep(Step.TAKE)
                                .setLease(lease)
                                .setChanges(mirror.getChanges()));
        MirrorJob job = new MirrorJob(means, mirror, lease);
        running.put(mirror.getBucket(), new Running(job, threads.submit(job::run)));
    }

    /** Another gateway continues the mirrors after the interval. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
