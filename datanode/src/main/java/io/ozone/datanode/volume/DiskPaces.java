package io.ozone.datanode.volume;

import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The paces of one kind of background work on all disks. */
public interface DiskPaces {
    DiskPace of(Volume volume);

    /** These paces follow a reload of the settings. */
    static DiskPaces forCopies(Settings settings, ClientDelay delay, Clock clock) {
        CopyPaces paces = new CopyPaces(settings, delay, clock);
        LiveSettings.follow(settings, paces);
        return paces;
    }

    /** A pace with the limit of copies, for work that uses one disk at a time. */
    static DiskPace oneForAllDisks(Settings settings, ClientDelay delay, Clock clock) {
        CopyPaces paces = new CopyPaces(settings, delay, clock);
        LiveSettings.follow(settings, paces);
        return paces.shared();
    }

    static DiskPaces forEachDisk(Function<Volume, DiskPace> create) {
        Map<Volume, DiskPace> paces = new ConcurrentHashMap<>();
        return volume -> paces.computeIfAbsent(volume, create);
    }
}
