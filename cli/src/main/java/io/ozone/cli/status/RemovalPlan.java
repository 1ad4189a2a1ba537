package io.ozone.cli.status;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.server.status.ClusterProblems;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.Deployment;
import io.ozone.server.status.GroupWatch;
import io.ozone.server.status.Problem;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.Redundancy;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is left to do to remove a host. Making the plan checks that the cluster can do without the host.
 *
 * @param datanodes the UUIDs of those that are not decommissioned yet
 * @param groups in which the host still votes, SCM first
 * @param membersFirst whether the host leaves its groups before its data is copied
 */
record RemovalPlan(List<String> datanodes, List<GroupWatch> groups, boolean membersFirst) {
    private static final int FEWEST_PEERS = 3;

    /** @throws OzoneException when the host must not be removed now; the message names the next step */
    static RemovalPlan of(ClusterView view, String host) {
        Redundancy redundancy = view.redundancy()
                .filter(known -> view.groups().stream()
                        .filter(group -> group.concerns(host::equalsIgnoreCase))
                        .allMatch(group -> group.leader().isPresent()))
                .orElseThrow(() -> ErrorCode.NOT_READY.failure(
                        "A removal needs leaders of OM and SCM that run release 0.4 or later; see 'ozone status'"));
        List<GroupWatch> groups = Stream.concat(
                        Stream.of(view.scms(), view.oms()),
                        view.groups().stream().filter(group -> !group.isOfPeers()))
                .filter(group -> !group.votersOn(host).isEmpty())
                .toList();
        if (groups.stream().anyMatch(group -> view.deployment() != Deployment.NODES || !group.isOfPeers())) {
            throw ErrorCode.UNSAFE.failure(
                    "%s runs a separate OM or SCM, which the settings of other hosts list. Remove it as"
                            + " docs/operating/membership.md says, and then repeat this command",
                    host);
        }
        groups.forEach(group -> requireEnoughPeers(group, host));
        List<DatanodeInfo> own = WatchAction.datanodesOn(view, host);
        List<String> leaving = own.stream()
                .filter(info -> info.getOperationalState() != OperationalState.DECOMMISSIONED)
                .map(info -> info.getDatanode().getUuid())
                .toList();
        if (!leaving.isEmpty()) {
            requireEnoughDatanodes(view, host, redundancy.getNeededDatanodes());
        }
        // A dead voter weakens its groups for as long as the copies take. But the node of a removed peer can't start
        // again, so the peer stays while it may have the last replica of anything.
        boolean isDown = own.stream().allMatch(view::isSilent);
        boolean mayBeNeeded = ClusterProblems.of(view).stream()
                .map(Problem::kind)
                .anyMatch(kind -> kind == Problem.Kind.CONTAINERS_LOST
                        || kind == Problem.Kind.DATA_UNREACHABLE
                        || kind == Problem.Kind.SAFE_MODE);
        return new RemovalPlan(leaving, groups, isDown && !mayBeNeeded);
    }

    private static void requireEnoughPeers(GroupWatch group, String host) {
        List<GroupWatch.Member> others = group.members().stream()
                .filter(member -> !group.hostOf(member).equalsIgnoreCase(host))
                .toList();
        int remaining = group.size() - group.votersOn(host).size();
        if (remaining < FEWEST_PEERS) {
            throw ErrorCode.UNSAFE.failure(
                    "Only %d of the %d %ss would remain, and a cluster needs %d to survive a failure. First start another"
                            + " peer with 'ozone node --peers %s,NEW_HOST ...', and wait until it is up",
                    remaining,
                    group.size(),
                    group.name(),
                    FEWEST_PEERS,
                    String.join(
                            ",",
                            new TreeSet<>(others.stream().map(group::hostOf).toList())));
        }
        // A change needs a majority of the former group too, and the host stops when it leaves the first of its groups.
        if (others.stream().filter(GroupWatch.Member::answers).count() <= group.size() / 2) {
            throw ErrorCode.NOT_READY.failure(
                    "The %s group could lose its majority. Start %s first",
                    group.name(),
                    others.stream()
                            .filter(member -> !member.answers())
                            .map(group::hostOf)
                            .collect(Collectors.joining(", ")));
        }
    }

    private static void requireEnoughDatanodes(ClusterView view, String host, int needed) {
        long staying = view.datanodes().stream()
                .filter(info -> !info.getDatanode().getHost().equalsIgnoreCase(host)
                        && !view.isSilent(info)
                        && info.getOperationalState() == OperationalState.IN_SERVICE)
                .count();
        if (staying < needed) {
            throw ErrorCode.NOT_ENOUGH_DATANODES.failure(
                    "%d nodes would remain to hold the data, and its replicas need %d. Start another node first",
                    staying, needed);
        }
    }
}
