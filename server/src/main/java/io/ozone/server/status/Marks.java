package io.ozone.server.status;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.datanode.DatanodeState;
import java.util.HashMap;
import java.util.Map;

/**
 * How far each Raft log was at an earlier look. Under load a follower is always a little behind its leader, so it has
 * caught up when it has passed these marks.
 *
 * @param indexes by the name of a group, or the id of a pipeline
 */
public record Marks(Map<String, Long> indexes) {
    public static final Marks NONE = new Marks(Map.of());

    static Marks of(ClusterView view) {
        Map<String, Long> indexes = new HashMap<>();
        // The members of an erasure-coded pipeline share no log.
        view.scm().stream()
                .flatMap(scm -> scm.getPipelinesList().stream())
                .filter(pipeline -> !Schemes.isStriped(pipeline.getReplication()))
                .forEach(pipeline -> indexes.put(pipeline.getId(), -1L));
        for (DatanodeState state : view.seen().states().values()) {
            state.getAppliedIndexesMap()
                    .forEach((id, applied) -> indexes.computeIfPresent(id, (any, high) -> Math.max(high, applied)));
        }
        for (GroupWatch group : view.groups()) {
            group.leader()
                    .flatMap(GroupWatch.Member::appliedIndex)
                    .ifPresent(index -> indexes.put(group.name(), index));
        }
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
