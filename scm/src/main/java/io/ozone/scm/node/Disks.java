package io.ozone.scm.node;

import io.ozone.wire.scm.VolumeReport;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The disks of a datanode, as it last reported them.
 *
 * @param registered false = nothing is known, and there are no volumes
 */
@NullMarked
public record Disks(boolean registered, List<VolumeReport> volumes) {
    /** Whether one can take a new container of this size. Until the first report, a datanode has room. */
    public boolean haveRoom(long bytes) {
        return registered
                && (volumes.isEmpty()
                        || volumes.stream()
                                .anyMatch(volume -> !volume.getFailed()
                                        && !volume.getReadOnly()
                                        && !volume.getSlow()
                                        && volume.getRemaining() - bytes >= volume.getReserve()));
    }

    /** Whether less than a twentieth of the working disks is free above their reserves. */
    public boolean areNearlyFull() {
        return volumes.stream()
                        .filter(volume -> !volume.getFailed())
                        .mapToLong(volume -> volume.getRemaining() - volume.getReserve() - volume.getCapacity() / 20)
                        .sum()
                < 0;
    }

    public int working() {
        return (int) volumes.stream().filter(volume -> !volume.getFailed()).count();
    }

    public boolean anyFailed() {
        return working() < volumes.size();
    }

    boolean allFailed() {
        return anyFailed() && working() == 0;
    }

    public boolean keepUnusedReplica(long containerId) {
        return volumes.stream()
                .anyMatch(volume -> Collections.binarySearch(volume.getUnusedReplicasList(), containerId) >= 0);
    }

    /** The containers of which the datanode keeps a second replica, which it does not report. */
    public List<Long> unusedReplicas() {
        return volumes.stream()
                .flatMap(volume -> volume.getUnusedReplicasList().stream())
                .toList();
    }

    /** Share of the capacity that is used; 1 when it is unknown. */
    public double usedShare() {
        long capacity = volumes.stream().mapToLong(VolumeReport::getCapacity).sum();
        long remaining = volumes.stream().mapToLong(VolumeReport::getRemaining).sum();
        return capacity == 0 ? 1 : 1 - (double) remaining / capacity;
    }
}
