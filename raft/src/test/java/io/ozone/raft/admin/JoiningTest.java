package io.ozone.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.FreePort;
import io.ozone.common.version.ClusterVersion;
import io.ozone.raft.JoinPoint;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftNode;
import io.ozone.raft.SteppingClock;
import io.ozone.raft.TestGroup;
import io.ozone.raft.ratis.FollowerAppends;
import io.ozone.raft.storage.StoreFiles;
import io.ozone.wire.raft.AddPeerRequest;
import io.ozone.wire.raft.GroupStatus;
import io.ozone.wire.raft.RemovePeerRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Peers that ask each other's admin services whether to form a group or to join one. */
@Timeout(300)
@Tag("slow")
class JoiningTest {
    private static final String CLUSTER = "CID-1";
    private static final String APPEND = "RaftServerImpl.appendEntries";

    @TempDir
    Path root;

    private final Map<String, RaftAdminService> services = new LinkedHashMap<>();
    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, SteppingClock> clocks = new LinkedHashMap<>();
    private final List<Joining> joinings = new CopyOnWriteArrayList<>();
    private final AtomicInteger received = new AtomicInteger();
    private TestGroup group;

    private void define(int size) throws IOException {
        group = new TestGroup(root, size, options -> options);
        for (int i = 1; i <= size; i++) {
            open("p" + i);
        }
    }

    private void open(String id) throws IOException {
        RaftAdminService service = new RaftAdminService(
                CLUSTER, group.peer(id), this::doorOf, clocks.computeIfAbsent(id, peer -> new SteppingClock()));
        services.put(id, service);
        int port = ports.computeIfAbsent(id, peer -> FreePort.on("127.0.0.1"));
        servers.put(
                id,
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                        .addService(service)
                        .intercept(new ServerInterceptor() {
                            @Override
                            public <Q, A> ServerCall.Listener<Q> interceptCall(
                                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                                received.incrementAndGet();
                                return next.startCall(call, headers);
                            }
                        })
                        .build()
                        .start());
    }

    private Optional<String> doorOf(Peer peer) {
        return Optional.ofNullable(ports.get(peer.id())).map(port -> "127.0.0.1:" + port);
    }

    private GroupCalls calls(String cluster, String id) {
        return new GroupCalls(
                cluster,
                group.peer(id),
                ports.keySet().stream()
                        .filter(other -> !other.equals(id))
                        .map(other -> doorOf(group.peer(other)).orElseThrow())
                        .toList(),
                null);
    }

    /** Starts a peer as the daemons do. */
    private Joining enter(String id) {
        GroupCalls calls = calls(CLUSTER, id);
        RaftNode<StringValue, StringValue> node = group.startAsDaemon(id, firstMembers(id, calls));
        services.get(id).serve(node);
        Joining joining = Joining.begin(node, group.raftDirectory(id), calls, false);
        joinings.add(joining);
        return joining;
    }

    private CompletableFuture<Joining> enterSoon(String id) {
        // Peers wait for each other, so they must not queue in a shared pool.
        return CompletableFuture.supplyAsync(() -> enter(id), task -> new Thread(task, "enter-" + id).start());
    }

    private List<Peer> firstMembers(String id) {
        try (GroupCalls calls = calls(CLUSTER, id)) {
            return firstMembers(id, calls);
        }
    }

