package io.ozone.cli.admin;

import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmOverview;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the cluster still needs a failed or missing disk. Nobody knows what a missing disk holds, so every container
 * counts that is not safe without it.
 *
 * @param offline what SCM says now about the replicas that the datanode still lists on the disk
 */
@NullMarked
record DiskNeed(Datanode datanode, DiskState disk, ScmOverview cluster, InspectContainersReply offline) {
    private static final int MOST_NAMED = 10;

    /** Why SCM's findings say nothing about the disk yet. */
    Optional<String> findUnawareness() {
        if (cluster.getContainers().getCheckedMillis() == 0) {
            return Optional.of("SCM to check all containers");
        }
        boolean countsReplica = offline.getContainersList().stream()
                .flatMap(container -> container.getReplicasList().stream())
                .anyMatch(replica -> replica.getDatanode().getUuid().equals(datanode.getUuid())
                        && !replica.getReport().getDiskFailed());
        return isReportedAsFailed() && !countsReplica
                ? Optional.empty()
                : Optional.of("SCM to learn that the disk has failed");
    }

    boolean isReportedAsFailed() {
        return cluster.getDatanodesList().stream()
                .filter(info -> info.getDatanode().getUuid().equals(datanode.getUuid()))
                .filter(info -> info.getHealth() == NodeHealth.HEALTHY)
                .flatMap(info -> info.getReport().getVolumesList().stream())
                .anyMatch(volume ->
                        volume.getFailed() && disk.getFailedPathsList().contains(volume.getPath()));
    }

    /** Of what the disk may hold the last copy. */
    Optional<String> findLastCopy() {
        List<ContainerFinding> found = findings(DiskNeed::mayBeLost);
        if (!found.isEmpty()) {
            return Optional.of(describe(found, count(DiskNeed::mayBeLost)));
        }
        return disk.getUnusedReplicasCount() == 0
                ? Optional.empty()
                : Optional.of("blocks in its unused replicas of the containers " + ids(disk.getUnusedReplicasList()));
    }

    /** What SCM is still repairing. */
    Optional<String> findRepair() {
        List<ContainerFinding> found = findings(DiskNeed::lacksReplicas);
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of("the repair of " + describe(found, count(DiskNeed::lacksReplicas)));
    }

    /** Why containers may look safer than they are. SCM counts the replicas of a datanode until it is dead. */
    Optional<String> findDoubt() {
        if (cluster.getSafeMode().getOn()) {
            return Optional.of("SCM to leave safe mode; 'ozone admin safemode status' says what it lacks");
        }
        return cluster.getDatanodesList().stream()
                .filter(info -> info.getHealth() == NodeHealth.STALE)
                .filter(info -> info.getOperationalState() != OperationalState.DECOMMISSIONED
                        && info.getOperationalState() != OperationalState.IN_MAINTENANCE)
                .map(DatanodeInfo::getDatanode)
                .findFirst()
                .map(silent -> "the datanode " + Wire.host(silent) + ", which does not report to SCM");
    }

    /** A class of a later release counts as the worst. */
    static boolean mayBeLost(ContainerHealth health) {
        return switch (health) {
            case CONTAINER_HEALTHY, CONTAINER_EMPTY, CONTAINER_OVER_REPLICATED, CONTAINER_MIS_REPLICATED -> false;
            default -> !lacksReplicas(health);
        };
    }

    private static boolean lacksReplicas(ContainerHealth health) {
        return health == ContainerHealth.CONTAINER_UNDER_REPLICATED
                || health == ContainerHealth.CONTAINER_OPEN_UNHEALTHY
                || health == ContainerHealth.CONTAINER_OPEN_WITHOUT_PIPELINE;
    }

    /** A container is listed in the class of its last check, and described as it is now. Either one counts. */
    private List<ContainerFinding> findings(Predicate<ContainerHealth> wanted) {
        Stream<ContainerFinding> listed = cluster.getContainers().getClassesList().stream()
                .flatMap(kind -> kind.getSampleList().stream()
                        .filter(finding -> wanted.test(kind.getHealth()) || wanted.test(finding.getHealth())));
        Stream<ContainerFinding> own = offline.getFindingsList().stream()
                .filter(finding -> wanted.test(finding.getHealth()) && !isSuppressed(finding));
        return Stream.concat(own, listed).toList();
    }

    private boolean isSuppressed(ContainerFinding finding) {
        return offline.getContainersList().stream()
                .anyMatch(container -> container.getRow().getId() == finding.getContainerId()
                        && container.getRow().getSuppressed());
    }

    private long count(Predicate<ContainerHealth> wanted) {
        return cluster.getContainers().getClassesList().stream()
                .filter(kind -> wanted.test(kind.getHealth()))
                .mapToLong(ContainerHealthCount::getCount)
                .sum();
    }

    /** @param atLeast how many there are, of which the findings may be a sample */
    static String describe(List<ContainerFinding> findings, long atLeast) {
        List<Long> ids = findings.stream()
                .map(ContainerFinding::getContainerId)
                .distinct()
                .sorted()
                .toList();
        long count = Math.max(atLeast, ids.size());
        ContainerFinding first = findings.get(0);
        String named = count == 1 ? "container " + ids(ids) : count + " containers: " + ids(ids);
        return first.getReason().isEmpty()
                ? named
                : "%s (%s%s. %s)"
                        .formatted(
                                named,
                                count == 1 ? "" : "container " + first.getContainerId() + ": ",
                                first.getReason(),
                                first.getNextStep());
    }

    static String ids(List<Long> ids) {
        return ids.stream().limit(MOST_NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (ids.size() > MOST_NAMED ? " and more" : "");
    }
}
