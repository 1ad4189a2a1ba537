package io.ozone.server.status;

import io.ozone.common.text.UnlistedMember;
import io.ozone.common.version.ClusterVersion;
import io.ozone.server.console.Ages;
import io.ozone.server.status.GroupWatch.Member;
import io.ozone.server.status.GroupWatch.State;
import io.ozone.server.status.Problem.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Problems of the Raft groups of OM and SCM. */
final class GroupProblems {
    private static final Duration LAG = Duration.ofSeconds(10);

    private GroupProblems() {}

    /** @param silentNodes hosts that have a problem of their own, which explains why their members don't answer */
    static List<Problem> of(GroupWatch group, Deployment deployment, Set<String> silentNodes) {
        List<Member> members = group.members();
        if (members.isEmpty() || (group.leader().isPresent() && !group.lacksMajority())) {
            return members.stream()
                    .filter(member ->
                            member.state() != State.UNREACHABLE || !silentNodes.contains(group.hostOf(member)))
                    .flatMap(member -> of(group, member, deployment).stream())
                    .toList();
        }
        Optional<UnlistedMember> leader =
                group.unlistedLeader().map(member -> new UnlistedMember(group.name(), member.id(), member.address()));
        if (leader.isPresent()) {
            return List.of(new Problem(
                    Kind.NO_LEADER,
                    group.name(),
                    "The settings lack the leading " + group.name(),
                    leader.get().problemAsLeader(),
                    leader.get().nextStepAsLeader(),
                    "groups"));
        }
        String silent = members.stream()
                .filter(member -> member.state() == State.UNREACHABLE || member.state() == State.UNLISTED)
                .map(member ->
                        (member.state() == State.UNLISTED ? member.address() : member.id()) + ": " + member.failure())
                .collect(Collectors.joining("; "));
        return List.of(new Problem(
                Kind.NO_LEADER,
                group.name(),
                group.leader().isPresent()
                        ? "Most " + group.name() + "s do not answer"
                        : "No " + group.name() + " leads",
                silent.isEmpty() ? "All members answer, and none is elected" : silent,
                silent.isEmpty()
                        ? "If it lasts, check the network between the members"
                        : "Clients continue when a majority is back. On these hosts, " + deployment.start(group.role())
                                + ". If their disks are lost, see docs/operating/restoring.md",
                "groups"));
    }

    /** For a single look. Recon's watch knows by itself for how long a member has lagged. */
    static List<Problem> ofCatchingUp(GroupWatch group, ClusterView view) {
        return group.members().stream()
                .filter(member ->
                        member.answers() && !view.counts(group, member) && member.millisBehind() < LAG.toMillis())
                .map(member -> behind(
                        group.name() + " " + member.id(),
                        "lags by %,d entries".formatted(member.entriesBehind().orElse(0L)),
                        "It does not help the group through another failure yet",
                        "Stop no other " + group.name() + " now. It catches up by itself"))
                .toList();
    }

    static Optional<Problem> ofVersions(List<DaemonVersions> daemons) {
        int newest = daemons.stream().mapToInt(DaemonVersions::highest).reduce(ClusterVersion.LATEST, Math::max);
        // The datanodes follow SCM by themselves, a heartbeat after their start.
        if (daemons.stream().allMatch(daemon -> daemon.role().equals("datanode") || daemon.active() == newest)) {
            return Optional.empty();
        }
        long older =
                daemons.stream().filter(daemon -> daemon.highest() < newest).count();
        return Optional.of(new Problem(
                Kind.UPGRADE_UNFINISHED,
                "",
                older > 0 ? "The daemons run different releases" : "The upgrade is not finalized",
                "%d of %d daemons support cluster version %d".formatted(daemons.size() - older, daemons.size(), newest),
                older > 0
                        ? "Upgrade the daemons that 'ozone admin upgrade status' names"
                        : "When no rollback is needed any more, run 'ozone admin upgrade finalize'",
                "groups"));
    }

    private static Optional<Problem> of(GroupWatch group, Member member, Deployment deployment) {
        String name = group.name() + " " + member.id();
        Optional<String> lag = member.entriesBehind()
                .filter(entries -> entries > 0)
                .map(entries -> "lags by %,d %s".formatted(entries, entries == 1 ? "entry" : "entries"));
        return switch (member.state()) {
            case LEADER -> Optional.empty();
            case UNREACHABLE ->
                Optional.of(behind(
                        name,
                        lag.map(text -> text + " and ").orElse("") + "does not answer",
                        member.failure() + ". " + majority(group),
                        "Stop no other " + group.name() + " now. On " + group.hostOf(member) + ", "
                                + deployment.start(group.role())
                                + ". If it runs already, check its network, and restart it if it hangs. It catches up by itself"
                                + (deployment == Deployment.NODES
                                        ? ". If it is gone for good, run 'ozone admin node remove "
                                                + group.hostOf(member) + "'"
                                        : "")));
            case UNLISTED -> {
                UnlistedMember unlisted = new UnlistedMember(group.name(), member.id(), member.address());
                yield Optional.of(behind(
                        name,
                        "is a member that the settings lack",
                        unlisted.problem() + ". " + majority(group),
                        unlisted.nextStep()));
            }
            case OUTSIDE ->
                Optional.of(
                        behind(
                                name,
                                "is no member of its group",
                                "It waits to be added, or was removed",
                                "A new or restored member joins by itself; /ready at its console says what it waits for. If it was removed, stop it and take it out of the settings"));
            case FOLLOWER ->
                lag.filter(text -> member.millisBehind() >= LAG.toMillis())
                        .map(
                                text -> behind(
                                        name,
                                        text,
                                        "%s has not caught up for %s"
                                                .formatted(
                                                        member.address(),
                                                        Ages.of(Duration.ofMillis(member.millisBehind()))),
                                        "Stop no other " + group.name()
                                                + " now. Check its disk, and its network to the leader. It catches up by itself"));
        };
    }

    private static String majority(GroupWatch group) {
        return "%d of %d members answer, and a majority must".formatted(group.answering(), group.size());
    }

    private static Problem behind(String name, String how, String detail, String nextStep) {
        return new Problem(Kind.MEMBER_BEHIND, name, name + " " + how, detail, nextStep, "groups");
    }
}
