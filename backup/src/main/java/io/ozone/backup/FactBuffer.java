package io.ozone.backup;

import io.ozone.wire.backup.ContainerFacts;
import java.io.IOException;
import java.util.Arrays;

/** The facts of one run, in flat arrays, so that their memory does not depend on the number of containers. */
final class FactBuffer {
    private static final int LEAST_GROWTH = 1024;

    interface Sink {
        void accept(long container, ContainerFacts facts) throws IOException;
    }

    private long[] containers = {};
    private Fact[] facts = {};
    private long[] localIds = {};
    private int size;

    void add(long container, Fact fact, long localId) {
        if (size == containers.length) {
            int capacity = size + Math.max(LEAST_GROWTH, size / 4);
            containers = Arrays.copyOf(containers, capacity);
            facts = Arrays.copyOf(facts, capacity);
            localIds = Arrays.copyOf(localIds, capacity);
        }
        containers[size] = container;
        facts[size] = fact;
        localIds[size] = localId;
        size++;
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
    }

    /** Gives each container once, the lowest first. */
    void forEachContainer(Sink sink) throws IOException {
        long[] distinct =
                new SortedIds(Arrays.stream(containers, 0, size)).stream().toArray();
        // The high half of each number is the rank of a container, and the low half a position in the arrays.
        long[] order = new long[size];
        Arrays.setAll(order, i -> ((long) Arrays.binarySearch(distinct, containers[i]) << Integer.SIZE) | i);
        Arrays.sort(order);

        int next = 0;
        for (long container : distinct) {
            ContainerFacts.Builder all = ContainerFacts.newBuilder();
            while (next < size && containers[(int) order[next]] == container) {
                int position = (int) order[next++];
                facts[position].addTo(all, localIds[position]);
            }
            sink.accept(container, all.build());
        }
    }
}
