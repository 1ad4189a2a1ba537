package io.ozone.scm.health;

import io.ozone.scm.node.PipelineWatch;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the replicas of a quasi-closed container prove which writes were acknowledged.
 *
 * <p>An acknowledged write is in the logs of a majority of the pipeline's members, and each member applies its whole
 * log before it closes its replica. So among the replicas of any majority of members, the one whose log ended last has
 * every acknowledged write; as in a Raft election, the term of the last entry counts before its index. A copy proves
 * what its origin did. A replica whose log was damaged proves nothing.
 *
 * <p>When a majority of members has ended the pipeline without a replica, no write was acknowledged, and any replica is
 * complete. One such member alone proves nothing: its disk may have been replaced.
 *
 * <p>When all members have left a replica, nobody is left to wait for, however many logs were damaged. The merge then
 * gives each replica the blocks of all. Nor is anybody left when the other members have ended without a replica. Then
 * one replica must be complete, because a write could otherwise be only in the damaged logs.
 */
public final class ClosingProof {
    private static final Comparator<ContainerReport> BY_LOG = Comparator.comparingLong(ContainerReport::getLogTerm)
            .thenComparingLong(ContainerReport::getLogIndex)
            .thenComparingLong(ContainerReport::getBcsid);

    private final PipelineWatch watch;

    public ClosingProof(PipelineWatch watch) {
        this.watch = watch;
    }

    /** A replica that has every acknowledged write; empty while a member that may have more has not been heard. */
    public Optional<ContainerReport> completeReplica(ContainerRow row, Collection<Replica> replicas) {
        if (replicas.stream().anyMatch(replica -> replica.isReachable() && replica.isWritable())) {
            // It still has to be closed, and may have more than the others.
            return Optional.empty();
        }
        List<Replica> proving = replicas.stream().filter(ClosingProof::proves).toList();
        long origins = proving.stream().map(Replica::origin).distinct().count();
        int half = row.getReplication().getFactor() / 2;
        if (origins > half) {
            return proving.stream().map(Replica::report).max(BY_LOG);
        }
        Set<String> ended = replicas.stream()
                .filter(ClosingProof::hasEnded)
                .map(Replica::origin)
                .collect(Collectors.toSet());
        List<String> without = withoutReplica(row, replicas);
        boolean allHeard =
                row.getOriginsList().stream().allMatch(uuid -> ended.contains(uuid) || without.contains(uuid));
        return ended.size() >= row.getReplication().getFactor()
                        || without.size() > half
                        || (allHeard && origins + without.size() > half)
                ? replicas.stream()
                        .filter(ClosingProof::hasEnded)
                        .map(Replica::report)
                        // A replica that has ended without its log knows no term.
                        .max(Comparator.comparingLong(ContainerReport::getBcsid).thenComparing(BY_LOG))
                : Optional.empty();
    }

    /** Members that have ended the pipeline and have never had a replica. */
    private List<String> withoutReplica(ContainerRow row, Collection<Replica> replicas) {
        Set<String> writers = replicas.stream().map(Replica::origin).collect(Collectors.toSet());
        // Rows of cluster version 2 don't name the pipeline, and copies never do.
        return Stream.concat(
                        Stream.of(row.getEndedPipelineId()),
                        replicas.stream().map(replica -> replica.report().getPipelineId()))
                .filter(pipeline -> !pipeline.isEmpty())
                .findFirst()
                .map(pipeline -> row.getOriginsList().stream()
                        .filter(member ->
                                !writers.contains(member) && watch.wroteNothing(pipeline, row.getId(), member))
                        .toList())
                .orElse(List.of());
    }

    /**
     * Whether a replica has all blocks that another one has. With an earlier last term it may have other entries under
     * the same indexes, so then it counts as incomplete.
     */
    public static boolean covers(ContainerReport replica, long bcsid, long logTerm) {
        return replica.getBcsid() >= bcsid && replica.getLogTerm() >= logTerm;
    }

    private static boolean proves(Replica replica) {
        return hasEnded(replica) && !replica.report().getIncomplete();
    }

    private static boolean hasEnded(Replica replica) {
        ContainerReport report = replica.report();
        return replica.isReachable()
                && (report.getState() == ContainerState.CONTAINER_QUASI_CLOSED
                        || report.getState() == ContainerState.CONTAINER_CLOSED);
    }
}
