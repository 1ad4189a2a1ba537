package io.ozone.datanode.volume;

import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.DatanodeSettings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The paces of one kind of background work on all disks. */
public interface DiskPaces {
    DiskPace of(Volume volume);

    /** An operator's limit is for the whole datanode, because it usually protects the network. */
    static DiskPaces forCopies(Settings settings, ClientDelay delay, Clock clock) {
        long limit = settings.get(DatanodeSettings.REPLICATION_BANDWIDTH);
        if (!settings.isSet(DatanodeSettings.REPLICATION_BANDWIDTH)) {
            return forEachDisk(volume -> DiskPace.forCopies(volume.capacity(), limit, delay, clock));
        }
        DiskPace shared = new DiskPace(limit, delay, clock);
        return volume -> shared;
    }

    static DiskPaces forEachDisk(Function<Volume, DiskPace> create) {
        Map<Volume, DiskPace> paces = new ConcurrentHashMap<>();
        return volume -> paces.computeIfAbsent(volume, create);
    }
}
