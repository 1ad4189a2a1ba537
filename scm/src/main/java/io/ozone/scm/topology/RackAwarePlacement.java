package io.ozone.scm.topology;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.time.Clock;
import io.ozone.scm.node.Nodes;
import io.ozone.wire.Datanode;
import io.ozone.wire.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Spreads the copies of a container over two racks, so that it survives the loss of one. More racks would cost traffic
 * between them and protect little more. Of two datanodes drawn at random the emptier one is taken: that balances them
 * without sending everything to a new one.
 *
 * <p>A datanode without a known location counts as being on any rack.
 */
public final class RackAwarePlacement implements Placement {
    private static final long RACKS_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private record UsableRacks(Map<String, Long> racks, long takenNanos) {}

    private final Nodes nodes;
    private final Racks racks;
    private final Clock clock;
    private final RandomGenerator random;
    private volatile UsableRacks usable;

    public RackAwarePlacement(Nodes nodes, Racks racks, Clock clock, RandomGenerator random) {
        this.nodes = nodes;
        this.racks = racks;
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
            List<Datanode> elsewhere = free.stream()
                    .filter(datanode -> isElsewhere(datanode, copies))
                    .toList();
            Datanode next = emptierOfTwo(elsewhere.isEmpty() ? free : elsewhere);
            free.remove(next);
            copies.add(next);
            chosen.add(next);
        }
        return chosen;
    }

    /** Whether all copies are on one rack, and the datanode is on another one. */
    private static boolean isElsewhere(Datanode datanode, List<Datanode> copies) {
        return isOnOneRack(copies)
                && !datanode.getLocation().isEmpty()
                && !datanode.getLocation().equals(copies.get(0).getLocation());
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
    public boolean isSpread(Collection<Datanode> copies, int factor) {
        if (factor < 2 || !isOnOneRack(copies)) {
            return true;
        }
        String only = copies.iterator().next().getLocation();
        return usableRacks().keySet().stream().allMatch(only::equals);
    }

    private static boolean isOnOneRack(Collection<Datanode> copies) {
        String first = null;
        for (Datanode copy : copies) {
            if (copy.getLocation().isEmpty() || (first != null && !first.equals(copy.getLocation()))) {
                return false;
            }
            first = copy.getLocation();
        }
        return first != null;
    }

    /** Usable datanodes by rack; a moment old, because all containers are compared with them. */
    Map<String, Long> usableRacks() {
        UsableRacks known = usable;
        if (known == null || clock.nanos() - known.takenNanos >= RACKS_AGE_NANOS) {
            known = new UsableRacks(
                    nodes.usable().stream()
                            .map(Datanode::getLocation)
                            .filter(location -> !location.isEmpty())
                            .collect(Collectors.groupingBy(rack -> rack, Collectors.counting())),
                    clock.nanos());
            usable = known;
        }
        return known.racks;
    }

    @Override
    public String explain(Collection<Datanode> copies, int factor) {
        return "all its copies are on rack " + copies.iterator().next().getLocation();
    }

    @Override
    public boolean isSettled(List<Datanode> datanodes) {
        return racks.areSettled(datanodes);
    }
}
