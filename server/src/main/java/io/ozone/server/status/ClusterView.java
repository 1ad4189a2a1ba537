package io.ozone.server.status;

import io.ozone.wire.Datanode;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.ScmOverview;
import java.util.List;
import java.util.Optional;

/**
 * What was observed of a cluster. An empty part is unknown.
 *
 * @param groups of OM and of SCM, and then the further OM groups
 * @param datanodes from SCM's leader, or else those that another SCM has heard
 * @param redundancy its harms are those of the silent datanodes; its count also leaves out those that are not ready
 * @param marks which a daemon must have passed to count
 */
public record ClusterView(
        List<GroupWatch> groups,
        Optional<ScmOverview> scm,
        List<DatanodeInfo> datanodes,
        DatanodeWatch.Seen seen,
        Optional<Redundancy> redundancy,
        Optional<BackupStatus> backups,
        Marks marks,
        long nowMillis) {

    public GroupWatch oms() {
        return groups.get(0);
    }

    public GroupWatch scms() {
        return groups.get(1);
    }

    public Deployment deployment() {
        return seen.deployment();
    }

    public boolean isSilent(DatanodeInfo datanode) {
        return datanode.getHealth() != NodeHealth.HEALTHY
                || seen.silent().containsKey(datanode.getDatanode().getUuid());
    }

    /** Whether a member of a group would help it through another failure. */
    public boolean counts(GroupWatch group, GroupWatch.Member member) {
        return member.answers() && marks.arePassedBy(group, member);
    }

    /** Why a datanode would not help through another failure, as the rest of a sentence; empty = it would. */
    public Optional<String> findAbsence(DatanodeInfo datanode) {
        if (isSilent(datanode)) {
            return Optional.of("does not answer");
        }
        return Optional.ofNullable(seen.states().get(datanode.getDatanode().getUuid()))
                .flatMap(state -> !state.getObstacle().isEmpty()
                        ? Optional.of("is not ready: " + state.getObstacle())
                        : marks.arePassedBy(state) ? Optional.empty() : Optional.of("is catching up"));
    }

    /** Whether every daemon that answers has passed these marks. */
    boolean hasPassed(Marks earlier) {
        return seen.states().values().stream().allMatch(earlier::arePassedBy)
                && groups.stream()
                        .allMatch(group -> group.members().stream()
                                .allMatch(member -> !member.answers() || earlier.arePassedBy(group, member)));
    }

    /** SCM keeps the row of each datanode for good. This leaves out those that were removed or replaced. */
    public List<DatanodeInfo> presentDatanodes() {
        return datanodes.stream()
                .filter(info -> !isSilent(info)
                        || (info.getOperationalState() != OperationalState.DECOMMISSIONED && !isReplaced(info)))
                .toList();
    }

    private boolean isReplaced(DatanodeInfo silent) {
        Datanode former = silent.getDatanode();
        return datanodes.stream()
                .anyMatch(other -> other.getDatanode().getHost().equals(former.getHost())
                        && other.getDatanode().getDataPort() == former.getDataPort()
                        && (!isSilent(other) || other.getLastHeartbeatMillis() > silent.getLastHeartbeatMillis()));
    }
}
