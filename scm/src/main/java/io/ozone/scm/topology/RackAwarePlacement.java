package io.ozone.scm.topology;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.Zones;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Spreads the copies of a container over two racks, so that it survives the loss of one. More racks would cost traffic
 * between them and protect little more. Zones need three, so that any two zones have a majority of each pipeline. Of
 * two datanodes drawn at random the emptier one is taken: that balances them without sending everything to a new one.
 *
 * <p>Only racks with a usable datanode are demanded. So writes and repair continue while a rack is down, and its return
 * makes the containers that lack it mis-replicated.
 *
 * <p>A datanode without a known location counts as being on any rack.
 */
public final class RackAwarePlacement implements Placement {
    private static final long RACKS_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private record UsableRacks(Map<String, Long> racks, long takenNanos, long arrivals) {}

    private final Nodes nodes;
    private final Racks racks;
    private final int wantedRacks;
    private final Clock clock;
    private final RandomGenerator random;
    private volatile UsableRacks usable;

    public RackAwarePlacement(Nodes nodes, Racks racks, int wantedRacks, Clock clock, RandomGenerator random) {
        this.nodes = nodes;
        this.racks = racks;
        this.wantedRacks = wantedRacks;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public Placement of(Replication replication) {
        return Schemes.isStriped(replication) ? new ScatteredPlacement(this, nodes, replication.getCode()) : this;
    }

    @Override
    public List<Datanode> choose(int count, Collection<Datanode> existing, Collection<String> excluded, long bytes) {
        List<Datanode> free = new ArrayList<>(nodes.usable());
        free.removeIf(datanode -> excluded.contains(datanode.getUuid())
                || !nodes.disks(datanode.getUuid()).haveRoom(bytes));
        List<Datanode> copies = new ArrayList<>(existing);
        List<Datanode> chosen = new ArrayList<>();
        while (chosen.size() < count && !free.isEmpty()) {
            Set<String> taken = racksOf(copies);
            List<Datanode> elsewhere = free.stream()
                    .filter(datanode -> isElsewhere(datanode, taken))
                    .toList();
            Datanode next = emptierOfTwo(elsewhere.isEmpty() ? free : elsewhere);
            free.remove(next);
            copies.add(next);
            chosen.add(next);
        }
        return chosen;
    }

    /** Whether the copies are on too few racks, and the datanode is on another one. */
    private boolean isElsewhere(Datanode datanode, Set<String> taken) {
        return areTooFew(taken, wantedRacks)
                && !datanode.getLocation().isEmpty()
                && !taken.contains(datanode.getLocation());
    }

    private static boolean areTooFew(Set<String> taken, int wanted) {
        return !taken.isEmpty() && taken.size() < wanted && !taken.contains("");
    }

    private static Set<String> racksOf(Collection<Datanode> copies) {
        Set<String> taken = new TreeSet<>();
        copies.forEach(copy -> taken.add(copy.getLocation()));
        return taken;
    }

    @Override
    public Collection<Long> countByZone(Collection<Datanode> datanodes) {
        return wantedRacks == Zones.COUNT ? ScatteredPlacement.byRack(datanodes).values() : List.of();
    }

    int wantedRacks() {
        return wantedRacks;
    }

    Datanode emptierOfTwo(List<Datanode> free) {
        Datanode one = free.get(random.nextInt(free.size()));
        Datanode other = free.get(random.nextInt(free.size()));
        return nodes.disks(one.getUuid()).usedShare()
                        <= nodes.disks(other.getUuid()).usedShare()
                ? one
                : other;
    }

    @Override
    public long crowding(Collection<Datanode> copies, int factor) {
        Set<String> taken = racksOf(copies);
        int wanted = Math.min(wantedRacks, factor);
        if (!areTooFew(taken, wanted)) {
            return 0;
        }
        long others = usableRacks().keySet().stream()
                .filter(rack -> !taken.contains(rack))
                .count();
        return Math.min(wanted - taken.size(), others);
    }

    /**
     * Usable datanodes by rack; a moment old, because all containers are compared with them. A rack that returns counts
     * at once, because repair would otherwise delete its replicas as the surplus ones.
     */
    Map<String, Long> usableRacks() {
        UsableRacks known = usable;
        long arrivals = nodes.arrivals();
        if (known == null || known.arrivals != arrivals || clock.nanos() - known.takenNanos >= RACKS_AGE_NANOS) {
            known = new UsableRacks(
                    nodes.usable().stream()
                            .map(Datanode::getLocation)
                            .filter(location -> !location.isEmpty())
                            .collect(Collectors.groupingBy(rack -> rack, Collectors.counting())),
                    clock.nanos(),
                    arrivals);
            usable = known;
        }
        return known.racks;
    }

    @Override
    public String explain(Collection<Datanode> copies, int factor) {
        Set<String> taken = racksOf(copies);
        return "all its copies are on " + (taken.size() == 1 ? "rack " : "the racks ") + String.join(" and ", taken);
    }

    @Override
    public boolean isSettled(List<Datanode> datanodes) {
        return racks.areSettled(datanodes);
    }
}
