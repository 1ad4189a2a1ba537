package io.ozone.scm.health;

import io.ozone.scm.topology.Placement;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Judges a closed container.
 *
 * <p>A replica is whole when it is closed, has all blocks that the container had when it closed, and has missed no
 * deletion. Whole replicas on datanodes in service count as copies. Those in maintenance count as well, as long as a
 * minimum is in service. Those on datanodes that are being decommissioned can only be copied.
 *
 * <p>States and BCSIDs are only hints that a replica has the blocks. Whole replicas whose {@link Digests} differ are
 * merged, and none is preferred: the one with the highest BCSID may be that of a deposed leader.
 */
final class ClosedCheck {
    private final Placement placement;
    private final int maintenanceMinimum;

    ClosedCheck(Placement placement, int maintenanceMinimum) {
        this.placement = placement;
        this.maintenanceMinimum = maintenanceMinimum;
    }

    Verdict check(ContainerRow row, List<Replica> replicas) {
        return isPlain(row, replicas) ? HealthCheck.HEALTHY : checkAll(row, replicas);
    }

    /**
     * Whether the container is healthy at first sight, as nearly all are: it has as many replicas as it needs, with the
     * same blocks, all in service. This only saves time.
     */
    boolean isPlain(ContainerRow row, List<Replica> replicas) {
        int factor = row.getReplication().getFactor();
        if (replicas.size() != factor) {
            return false;
        }
        ContainerReport first = replicas.get(0).report();
        for (Replica replica : replicas) {
            ContainerReport report = replica.report();
            boolean same = replica.serves()
                    && isComplete(row, replica)
                    && report.getDataChecksum() == first.getDataChecksum()
                    && report.getDeletedTransaction() >= row.getDeletedTransaction()
                    && report.getKeyCount() > 0;
            if (!same) {
                return false;
            }
        }
        return placement.isSpread(HealthCheck.datanodes(replicas), factor);
    }

    Verdict checkAll(ContainerRow row, List<Replica> replicas) {
        List<Replica> whole = whole(row, replicas);
        List<Replica> counted = whole.stream().filter(Replica::stays).toList();
        List<Replica> sources = whole.stream().filter(Replica::isReachable).toList();
        if (counted.isEmpty() && sources.isEmpty()) {
            return lost(row, replicas);
        }
        if (!sources.isEmpty() && replicas.stream().noneMatch(Replica::hasBlocks)) {
            return new Verdict(
                    ContainerHealth.CONTAINER_EMPTY,
                    "it has no blocks",
                    "SCM deletes the container",
                    List.of(),
                    0,
                    sources,
                    List.of(),
                    0);
        }
        int factor = row.getReplication().getFactor();
        int serving = (int) counted.stream().filter(Replica::serves).count();
        int missing = Math.max(factor - counted.size(), Math.min(factor, maintenanceMinimum) - serving);
        if (missing > 0) {
            // The first member that has closed its replica closes the container; the others follow at once.
            int closing = (int) replicas.stream()
                    .filter(replica -> replica.isWritable() && replica.serves())
                    .count();
            return missing > closing
                    ? underReplicated(row, replicas, counted, sources, missing - closing)
                    : new Verdict(
                            ContainerHealth.CONTAINER_UNDER_REPLICATED,
                            "it has " + counted.size() + " of " + factor + " copies, and " + closing
                                    + " more that are still open",
                            "SCM waits until they are closed",
                            counted,
                            0,
                            sources,
                            List.of(),
                            0);
        }
        List<Replica> surplus = replicas.stream()
                .filter(replica -> replica.isReachable() && !whole.contains(replica))
                .toList();
        int extra = Math.max(0, serving - factor);
        if (Digests.differ(sources)) {
            return new Verdict(
                    ContainerHealth.CONTAINER_UNDER_REPLICATED,
                    "its copies have different blocks",
                    HealthCheck.MERGE,
                    counted,
                    0,
                    sources,
                    List.of(),
                    extra);
        }
        if (!surplus.isEmpty() || extra > 0) {
            return new Verdict(
                    ContainerHealth.CONTAINER_OVER_REPLICATED,
                    surplus.isEmpty()
                            ? "it has " + extra + " copies more than the " + factor + " it needs"
                            : "besides " + factor + " whole copies there are useless ones: " + useless(row, surplus),
                    HealthCheck.REMOVE,
                    counted,
                    0,
                    sources,
                    surplus,
                    extra);
        }
        if (!placement.isSpread(HealthCheck.datanodes(counted), factor)) {
            return new Verdict(
                    ContainerHealth.CONTAINER_MIS_REPLICATED,
                    placement.explain(HealthCheck.datanodes(counted), factor),
                    "SCM makes a copy in another rack and then deletes one",
                    counted,
                    1,
                    sources,
                    List.of(),
                    0);
        }
        return HealthCheck.HEALTHY;
    }

