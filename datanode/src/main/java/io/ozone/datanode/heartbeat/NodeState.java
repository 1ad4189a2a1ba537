package io.ozone.datanode.heartbeat;

import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.container.Containers;
import io.ozone.datanode.copy.ContainerCopies;
import io.ozone.datanode.pipeline.Pipelines;
import io.ozone.datanode.volume.Volume;
import io.ozone.datanode.volume.Volumes;
import io.ozone.wire.Datanode;
import io.ozone.wire.scm.Heartbeat;
import io.ozone.wire.scm.NodeReport;
import io.ozone.wire.scm.PipelineFailure;
import io.ozone.wire.scm.PipelineReport;
import io.ozone.wire.scm.RegisterRequest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Builds this datanode's registrations and heartbeats from its current state. */
public final class NodeState {
    /** Most containers that one heartbeat asks to close. */
    private static final int MAX_CLOSE_REQUESTS = 20;

    private final Datanode self;
    private final String clusterId;
    private final Volumes volumes;
    private final Containers containers;
    private final Pipelines pipelines;
    private final ContainerCopies copies;
    private final long fullBytes;
    /** Tells this process from a clone with the same UUID. Never 0. */
    private final long process = new SecureRandom().nextLong() | 1;

    private final long startedNanos = Clock.SYSTEM.nanos();

    /** @param fullBytes size at which a container is to be closed */
    public NodeState(
            Datanode self,
            String clusterId,
            Volumes volumes,
            Containers containers,
            Pipelines pipelines,
            ContainerCopies copies,
            long fullBytes) {
        this.self = self;
        this.clusterId = clusterId;
        this.volumes = volumes;
        this.containers = containers;
        this.pipelines = pipelines;
        this.copies = copies;
        this.fullBytes = fullBytes;
    }

    /** Taken before the replicas, so that the end of a pipeline is reported with all that its log has written. */
    List<PipelineReport> pipelines() {
        return pipelines.reports();
    }

    /** Adds the pipelines whose logs may hold blocks that no replica shows yet. SCM has unfinished ones removed. */
    Heartbeat.Builder addUnfinished(Heartbeat.Builder heartbeat, List<PipelineFailure> failures) {
        heartbeat.addAllFailedPipelines(failures);
        pipelines.unfinished().stream()
                .filter(id -> failures.stream()
                        .noneMatch(known -> known.getPipelineId().equals(id)))
                .forEach(id -> heartbeat
                        .addFailedPipelinesBuilder()
                        .setPipelineId(id)
                        .setReason("Raft has stopped for it, and its log is not finished"));
        return heartbeat.addAllKeptLogs(pipelines.keptLogs());
    }

    /** @return whether the version is news */
    boolean activate(int version) {
        boolean raises = version > volumes.version() && version <= ClusterVersion.LATEST;
        if (raises) {
            volumes.raiseVersion(version);
        }
        return raises;
    }

    RegisterRequest registration() {
        return RegisterRequest.newBuilder()
                .addAllPipelines(pipelines())
                .setDatanode(self)
                .setClusterId(clusterId)
                .setVersions(ClusterVersion.report(volumes.version()))
                .setProcess(process)
                .setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(Clock.SYSTEM.nanos() - startedNanos))
                .setNode(nodeReport())
                .setHighestLocalId(containers.all().stream()
                        .mapToLong(container -> container.stats().getHighestLocalId())
                        .max()
                        .orElse(0))
                .addAllContainers(containers.reports())
                .build();
    }

    Heartbeat.Builder heartbeat(ReportQueue.Batch batch, boolean withNode, boolean withAllContainers) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder()
                .setDatanodeUuid(self.getUuid())
                .setProcess(process)
                .setActiveVersion(volumes.version())
                .addAllCopying(copies.containers())
                .addAllCopyProgress(copies.progress())
                .addAllFailedCopies(batch.failedCopies())
                .addAllCloseContainers(toClose())
                .addAllDeletedTransactions(batch.transactions());
        if (withNode) {
            heartbeat.setNode(nodeReport());
        }
        for (long id : batch.containers()) {
            containers
                    .find(id)
                    .ifPresentOrElse(
                            container -> heartbeat.addContainers(container.report()),
                            () -> heartbeat.addGoneContainers(id));
        }
        if (withAllContainers) {
            heartbeat.clearContainers().addAllContainers(containers.reports()).setFullContainerReport(true);
        }
        return heartbeat;
    }

    private List<Long> toClose() {
        Set<Volume> left =
                volumes.working().stream().filter(volumes::takesNoMore).collect(Collectors.toSet());
        return containers.all().stream()
                .filter(Container::isOpen)
                .filter(container -> container.stats().getEnd() >= fullBytes || left.contains(container.volume()))
                .map(Container::id)
                .limit(MAX_CLOSE_REQUESTS)
                .toList();
    }

    private NodeReport nodeReport() {
        Map<String, Long> blockBytes = containers.all().stream()
                .collect(Collectors.groupingBy(
                        container -> container.volume().storageId(),
                        Collectors.summingLong(container -> container.stats().getUsedBytes())));
        NodeReport.Builder report = volumes.report().toBuilder();
        report.getVolumesBuilderList()
                .forEach(disk -> disk.setBlockBytes(blockBytes.getOrDefault(disk.getStorageId(), 0L)));
        return report.build();
    }
}
