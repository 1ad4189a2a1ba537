package io.ozone.cli.status;

import io.grpc.Channel;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Units;
import io.ozone.server.console.Ages;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.ClusterWatch;
import io.ozone.server.status.GroupWatch;
import io.ozone.server.status.Problem;
import io.ozone.wire.raft.GroupPeer;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.raft.RemovePeerRequest;
import io.ozone.wire.raft.TransferLeadershipRequest;
import io.ozone.wire.scm.Departure;
import io.ozone.wire.scm.DepartureRequest;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.SetOperationalStateRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Remove a running or dead node for good. Run this command on a peer that stays.",
            "",
            "The command has the node's data copied to the other nodes, and takes a peer out of the OM and SCM groups."
                    + " The other nodes need no restart. To replace a peer, start the new peer first. After an"
                    + " interruption, repeat the command."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin node remove host3 --dry-run", "  ozone admin node remove host3"})
final class RemoveNode extends WatchAction {
    /** Leaders finish a change of their group within a minute. */
    private static final Duration CHANGE = Duration.ofSeconds(75);

    private static final long PAUSE_MILLIS = 1_000;
    private static final int LOOKS = 20;

    @Parameters(paramLabel = "HOST", description = "The node, as 'ozone status' shows it.")
    private String host = "";

    @Option(names = "--dry-run", description = "Check, and show the steps without taking them.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "Do not wait for copies that SCM can't make. Use it only when the command asks for it, and"
                    + " keep the node's disks.")
    private boolean force;

    @Override
    void run(ClusterWatch cluster, Channels channels) throws InterruptedException {
        host = host.strip().toLowerCase(Locale.ROOT);
        ClusterView view = look(cluster);
        requireKnown(view, host);
        RemovalPlan plan = RemovalPlan.of(view, host);
        if (!plan.groups().isEmpty()
                && settings()
                        .text("hdds.datanode.hostname")
                        .filter(host::equalsIgnoreCase)
                        .isPresent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s stops during its removal. Run this command on another peer", host);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("host", host);
        fields.put("datanodes", plan.datanodes());
        fields.put("groups", plan.groups().stream().map(GroupWatch::name).toList());
        fields.put("removed", !dryRun);
        if (dryRun) {
            output().done(describe(plan), fields);
            return;
        }
        if (!plan.datanodes().isEmpty()) {
            SetOperationalStateRequest request = SetOperationalStateRequest.newBuilder()
                    .addAllDatanodes(plan.datanodes())
                    .setState(OperationalState.DECOMMISSIONING)
                    .setForce(force)
                    .build();
            callScm(channels, view, stub -> stub.setOperationalState(request));
        }
        if (plan.membersFirst()) {
            leaveGroups(cluster, channels);
        }
        awaitCopies(channels, view, plan.datanodes());
        if (!plan.membersFirst()) {
            leaveGroups(cluster, channels);
        }
        // An earlier run may have been forced.
        output().done(
                        "%s is removed. Turn its node off for good. %s%s"
                                .formatted(
                                        host,
                                        force || plan.datanodes().isEmpty()
                                                ? "Then keep its disks until 'ozone backup check' lists no key with missing blocks."
                                                : "Its disks are no longer needed.",
                                        plan.groups().isEmpty()
                                                ? ""
                                                : " Take it out of --peers on all nodes; they need no restart."),
                        fields);
    }

    /** A new leader of SCM needs a moment to check its containers. */
    private static ClusterView look(ClusterWatch cluster) throws InterruptedException {
        ClusterView view = cluster.look();
        for (int i = 0; i < LOOKS && view.scm().isPresent() && view.redundancy().isEmpty(); i++) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            view = cluster.look();
        }
        return view;
    }

    private String describe(RemovalPlan plan) {
        if (plan.datanodes().isEmpty() && plan.groups().isEmpty()) {
            return host + " is removed already.";
        }
        return "%s can be removed.%s%s"
                .formatted(
                        host,
                        plan.datanodes().isEmpty() ? "" : " Its data would be copied to the other nodes.",
                        plan.groups().isEmpty() ? "" : " It would leave the OM and SCM groups.");
    }

    private void awaitCopies(Channels channels, ClusterView view, List<String> datanodes) throws InterruptedException {
        DepartureRequest request =
                DepartureRequest.newBuilder().addAllDatanodes(datanodes).build();
        while (!datanodes.isEmpty()) {
            List<Departure> left =
                    callScm(channels, view, stub -> stub.getDepartures(request)).getDeparturesList().stream()
                            .filter(one -> one.getDatanode().getOperationalState() != OperationalState.DECOMMISSIONED)
                            .toList();
            if (left.isEmpty()) {
                return;
            }
            if (left.stream()
                    .anyMatch(one -> one.getDatanode().getOperationalState() != OperationalState.DECOMMISSIONING)) {
                throw ErrorCode.INVALID_STATE.failure("An administrator has returned %s to service meanwhile", host);
            }
            waiting(describe(left.get(0)));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    private String describe(Departure departure) {
        if (departure.getRemaining() == 0) {
            return "Waiting for SCM to close the pipelines of %s, or to declare it dead".formatted(host);
        }
        String time = departure.getEstimatedMillis() == 0
                ? ""
                : ", about " + Ages.of(Duration.ofMillis(departure.getEstimatedMillis()));
        return "Waiting for %s with %s%s. Container %d: %s. %s"
                .formatted(
                        Problem.count(departure.getRemaining(), "container"),
                        Units.formatSize(departure.getRemainingBytes()),
                        time,
                        departure.getBlockers(0).getContainerId(),
                        departure.getBlockers(0).getReason(),
                        departure.getBlockers(0).getNextStep());
    }

    /** Checks again, because the copies may have taken hours. Both leaderships move before the node stops. */
    private void leaveGroups(ClusterWatch cluster, Channels channels) throws InterruptedException {
        List<GroupWatch> groups = RemovalPlan.of(look(cluster), host).groups();
        for (GroupWatch group : groups) {
            if (group.leader().map(group::hostOf).filter(host::equalsIgnoreCase).isPresent()) {
                change(
                        channels,
                        group,
                        stub -> stub.transferLeadership(TransferLeadershipRequest.getDefaultInstance()));
            }
        }
        for (GroupWatch group : groups) {
            for (GroupPeer voter : group.votersOn(host)) {
                RemovePeerRequest request =
                        RemovePeerRequest.newBuilder().setPeerId(voter.getId()).build();
                change(channels, group, stub -> stub.removePeer(request));
                note("%s has left the %s group", host, group.name());
            }
        }
    }

    private static void change(
            Channels channels, GroupWatch group, Function<RaftAdminGrpc.RaftAdminBlockingStub, ?> call) {
        call(
                channels,
                group,
                RetryPolicy.steady(CHANGE, CHANGE),
                (channel, time) ->
                        call.apply(RaftAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    private static <T> T callScm(
            Channels channels, ClusterView view, Function<ScmAdminGrpc.ScmAdminBlockingStub, T> call) {
        return call(
                channels,
                view.scms(),
                RetryPolicy.growing(CHANGE, CHANGE),
                (channel, time) ->
                        call.apply(ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(time)));
    }

    private static <T> T call(
            Channels channels, GroupWatch group, RetryPolicy retries, BiFunction<Channel, Duration, T> call) {
        List<String> addresses = group.members().stream()
                .filter(GroupWatch.Member::answers)
                .map(GroupWatch.Member::address)
                .toList();
        return new LeaderCalls(group.name(), channels, addresses, retries, (waited, reason) -> {}).call(call);
    }
}
