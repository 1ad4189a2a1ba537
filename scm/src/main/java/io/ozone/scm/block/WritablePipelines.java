package io.ozone.scm.block;

import io.ozone.common.erasure.Schemes;
import io.ozone.scm.node.Nodes;
import io.ozone.scm.node.PipelineWatch;
import io.ozone.scm.state.BlockSpace;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.PipelineRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The pipelines that take new blocks, by replication. The lists are immutable and rebuilt by every run of the
 * pipeline reconciler, so an allocation needs no search.
 */
public final class WritablePipelines {
    private final BlockSpace space;
    private final Nodes nodes;
    private final PipelineWatch watch;
    private volatile Map<Replication, List<Pipeline>> byReplication = Map.of();

    public WritablePipelines(BlockSpace space, Nodes nodes, PipelineWatch watch) {
        this.space = space;
        this.nodes = nodes;
        this.watch = watch;
    }

    /**
     * The pipelines with all members alive. When there are none, those with a majority alive, so that writes continue
     * while one of three datanodes is down.
     */
    public List<Pipeline> of(Replication replication) {
        return byReplication.getOrDefault(replication, List.of());
    }

    /** Whether a pipeline of this replication is open or being created, even if it takes no writes now. */
    boolean isKept(Replication replication) {
        return space.pipelines().stream()
                .anyMatch(row ->
                        row.getReplication().equals(replication) && row.getState() != PipelineState.PIPELINE_CLOSED);
    }

    /** Whether an administrator has deactivated a pipeline of this replication. */
    boolean hasDormant(Replication replication) {
        return space.pipelines().stream()
                .anyMatch(row ->
                        row.getReplication().equals(replication) && row.getState() == PipelineState.PIPELINE_DORMANT);
    }

    public void refresh() {
        Map<Replication, List<Pipeline>> complete = new HashMap<>();
        Map<Replication, List<Pipeline>> degraded = new HashMap<>();
        space.pipelines().stream()
                .filter(row -> row.getState() == PipelineState.PIPELINE_OPEN)
                .sorted(Comparator.comparing(PipelineRow::getId))
                .forEach(row -> {
                    PipelineWatch.Health health = watch.health(row);
                    if (health.quorum()) {
                        Map<Replication, List<Pipeline>> target = health.complete() ? complete : degraded;
                        target.computeIfAbsent(row.getReplication(), any -> new ArrayList<>())
                                .add(describe(row));
                    }
                });
        degraded.forEach(complete::putIfAbsent);
        complete.replaceAll((any, pipelines) -> List.copyOf(pipelines));
        byReplication = Map.copyOf(complete);
    }

    public void clear() {
        byReplication = Map.of();
    }

    /** The pipeline as clients get it, with the current addresses of its members and the leader. */
    public Pipeline describe(PipelineRow row) {
        Pipeline.Builder pipeline = Pipeline.newBuilder()
                .setId(row.getId())
                .setReplication(row.getReplication())
                .setState(row.getState())
                .setCreatedMillis(row.getCreatedMillis());
        row.getMembersList()
                .forEach(member ->
                        pipeline.addMembers(nodes.datanode(member.getUuid()).orElse(member)));
        if (Schemes.isStriped(row.getReplication())) {
            IntStream.rangeClosed(1, row.getMembersCount()).forEach(pipeline::addReplicaIndexes);
            return pipeline.build();
        }
        Optional<String> leader =
                nodes.leader(row.getId(), row.getMembersList()).filter(nodes::healthy);
        return pipeline.setLeader(leader.orElse("")).build();
    }
}
