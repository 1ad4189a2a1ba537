package io.ozone.scm.repair;

import static io.ozone.scm.health.Replica.count;

import io.ozone.scm.health.Digests;
import io.ozone.scm.health.Replica;
import io.ozone.scm.health.Verdict;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.NodeHealth;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The copies of one readable container, as they would remain without a datanode that leaves. */
@NullMarked
final class RemainingCopies {
    private final String leaver;
    private final ContainerRow row;
    private final Verdict verdict;
    private final List<Replica> replicas;
    private final Optional<Replica> own;
    private final boolean closed;

    /** The replicas that can stand in for the leaver's. */
    private final List<Replica> counted;
    /** Those of {@link #counted} that no deletion threatens. */
    private final List<Replica> intact;
    /** Those of {@link #intact} that are on healthy datanodes in service. */
    private final List<Replica> serving;

    RemainingCopies(
            String leaver, ContainerRow row, Verdict verdict, List<Replica> replicas, Predicate<Replica> mayBeDeleted) {
        this.leaver = leaver;
        this.row = row;
        this.verdict = verdict;
        this.replicas = replicas;
        this.own = replicas.stream()
                .filter(replica -> replica.uuid().equals(leaver))
                .findAny();
        this.closed = row.getState() == ContainerState.CONTAINER_CLOSED;
        this.counted = closed ? intact(verdict, replicas) : ofSameOrigin(own, replicas);
        this.intact = counted.stream().filter(mayBeDeleted.negate()).toList();
        this.serving = intact.stream()
                .filter(replica -> replica.serves() && replica.health() == NodeHealth.HEALTHY)
                .toList();
    }

    /**
     * @param neededInService copies, or different indexes, of a closed container
     * @param isEverywhere whether no datanode could take a copy besides those that have the given replicas
     */
    Optional<Obstacle> findObstacle(LeaveMode mode, int neededInService, Predicate<List<Replica>> isEverywhere) {
        boolean isShort = isShort(mode, neededInService);
        return Stream.of(Obstacle.values())
                .filter(obstacle -> obstacle.holdsUp(mode))
                .filter(obstacle -> switch (obstacle) {
                    case UNMERGED_BLOCKS -> hasUnmergedBlocks();
                    case UNPROVED_BLOCKS -> hasUnprovedBlocks();
                    case LAST_WRITES -> !closed && hasLastOfOrigin();
                    case DIFFERENT_COPIES -> closed && Digests.differInIndex(verdict.sources());
                    case DIFFERENT_DELETIONS -> closed && awaitsDeletions();
                    case COPY_IN_DELETION ->
                        isShort && counted.stream().anyMatch(replica -> replica.serves() && !intact.contains(replica));
                    case COPY_PENDING -> lacksCopy() && !isEverywhere.test(closed ? intact : replicas);
                    case UNREADABLE ->
                        isShort
                                && inService()
                                        < Math.max(
                                                1,
                                                row.getReplication().getCode().getData());
                    case TOO_FEW_COPIES -> isShort;
                })
                .findFirst();
    }

    long inService() {
        return count(row.getReplication(), serving.stream());
    }

    boolean lacksCopy() {
        return verdict.missing() > 0 && verdict.health() != ContainerHealth.CONTAINER_MIS_REPLICATED;
    }

    private boolean isShort(LeaveMode mode, int neededInService) {
        Replication replication = row.getReplication();
        long kept = count(
                replication, Stream.concat(serving.stream(), intact.stream().filter(Replica::rests)));
        return lacksCopy()
                || inService() < (closed ? neededInService : 1)
                || (closed && !mode.returns() && kept < replication.getFactor());
    }

    private boolean hasUnmergedBlocks() {
        return closed
                && own.filter(replica -> replica.hasBlocks() && !replica.isDamaged())
                        .filter(replica -> hasUnprovedBlocks() || awaitsMerge(replica, verdict))
                        .isPresent();
    }

    private boolean hasUnprovedBlocks() {
        return own.filter(Replica::hasBlocks).isPresent()
                && verdict.surplus().stream().anyMatch(surplus -> surplus.uuid().equals(leaver));
    }

    private boolean awaitsDeletions() {
        List<Replica> compared = verdict.isHealthy() ? counted : verdict.sources();
        return own.filter(replica -> replica.isReachable() && compared.contains(replica))
                .filter(replica -> Digests.awaitsDeletions(replica, serving))
                .isPresent();
    }

    /** While a container lacks copies, SCM completes a copy that is not whole instead of deleting it. */
    private static boolean awaitsMerge(Replica replica, Verdict verdict) {
        return replica.index() == 0
                && !verdict.isHealthy()
                && verdict.sources().stream().noneMatch(source -> source.uuid().equals(replica.uuid()));
    }

    /** A verdict lists the intact replicas only when something is to be repaired. */
    private static List<Replica> intact(Verdict verdict, List<Replica> replicas) {
        return verdict.isHealthy()
                ? replicas.stream()
                        .filter(replica -> replica.report().getState() == ContainerState.CONTAINER_CLOSED)
                        .toList()
                : verdict.whole();
    }

    /** Each pipeline member's replica of a quasi-closed container may have writes that the others lack. */
    private static List<Replica> ofSameOrigin(Optional<Replica> own, List<Replica> replicas) {
        Optional<String> origin = own.filter(replica -> !replica.isDamaged()).map(Replica::origin);
        return replicas.stream()
                .filter(replica -> !replica.isDamaged()
                        && origin.map(replica.origin()::equals).orElse(true))
                .toList();
    }

    /** Whether the leaver's replica can't be copied, and no intact copy from the same member's log is in service. */
    private boolean hasLastOfOrigin() {
        String origin = own.map(Replica::origin).orElse(leaver);
        return own.map(Replica::isDamaged).orElse(true)
                && row.getOriginsList().contains(origin)
                && serving.stream().map(Replica::origin).noneMatch(origin::equals);
    }
}
