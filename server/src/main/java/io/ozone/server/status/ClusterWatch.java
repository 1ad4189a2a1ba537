package io.ozone.server.status;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.Rpc;
import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.BackupStatus;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.om.OmBackupsGrpc;
import io.ozone.wire.recon.NamespaceProblemsRequest;
import io.ozone.wire.recon.ReconGrpc;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.OverviewRequest;
import io.ozone.wire.scm.Redundancy;
import io.ozone.wire.scm.RedundancyRequest;
import io.ozone.wire.scm.ScmAdminGrpc;
import io.ozone.wire.scm.ScmAdminGrpc.ScmAdminBlockingStub;
import io.ozone.wire.scm.ScmOverview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the daemons of a cluster for their state. It needs no leader and no Recon, and repeats no call: a daemon that
 * does not answer is something to show. One thread uses it.
 */
public final class ClusterWatch {
    private static final Duration RECON_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration ELECTION = Duration.ofSeconds(8);
    private static final long PAUSE_MILLIS = 250;
    private static final Duration LONGEST_LAG = Duration.ofSeconds(5);
    private static final long LAG_PAUSE_MILLIS = 500;

    private final Channels channels;
    private final GroupWatch oms;
    private final GroupWatch scms;
    private final DatanodeWatch datanodes;
    private final Supplier<Optional<String>> recon;
    private final Clock clock;
    /** What a leader has failed to tell at the last look, and the switches of further OM groups. */
    private final List<Problem> gaps = new ArrayList<>();

    /** By address. A machine without power costs seconds at each question, so a status asks it once. */
    private final Map<String, OzoneException> silent = new HashMap<>();

    public ClusterWatch(Settings settings, Channels channels, Clock clock) {
        this.channels = channels;
        this.clock = clock;
        oms = GroupWatch.ofOm(settings, clock);
        scms = GroupWatch.ofScm(settings, clock);
        datanodes = new DatanodeWatch(Deployment.guess(settings));
        recon = settings.follow(latest -> latest.isSet(ReconEndpoint.ADDRESS)
                ? Optional.of(Units.format(latest.get(ReconEndpoint.ADDRESS)))
                : Optional.empty());
    }

    /** The view's groups change with the next look. */
    public ClusterView look() throws InterruptedException {
        silent.clear();
        return look(Marks.NONE);
    }

    /** As {@link #look}, and tells the daemons that keep up from those that are far behind. That can take seconds. */
    public ClusterView lookAtProgress() throws InterruptedException {
        ClusterView view = look();
        Marks marks = Marks.of(view);
        long start = clock.nanos();
        while (!view.hasPassed(marks) && clock.nanos() - start < LONGEST_LAG.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(LAG_PAUSE_MILLIS);
            view = look(marks);
        }
        return view;
    }

    private ClusterView look(Marks marks) throws InterruptedException {
        gaps.clear();
        refresh(oms);
        refresh(scms);
        requireAdmitted();
        // Only Recon needs the scan for vacant containers.
        OverviewRequest request =
                OverviewRequest.newBuilder().setScanAfter(Long.MAX_VALUE - 1).build();
        Optional<ScmOverview> overview = askLeader(
                scms, "datanodes and containers", channel -> scm(channel).getOverview(request));
        List<DatanodeInfo> known = overview.isPresent() ? overview.get().getDatanodesList() : askFollowers();
        datanodes.refresh(channels, known, silent);
        DatanodeWatch.Seen seen = datanodes.seen();
        Optional<BackupStatus> backups = askBackups(oms);
        List<GroupWatch> groups = new ArrayList<>(List.of(oms, scms));
        for (GroupWatch group : oms.further()) {
            refresh(group);
            groups.add(group);
            askBackups(group).ifPresent(status -> gaps.addAll(BackupProblems.ofSwitches(status, group.name())));
        }

        ClusterView view =
                new ClusterView(groups, overview, known, seen, Optional.empty(), backups, marks, clock.millis());
        Optional<Redundancy> redundancy =
                overview.flatMap(any -> askLeader(scms, "the redundancy of the data", channel -> judge(view, channel)));
        return new ClusterView(view.groups(), overview, known, seen, redundancy, backups, marks, view.nowMillis());
    }

    private Optional<BackupStatus> askBackups(GroupWatch group) {
        return askLeader(
                group,
                "backups",
                channel -> OmBackupsGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(Answers.TIMEOUT)
                        .getBackupStatus(BackupStatusRequest.getDefaultInstance()));
    }

    /** A datanode that is not ready may still serve, so it lowers the count but causes no outage. */
    private static Redundancy judge(ClusterView view, Channel leader) {
        RedundancyRequest request = withoutSilent(view.seen());
        Redundancy redundancy = scm(leader).getRedundancy(request);
        List<String> unready = view.datanodes().stream()
                .filter(info -> !view.isSilent(info) && view.findAbsence(info).isPresent())
                .map(info -> info.getDatanode().getUuid())
                .toList();
        if (unready.isEmpty()) {
            return redundancy;
        }
        return scm(leader).getRedundancy(request.toBuilder().addAllAway(unready).build()).toBuilder()
                .clearHarms()
                .addAllHarms(redundancy.getHarmsList())
                .build();
    }

