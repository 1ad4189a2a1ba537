package io.ozone.om.group;

import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.om.home.Homes;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Chooses the group of a new bucket, on the root's leader: the one with the fewest keys. Thread-safe. */
public final class Placement {
    /** A group that has missed three reports gets no new buckets. */
    private static final long SILENCE_NANOS = Duration.ofSeconds(6).toNanos();

    /** Counting reads the rows of all buckets. */
    private static final long COUNTED_NANOS = Duration.ofSeconds(10).toNanos();

    private record Load(long keys, long buckets) {
        static final Load NONE = new Load(0, 0);

        Load plus(Load other) {
            return new Load(keys + other.keys, buckets + other.buckets);
        }
    }

    private final Clock clock;
    private final Map<String, Long> heardNanos = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, Load> loads = new HashMap<>();
    private long countedNanos;

    public Placement(Clock clock) {
        this.clock = clock;
    }

    public void hear(String group) {
        heardNanos.put(group, clock.nanos());
    }

    /** Among equal groups, the one with the fewest buckets. It may take long. */
    public synchronized String choose(Reader stored) {
        long now = clock.nanos();
        if (loads.isEmpty() || now - countedNanos > COUNTED_NANOS) {
            count(stored);
            countedNanos = now;
        }
        Stream<String> running = heardNanos.entrySet().stream()
                .filter(heard -> now - heard.getValue() < SILENCE_NANOS)
                .map(Map.Entry::getKey)
                .filter(group -> Homes.findBackupWithout(stored, group).isEmpty())
                .sorted();
        String chosen = Stream.concat(Stream.of(Homes.ROOT), running)
                .min(Comparator.comparing(
                        group -> loads.getOrDefault(group, Load.NONE),
                        Comparator.comparingLong(Load::keys).thenComparingLong(Load::buckets)))
                .orElseThrow();
        loads.merge(chosen, new Load(0, 1), Load::plus);
        return chosen;
    }

    private void count(Reader stored) {
        loads.clear();
        Homes.loads(stored)
                .forEach(load -> loads.put(load.getGroup().getName(), new Load(load.getKeys(), load.getBuckets())));
    }
}
