package io.ozone.cli.admin;

import io.ozone.wire.Datanode;
import io.ozone.wire.datanode.DiskState;
import io.ozone.wire.scm.ContainerFinding;
import io.ozone.wire.scm.ContainerHealth;
import io.ozone.wire.scm.ContainerHealthCount;
import io.ozone.wire.scm.ContainerHealthCountOrBuilder;
import io.ozone.wire.scm.ContainerReportReply;
import io.ozone.wire.scm.ContainerReportRequest;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.InspectContainersReply;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmOverview;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the cluster still needs a failed or missing disk. Nobody knows what a missing disk holds, so every container
 * counts that is not safe without it.
 *
 * @param offline what SCM says now about the replicas that the datanode still lists on the disk
 * @param leftOut the containers that do not count
 */
@NullMarked
record DiskNeed(
        Datanode datanode, DiskState disk, ScmOverview cluster, InspectContainersReply offline, Set<Long> leftOut) {
    private static final int MOST_NAMED = 10;
    private static final int PAGE = 1_000;
    /** Of one class. A command line can't take many more, and the next refusal names the rest. */
    private static final int MOST_ENDANGERED = 5_000;

    /** An overview has only the first containers of each class, and those that are left out must hide no others. */
    static ScmOverview withFurtherFindings(
            ScmOverview overview, Set<Long> leftOut, Function<ContainerReportRequest, ContainerReportReply> scm) {
        ScmOverview.Builder further = overview.toBuilder();
        for (ContainerHealthCount.Builder kind : further.getContainersBuilder().getClassesBuilderList()) {
            int wanted = mayBeLost(kind.getHealth()) ? MOST_ENDANGERED : lacksReplicas(kind.getHealth()) ? 1 : 0;
            int known = 0;
            while (kind.getSampleCount() > known
                    && kind.getSampleCount() < kind.getCount()
                    && kind.getSampleCount() - countLeftOut(kind, leftOut) < wanted) {
                known = kind.getSampleCount();
                scm.apply(ContainerReportRequest.newBuilder()
                                .setHealthValue(kind.getHealthValue())
                                .setStartAfter(kind.getSample(known - 1).getContainerId())
                                .setSample(PAGE)
                                .build())
                        .getClassesList()
                        .forEach(page -> kind.addAllSample(page.getSampleList()));
            }
        }
        return further.build();
    }

    private static long countLeftOut(ContainerHealthCountOrBuilder kind, Set<Long> leftOut) {
        return kind.getSampleList().stream()
                .filter(finding -> leftOut.contains(finding.getContainerId()))
                .count();
    }

    DiskNeed without(Set<Long> containers) {
        return new DiskNeed(datanode, disk, cluster, offline, containers);
    }

    /** When SCM last heard of the datanode, by its own clock. */
    long heardMillis() {
        return cluster.getDatanodesList().stream()
                .filter(info -> info.getDatanode().getUuid().equals(datanode.getUuid()))
                .mapToLong(DatanodeInfo::getLastHeartbeatMillis)
                .filter(millis -> millis > 0)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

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
        List<String> parts = new ArrayList<>();
        if (!found.isEmpty()) {
            parts.add(describe(found, count(DiskNeed::mayBeLost)));
        }
        if (!unused().isEmpty()) {
            parts.add("blocks in its unused replicas of the containers " + ids(unused()));
        }
        return parts.stream().reduce((one, other) -> one + ", and of " + other);
    }

    /** The containers of {@link #findLastCopy}. */
    List<Long> endangered() {
        return Stream.concat(lostAtScm().stream(), unused().stream()).distinct().toList();
    }

    List<Long> lostAtScm() {
        return findings(DiskNeed::mayBeLost).stream()
                .map(ContainerFinding::getContainerId)
                .toList();
    }

    private List<Long> unused() {
        return disk.getUnusedReplicasList().stream()
                .filter(id -> !leftOut.contains(id))
                .toList();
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
        return Stream.concat(own, listed)
                .filter(finding -> !leftOut.contains(finding.getContainerId()))
                .toList();
    }

    private boolean isSuppressed(ContainerFinding finding) {
        return offline.getContainersList().stream()
                .anyMatch(container -> container.getRow().getId() == finding.getContainerId()
                        && container.getRow().getSuppressed());
    }

    private long count(Predicate<ContainerHealth> wanted) {
        return cluster.getContainers().getClassesList().stream()
                .filter(kind -> wanted.test(kind.getHealth()))
                .mapToLong(kind -> kind.getCount() - countLeftOut(kind, leftOut))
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