    private List<Peer> firstMembers(String id, GroupCalls calls) {
        List<Peer> all = group.allPeers();
        return FirstMembers.of(group.raftDirectory(id), group.groupId, all, () -> {
            try {
                return calls.awaitGroupFormation(all.size(), running -> Optional.empty(), reason -> {});
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void awaitMember(Joining joining) {
        await().atMost(TestGroup.TIMEOUT).until(() -> joining.obstacle().isEmpty());
    }

    private void awaitFirstAttempt(Joining joining) {
        await().atMost(TestGroup.TIMEOUT)
                .until(() -> joining.obstacle()
                        .map(reason -> reason.contains("catches up"))
                        .orElse(true));
    }

    @AfterEach
    void close() {
        joinings.forEach(Joining::close);
        servers.values().forEach(Server::shutdownNow);
        services.values().forEach(RaftAdminService::close);
        group.close();
    }

    @Test
    void newPeersFormAGroupOnceAMajorityIsThereAndTheLastJoins() throws Exception {
        define(3);
        servers.get("p2").shutdownNow().awaitTermination();
        servers.get("p3").shutdownNow().awaitTermination();
        CompletableFuture<Joining> first = enterSoon("p1");
        open("p2");
        CompletableFuture<Joining> second = enterSoon("p2");
        assertThat(first.join().obstacle()).isEmpty();
        assertThat(second.join().obstacle()).isEmpty();
        assertThat(group.ask("put a 1")).isEqualTo("1");
        open("p3");
        awaitMember(enter("p3"));
        group.awaitSameRows();
        assertThat(group.leader().peers()).hasSize(3);
    }

    @Test
    void aPeerThatLostItsLogDoesNotVoteBeforeItHasItAgain() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        assertThat(group.ask("put a 1")).isEqualTo("1");
        group.awaitSameRows();
        String wiped = group.follower();
        group.kill(wiped);
        group.wipe(wiped);
        Joining back = enter(wiped);
        assertThat(group.node(wiped).peers())
                .as("not a member of its own accord")
                .isEmpty();
        awaitMember(back);
        group.awaitSameRows();
        assertThat(group.leader().peers()).hasSize(3);

        // Restarted, it is a member at once.
        group.kill(wiped);
        assertThat(enter(wiped).obstacle()).isEmpty();
        assertThat(group.ask("put a 2")).isEqualTo("2");
    }

    @Test
    void aPeerThatWasRemovedDoesNotComeBackByItself() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String removed = group.follower();
        group.leader().removePeer(removed);
        group.kill(removed);
        assertThatThrownBy(() -> enter(removed)).hasMessageContaining("was removed from its group");
    }

    /**
     * Its log lists it as a member from the time before. It was killed while it caught up, so it has no member mark
     * yet.
     */
    @Test
    void aPeerThatWasKilledWhileItCaughtUpIsAdded() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String late = group.follower();
        RaftNode<StringValue, StringValue> killed = group.node(late);
        joinings.forEach(Joining::close);
        group.kill(late);
        // Without a join point it would stand for election, and the leader's answer would stop it as a removed member.
        try (GroupCalls calls = calls(CLUSTER, late)) {
            killed.staging().allow(calls.leave(group.groupId));
        }
        Files.delete(group.raftDirectory(late).resolve("member"));
        awaitMember(enter(late));
        await().atMost(TestGroup.TIMEOUT).until(() -> group.leader().peers().contains(group.peer(late)));
        group.awaitSameRows();
    }

    /** The beginning of the log may list it from an earlier time, even as the only member. */
    @Test
    void aPeerThatTheLeaderStillListsIsNoMemberBeforeItHasCaughtUp() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        joinings.forEach(Joining::close);
        group.ask("put a 1");
        group.awaitSameRows();
        String late = group.follower();
        RaftNode<StringValue, StringValue> behind = group.node(late);
        group.kill(late);
        group.ask("put a 2");
        Path mark = group.raftDirectory(late).resolve("member");
        Files.delete(mark);

        Joining joining = Joining.begin(behind, group.raftDirectory(late), calls(CLUSTER, late), false);
        joinings.add(joining);

        awaitFirstAttempt(joining);
        assertThat(mark).doesNotExist();
    }

    /** After a power cut of all peers, no leader can tell it that its log's list of members is outdated. */
    @Test
    void aPeerThatWasKilledWhileItCaughtUpIsNoMemberBeforeALeaderSaysSo() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String late = group.follower();
        group.kill(late);
        group.leader().removePeer(late);
        joinings.forEach(Joining::close);
        group.killAll();
        Path mark = group.raftDirectory(late).resolve("member");
        Files.delete(mark);
        for (String id : List.of("p1", "p2", "p3")) {
            servers.get(id).shutdownNow().awaitTermination();
        }

