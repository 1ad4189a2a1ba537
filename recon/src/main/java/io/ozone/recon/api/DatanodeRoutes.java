package io.ozone.recon.api;

import io.ozone.common.storage.Space;
import io.ozone.common.time.Clock;
import io.ozone.recon.watch.ScmWatch;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ScmOverview;
import io.ozone.wire.scm.VolumeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Datanodes, their disks and their pipelines, as SCM has last described them. */
final class DatanodeRoutes {
    private final ScmWatch scm;
    private final Clock clock;

    DatanodeRoutes(ScmWatch scm, Clock clock) {
        this.scm = scm;
        this.clock = clock;
    }

    List<Route<?>> all() {
        return List.of(
                Route.of("/datanodes", "All datanodes that SCM has known", Nodes.class, request -> datanodes()),
                Route.of("/pipelines", "All pipelines", Pipelines.class, request -> pipelines()));
    }

    record Nodes(long totalCount, List<Node> datanodes) {}

    /** @param reported false while SCM has no report, so that the space, containers and disks are not known */
    record Node(
            String uuid,
            String hostname,
            long port,
            String state,
            String opState,
            long lastHeartbeat,
            boolean reported,
            Space storageReport,
            List<Membership> pipelines,
            long containers,
            long leaderCount,
            String networkLocation,
            List<Disk> disks) {}

    record Membership(String pipelineID, String replicationType, long replicationFactor, Optional<String> leaderNode) {}

    record Disk(String path, String state, String reason, Space storageReport) {}

    private Nodes datanodes() {
        ScmOverview overview = scm.overview();
        Map<String, List<Pipeline>> byMember = new HashMap<>();
        for (Pipeline pipeline : overview.getPipelinesList()) {
            pipeline.getMembersList()
                    .forEach(member -> byMember.computeIfAbsent(member.getUuid(), uuid -> new ArrayList<>())
                            .add(pipeline));
        }
        return new Nodes(
                overview.getDatanodesCount(),
                overview.getDatanodesList().stream()
                        .map(info -> node(
                                info, byMember.getOrDefault(info.getDatanode().getUuid(), List.of())))
                        .toList());
    }

    private static Node node(DatanodeInfo info, List<Pipeline> pipelines) {
        Datanode node = info.getDatanode();
        return new Node(
                node.getUuid(),
                node.getHost(),
                node.getDataPort(),
                info.getHealth().name(),
                info.getOperationalState().name(),
                info.getLastHeartbeatMillis(),
                info.hasReport(),
                Space.of(info),
                pipelines.stream().map(DatanodeRoutes::membership).toList(),
                info.getContainers(),
                pipelines.stream()
                        .filter(pipeline -> pipeline.getLeader().equals(node.getUuid()))
                        .count(),
                node.getLocation().isEmpty() ? "/default-rack" : node.getLocation(),
                info.getReport().getVolumesList().stream()
                        .map(DatanodeRoutes::disk)
                        .toList());
    }

    private static Membership membership(Pipeline pipeline) {
        return new Membership(
                pipeline.getId(),
                pipeline.getReplication().getType().name(),
                pipeline.getReplication().getFactor(),
                leader(pipeline));
    }

    private static Disk disk(VolumeReport disk) {
        String state = disk.getFailed() ? "FAILED" : disk.getReadOnly() ? "FULL" : disk.getSlow() ? "SLOW" : "HEALTHY";
        return new Disk(disk.getPath(), state, disk.getReason(), Space.of(disk));
    }

    record Pipelines(long totalCount, List<PipelineInfo> pipelines) {}

    /** @param duration milliseconds since it was created */
    record PipelineInfo(
            String pipelineId,
            String status,
            Optional<String> leaderNode,
            List<PipelineMember> datanodes,
            long duration,
            String replicationType,
            long replicationFactor) {}

    record PipelineMember(String uuid, String hostName, long port, boolean leader) {}

    private Pipelines pipelines() {
        List<Pipeline> all = scm.overview().getPipelinesList();
        return new Pipelines(all.size(), all.stream().map(this::pipeline).toList());
    }

    private PipelineInfo pipeline(Pipeline pipeline) {
        return new PipelineInfo(
                pipeline.getId(),
                pipeline.getState().name().replace("PIPELINE_", ""),
                leader(pipeline),
                pipeline.getMembersList().stream()
                        .map(node -> new PipelineMember(
                                node.getUuid(),
                                node.getHost(),
                                node.getDataPort(),
                                node.getUuid().equals(pipeline.getLeader())))
                        .toList(),
                clock.millis() - pipeline.getCreatedMillis(),
                pipeline.getReplication().getType().name(),
                pipeline.getReplication().getFactor());
    }

    private static Optional<String> leader(Pipeline pipeline) {
        return pipeline.getMembersList().stream()
                .filter(member -> member.getUuid().equals(pipeline.getLeader()))
                .map(Datanode::getHost)
                .findFirst();
    }
}
