package io.ozone.recon.watch;

import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.VolumeReport;

/** Bytes of disks, as their file systems report them. */
public record Space(long capacity, long used, long remaining) {
    private static final Space NONE = new Space(0, 0, 0);

    /** Of the datanodes that are not dead. */
    public static Space of(ScmOverview cluster) {
        return cluster.getDatanodesList().stream()
                .filter(datanode -> datanode.getHealth() != NodeHealth.DEAD)
                .map(Space::of)
                .reduce(NONE, Space::plus);
    }

    /** Of the disks that have not failed. */
    public static Space of(DatanodeInfo datanode) {
        return datanode.getReport().getVolumesList().stream()
                .filter(disk -> !disk.getFailed())
                .map(Space::of)
                .reduce(NONE, Space::plus);
    }

    public static Space of(VolumeReport disk) {
        return new Space(disk.getCapacity(), disk.getUsed(), disk.getRemaining());
    }

    private Space plus(Space other) {
        return new Space(capacity + other.capacity, used + other.used, remaining + other.remaining);
    }
}
