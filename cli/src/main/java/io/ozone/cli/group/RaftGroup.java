package io.ozone.cli.group;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RaftAdminGrpc;
import io.ozone.wire.raft.RaftAdminGrpc.RaftAdminBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** The Raft group of OM or SCM. Every peer answers queries about it; its leader makes changes. */
final class RaftGroup {
    /** Longest wait for a change; leaders answer within a minute. */
    private static final Duration CHANGE = Duration.ofSeconds(75);

    /** Longest wait for an election, which takes a few seconds. */
    private static final Duration ELECTION = Duration.ofSeconds(20);

    private static final long POLL_MILLIS = 200;

    private final GroupChoice choice;
    private final Channels channels;
    private final List<Endpoint> endpoints;
    private final Duration timeout;
    private final LeaderCalls leader;

    /** @param timeout of the call to each peer, and of the search for a leader */
    RaftGroup(GroupChoice choice, Channels channels, List<Endpoint> endpoints, Duration timeout) {
        this.choice = choice;
        this.channels = channels;
        this.endpoints = endpoints;
        this.timeout = timeout;
        this.leader = new LeaderCalls(
                channels, endpoints.stream().map(Endpoint::address).toList(), RetryPolicy.steady(timeout, CHANGE));
    }

    String service() {
        return choice.service();
    }

    String nodesSetting() {
        return choice.nodesSetting();
    }

    GroupView query() {
        return GroupView.query(service(), channels, endpoints, timeout);
    }

    /** @throws OzoneException the leader's error, or the reason why no leader answered */
    void change(Function<RaftAdminBlockingStub, GroupStatus> call) {
        leader.call((channel, deadline) -> call.apply(
                RaftAdminGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS)));
    }

    /** Waits until the group has a leader that satisfies the condition. */
    GroupView awaitLeader(Predicate<Member> wanted) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            GroupView view = query();
            if (view.leader().filter(wanted).isPresent()) {
                return view;
            }
            if (System.nanoTime() - start > ELECTION.toNanos()) {
                throw ErrorCode.NOT_READY.failure(
                        "the %s group has not changed its leader within %d s%s; 'ozone admin %s roles' shows its state",
                        service(),
                        ELECTION.toSeconds(),
                        view.leader()
                                .map(member -> ", " + member.label() + " leads")
                                .orElse(""),
                        service().toLowerCase(Locale.ROOT));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
