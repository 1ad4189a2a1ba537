package io.ozone.scm.repair;

import io.ozone.scm.health.Verdict;
import io.ozone.wire.scm.ContainerHealth;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The containers that are not healthy, by class and by nearness to loss. These are bitmaps, because a dead rack leaves
 * millions of containers with too few copies. The task thread writes; others read.
 */
final class Findings {
    /** Containers with so many whole replicas or more are all equally urgent. */
    private static final int LEVELS = 4;

    private static final int MOST_HINDRANCES = 100_000;

    private final Map<ContainerHealth, Roaring64Bitmap> byHealth = new EnumMap<>(ContainerHealth.class);
    private final List<Roaring64Bitmap> byLevel = new ArrayList<>();
    /** The container of each level with which {@link #mostUrgent} goes on. */
    private final long[] next = new long[LEVELS];
    /** What copies wait for; only the latest ones. */
    private final Map<Long, String> hindrances = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, String> eldest) {
            return size() > MOST_HINDRANCES;
        }
    };

    Findings() {
        for (int i = 0; i < LEVELS; i++) {
            byLevel.add(new Roaring64Bitmap());
        }
    }

    synchronized void clear() {
        byHealth.clear();
        byLevel.forEach(Roaring64Bitmap::clear);
        hindrances.clear();
    }

    /** @param verdict not a healthy one */
    synchronized void put(long id, Verdict verdict) {
        Roaring64Bitmap level = byLevel.get(Math.min(verdict.lives(), LEVELS - 1));
        Roaring64Bitmap same = byHealth.computeIfAbsent(verdict.health(), health -> new Roaring64Bitmap());
        if (!same.contains(id) || !level.contains(id)) {
            remove(id);
            same.addLong(id);
            level.addLong(id);
        }
    }

    synchronized void remove(long id) {
        for (Roaring64Bitmap level : byLevel) {
            if (level.contains(id)) {
                level.removeLong(id);
                byHealth.values().forEach(some -> some.removeLong(id));
                hindrances.remove(id);
            }
        }
    }

    /**
     * Up to {@code limit} containers, those with the fewest whole replicas first. Of a level with more, each call
     * returns the next ones. Each level gets a tenth of the limit beyond that: containers that can't be repaired must
     * not keep the others waiting.
     */
    synchronized List<Long> mostUrgent(int limit) {
        List<Long> urgent = new ArrayList<>();
        for (int level = 0; level < LEVELS; level++) {
            Roaring64Bitmap all = byLevel.get(level);
            long wanted = Math.min(Math.max(limit - urgent.size(), limit / 10), all.getLongCardinality());
            LongIterator ids = all.getLongIteratorFrom(next[level]);
            for (long i = 0; i < wanted; i++) {
                if (!ids.hasNext()) {
                    ids = all.getLongIterator();
                }
                long id = ids.next();
                urgent.add(id);
                next[level] = id + 1;
            }
        }
        return urgent;
    }

    /** The first containers of each level. Unlike {@link #mostUrgent}, this changes nothing. */
    synchronized List<Long> firstOfEachLevel(int limit) {
        return byLevel.stream()
                .flatMap(level -> level.stream().limit(limit).boxed())
                .toList();
    }

    /** @param hindrance empty = none */
    synchronized void setHindrance(long id, String hindrance) {
        hindrances.remove(id);
        if (!hindrance.isEmpty() && byLevel.stream().anyMatch(level -> level.contains(id))) {
            hindrances.put(id, hindrance);
        }
    }

    synchronized String hindrance(long id) {
        return hindrances.getOrDefault(id, "");
    }

    synchronized List<Long> all() {
        List<Long> all = new ArrayList<>();
        byLevel.forEach(level -> level.forEach((long id) -> all.add(id)));
        return all;
    }

    synchronized int count() {
        return byLevel.stream().mapToInt(Roaring64Bitmap::getIntCardinality).sum();
    }

    synchronized int count(ContainerHealth health) {
        return byHealth.getOrDefault(health, new Roaring64Bitmap()).getIntCardinality();
    }

    synchronized List<Long> sample(ContainerHealth health, long startAfter, int limit) {
        List<Long> sample = new ArrayList<>();
        LongIterator ids = byHealth.getOrDefault(health, new Roaring64Bitmap()).getLongIteratorFrom(startAfter + 1);
        while (sample.size() < limit && ids.hasNext()) {
            sample.add(ids.next());
        }
        return sample;
    }
}