        open(late);
        Joining joining = enter(late);

        assertThat(joining.obstacle()).isPresent();
        assertThat(mark).doesNotExist();
    }

    /** It then has a directory with neither an entry nor the group's list of members. */
    @Test
    void aPeerThatWasKilledBeforeItsFirstEntryIsStillNoMemberOfItsOwnAccord() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String wiped = group.follower();
        group.kill(wiped);
        group.leader().removePeer(wiped);
        group.wipe(wiped);
        group.start(wiped, firstMembers(wiped));
        group.kill(wiped);
        assertThat(group.raftDirectory(wiped).resolve(group.groupId.toString())).exists();
        assertThat(firstMembers(wiped)).isEmpty();
        awaitMember(enter(wiped));
        group.awaitSameRows();
    }

    /** The others have written an entry meanwhile, and may need its vote for the next one. */
    @Test
    void aFounderThatWasKilledBeforeItsFirstEntryIsStillOne() throws Exception {
        define(3);
        for (String id : List.of("p1", "p2", "p3")) {
            assertThat(firstMembers(id)).hasSize(3);
        }
        Joining first = enter("p1");
        Joining second = enter("p2");
        awaitMember(first);
        awaitMember(second);
        group.ask("put a 1");
        assertThat(firstMembers("p3")).hasSize(3);
        assertThat(enter("p3").obstacle()).isEmpty();
        group.awaitSameRows();
    }

    /** With a part of the log it could elect the member that lacks an acknowledged entry. */
    @Test
    void aPeerThatLostItsLogTakesNoneWhileTheLeaderCountsItAsAMember() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String lost = group.follower();
        group.kill(lost);
        group.wipe(lost);
        AtomicBoolean refuses = new AtomicBoolean(true);
        AtomicInteger refusals = new AtomicInteger();
        group.nodes()
                .forEach(node -> node.refuseCommands(() -> {
                    refusals.incrementAndGet();
                    return Optional.of(ErrorCode.INVALID_STATE.failure("not confirmed"))
                            .filter(refusal -> refuses.get());
                }));

        Joining back = enter(lost);

        // The pauses between that many attempts are longer than the leader's for a follower that was down.
        await().atMost(TestGroup.TIMEOUT).until(() -> refusals.get() > 6);
        // During an election, the obstacle is that there is no leader.
        await().atMost(TestGroup.TIMEOUT)
                .until(() -> back.obstacle().orElseThrow().contains("not confirmed"));
        assertThat(group.node(lost).hasLog()).isFalse();

        refuses.set(false);
        awaitMember(back);
        group.awaitSameRows();
        assertThat(group.leader().peers()).hasSize(3);
    }

    /** Both logs end at a time when these two were a majority. The group has replaced one of them since. */
    @Test
    @ResourceLock(APPEND)
    void aWipedPeerWithAPartOfTheLogFormsNoMajorityWithAFormerMember() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        joinings.forEach(Joining::close);
        group.ask("put a 1");
        group.awaitSameRows();
        String former = group.follower();
        long formerTerm = group.node(former).term();
        group.kill(former);
        String wiped = group.leader().self().id();
        String leader = group.follower();
        group.define("p4");
        open("p4");
        services.get("p4").serve(group.start("p4", List.of()));
        group.leader().addPeer(group.peer("p4"), false);
        group.leader().removePeer(former);
        group.leader().transferLeadership(leader);
        group.ask("put a 2");
        group.awaitSameRows();
        killAllDuringCatchUp(wiped, former);

        RaftServer.Division partial = group.startAsDaemon(wiped, List.of()).division();
        RaftServer.Division stale = group.start(former).division();

        RaftServerRpc rpc = stale.getRaftServer().getServerRpc();
        RaftRpcRequestProto header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(stale.getId().toByteString())
                .setReplyId(partial.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(stale.getGroup().getGroupId()))
                .build();
        RequestVoteRequestProto.Builder vote = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header)
                .setPreVote(true)
                .setCandidateLastEntry(
                        stale.getRaftLog().getLastEntryTermIndex().toProto());
        assertThatThrownBy(() -> rpc.requestVote(vote.build())).hasMessageContaining("is outdated");
        vote.getCandidateLastEntryBuilder().setIndex(1_000_000);
        assertThatThrownBy(() -> rpc.requestVote(vote.build()), "a long tail that was never committed")
                .hasMessageContaining("is outdated");
        assertThatThrownBy(() -> group.node(wiped)
                        .staging()
                        .admit(AppendEntriesRequestProto.newBuilder()
                                .setLeaderTerm(formerTerm)
                                .build()))
                .hasMessageContaining("is outdated");
        assertThat(partial.getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);
        GroupCalls nobody = new GroupCalls(CLUSTER, group.peer(wiped), List.of(), null);
        try (Joining alone = Joining.begin(group.node(wiped), group.raftDirectory(wiped), nobody, false)) {
            awaitFirstAttempt(alone);
            assertThat(group.raftDirectory(wiped).resolve("member")).doesNotExist();
        }

        group.killAll();
        services.get(leader).serve(group.start(leader));
        services.get("p4").serve(group.start("p4"));
        awaitMember(enter(wiped));
        group.awaitSameRows();
        group.leader().transferLeadership(wiped);
        assertThat(group.read("a")).contains("2");
    }

    /** Wipes a member, lets it leave its group, and gives it as much of the log as a stopped peer has. */
    private void killAllDuringCatchUp(String wiped, String stopped) throws IOException {
        group.kill(wiped);
        group.wipe(wiped);
        RaftNode<StringValue, StringValue> node = group.startAsDaemon(wiped, List.of());
        CodeInjectionForTesting.put(APPEND, (local, remote, arguments) -> {
            if (isFor(node, (AppendEntriesRequestProto) arguments[1])) {
                throw new IllegalStateException("the entries are lost");
            }
            return true;
        });
        try {
            try (Joining joining = Joining.begin(node, group.raftDirectory(wiped), calls(CLUSTER, wiped), false)) {
                await().atMost(TestGroup.TIMEOUT).until(node.staging()::isAllowed);
            }
            group.killAll();
        } finally {
            CodeInjectionForTesting.remove(APPEND);
        }
        Path log = Path.of(group.groupId.toString(), "current");
        for (Path file : StoreFiles.children(group.raftDirectory(stopped).resolve(log))) {
            Path copy = group.raftDirectory(wiped).resolve(log).resolve(file.getFileName());
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The others have added it after its last entry, and then one of them has failed. */
    @Test
    @ResourceLock(APPEND)
    void aNewMemberVotesBeforeItsLogListsIt() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        joinings.forEach(Joining::close);
        group.ask("put a 1");
        String added = group.follower();
        group.kill(added);
        group.wipe(added);
        group.leader().removePeer(added);
        RaftNode<StringValue, StringValue> leader = group.leader();
        RaftNode<StringValue, StringValue> voter = group.start(added, List.of());
        AtomicInteger heartbeats = new AtomicInteger();
        CodeInjectionForTesting.put(APPEND, (local, remote, arguments) -> {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[1];
            if (isFor(voter, request) && (leader.peers().size() == 3 || hasAddition(request))) {
                if (request.getEntriesCount() > 0) {
                    throw new IllegalStateException("the entries are lost");
                }
                heartbeats.incrementAndGet();
            }
            return true;
        });
        try {
            leader.addPeer(group.peer(added), false);
            await().atMost(TestGroup.TIMEOUT).until(() -> heartbeats.get() > 2);
            assertThat(voter.division().getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);
            group.kill(leader.self().id());
        } finally {
            CodeInjectionForTesting.remove(APPEND);
        }

        assertThat(group.ask("put a 3")).isEqualTo("3");
        group.awaitSameRows();
        assertThat(voter.peers()).hasSize(3);
        assertThat(group.failures).isEmpty();
    }

    /** As a candidate that its log does not list, Ratis would stop it. */
    @Test
    void aPeerThatIsNotListedReturnsToStagingAfterAVote() throws Exception {
        define(2);
        group.start("p1", List.of(group.peer("p1")));
        RaftNode<StringValue, StringValue> voter = group.start("p2", List.of());
        DivisionInfo info = voter.division().getInfo();

        assertThat(voter.staging().vote(voter.division(), new FollowerAppends(), info::getLifeCycleState))
                .isEqualTo(LifeCycle.State.RUNNING);

        assertThat(info.getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);
        group.leader().addPeer(group.peer("p2"), false);
        await().atMost(TestGroup.TIMEOUT).until(() -> info.getLifeCycleState() == LifeCycle.State.RUNNING);
    }

    private static boolean hasAddition(AppendEntriesRequestProto request) {
        return request.getEntriesList().stream()
                .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() == 2);
    }

    /** It can't take entries before it has left the group, and that request must not wait for the addition. */
    @Test
    void aPeerThatIsRestartedWhileItIsAddedJoinsWithoutAnElection() throws Exception {
        RaftNode<StringValue, StringValue> restarted = beginAdditionThatWaits();
        long term = group.leader().term();

        Joining joining = Joining.begin(restarted, group.raftDirectory("p2"), calls(CLUSTER, "p2"), false);
        joinings.add(joining);

        awaitMember(joining);
        assertThat(group.leader().peers()).hasSize(2);
        assertThat(group.ask("put a 2")).isEqualTo("2");
        assertThat(group.leader().term())
                .as("another leader would have other table files")
                .isEqualTo(term);
    }

    @Test
    void theAdditionOfAPeerThatNoLongerAsksGivesWayToAnotherChange() throws Exception {
        beginAdditionThatWaits();
        clocks.get("p1").nanos += RunningAddition.TIMEOUT.toNanos() + 1;

        CompletableFuture<GroupStatus> answer = new CompletableFuture<>();
        services.get("p1")
                .removePeer(RemovePeerRequest.newBuilder().setPeerId("p3").build(), completing(answer));

        await().atMost(TestGroup.TIMEOUT).until(answer::isDone);
        assertThat(group.leader().peers()).hasSize(1);
    }

    @Test
    void theAdditionOfASilentPeerGoesOnWhileThatPeerAsksForIt() throws Exception {
        RaftNode<StringValue, StringValue> silent = beginAdditionThatWaits();
        long term = group.leader().term();

        clocks.get("p1").nanos += RunningAddition.TIMEOUT.toNanos();
        askForAddition(new CompletableFuture<>());
        clocks.get("p1").nanos += RunningAddition.TIMEOUT.toNanos();
        CompletableFuture<GroupStatus> last = new CompletableFuture<>();
        askForAddition(last);
        silent.staging().allow(JoinPoint.NONE);

        GroupStatus status = last.get(TestGroup.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(status.getPeersCount()).isEqualTo(2);
        assertThat(status.getTerm()).isEqualTo(term);
    }

    /** Returns p2, which refuses the entries of its leader p1. */
    private RaftNode<StringValue, StringValue> beginAdditionThatWaits() throws IOException {
        define(1);
        enter("p1");
        group.ask("put a 1");
        group.define("p2");
        open("p2");
        RaftNode<StringValue, StringValue> peer = group.startAsDaemon("p2", List.of());
        DivisionInfo leader = group.leader().division().getInfo();
        askForAddition(new CompletableFuture<>());
        await().atMost(TestGroup.TIMEOUT)
                .until(() -> leader.getRoleInfoProto().getLeaderInfo().getFollowerInfoCount() == 1);
        return peer;
    }

    /** Returns when p1 has the request of p2. */
    private void askForAddition(CompletableFuture<GroupStatus> answer) {
        AddPeerRequest request = AddPeerRequest.newBuilder()
                .setClusterId(CLUSTER)
                .setPeer(RaftAdminService.toWire(group.peer("p2")))
                .setVersions(ClusterVersion.report(0))
                .build();
        services.get("p1").addPeer(request, completing(answer));
    }

    /** Ratis has one hook for all tests in the process. */
    private static boolean isFor(RaftNode<?, ?> node, AppendEntriesRequestProto request) {
        RaftGroupMemberId member = node.division().getMemberId();
        return request.getServerRequest().getReplyId().equals(member.getPeerId().toByteString())
                && request.getServerRequest()
                        .getRaftGroupId()
                        .getId()
                        .equals(member.getGroupId().toByteString());
    }

    /** An OM that was restored while the former group still runs leads such a group. */
    @Test
    void theLeaderOfAnotherGroupProvesNoRemoval() throws Exception {
        define(1);
        enter("p1");
        group.ask("put a 1");
        group.define("p2");

        try (GroupCalls calls = calls(CLUSTER, "p2")) {
            refused(ErrorCode.UNREACHABLE, () -> calls.leave(UUID.randomUUID()));
            calls.leave(group.groupId);
        }
    }

    /** A deposed leader, or a copy of a leader, may not know that this id was added. */
    @Test
    void onlyALeaderThatCanCommitProvesThatAPeerIsNoMember() throws Exception {
        define(1);
        enter("p1");
        group.ask("put a 1");
        group.define("p2");
        long before =
                group.leader().division().getRaftLog().getLastEntryTermIndex().getIndex();

        try (GroupCalls calls = calls(CLUSTER, "p2")) {
            assertThat(calls.leave(group.groupId).getIndex()).isGreaterThan(before);
            group.leader().refuseCommands(() -> Optional.of(ErrorCode.INVALID_STATE.failure("not confirmed")));
            refused(ErrorCode.INVALID_STATE, () -> calls.leave(group.groupId));
        }
    }

    @Test
    void aChangeThatItsCallerHasGivenUpIsNotMade() throws Exception {
        define(2);
        group.start("p1", List.of(group.peer("p1")));
        group.start("p2", List.of());
        group.leader().addPeer(group.peer("p2"), false);
        RaftAdminService service = services.get(group.leader().self().id());
        service.serve(group.leader());
        RemovePeerRequest request =
                RemovePeerRequest.newBuilder().setPeerId(group.follower()).build();
        CompletableFuture<GroupStatus> answer = new CompletableFuture<>();
        Context.CancellableContext call = Context.current().withCancellation();
        call.cancel(null);

        call.run(() -> service.removePeer(request, completing(answer)));

        assertThatThrownBy(answer::join).hasMessageContaining("waited too long");
        assertThat(group.leader().peers()).hasSize(2);
    }

    private static <T> StreamObserver<T> completing(CompletableFuture<T> answer) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                answer.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    @Test
    void aPeerWithAPartOfTheLogDoesNotFoundAnotherGroup() throws Exception {
        define(2);
        group.start("p1", List.of(group.peer("p1")));
        group.ask("put a 1");
        group.start("p2", List.of());
        group.leader().addPeer(group.peer("p2"), true);
        group.awaitSameRows();
        group.killAll();
        assertThat(FirstMembers.of(group.raftDirectory("p2"), group.groupId, group.allPeers(), () -> true))
                .isEmpty();
    }

    @Test
    void aClockIsThatOfTheGroupWhenAMajorityHasItsTime() throws Exception {
        define(3);
        clocks.get("p1").millis = 50_000;
        clocks.get("p2").millis = 50_100;
        clocks.get("p3").millis = 90_000;
        assertThat(hasTimeOfGroup("p1")).isTrue();
        assertThat(hasTimeOfGroup("p2")).isTrue();
        assertThat(hasTimeOfGroup("p3")).isFalse();
        clocks.get("p2").millis = 51_001;
        assertThat(hasTimeOfGroup("p1")).isFalse();
        clocks.get("p3").millis = 49_000;
        assertThat(hasTimeOfGroup("p1")).isTrue();
        servers.get("p3").shutdownNow().awaitTermination();
        assertThat(hasTimeOfGroup("p1")).isFalse();
        try (GroupCalls calls = calls(CLUSTER, "p1")) {
            assertThat(calls.majorityConfirmsTime(clocks.get("p1"), List.of(group.peer("p1")), Duration.ofSeconds(1)))
                    .as("the only member")
                    .isTrue();
        }
    }

    private boolean hasTimeOfGroup(String id) {
        try (GroupCalls calls = calls(CLUSTER, id)) {
            return calls.majorityConfirmsTime(clocks.get(id), group.allPeers(), Duration.ofSeconds(1));
        }
    }

    @Test
    void peersOfAnotherClusterAndUnlistedOnesAreRefused() throws Exception {
        define(1);
        enter("p1");
        group.ask("put a 1");
        Peer stranger = group.define("p2");
        try (GroupCalls foreign = new GroupCalls(
                "CID-2", stranger, List.of(doorOf(group.peer("p1")).orElseThrow()), null)) {
            refused(ErrorCode.WRONG_CLUSTER, () -> foreign.add(group.groupId, id -> true, false));
            refused(ErrorCode.WRONG_CLUSTER, foreign::groupExists);
            // Those who ask about their own members only leave such a peer out.
            assertThat(foreign.statuses()).isEmpty();
        }
        try (GroupCalls unlisted = new GroupCalls(
                CLUSTER, stranger, List.of(doorOf(group.peer("p1")).orElseThrow()), null)) {
            assertThat(unlisted.groupExists()).isTrue();
            refused(ErrorCode.INVALID_ARGUMENT, () -> unlisted.add(group.groupId, id -> true, false));
            // A member of the group that a restore has replaced.
            refused(ErrorCode.INVALID_ARGUMENT, () -> unlisted.add(UUID.randomUUID(), id -> true, true));
            group.start("p2", List.of());
            refused(ErrorCode.NOT_LEADER, () -> unlisted.add(group.groupId, "p7"::equals, true));
            unlisted.add(group.groupId, "p1"::equals, true);
        }
        assertThat(group.leader().peers()).hasSize(2);
    }

    @Test
    void aMemberWithANewIdentityTakesTheOldOnesPlace() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        group.ask("put a 1");
        group.awaitSameRows();
        String old = group.follower();
        group.kill(old);
        Peer fresh = group.define("p9", group.peer(old).address());
        group.start("p9", List.of());
        group.leader().addPeer(fresh, true);
        assertThat(group.leader().peers()).hasSize(3).contains(fresh);
        group.awaitSameRows();
    }

    @Test
    void peersAreAskedUntilAllHaveAnsweredAndAgainWhenOneIsSilent() throws Exception {
        define(3);
        List.of(enterSoon("p1"), enterSoon("p2"), enterSoon("p3")).forEach(CompletableFuture::join);
        joinings.forEach(this::awaitMember);
        joinings.forEach(Joining::close);
        String follower = group.follower();
        RaftNode<StringValue, StringValue> leader = group.leader();
        servers.get(follower).shutdownNow().awaitTermination();
        try (GroupCalls calls = calls(CLUSTER, leader.self().id())) {
            PeerWatch watch = new PeerWatch(leader, calls);
            watch.look();
            await().atMost(TestGroup.TIMEOUT).until(() -> asks(watch));

            services.get(follower).close();
            open(follower);
            services.get(follower).serve(group.node(follower));
            await().atMost(TestGroup.TIMEOUT).until(() -> !asks(watch));

            group.kill(follower);
            await().atMost(TestGroup.TIMEOUT).until(() -> asks(watch));
        }
    }

    private boolean asks(PeerWatch watch) {
        int before = received.get();
        watch.look();
        return received.get() > before;
    }

    private static void refused(ErrorCode code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
