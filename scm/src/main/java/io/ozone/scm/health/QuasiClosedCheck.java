package io.ozone.scm.health;

import io.ozone.scm.node.Nodes;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Judges a quasi-closed container: one whose pipeline ended before its members agreed to close it. Until a majority of
 * the members has been heard, any replica may be the one with the last acknowledged write. So copies of the replica of
 * each member are kept, more of the one that has most.
 */
public final class QuasiClosedCheck {
    private final Nodes nodes;
    private final ClosingProof proof;
    private final int bestCopies;
    private final int otherCopies;

    /**
     * @param bestCopies of the replica that has most
     * @param otherCopies of each other member's replica
     */
    public QuasiClosedCheck(Nodes nodes, ClosingProof proof, int bestCopies, int otherCopies) {
        this.nodes = nodes;
        this.proof = proof;
        this.bestCopies = bestCopies;
        this.otherCopies = otherCopies;
    }

    Verdict check(ContainerRow row, List<Replica> replicas) {
        if (proof.completeReplica(row, replicas).isPresent()) {
            // ContainerCloser closes it in its next run. Only then is it known how many replicas have all writes.
            return Verdict.of(
                    ContainerHealth.CONTAINER_UNDER_REPLICATED,
                    "its replicas are being closed",
                    "SCM waits for them, and then replaces those that lack writes");
        }
        List<Replica> reachable = replicas.stream().filter(Replica::isReachable).toList();
        if (reachable.isEmpty()) {
            return HealthCheck.missing(replicas);
        }
        List<Replica> closed = reachable.stream()
                .filter(replica -> !replica.isWritable() && !replica.isDamaged())
                .toList();
        Map<String, List<Replica>> byOrigin = closed.stream()
                .sorted(Comparator.comparingLong(replica -> -replica.report().getBcsid()))
                .collect(Collectors.groupingBy(Replica::origin, LinkedHashMap::new, Collectors.toList()));
        int factor = row.getReplication().getFactor();
        int wanted = Math.min(bestCopies, factor);
        for (List<Replica> copies : byOrigin.values()) {
            List<Replica> staying = copies.stream().filter(Replica::stays).toList();
            if (staying.size() < wanted) {
                return verdict(
                        row,
                        ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK_UNDER_REPLICATED,
                        reachable,
                        staying,
                        wanted - staying.size(),
                        copies);
            }
            wanted = Math.min(otherCopies, factor);
        }
        return verdict(row, ContainerHealth.CONTAINER_QUASI_CLOSED_STUCK, reachable, reachable, 0, List.of());
    }

    private Verdict verdict(
            ContainerRow row,
            ContainerHealth health,
            List<Replica> reachable,
            List<Replica> staying,
            int missing,
            List<Replica> sources) {
        Set<String> heard = reachable.stream().map(Replica::origin).collect(Collectors.toCollection(TreeSet::new));
        return new Verdict(
                health,
                "its pipeline ended early, and of its members only " + names(heard) + " left a replica; "
                        + unheard(row, heard) + " may have later writes",
                "Start the missing datanodes with their disks. If they run, these writes may be on a failed disk or in"
                        + " an unused replica, which diskProblems shows, or in a pipeline log whose directory is named"
                        + " waiting-* or damaged-*",
                staying,
                missing,
                sources,
                List.of(),
                0);
    }

    private String unheard(ContainerRow row, Set<String> heard) {
        List<String> missing = row.getOriginsList().stream()
                .filter(uuid -> !heard.contains(uuid))
                .toList();
        return missing.isEmpty() ? "others" : names(missing);
    }

    private String names(Collection<String> uuids) {
        return uuids.stream().map(nodes::name).collect(Collectors.joining(", "));
    }
}
