package io.ozone.datanode.volume;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The paces of one kind of background work on all disks. */
public interface DiskPaces {
    DiskPace of(Volume volume);

    static DiskPaces shared(DiskPace pace) {
        return volume -> pace;
    }

    static DiskPaces forEachDisk(Supplier<DiskPace> create) {
        Map<Volume, DiskPace> paces = new ConcurrentHashMap<>();
        return volume -> paces.computeIfAbsent(volume, any -> create.get());
    }
}
