package io.ozone.scm.health;

import static io.ozone.scm.health.Replica.indexes;

import io.ozone.common.block.Segments;
import io.ozone.common.erasure.Zones;
import io.ozone.scm.topology.Placement;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Judges one closed container that is erasure-coded. It needs one whole replica of each index: closed, and without a
 * missed deletion. Those in maintenance count while one more index than the data needs is in service.
 *
 * <p>Indexes whose {@link Digests} differ are merged. They may still differ afterwards, by the shards of a failed write
 * that are too few to compute the others. That is no loss.
 */
final class StripedCheck {
    private static final int NAMED_BLOCKS = 10;

    private final ContainerRow row;
    private final ErasureCode code;
    private final int factor;
    private final Placement zones;
    private final Placement placement;
    private final List<Replica> replicas;
    private final List<Replica> reachable;
    private final List<Replica> online;

    private final List<Replica> counted;
    private final List<Replica> sources;

    StripedCheck(ContainerRow row, List<Replica> replicas, Placement placement) {
        this.row = row;
        this.code = row.getReplication().getCode();
        this.factor = row.getReplication().getFactor();
        this.zones = placement;
        this.placement = placement.of(row.getReplication());
        this.replicas = replicas;
        this.reachable = only(replicas, Replica::isReachable);
        this.online = only(replicas, Replica::isOnline);
        List<Replica> closed =
                only(replicas, replica -> replica.state() == ContainerState.CONTAINER_CLOSED && replica.index() > 0);
        // When all have missed a deletion, those that have missed the fewest are the best there are.
        long deleted = Math.min(row.getDeletedTransaction(), Replica.lastDeletion(closed));
        List<Replica> whole = only(closed, replica -> replica.report().getDeletedTransaction() >= deleted);
        this.counted = only(whole, Replica::stays);
        this.sources = only(whole, Replica::isReachable);
    }

    private static List<Replica> only(List<Replica> replicas, Predicate<Replica> condition) {
        return replicas.stream().filter(condition).toList();
    }

    private List<Integer> without(Set<Integer> present) {
        return IntStream.rangeClosed(1, factor)
                .filter(index -> !present.contains(index))
                .boxed()
                .toList();
    }

    Verdict verdict() {
        if (isEmpty()) {
            return verdict(ContainerHealth.CONTAINER_EMPTY, "it has no blocks", "SCM deletes the container", List.of());
        }
        List<Integer> lacking = lacking();
        if (indexes(online).size() < code.getData() || sources.isEmpty()) {
            return lost(lacking);
        }
        Set<Integer> closing = indexes(only(reachable, replica -> replica.serves() && replica.isClosing()));
        List<Integer> wanted =
                lacking.stream().filter(index -> !closing.contains(index)).toList();
        List<Long> lostBlocks = sources.stream()
                .flatMap(replica -> replica.report().getLostBlocksList().stream())
                .map(Segments::blockOf)
                .distinct()
                .sorted()
                .toList();
        if (!lostBlocks.isEmpty()) {
            return verdict(
                    ContainerHealth.CONTAINER_UNHEALTHY,
                    "too few shards are left of the blocks "
                            + lostBlocks.subList(0, Math.min(NAMED_BLOCKS, lostBlocks.size()))
                            + (lostBlocks.size() > NAMED_BLOCKS ? " and more" : ""),
                    "Start dead datanodes, and mount failed disks again. An unused replica, which diskProblems shows,"
                            + " may have the shards too. Recon's page of the container lists the keys of these blocks;"
                            + " if no shards return, restore them from a backup, or delete them",
                    wanted);
        }
        if (!lacking.isEmpty()) {
            return verdict(
                    ContainerHealth.CONTAINER_UNDER_REPLICATED,
                    "of its " + factor + " indexes, " + lacking + " have no whole replica in service",
                    wanted.isEmpty()
                            ? "SCM waits for datanodes to close them"
                            : "SCM has them copied, or computed from the others",
                    wanted);
        }
        if (Digests.differInIndex(sources)) {
            return verdict(
                    ContainerHealth.CONTAINER_UNDER_REPLICATED,
                    "replicas of one index have different blocks",
                    HealthCheck.MERGE,
                    List.of());
        }
        if (!useless().isEmpty() || extra() > 0) {
            return verdict(
                    ContainerHealth.CONTAINER_OVER_REPLICATED,
                    "it has " + (useless().size() + extra()) + " replicas besides a whole one of each index",
                    HealthCheck.REMOVE,
                    List.of());
        }
        List<Datanode> places = HealthCheck.datanodes(counted);
        if (counted.size() == factor && !placement.isSpread(places, factor)) {
            Replica crowded = Collections.min(
                    counted,
                    Comparator.comparingLong((Replica one) -> placement.crowding(
                                    HealthCheck.datanodes(only(counted, other -> !other.equals(one))), factor))
                            .thenComparing(Replica::index));
            return verdict(
                    ContainerHealth.CONTAINER_MIS_REPLICATED,
                    placement.explain(places, factor),
                    "SCM moves one to another rack",
                    List.of(crowded.index()));
        }
        if (!Zones.suffice(row.getReplication(), places.size(), zones.countByZone(places))) {
            return verdict(
                    ContainerHealth.CONTAINER_MIS_REPLICATED,
                    "one zone has more than " + code.getParity()
                            + " of its replicas, so it would be lost with that zone",
                    "Start or add datanodes in the zone that has the fewest. SCM then moves replicas there",
                    List.of());
        }
        return Digests.differ(sources)
                ? verdict(
                        ContainerHealth.CONTAINER_HEALTHY,
                        "some blocks are not on all indexes, as after a failed write",
                        "SCM has the missing shards computed where that is possible",
                        List.of())
                : HealthCheck.HEALTHY;
    }

