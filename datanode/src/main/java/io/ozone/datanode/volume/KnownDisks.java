package io.ozone.datanode.volume;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The disks that this datanode has used. A disk is known by the storage id in its VERSION file, so it may change its
 * path. A known disk that does not open is missing until it returns or an operator gives it up.
 */
public record KnownDisks(Inventory inventory, MountPoints mounts) {
    /** Remembers nothing. */
    public static final KnownDisks NONE = new KnownDisks(Inventory.NONE, MountPoints.UNKNOWN);

    /** @param record the file that an operator deletes to give up the disk */
    record Missing(String path, Path record) {
        String nextStep() {
            return ("Mount the disk, name it in hdds.datanode.dir, and restart the datanode. If it is lost or replaced,"
                            + " delete %s and restart; keep the old disk until all containers are healthy in"
                            + " 'ozone admin container report'")
                    .formatted(record);
        }
    }

    List<Missing> missing(Collection<Volume> opened) {
        if (opened.isEmpty() && !inventory.wasUsed()) {
            // Releases before 0.3 remembered only the paths. A wrong setting may come with the upgrade.
            return mounts.roots().stream()
                    .map(root -> new Missing(root, mounts.file()))
                    .toList();
        }
        Set<String> found = opened.stream().map(Volume::storageId).collect(Collectors.toSet());
        return inventory.items().entrySet().stream()
                .filter(disk -> !found.contains(disk.getKey()))
                .map(disk -> new Missing(disk.getValue(), inventory.file(disk.getKey())))
                .toList();
    }

    void remember(Collection<Volume> opened) {
        opened.forEach(volume -> inventory.remember(volume.storageId(), volume.root()));
        mounts.remember(opened.stream().map(Volume::root).toList());
    }
}