    private static Verdict underReplicated(
            ContainerRow row, List<Replica> replicas, List<Replica> counted, List<Replica> sources, int missing) {
        int factor = row.getReplication().getFactor();
        List<Replica> others =
                replicas.stream().filter(replica -> !counted.contains(replica)).toList();
        // The others catch up by a merge.
        List<Replica> hopeless = others.stream()
                .filter(replica -> replica.isReachable() && replica.isDamaged())
                .toList();
        return new Verdict(
                ContainerHealth.CONTAINER_UNDER_REPLICATED,
                "it has " + counted.size() + " of " + factor + " copies"
                        + (others.isEmpty() ? "" : "; not counted: " + useless(row, others)),
                sources.isEmpty() ? "Start a datanode that has a replica" : "SCM makes the missing copies",
                counted,
                missing,
                sources,
                hopeless,
                0);
    }

    /** No whole replica can be read. */
    static Verdict lost(ContainerRow row, List<Replica> replicas) {
        List<Replica> damaged = replicas.stream().filter(Replica::isReachable).toList();
        if (damaged.isEmpty()) {
            boolean neverWritten = replicas.isEmpty() && row.getBcsid() == 0 && row.getKeyCount() == 0;
            return neverWritten
                    ? Verdict.of(
                            ContainerHealth.CONTAINER_EMPTY, "nothing was ever written", "SCM deletes the container")
                    : HealthCheck.missing(replicas);
        }
        int factor = row.getReplication().getFactor();
        ContainerHealth health = damaged.size() < factor
                ? ContainerHealth.CONTAINER_UNHEALTHY_UNDER_REPLICATED
                : damaged.size() > factor
                        ? ContainerHealth.CONTAINER_UNHEALTHY_OVER_REPLICATED
                        : ContainerHealth.CONTAINER_UNHEALTHY;
        List<Replica> dead =
                replicas.stream().filter(replica -> !replica.isReachable()).toList();
        String backup = damaged.size() > 1 && row.getState() == ContainerState.CONTAINER_CLOSED
                ? "SCM has datanodes mend them from each other. Restore what is damaged in all of them from a backup"
                : "If its disk has failed, try to mount that again. Restore the keys that still can't be read from a backup";
        List<Replica> staying = damaged.stream()
                .filter(replica -> replica.hasBlocks() && !replica.isDamaged())
                .filter(Replica::stays)
                .toList();
        List<Replica> sources = staying.size() < factor && !row.getSuppressed() ? remains(row, damaged) : List.of();
        return new Verdict(
                health,
                "no whole replica is left: " + useless(row, damaged),
                dead.isEmpty() ? backup : "Start " + HealthCheck.names(dead) + ", which had a replica",
                sources.isEmpty() ? List.of() : staying,
                sources.isEmpty() ? 0 : factor - staying.size(),
                sources,
                List.of(),
                0);
    }

    /** The best replicas that only lack blocks. The blocks that they have need their copies too. */
    private static List<Replica> remains(ContainerRow row, List<Replica> reachable) {
        List<Replica> readable = reachable.stream()
                .filter(replica -> row.getState() == ContainerState.CONTAINER_CLOSED && replica.index() == 0)
                .filter(replica -> replica.hasBlocks() && !replica.isWritable() && !replica.isDamaged())
                .toList();
        long most = readable.stream()
                .mapToLong(replica -> replica.report().getBcsid())
                .max()
                .orElse(0);
        return readable.stream()
                .filter(replica -> replica.report().getBcsid() == most)
                .toList();
    }

    private static List<Replica> whole(ContainerRow row, List<Replica> replicas) {
        List<Replica> complete = new ArrayList<>(replicas.size());
        for (Replica replica : replicas) {
            if (isComplete(row, replica)) {
                complete.add(replica);
            }
        }

        // When all that can be read have missed a deletion, the ones that have missed the fewest are the best there
        // are.
        long best = complete.stream()
                .filter(Replica::isReachable)
                .mapToLong(replica -> replica.report().getDeletedTransaction())
                .max()
                .orElse(0);
        long needed = Math.min(best, row.getDeletedTransaction());
        complete.removeIf(replica -> replica.report().getDeletedTransaction() < needed);
        return complete;
    }

    private static boolean isComplete(ContainerRow row, Replica replica) {
        return replica.state() == ContainerState.CONTAINER_CLOSED
                && replica.index() == 0
                && replica.report().getBcsid() >= row.getBcsid();
    }

    private static String useless(ContainerRow row, List<Replica> replicas) {
        return replicas.stream()
                .map(replica -> replica.describe() + " " + flaw(row, replica))
                .collect(Collectors.joining(", "));
    }

    private static String flaw(ContainerRow row, Replica replica) {
        if (replica.isDamaged()) {
            return "is damaged";
        }
        if (replica.report().getBcsid() < row.getBcsid()) {
            return "lacks blocks";
        }
        if (replica.report().getDeletedTransaction() < row.getDeletedTransaction()) {
            return "has missed deletions";
        }
        if (replica.state() != ContainerState.CONTAINER_CLOSED) {
            return replica.isWritable() ? "is not closed yet" : "may lack blocks";
        }
        return replica.serves() ? "lacks blocks" : "is out of service";
    }
}
