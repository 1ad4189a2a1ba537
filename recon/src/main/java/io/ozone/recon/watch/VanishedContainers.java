package io.ozone.recon.watch;

import io.ozone.common.time.Clock;
import io.ozone.recon.copy.Copies;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Containers that SCM takes for empty while keys have blocks in them. That happens when all disks of an open container
 * are replaced, and neither SCM nor OM can see it alone. SCM names its empty containers a range at a time.
 */
public final class VanishedContainers {
    public static final String REASON =
            "no datanode has a replica, and SCM takes it for empty, but keys have data in it";
    public static final String NEXT_STEP =
            "If one of its disks still exists, mount it and restart its datanode. Else restore the keys from a backup, or delete them";

    private static final int MOST = 10_000;
    /** A new replica may not be reported yet, and Recon may not have applied the deletion of the last key. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Copies namespace;
    private final Clock clock;
    /** By id, with the time at which each was first found. */
    private final NavigableMap<Long, Long> suspects = new TreeMap<>();

    public VanishedContainers(Copies namespace, Clock clock) {
        this.namespace = namespace;
        this.clock = clock;
    }

    /** @param after the id after which SCM has scanned */
    synchronized void update(long after, ScmOverview overview) {
        if (overview.getSafeMode().getOn()) {
            return;
        }
        suspects.subMap(after, false, overview.getScanned() == 0 ? Long.MAX_VALUE : overview.getScanned(), true)
                .keySet()
                .retainAll(new HashSet<>(overview.getVacantList()));
        keysIn(overview.getVacantList()).forEach((id, keys) -> {
            if (keys == 0) {
                suspects.remove(id);
            } else if (suspects.size() < MOST) {
                suspects.putIfAbsent(id, clock.millis());
            }
        });
    }

    /** The number of keys of each, by id. */
    public synchronized NavigableMap<Long, Long> current() {
        long settled = namespace.status().asOfMillis() - GRACE.toMillis();
        NavigableMap<Long, Long> found = new TreeMap<>(keysIn(suspects.keySet().stream()
                .filter(id -> suspects.get(id) < settled)
                .toList()));
        found.values().removeIf(keys -> keys == 0);
        return found;
    }

    private Map<Long, Long> keysIn(List<Long> ids) {
        return namespace
                .tryRead(view -> ids.stream()
                        .collect(Collectors.toMap(
                                id -> id, id -> view.whole().inContainer(id).getCount())))
                .orElse(Map.of());
    }
}
