package io.ozone.scm.block;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.scm.ContainerLocation;
import io.ozone.wire.scm.ContainerReport;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.PipelineRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the datanodes that serve a container: the members of its pipeline while it is open, otherwise those with a
 * replica. Damaged replicas and dead datanodes come last, for readers that have no other choice.
 */
public final class Locations {
    private final BlockSpace space;
    private final Nodes nodes;
    private final WritablePipelines pipelines;

    public Locations(BlockSpace space, Nodes nodes, WritablePipelines pipelines) {
        this.space = space;
        this.nodes = nodes;
        this.pipelines = pipelines;
    }

    /** Empty when the container does not exist or is deleted. */
    public Optional<ContainerLocation> locate(long containerId) {
        return space.container(containerId)
                .filter(row -> row.getState() != ContainerState.CONTAINER_DELETED)
                .map(row -> ContainerLocation.newBuilder()
                        .setContainerId(containerId)
                        .setState(row.getState())
                        .setPipeline(pipeline(row))
                        .build());
    }

    private Pipeline pipeline(ContainerRow row) {
        Map<String, ContainerReport> replicas = nodes.replicas(row.getId());
        Optional<PipelineRow> own = space.unclosedPipeline(row.getPipelineId());
        if (own.isPresent()) {
            Pipeline pipeline = pipelines.describe(own.get());
            return withMembers(pipeline.toBuilder(), pipeline.getMembersList(), replicas);
        }
        return withMembers(
                Pipeline.newBuilder().setReplication(row.getReplication()).setState(PipelineState.PIPELINE_CLOSED),
                replicas.keySet().stream()
                        .flatMap(uuid -> nodes.datanode(uuid).stream())
                        .toList(),
                replicas);
    }

    /** Healthy datanodes come first, and of these the ones whose replica is damaged or on a slow disk last. */
    private Pipeline withMembers(
            Pipeline.Builder pipeline, List<Datanode> members, Map<String, ContainerReport> replicas) {
        Comparator<Datanode> byHealth = Comparator.comparingInt(
                member -> nodes.health(member.getUuid()).orElse(NodeHealth.DEAD).getNumber());
        List<Datanode> sorted = members.stream()
                .sorted(byHealth.thenComparing(member -> isDoubtful(member, replicas)))
                .toList();
        if (Schemes.isStriped(pipeline.getReplication())) {
            boolean open = !pipeline.getId().isEmpty();
            pipeline.clearReplicaIndexes();
            sorted.forEach(member -> pipeline.addReplicaIndexes(
                    open
                            ? members.indexOf(member) + 1
                            : replicas.get(member.getUuid()).getReplicaIndex()));
        }
        return pipeline.clearMembers()
                .addAllMembers(sorted)
                .setReliable((int) members.stream()
                        .filter(member -> nodes.healthy(member.getUuid()) && !isDoubtful(member, replicas))
                        .count())
                .build();
    }

    private static boolean isDoubtful(Datanode datanode, Map<String, ContainerReport> replicas) {
        ContainerReport replica = replicas.get(datanode.getUuid());
        return replica != null && (replica.getSlow() || replica.getState() == ContainerState.CONTAINER_UNHEALTHY);
    }
}