    /** So many indexes are without blocks, or were never written, that no block could be computed from the others. */
    private boolean isEmpty() {
        if (replicas.stream().anyMatch(Replica::hasBlocks)) {
            return false;
        }
        // A damaged replica without blocks may only have lost its rows.
        return indexes(sources).size() > code.getParity()
                || row.getBcsid() == 0 && reachable.stream().noneMatch(Replica::isDamaged);
    }

    private List<Integer> lacking() {
        List<Integer> lacking = new ArrayList<>(without(indexes(counted)));
        Set<Integer> serving = indexes(only(counted, Replica::serves));
        serving.addAll(lacking);
        without(serving).stream()
                .limit(Math.max(0, code.getData() + 1 - serving.size()))
                .forEach(lacking::add);
        return lacking;
    }

    /** What is left is still copied from datanodes that leave. */
    private Verdict lost(List<Integer> lacking) {
        List<Replica> dead = only(replicas, replica -> !replica.isReachable());
        boolean damaged = indexes(online).size() >= code.getData();
        return verdict(
                damaged ? ContainerHealth.CONTAINER_UNHEALTHY : ContainerHealth.CONTAINER_MISSING,
                damaged
                        ? "none of its replicas is whole"
                        : "it needs " + code.getData() + " of its " + factor + " indexes, and live datanodes have only "
                                + indexes(online),
                dead.isEmpty()
                        ? "Start dead datanodes, and mount failed disks again. Restore the keys that still can't be read from a backup"
                        : "Start " + HealthCheck.names(dead) + ", which had a replica",
                lacking.stream().filter(indexes(sources)::contains).toList());
    }

    /** Replicas that will never be whole. */
    private List<Replica> useless() {
        return only(reachable, replica -> !sources.contains(replica) && !replica.isClosing());
    }

    private int extra() {
        List<Replica> serving = only(counted, Replica::serves);
        return serving.size() - indexes(serving).size();
    }

    private Verdict verdict(ContainerHealth health, String reason, String nextStep, List<Integer> wanted) {
        return new Verdict(
                health,
                reason,
                nextStep,
                counted,
                sources,
                useless(),
                extra(),
                wanted,
                Math.max(0, indexes(counted).size() - code.getData() + 1));
    }
}
