package io.ozone.datanode.volume;

import io.ozone.common.settings.LiveSettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.datanode.DatanodeSettings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The default limit is for each disk. An operator's limit is for the datanode, as it usually protects the network. */
@NullMarked
final class CopyPaces implements DiskPaces, LiveSettings.Follower {
    private record OfDisk(long capacity, DiskPace pace) {}

    private final ClientDelay delay;
    private final Clock clock;
    private final DiskPace shared;
    private final Map<Volume, OfDisk> ofDisks = new ConcurrentHashMap<>();
    private long limit;
    private volatile boolean isShared;

    CopyPaces(Settings settings, ClientDelay delay, Clock clock) {
        this.delay = delay;
        this.clock = clock;
        limit = settings.get(DatanodeSettings.REPLICATION_BANDWIDTH);
        isShared = settings.isSet(DatanodeSettings.REPLICATION_BANDWIDTH);
        shared = new DiskPace(limit, delay, clock);
    }

    @Override
    public DiskPace of(Volume volume) {
        if (isShared) {
            return shared;
        }
        OfDisk known = ofDisks.get(volume);
        // The capacity is read without the lock, because a failing disk may not answer.
        return (known != null ? known : add(volume, volume.capacity())).pace();
    }

    private synchronized OfDisk add(Volume volume, long capacity) {
        return ofDisks.computeIfAbsent(
                volume, any -> new OfDisk(capacity, DiskPace.forCopies(capacity, limit, delay, clock)));
    }

    DiskPace shared() {
        return shared;
    }

    @Override
    public Runnable prepare(Settings next) {
        long nextLimit = next.get(DatanodeSettings.REPLICATION_BANDWIDTH);
        return () -> change(nextLimit, next.isSet(DatanodeSettings.REPLICATION_BANDWIDTH));
    }

    /** Changes the unused paces too, because a merge keeps its pace until it finishes. */
    private synchronized void change(long nextLimit, boolean nextIsShared) {
        limit = nextLimit;
        isShared = nextIsShared;
        shared.changeLimit(limit);
        for (OfDisk disk : ofDisks.values()) {
            disk.pace().changeLimit(limit);
            disk.pace().needToMove(disk.capacity());
        }
    }
}
