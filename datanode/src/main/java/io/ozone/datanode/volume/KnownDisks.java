package io.ozone.datanode.volume;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The disks that this datanode has used. A disk is known by the storage id in its VERSION file, so it may change its
 * path. A known disk that does not open is missing until it returns or an operator gives it up.
 */
public record KnownDisks(Inventory inventory, MountPoints mounts) {
    /** Remembers nothing. */
    public static final KnownDisks NONE = new KnownDisks(Inventory.NONE, MountPoints.UNKNOWN);

    /** What an operator can do about a disk that has failed or is missing. */
    public static String nextStep(String path) {
        return ("Bring the disk back and restart. If it is lost, mount a new disk there and run 'ozone admin disk replace"
                        + " %1$s', or run 'ozone admin disk retire %1$s'")
                .formatted(path);
    }

    /** The last paths of the known disks that have not opened. */
    List<String> missing(Collection<Volume> opened) {
        if (opened.isEmpty() && !inventory.wasUsed()) {
            // Releases before 0.3 remembered only the paths. A wrong setting may come with the upgrade.
            return mounts.roots();
        }
        Set<String> found = opened.stream().map(Volume::storageId).collect(Collectors.toSet());
        return inventory.items().entrySet().stream()
                .filter(disk -> !found.contains(disk.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    void remember(Collection<Volume> opened) {
        opened.forEach(volume -> inventory.remember(volume.storageId(), volume.root()));
        mounts.remember(opened.stream().map(Volume::root).toList());
    }
}
