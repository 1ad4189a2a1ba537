package io.ozone.datanode.scan;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.FreeSpace;
import io.ozone.datanode.container.ReplicaFiles;
import io.ozone.datanode.volume.ClientDelay;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.Volume;
import io.ozone.kv.rocks.Store;
import io.ozone.server.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds damaged replicas, which Storage Container Manager then replaces. Each volume has a thread. It reads the data of
 * its closed replicas, the one whose last scan is longest ago first, and looks at the files of all replicas more often.
 * A replica of which a client has received bad data comes before the others.
 */
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long LONGEST_WAIT_MILLIS = 60_000;
    /** Scans rest for a fifth of the time beside clients, and the datanode is sometimes down. */
    private static final double RATE_MARGIN = 1.4;
    /** About half of what a hard disk delivers. */
    private static final double MOST_NEEDED_RATE = 100 << 20;

    private static final long CLOSE_MILLIS = 5_000;
    /** Counts towards the bandwidth for each scan, so that many small replicas don't keep the disk busy. */
    private static final long LEAST_BYTES = 1 << 20;

    /**
     * When and how fast to scan.
     *
     * @param dataInterval time between two scans of a replica's data
     * @param fileInterval time between two looks at the files of all replicas
     * @param gap least time between two scans of a replica
     * @param bytesPerSecond of each volume
     * @param suspectBytesPerSecond of each volume, for replicas with bad data
     * @param keepsInterval whether scans exceed both rates when the interval needs that
     */
    public record Schedule(
            Duration dataInterval,
            Duration fileInterval,
            Duration gap,
            long bytesPerSecond,
            long suspectBytesPerSecond,
            boolean keepsInterval) {
        /** The bytes per second with which a disk of so many bytes is scanned in time; 0 = any. */
        public double neededRate(long bytes) {
            return keepsInterval
                    ? Math.min(MOST_NEEDED_RATE, RATE_MARGIN * bytes * 1000 / Math.max(1, dataInterval.toMillis()))
                    : 0;
        }
    }

    private final Containers containers;
    private final Schedule schedule;
    private final ClientDelay delay;
    private final Clock clock;
    private final Set<Long> suspects = ConcurrentHashMap.newKeySet();
    private final AtomicLong scannedBytes = new AtomicLong();
    private final AtomicLong damaged = new AtomicLong();
    private final ThreadFactory factory = DaemonThreads.factory("scrub");
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    private Scrubber(Containers containers, Schedule schedule, ClientDelay delay, Clock clock) {
        this.containers = containers;
        this.schedule = schedule;
        this.delay = delay;
        this.clock = clock;
    }

    public static Scrubber start(
            Containers containers, Collection<Volume> volumes, Schedule schedule, ClientDelay delay, Clock clock) {
        Scrubber scrubber = new Scrubber(containers, schedule, delay, clock);
        volumes.forEach(scrubber::add);
        return scrubber;
    }

    /** Scans a volume until it fails or is retired. */
    public void add(Volume volume) {
        Thread thread = factory.newThread(new VolumeScrub(volume));
        threads.add(thread);
        thread.start();
    }

    /** Scans a replica soon: a client has received data of it that do not match their checksum. */
    public void suspect(long containerId) {
        if (containers.find(containerId).isPresent() && suspects.add(containerId)) {
            threads.forEach(LockSupport::unpark);
        }
    }

    public long scannedBytes() {
        return scannedBytes.get();
    }

    /** Replicas found damaged since the start. */
    public long damaged() {
        return damaged.get();
    }

    /** Ends the threads; afterwards none of them uses a volume. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join(CLOSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class VolumeScrub implements Runnable {
        private final Volume volume;
        private final DiskPace pace = new DiskPace(schedule.bytesPerSecond, delay, clock);
        private final DiskReader disk = new DiskReader();
        private final DiskPace suspectPace = new DiskPace(schedule.suspectBytesPerSecond, delay, clock);
        /** Replicas that could not be read, and when. */
        private final Map<Long, Long> failedMillis = new HashMap<>();

        private long filesMillis;

        VolumeScrub(Volume volume) {
            this.volume = volume;
        }

        @Override
        public void run() {
            while (!closed && !volume.isFailed()) {
                if (isDue(filesMillis, schedule.fileInterval)) {
                    filesMillis = clock.millis();
                    own().forEach(this::inspect);
                }
                Optional<Container> next = next();
                if (next.isPresent()) {
                    scan(next.get());
                } else {
                    LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(waitMillis()));
                }
            }
        }

        private Stream<Container> own() {
            return containers.all().stream()
                    .filter(container -> container.volume() == volume && !container.isUnhealthy());
        }

        /** The closed replica to scan now: suspects first, then the one whose last scan is longest ago. */
        private Optional<Container> next() {
            return own().filter(container -> container.state().isSealed())
                    .filter(container -> isDue(lastLook(container), schedule.dataInterval)
                            || (suspects.contains(container.id()) && isDue(lastLook(container), schedule.gap)))
                    .min(Comparator.comparing((Container container) -> !suspects.contains(container.id()))
                            .thenComparing(this::lastLook));
        }

        private long lastLook(Container container) {
            return Math.max(container.scannedMillis(), failedMillis.getOrDefault(container.id(), 0L));
        }

        /** A time in the future comes from a clock that was wrong. */
        private boolean isDue(long lastMillis, Duration interval) {
            long age = clock.millis() - lastMillis;
            return age < 0 || age >= interval.toMillis();
        }

        private long waitMillis() {
            long shortest = Math.min(schedule.dataInterval.toMillis(), schedule.gap.toMillis());
            return Math.max(10, Math.min(LONGEST_WAIT_MILLIS, shortest));
        }

        private void inspect(Container container) {
            try {
                Optional<String> flaw = ReplicaFiles.inspect(container);
                if (flaw.isPresent()) {
                    condemn(container, flaw.get());
                } else if (container.scannedMillis() > 0 && container.stats().getDataChecksum() == 0) {
                    // An earlier release has scanned it, or a crash has lost the checksum.
                    updateChecksum(container);
                }
            } catch (OzoneException e) {
                if (e.code() == ErrorCode.CORRUPT) {
                    condemn(container, e.getMessage());
                } else {
                    LOG.warn("The files of container {} can't be checked now", container.id(), e);
                }
            }
        }

        private void scan(Container container) {
            DiskPace own = suspects.remove(container.id()) ? suspectPace : pace;
            own.need(schedule.neededRate(
                    own().mapToLong(replica -> LEAST_BYTES + replica.stats().getUsedBytes())
                            .sum()));
            ReplicaScan scan = new ReplicaScan(container, own, disk);
            // Also an empty replica costs a search and a sync of its descriptor.
            own.await(LEAST_BYTES, volume.servesClients());
            // The disk reader keeps no file open: the space of a deleted one would stay in use.
            try (disk) {
                List<ReplicaScan.Damage> damage = scan.findDamage(1);
                if (!damage.isEmpty()) {
                    condemn(container, damage.get(0).reason());
                } else {
                    container.scanned(clock.millis());
                    updateChecksum(container);
                    FreeSpace.reclaimPadding(container);
                }
                failedMillis.remove(container.id());
            } catch (IOException | RuntimeException e) {
                boolean again = failedMillis.put(container.id(), clock.millis()) != null;
                if (e instanceof OzoneException known && Store.showsDamage(known)) {
                    if (again || known.code() == ErrorCode.CORRUPT) {
                        condemn(container, e.getMessage());
                    } else {
                        // One failed read is not yet a bad sector.
                        suspects.add(container.id());
                    }
                } else if (!closed && isCurrent(container)) {
                    LOG.warn("Container {} can't be scanned now; it is tried again later", container.id(), e);
                }
            }
            scannedBytes.addAndGet(scan.bytes());
        }

        private void updateChecksum(Container container) {
            try {
                containers.updateChecksum(container);
            } catch (OzoneException e) {
                // A store that is damaged elsewhere may refuse the write, which says nothing about this replica.
                LOG.warn("The checksum of container {} can't be updated now", container.id(), e);
            }
        }

        /** Marks a replica as damaged, unless the whole volume can't be read or the replica was deleted meanwhile. */
        private void condemn(Container container, String reason) {
            try {
                volume.requireReadable();
            } catch (OzoneException e) {
                LOG.warn("Container {} seems damaged ({}), but {}", container.id(), reason, e.getMessage());
                return;
            }
            if (!closed && isCurrent(container)) {
                container.damage(reason);
                containers.changed(container.id());
                damaged.incrementAndGet();
            }
        }

        private boolean isCurrent(Container container) {
            return containers
                    .find(container.id())
                    .filter(known -> known == container)
                    .isPresent();
        }
    }
}
