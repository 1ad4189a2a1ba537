package io.ozone.scm.topology;

import io.ozone.scm.node.Nodes;
import io.ozone.wire.Datanode;
import io.ozone.wire.ErasureCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Scatters the replicas of an erasure-coded container over racks. It survives the loss of a rack when none has more
 * replicas than the code has parity; where there are too few racks for that, they get as few as can be. A code with
 * much parity could do with two of three zones. It is spread evenly over all, so that a lost zone costs less.
 */
record ScatteredPlacement(RackAwarePlacement racks, Nodes nodes, ErasureCode code) implements Placement {
    @Override
    public List<Datanode> choose(int count, Collection<Datanode> existing, Collection<String> excluded, long bytes) {
        List<Datanode> free = new ArrayList<>(nodes.usable());
        free.removeIf(datanode -> excluded.contains(datanode.getUuid())
                || !nodes.disks(datanode.getUuid()).haveRoom(bytes));
        List<Datanode> all = new ArrayList<>(existing);
        while (all.size() < existing.size() + count && !free.isEmpty()) {
            Map<String, Long> taken = byRack(all);
            TreeMap<Long, List<Datanode>> byTaken = free.stream()
                    .collect(Collectors.groupingBy(
                            datanode -> taken.getOrDefault(datanode.getLocation(), 0L),
                            TreeMap::new,
                            Collectors.toList()));
            Datanode next = racks.emptierOfTwo(byTaken.firstEntry().getValue());
            free.remove(next);
            all.add(next);
        }
        return all.subList(existing.size(), all.size());
    }

    static Map<String, Long> byRack(Collection<Datanode> datanodes) {
        return datanodes.stream()
                .map(Datanode::getLocation)
                .filter(rack -> !rack.isEmpty())
                .collect(Collectors.groupingBy(rack -> rack, TreeMap::new, Collectors.counting()));
    }

    @Override
    public long crowding(Collection<Datanode> copies, int factor) {
        // Each replica that is still to be placed can add a rack.
        long unplaced = Math.max(0, factor - copies.size());
        return Math.max(excess(copies, factor), racks.crowding(copies, factor) - unplaced);
    }

    private long excess(Collection<Datanode> copies, int factor) {
        int most = mostInRack(factor);
        return byRack(copies).values().stream()
                .mapToLong(count -> Math.max(0, count - most))
                .sum();
    }

    private int mostInRack(int factor) {
        Collection<Long> sizes = racks.usableRacks().values();
        return IntStream.range(Math.min(code.getParity(), Math.ceilDiv(factor, racks.wantedRacks())), factor)
                .filter(most ->
                        sizes.stream().mapToLong(size -> Math.min(size, most)).sum() >= factor)
                .findFirst()
                .orElse(factor);
    }

    @Override
    public String explain(Collection<Datanode> copies, int factor) {
        return excess(copies, factor) == 0
                ? racks.explain(copies, factor)
                : "no rack need have more than " + mostInRack(factor) + " of its replicas, but they have "
                        + byRack(copies);
    }

    @Override
    public boolean isSettled(List<Datanode> datanodes) {
        return racks.isSettled(datanodes);
    }
}
