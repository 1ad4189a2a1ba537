package io.ozone.backup;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Local ids of one container, without boxing, because a container may have millions. */
final class SortedIds {
    private final long[] ids;

    SortedIds(LongStream unsorted) {
        ids = unsorted.toArray();
        Arrays.sort(ids);
    }

    static SortedIds of(List<Long> unsorted) {
        return new SortedIds(unsorted.stream().mapToLong(Long::longValue));
    }

    boolean contains(long id) {
        return Arrays.binarySearch(ids, id) >= 0;
    }

    /** Each id once, the lowest first. */
    LongStream stream() {
        return LongStream.range(0, ids.length)
                .filter(i -> i == 0 || ids[(int) i] != ids[(int) i - 1])
                .map(i -> ids[(int) i]);
    }
}
