package io.ozone.common.storage;

import io.ozone.wire.ClusterSpace;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.VolumeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The space of a disk, a datanode or the cluster in bytes, as operators see it. Failed disks are left out, and a shared
 * file system is counted once. Placement and balancing use the reports of the disks instead.
 *
 * @param capacity the sum of {@code used} and {@code remaining}
 * @param used blocks, with all replicas and parity
 * @param remaining the free space that can take new blocks
 * @param otherUsed everything else on the same file systems, including Ozone's logs and metadata
 */
public record Space(long capacity, long used, long remaining, long otherUsed) {
    /** Leaves out dead and decommissioned datanodes, and the free space of all datanodes that are not in service. */
    public static Space of(List<DatanodeInfo> cluster) {
        Sum sum = new Sum();
        for (DatanodeInfo node : cluster) {
            if (node.getHealth() != NodeHealth.DEAD && node.getOperationalState() != OperationalState.DECOMMISSIONED) {
                node.getReport().getVolumesList().forEach(disk -> sum.add(disk, takesData(node)));
            }
        }
        return sum.total();
    }

    /** Returns the space in the datanode's last report, whatever the datanode's state is. */
    public static Space of(DatanodeInfo node) {
        return ofDisks(node.getReport().getVolumesList());
    }

    public static Space of(VolumeReport disk) {
        return ofDisks(List.of(disk));
    }

    public static Space ofDisks(List<VolumeReport> disks) {
        Sum sum = new Sum();
        disks.forEach(disk -> sum.add(disk, true));
        return sum.total();
    }

    /** False while a restarted SCM still expects a datanode's first report, so that the total is too small. */
    public static boolean isKnown(List<DatanodeInfo> cluster) {
        return cluster.stream().filter(Space::takesData).allMatch(DatanodeInfo::hasReport);
    }

    /** A stale datanode is included, so that a few missed heartbeats don't change the totals. */
    public static boolean takesData(DatanodeInfo node) {
        OperationalState state = node.getOperationalState();
        return node.getHealth() != NodeHealth.DEAD
                && (state == OperationalState.IN_SERVICE || state == OperationalState.OPERATIONAL_STATE_UNSPECIFIED);
    }

    /** A disk that other files have filled is full, although it has no blocks. */
    public double usedShare() {
        if (capacity == 0) {
            return otherUsed > 0 ? 1 : 0;
        }
        return (double) used / capacity;
    }

    public ClusterSpace toMessage() {
        return ClusterSpace.newBuilder()
                .setCapacity(capacity)
                .setUsed(used)
                .setRemaining(remaining)
                .build();
    }

    private record FileSystem(long blocks, long occupied, long free) {
        FileSystem sharedWith(FileSystem other) {
            return new FileSystem(
                    blocks + other.blocks, Math.max(occupied, other.occupied), Math.max(free, other.free));
        }
    }

    private static final class Sum {
        private final Map<String, FileSystem> byId = new HashMap<>();
        private final List<FileSystem> withoutId = new ArrayList<>();

        void add(VolumeReport disk, boolean takesData) {
            if (disk.getFailed()) {
                return;
            }
            FileSystem reported = new FileSystem(
                    disk.hasBlockBytes() ? disk.getBlockBytes() : disk.getUsed(),
                    disk.getUsed(),
                    takesData ? Math.max(0, disk.getRemaining() - disk.getReserve()) : 0);
            if (disk.getFileSystemId().isEmpty()) {
                withoutId.add(reported);
            } else {
                byId.merge(disk.getFileSystemId(), reported, FileSystem::sharedWith);
            }
        }

        Space total() {
            List<FileSystem> all = new ArrayList<>(withoutId);
            all.addAll(byId.values());
            long used = all.stream().mapToLong(FileSystem::blocks).sum();
            long remaining = all.stream().mapToLong(FileSystem::free).sum();
            long other = all.stream()
                    .mapToLong(one -> Math.max(0, one.occupied - one.blocks))
                    .sum();
            return new Space(used + remaining, used, remaining, other);
        }
    }
}
