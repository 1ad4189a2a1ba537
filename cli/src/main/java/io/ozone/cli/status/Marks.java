package io.ozone.cli.status;

import io.ozone.common.erasure.Schemes;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.GroupWatch;
import io.ozone.wire.datanode.DatanodeState;
import io.ozone.wire.scm.ScmOverview;
import java.util.HashMap;
import java.util.Map;

/**
 * How far each Raft log was at an earlier look. Under load a follower is always a little behind its leader, so it has
 * caught up when it has passed these marks.
 *
 * @param indexes by the name of a group, or the id of a pipeline
 */
record Marks(Map<String, Long> indexes) {
    static final Marks NONE = new Marks(Map.of());

    static Marks of(ClusterView view) {
        Map<String, Long> indexes = new HashMap<>();
        view.groups().forEach(group -> group.leader()
                .flatMap(GroupWatch.Member::appliedIndex)
                .ifPresent(index -> indexes.put(group.name(), index)));
        // The members of an erasure-coded pipeline share no log.
        view.scm().map(ScmOverview::getPipelinesList).ifPresent(pipelines -> pipelines.stream()
                .filter(pipeline -> !Schemes.isStriped(pipeline.getReplication()))
                .forEach(pipeline -> view.seen().states().values().forEach(state -> indexes.merge(
                        pipeline.getId(), state.getAppliedIndexesOrDefault(pipeline.getId(), -1), Math::max))));
        return new Marks(indexes);
    }

    boolean arePassedBy(GroupWatch group, GroupWatch.Member member) {
        return member.appliedIndex().orElse(-1L) >= indexes.getOrDefault(group.name(), -1L);
    }

    boolean arePassedBy(DatanodeState datanode) {
        return datanode.getAppliedIndexesMap().entrySet().stream()
                .allMatch(applied -> applied.getValue() >= indexes.getOrDefault(applied.getKey(), -1L));
    }
}
