package io.ozone.datanode.scan;

import io.ozone.common.error.IoReason;
import io.ozone.common.time.Clock;
import io.ozone.datanode.volume.KnownDisks;
import io.ozone.datanode.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells failed and slow disks from working ones by small checks of its own, so it needs no clients. Each disk is
 * checked in a thread of its own, because a check of a broken disk may never return.
 */
public final class DiskWatch {
    /** Writes to a disk and reads that back. */
    public interface Check {
        void run(Volume volume) throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final int FAILURES = 3;
    /** A single slow check says nothing. */
    private static final int SAMPLES = 5;

    /** A check takes so much longer on a slow disk than on the others, and longer than any good disk needs. */
    private static final int SLOW_FACTOR = 10;

    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<Disk> disks;
    private final Check check;
    private final Executor threads;
    private final Duration timeout;
    private final Clock clock;
    private final Consumer<Volume> onChange;

    private static final class Disk {
        final Volume volume;
        final long[] nanos = new long[SAMPLES];
        final AtomicBoolean failureReported = new AtomicBoolean();
        int checks;
        int failures;
        boolean running;
        long startedNanos;

        Disk(Volume volume) {
            this.volume = volume;
        }
    }

    /**
     * @param threads has a thread for each disk
     * @param timeout a disk that does not answer for so long has failed
     * @param onChange called when a disk has failed, has become slow or is fast again
     */
    public DiskWatch(
            List<Volume> volumes,
            Check check,
            Executor threads,
            Duration timeout,
            Clock clock,
            Consumer<Volume> onChange) {
        this.disks = new CopyOnWriteArrayList<>(volumes.stream().map(Disk::new).toList());
        this.check = check;
        this.threads = threads;
        this.timeout = timeout;
        this.clock = clock;
        this.onChange = onChange;
    }

    public void add(Volume volume) {
        disks.add(new Disk(volume));
    }

    /** Judges each disk by its last checks, and starts the next one. Called again and again. */
    public void run() {
        for (Disk disk : disks) {
            if (!disk.volume.isFailed()) {
                judge(disk);
            } else {
                // Other parts of the datanode take a disk out of use too.
                reportFailure(disk);
            }
        }
        for (Disk disk : disks) {
            if (!disk.volume.isFailed() && begin(disk)) {
                threads.execute(() -> check(disk));
            }
        }
    }

    private void judge(Disk disk) {
        long waiting = waitingNanos(disk);
        if (waiting > timeout.toNanos()) {
            fail(disk, "It has not answered for " + TimeUnit.NANOSECONDS.toSeconds(waiting) + " s");
            return;
        }
        long own = typicalNanos(disk);
        long[] others = disks.stream()
                .filter(other -> other != disk && !other.volume.isFailed())
                .mapToLong(this::typicalNanos)
                .toArray();
        boolean slow = others.length > 0 && own > Math.max(SLOW_NANOS, SLOW_FACTOR * median(others));
        if (slow != disk.volume.isSlow()) {
            LOG.warn(
                    "The volume {} {}: a small write takes {} ms",
                    disk.volume,
                    slow
                            ? "is much slower than the others and takes no new containers"
                            : "is as fast as the others again",
                    TimeUnit.NANOSECONDS.toMillis(own));
            disk.volume.setSlow(slow);
            onChange.accept(disk.volume);
        }
    }

    private boolean begin(Disk disk) {
        synchronized (disk) {
            if (disk.running) {
                return false;
            }
            disk.running = true;
            disk.startedNanos = clock.nanos();
            return true;
        }
    }

    private void check(Disk disk) {
        IOException failure = null;
        try {
            check.run(disk.volume);
        } catch (IOException e) {
            failure = e;
        }
        int failures;
        synchronized (disk) {
            disk.running = false;
            disk.nanos[disk.checks++ % SAMPLES] = clock.nanos() - disk.startedNanos;
            disk.failures = failure == null ? 0 : disk.failures + 1;
            failures = disk.failures;
        }
        if (failure != null) {
            LOG.warn("A check of the volume {} failed: {}", disk.volume, IoReason.of(failure));
        }
        if (failures >= FAILURES) {
            fail(disk, IoReason.of(failure));
        }
    }

    private void fail(Disk disk, String reason) {
        LOG.error(
                "The volume {} has failed and is not used until the next start; its containers are replaced: {}. {}",
                disk.volume,
                reason,
                KnownDisks.nextStep(disk.volume.root().toString()));
        disk.volume.fail(reason);
        reportFailure(disk);
    }

    private void reportFailure(Disk disk) {
        if (!disk.failureReported.getAndSet(true)) {
            onChange.accept(disk.volume);
        }
    }

    private long waitingNanos(Disk disk) {
        synchronized (disk) {
            return disk.running ? clock.nanos() - disk.startedNanos : 0;
        }
    }

    /** The time that a check usually takes, or that the current one already takes; 0 = not known yet. */
    private long typicalNanos(Disk disk) {
        synchronized (disk) {
            long usual = disk.checks < SAMPLES ? 0 : median(disk.nanos);
            return Math.max(usual, waitingNanos(disk));
        }
    }

    private static long median(long[] values) {
        long[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
