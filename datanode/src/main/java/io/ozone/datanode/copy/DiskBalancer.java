package io.ozone.datanode.copy;

import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.container.ReplicaMove;
import io.ozone.datanode.container.ReplicaState;
import io.ozone.datanode.volume.DiskPace;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.server.PeriodicTasks;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves closed replicas from the fuller disks of this datanode to the emptiest, while a disk is further from their
 * common usage than a threshold. So a new disk fills by itself. Directories of one file system are always equal.
 *
 * <p>It also empties the disks that are being retired.
 */
public final class DiskBalancer implements PeriodicTasks.Task {
    private static final Logger LOG = LoggerFactory.getLogger(DiskBalancer.class);

    private final Volumes volumes;
    private final Containers containers;
    private final Predicate<Container> detach;
    private final DiskPace pace;
    private final double threshold;
    private final AtomicLong movedBytes = new AtomicLong();
    private volatile String drainObstacle = "";

    /**
     * @param detach separates a replica from its pipeline's log, and says whether it could
     * @param threshold as a share of a disk's capacity
     */
    public DiskBalancer(
            Volumes volumes, Containers containers, Predicate<Container> detach, DiskPace pace, double threshold) {
        this.volumes = volumes;
        this.containers = containers;
        this.detach = detach;
        this.pace = pace;
        this.threshold = threshold;
    }

    public long movedBytes() {
        return movedBytes.get();
    }

    @Override
    public void run() {
        Set<Long> tried = new HashSet<>();
        boolean more = true;
        while (more && !Thread.currentThread().isInterrupted()) {
            more = moveOne(tried);
        }
    }

    /** Moves the closed replicas off the draining volumes. Those that can't move now wait for the next call. */
    public void drain() {
        String obstacle = "";
        for (Container container : containers.all()) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            if (container.volume().isDraining() && !container.volume().isFailed()) {
                obstacle = moveOff(container).orElse(obstacle);
            }
        }
        drainObstacle = obstacle;
    }

    /** Why a replica has stayed on its draining volume in the last call of {@link #drain}; empty = none has. */
    public String drainObstacle() {
        return drainObstacle;
    }

    private Optional<String> moveOff(Container container) {
        if (container.state() != ReplicaState.CLOSED) {
            return container.isOpen()
                    ? Optional.of("SCM has not closed container " + container.id() + " yet")
                    : Optional.empty();
        }
        try {
            if (container.isExported()) {
                return Optional.of("container " + container.id() + " is being copied");
            }
            if (!detach.test(container)) {
                return Optional.of("another member of its pipeline may still need container " + container.id());
            }
            move(container, volumes.choose(container.stats().getUsedBytes(), any -> true, Set.of()));
            return Optional.empty();
        } catch (OzoneException e) {
            LOG.warn("Container {} was not moved off {}: {}", container.id(), container.volume(), e.getMessage());
            return Optional.of(e.getMessage());
        }
    }

    /** Returns false when there is nothing to move. */
    private boolean moveOne(Set<Long> tried) {
        Map<Volume, Double> shares = volumes.working().stream()
                .filter(volume -> !volume.isSlow() && !volume.isDraining())
                .collect(Collectors.toMap(volume -> volume, Volume::usedShare));
        double mean = shares.keySet().stream()
                        .mapToDouble(volume -> shares.get(volume) * volume.capacity())
                        .sum()
                / shares.keySet().stream().mapToLong(Volume::capacity).sum();
        if (shares.values().stream().allMatch(share -> Math.abs(share - mean) <= threshold)) {
            return false;
        }
        Volume target = Collections.min(shares.keySet(), Comparator.comparing(shares::get));
        Optional<Container> next = containers.all().stream()
                .filter(container -> container.state() == ReplicaState.CLOSED
                        && !container.isExported()
                        && !tried.contains(container.id()))
                .filter(container -> shares.getOrDefault(container.volume(), 0.0) > mean && evensOut(container, target))
                .max(Comparator.comparing((Container container) -> shares.get(container.volume()))
                        .thenComparing(container -> container.stats().getUsedBytes()));
        next.ifPresent(container -> {
            tried.add(container.id());
            try {
                if (detach.test(container)) {
                    move(container, target);
                }
            } catch (OzoneException e) {
                LOG.warn("Container {} was not moved to {}: {}", container.id(), target, e.getMessage());
            }
        });
        return next.isPresent();
    }

    /** Whether the target would still be the emptier one, so that nothing moves back and forth. */
    private static boolean evensOut(Container container, Volume target) {
        long bytes = container.stats().getUsedBytes();
        Volume source = container.volume();
        return bytes > 0
                && target.hasRoom(bytes)
                && target.usedShare() + (double) bytes / target.capacity()
                        <= source.usedShare() - (double) bytes / source.capacity();
    }

    private void move(Container container, Volume target) {
        try (ReplicaMove move = new ReplicaMove(containers, container, target)) {
            LOG.info("Container {} moves from {} to {}", container.id(), container.volume(), target);
            ChunkReader reader = new ChunkReader(containers, container);
            ReplicaPages pages = new ReplicaPages(container, 0, Long.MAX_VALUE);
            for (ReplicaPages.Page page = pages.next(); !page.reply().getEnd(); page = pages.next()) {
                pace.await(page.bytes(), container.volume().servesClients() || target.servesClients());
                SharedBuffer data = SharedBuffer.allocate(page.bytes());
                reader.read(page.chunks(), data.bytes());
                move.copy().add(page.reply(), data.bytes());
                data.release();
            }
            move.finish();
            movedBytes.addAndGet(container.stats().getUsedBytes());
        }
    }
}
