package io.ozone.scm.balance;

import io.ozone.wire.Datanode;
import io.ozone.wire.scm.BalancerMove;
import io.ozone.wire.scm.BalancerOptions;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How full the datanodes that take part are, with the moves under way counted as done. Shares are of their capacity.
 */
final class Usages {
    /** One datanode. */
    static final class Usage {
        final Datanode datanode;
        final long capacity;
        long used;
        int moves;

        Usage(DatanodeInfo info) {
            List<VolumeReport> disks = info.getReport().getVolumesList().stream()
                    .filter(disk -> !disk.getFailed())
                    .toList();
            datanode = info.getDatanode();
            capacity = disks.stream().mapToLong(VolumeReport::getCapacity).sum();
            used = capacity
                    - disks.stream().mapToLong(VolumeReport::getRemaining).sum();
        }

        String uuid() {
            return datanode.getUuid();
        }

        double share() {
            return shareWith(0);
        }

        double shareWith(long bytes) {
            return (double) (used + bytes) / Math.max(1, capacity);
        }
    }

    private final BalancerOptions options;
    private final Map<String, Usage> all = new TreeMap<>();
    private final double mean;

    Usages(List<DatanodeInfo> datanodes, BalancerOptions options) {
        this.options = options;
        datanodes.stream()
                .filter(info -> findExclusion(info).isEmpty())
                .map(Usage::new)
                .forEach(usage -> all.put(usage.uuid(), usage));
        this.mean = (double)
                        all.values().stream().mapToLong(usage -> usage.used).sum()
                / Math.max(
                        1,
                        all.values().stream().mapToLong(usage -> usage.capacity).sum());
    }

    /** Why a datanode takes no part. */
    Optional<String> findExclusion(DatanodeInfo info) {
        String uuid = info.getDatanode().getUuid();
        if (options.getExcludeDatanodesList().contains(uuid)
                || options.getIncludeDatanodesCount() > 0
                        && !options.getIncludeDatanodesList().contains(uuid)) {
            return Optional.of("excluded");
        }
        if (info.getHealth() != NodeHealth.HEALTHY || info.getOperationalState() != OperationalState.IN_SERVICE) {
            return Optional.of("takes no part: it is " + info.getHealth() + " and " + info.getOperationalState());
        }
        return new Usage(info).capacity == 0
                ? Optional.of("takes no part: it has reported no disk that works")
                : Optional.empty();
    }

    /** A target's report may have the bytes already. That only makes it wait for the move's end. */
    void add(BalancerMove move) {
        Map.of(move.getSource(), -move.getBytes(), move.getTarget(), move.getBytes())
                .forEach((uuid, bytes) -> {
                    Usage usage = all.get(uuid);
                    if (usage != null) {
                        usage.used += bytes;
                        usage.moves++;
                    }
                });
    }

    double mean() {
        return mean;
    }

    int count() {
        return all.size();
    }

    /** The fullest first. */
    List<Usage> aboveMean() {
        return all.values().stream()
                .filter(usage -> usage.share() > mean)
                .sorted(Comparator.comparingDouble(Usage::share).reversed())
                .toList();
    }

    /** The emptiest first. */
    List<Usage> belowMean() {
        return all.values().stream()
                .filter(usage -> usage.share() < mean)
                .sorted(Comparator.comparingDouble(Usage::share))
                .toList();
    }

    /** Bytes that it has too many or too few to be within the threshold. */
    long excess(Usage usage) {
        return (long) Math.max(0, (Math.abs(usage.share() - mean) - options.getThreshold() / 100) * usage.capacity);
    }

    /** 0 = balanced. */
    long bytesToMove() {
        return Math.max(
                aboveMean().stream().mapToLong(this::excess).sum(),
                belowMean().stream().mapToLong(this::excess).sum());
    }
}