    /** Looks again, and adds the problems that only Recon sees if it answers. */
    public ClusterStatus status() throws InterruptedException {
        ClusterView view = lookAtProgress();
        List<Problem> problems = new ArrayList<>(ClusterProblems.of(view));
        problems.addAll(gaps);
        Optional<List<Problem>> ofNamespace = askRecon(view);
        ofNamespace.ifPresent(more -> {
            problems.removeIf(own -> more.stream().anyMatch(own::isAboutSame));
            problems.addAll(more);
        });
        problems.sort(Comparator.comparing(Problem::kind));
        return new ClusterStatus(view, problems, ofNamespace.isPresent());
    }

    public static RedundancyRequest withoutSilent(DatanodeWatch.Seen seen) {
        return RedundancyRequest.newBuilder()
                .addAllLeaving(seen.silent().keySet())
                .build();
    }

    /** Calls the SCM that led at the last look, once. */
    public <T> T callScm(Function<ScmAdminBlockingStub, T> call) {
        GroupWatch.Member leader = scms.leader().orElseThrow(() -> ErrorCode.NOT_READY.failure("No SCM leads"));
        return callScm(leader, call);
    }

    public <T> T callScm(GroupWatch.Member member, Function<ScmAdminBlockingStub, T> call) {
        try {
            return call.apply(scm(channels.to(member.address())));
        } catch (StatusRuntimeException e) {
            throw Rpc.fromStatus(e, "SCM " + member.address());
        }
    }

    /** An election takes a few seconds, and is no outage to report. */
    private void refresh(GroupWatch group) throws InterruptedException {
        long start = clock.nanos();
        group.refresh(channels, silent);
        while (group.leader().isEmpty()
                && group.answering() > group.size() / 2
                && clock.nanos() - start < ELECTION.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            // The leader may only have been slow.
            silent.clear();
            group.refresh(channels, silent);
        }
    }

    /** A caller that is refused must not report an outage. */
    private void requireAdmitted() {
        Optional<OzoneException> refusal = oms.refusal().or(scms::refusal);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private <T> Optional<T> askLeader(GroupWatch group, String what, Function<Channel, T> question) {
        return group.leader().flatMap(leader -> {
            try {
                return Optional.of(question.apply(channels.to(leader.address())));
            } catch (StatusRuntimeException e) {
                OzoneException failure = Rpc.fromStatus(e, group.name() + " " + leader.address());
                if (failure.code() != ErrorCode.PERMISSION_DENIED && failure.code() != ErrorCode.NOT_IMPLEMENTED) {
                    gaps.add(new Problem(
                            Problem.Kind.STATE_UNKNOWN,
                            what,
                            "Nothing is known about " + what,
                            String.valueOf(failure.getMessage()),
                            "Ask again. If this lasts, read the log of the " + group.name() + " at " + leader.address(),
                            "groups"));
                }
                return Optional.empty();
            }
        });
    }

    private List<DatanodeInfo> askFollowers() {
        ListDatanodesRequest request =
                ListDatanodesRequest.newBuilder().setFromAnyScm(true).build();
        for (GroupWatch.Member member : scms.members()) {
            if (member.answers()) {
                try {
                    return callScm(member, stub -> stub.listDatanodes(request)).getDatanodesList();
                } catch (OzoneException e) {
                    continue; // A release before 0.4 answers only as the leader.
                }
            }
        }
        return List.of();
    }

    private Optional<List<Problem>> askRecon(ClusterView view) {
        // Recon's findings about containers are outdated while no SCM leads.
        return recon.get()
                .filter(address -> view.scm().isPresent() && !isOnSilentNode(address, view))
                .flatMap(address -> {
                    try {
                        return Optional.of(ReconGrpc.newBlockingStub(channels.to(address))
                                .withDeadlineAfter(RECON_TIMEOUT)
                                .listNamespaceProblems(NamespaceProblemsRequest.getDefaultInstance())
                                .getProblemsList()
                                .stream()
                                .map(Problem::of)
                                .toList());
                    } catch (StatusRuntimeException e) {
                        return Optional.empty();
                    }
                });
    }

    private static boolean isOnSilentNode(String address, ClusterView view) {
        String host = Units.parseAddress(address, "", 0).getHostString();
        return view.deployment() == Deployment.NODES
                && view.presentDatanodes().stream()
                        .anyMatch(info -> info.getDatanode().getHost().equals(host) && view.isSilent(info));
    }

    private static ScmAdminBlockingStub scm(Channel channel) {
        return ScmAdminGrpc.newBlockingStub(channel).withDeadlineAfter(Answers.TIMEOUT);
    }
}
