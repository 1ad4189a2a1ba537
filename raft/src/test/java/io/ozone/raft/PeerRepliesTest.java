package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ozone.common.raftlog.SyncedMark;
import io.ozone.common.rpc.FreePort;
import io.ozone.raft.ratis.DurableVotes;
import io.ozone.raft.storage.LogMarker;
import io.ozone.raft.storage.ShutdownState;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One real follower. The test acts as its leader and as its disk, which decides when the log is synced. */
@Tag("slow")
class PeerRepliesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    Path directory;

    private final Peer self = new Peer("p1", "127.0.0.1:" + FreePort.on("127.0.0.1"));
    private final List<Peer> members = List.of(self, new Peer("p2", "127.0.0.1:1"), new Peer("p3", "127.0.0.1:2"));
    private final UUID group = UUID.randomUUID();
    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> syncBegun = new CompletableFuture<>();
    private ShutdownState stops;
    private LogMarker marker;
    private RaftServer ratis;
    private RaftServer follower;
    private volatile LogEntryProto storedAtInstallation;
    private volatile boolean ratisCanStoreMembers = true;
    private volatile RaftConfigurationProto announced;
    private long calls;

    @BeforeEach
    void start() throws IOException {
        RaftOptions options = RaftOptions.of(group, self, members, directory.resolve("raft"), directory.resolve("db"))
                .withElectionTimeout(TIMEOUT);
        stops = new ShutdownState("p1", failure -> {});
        PeerReplies replies = new PeerReplies(options, () -> {});
        ratis = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("p1"))
                .setGroup(RaftGroup.valueOf(
                        RaftStart.groupId(options),
                        members.stream().map(Membership::toRatis).toList()))
                .setStateMachine(new Machine())
                .setProperties(RatisProperties.of(options))
                .setParameters(replies.parameters(null, null))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        marker = new LogMarker(
                SyncedMark.open(options.logDirectory(), -1), -1, ratis.getDivision(RaftStart.groupId(options)), stops);
        replies.of(ratis.getDivision(RaftStart.groupId(options)), () -> CompletableFuture.completedFuture(null));
        follower = replies.wrap(ratis);
        ratis.start();
    }

    @AfterEach
    void stop() throws IOException {
        disk.complete(null);
        ratis.close();
        marker.close();
    }

    /** A leader does this when it has lost its connection during a write, and has got more commands since. */
    @Test
    void entriesThatAreSentAgainWithMoreAreAcknowledgedWhenAllAreWritten() throws Exception {
        disk = new CompletableFuture<>();
        var first = follower.appendEntriesAsync(append(1, 0, 2));
        var again = follower.appendEntriesAsync(append(1, 0, 2));
        assertThat(matched(ratis.appendEntriesAsync(append(1, 0, 2))))
                .as("if Ratis waits for the disk now, DurableReplies has less to do")
                .isEqualTo(2);
        assertThat(again).isNotDone();
        disk.complete(null);
        assertThat(matched(again)).isEqualTo(2);
        assertThat(matched(first)).isEqualTo(2);

        disk = new CompletableFuture<>();
        first = follower.appendEntriesAsync(append(1, 3, 4));
        var more = follower.appendEntriesAsync(append(1, 3, 8));
        disk.complete(null);
        assertThat(matched(first)).isEqualTo(4);
        assertThat(matched(more)).isEqualTo(8);
        assertThat(log().getFlushIndex()).isEqualTo(8);
    }

    /** The flush index is still that of the old leader's entries. */
    @Test
    void entriesThatAreSentAgainWaitForTheTruncationOfThoseThatTheyReplace() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 3)))).isEqualTo(3);
        disk = new CompletableFuture<>();
        syncBegun = new CompletableFuture<>();
        var unused = follower.appendEntriesAsync(append(1, 4, 4));
        syncBegun.get(1, TimeUnit.MINUTES);

        var first = follower.appendEntriesAsync(append(2, 1, 3));
        var again = follower.appendEntriesAsync(committing(3, append(2, 1, 3)));
        AppendEntriesRequestProto heartbeat = committing(3, heartbeat("p2", 2)).toBuilder()
                .setPreviousLog(TermIndexProto.newBuilder().setTerm(2).setIndex(3))
                .build();
        matched(follower.appendEntriesAsync(heartbeat));

        assertThat(again).failsWithin(Duration.ofMillis(500)).withThrowableOfType(TimeoutException.class);
        assertThat(log().getLastCommittedIndex()).isLessThan(1);
        disk.complete(null);
        assertThat(matched(first)).isEqualTo(3);
        assertThat(matched(again)).isEqualTo(3);
        matched(follower.appendEntriesAsync(heartbeat));
        assertThat(log().getLastCommittedIndex()).isEqualTo(3);
    }

    @Test
    void aRequestWithoutAPreviousEntryCommitsOnlyItsOwnEntries() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 1)))).isEqualTo(1);

        matched(follower.appendEntriesAsync(committing(5, heartbeat("p2", 2))));
        assertThat(log().getLastCommittedIndex()).isEqualTo(-1);

        matched(follower.appendEntriesAsync(
                committing(5, append(1, 0, 0).toBuilder().setLeaderTerm(2).build())));
        assertThat(log().getLastCommittedIndex()).isZero();
    }

    /** After an installation, Ratis would expect entry 4 and fail the log. */
    @Test
    void aSnapshotOfEntriesThatTheLogHasOnlyCommitsThem() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 5)))).isEqualTo(5);

        InstallSnapshotReplyProto reply =
                follower.installSnapshot(snapshot(1, 3).build());

        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        assertThat(log().getLastCommittedIndex()).isEqualTo(3);
        assertThat(matched(follower.appendEntriesAsync(append(1, 6, 6)))).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"1, 9, NOT_LEADER", "2, 0, ALREADY_INSTALLED"})
    void aLateSnapshotDoesNotBringBackAFormerMember(long term, long index, InstallSnapshotResult result)
            throws Exception {
        matched(follower.appendEntriesAsync(append(2, 0, -1).toBuilder()
                .addEntries(membership(0, "p1", "p2", "p3"))
                .addEntries(membership(1, "p1", "p2", "p4"))
                .build()));

        InstallSnapshotReplyProto reply = follower.installSnapshot(snapshot(term, index)
                .setLastRaftConfigurationLogEntryProto(membership(0, "p1", "p2", "p3"))
                .build());

        assertThat(reply.getResult()).isEqualTo(result);
        assertThat(memberIds()).containsExactlyInAnyOrder("p1", "p2", "p4");
    }

    /** Each election writes the membership again, so the leader's entry is often newer than its snapshot. */
    @Test
    void theMembershipOfASnapshotOutlastsTheEntriesThatFollowIt() throws Exception {
        matched(follower.appendEntriesAsync(append(1, 0, -1).toBuilder()
                .addEntries(membership(0, "p1", "p2", "p3"))
                .build()));

        InstallSnapshotReplyProto reply = follower.installSnapshot(snapshot(1, 5)
                .setLastRaftConfigurationLogEntryProto(membership(9, "p1", "p2", "p4"))
                .build());
        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
        assertThat(matched(follower.appendEntriesAsync(append(1, 6, 7)))).isEqualTo(7);

        assertThat(memberIds()).containsExactlyInAnyOrder("p1", "p2", "p4");
    }

    /** Ratis would not start again with two memberships for one index, one in its file and one in the log. */
    @Test
    void aSnapshotChangesTheStoredMembershipJustBeforeItsInstallation() throws Exception {
        matched(follower.appendEntriesAsync(append(1, 0, -1).toBuilder()
                .addEntries(membership(0, "p1", "p2", "p3"))
                .build()));
        InstallSnapshotRequestProto.Builder chunk =
                snapshot(2, 5).setLastRaftConfigurationLogEntryProto(membership(0, "p1", "p2", "p4"));

        chunk.getSnapshotChunkBuilder().setDone(false);
        follower.installSnapshot(chunk.build());
        assertThat(membershipFile()).doesNotExist();

        chunk.getSnapshotChunkBuilder().setRequestIndex(1).setDone(true);
        follower.installSnapshot(chunk.build());
        assertThat(storedAtInstallation).isEqualTo(membership(5, "p1", "p2", "p4"));
    }

    /** Ratis empties its file on a full disk, and does not tell the state machine, which would write it or stop. */
    @Test
    void theStateMachineLearnsAMembershipThatRatisFailedToStore() throws Exception {
        ratisCanStoreMembers = false;
        InstallSnapshotRequestProto request = snapshot(1, 5)
                .setLastRaftConfigurationLogEntryProto(membership(0, "p1", "p2", "p4"))
                .build();

        assertThatThrownBy(() -> follower.installSnapshot(request)).hasMessageContaining("raft-meta.conf.tmp");

        assertThat(announced).isEqualTo(membership(5, "p1", "p2", "p4").getConfigurationEntry());
    }

    private Path membershipFile() {
        return directory.resolve("raft/" + group + "/current/raft-meta.conf");
    }

    /** A snapshot in one chunk, whose last entry has the term 1. */
    private InstallSnapshotRequestProto.Builder snapshot(long leaderTerm, long index) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(from("p2"))
                .setLeaderTerm(leaderTerm)
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setTermIndex(TermIndexProto.newBuilder().setTerm(1).setIndex(index))
                        .setDone(true));
    }

    private LogEntryProto membership(long index, String... ids) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(1).setIndex(index);
        for (String id : ids) {
            Peer peer = members.stream()
                    .filter(member -> member.id().equals(id))
                    .findAny()
                    .orElse(new Peer(id, "127.0.0.1:3"));
            entry.getConfigurationEntryBuilder()
                    .addPeers(Membership.toRatis(peer).getRaftPeerProto());
        }
        return entry.build();
    }

    private List<String> memberIds() throws IOException {
        return ratis.getDivision(RaftGroupId.valueOf(group)).getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .toList();
    }

    private static AppendEntriesRequestProto committing(long index, AppendEntriesRequestProto request) {
        return request.toBuilder().setLeaderCommit(index).build();
    }

    /** Ratis reports such entries as written before their sync. */
    @Test
    void entriesBelowTheOldFlushIndexAreNotAcknowledgedBeforeTheirSync() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 3)))).isEqualTo(3);
        CompletableFuture<Void> oldSync = new CompletableFuture<>();
        disk = oldSync;
        syncBegun = new CompletableFuture<>();
        var unused = follower.appendEntriesAsync(append(1, 4, 4));
        syncBegun.get(1, TimeUnit.MINUTES);
        var first = follower.appendEntriesAsync(append(2, 1, 2));
        var more = follower.appendEntriesAsync(append(2, 1, 3));

        disk = new CompletableFuture<>();
        oldSync.complete(null);

        assertThatThrownBy(() -> matched(first)).hasMessageContaining("was not written");
        disk.complete(null);
        assertThat(matched(more)).isEqualTo(3);
    }

    /** The old leader would commit an entry that the new leader lacks. */
    @Test
    void anEntryIsRefusedAfterAVoteThatDidNotSeeIt() throws Exception {
        assertOvertakenEntryIsRefused(
                "requestVote", () -> assertThat(votesFor("p3", 2)).isTrue());
    }

    /** The old leader's entry could replace one that the heartbeat has committed. */
    @Test
    @ResourceLock("RaftServerImpl.appendEntries")
    void anEntryIsRefusedAfterAHeartbeatOfTheNextLeader() throws Exception {
        assertOvertakenEntryIsRefused("appendEntries", () -> follower.appendEntriesAsync(append(2, 1, 0)));
    }

    /** Sends an entry when Ratis begins with the request. A read lock keeps the entry out of the log meanwhile. */
    private void assertOvertakenEntryIsRefused(String method, Callable<?> request) throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 0)))).isZero();
        var reply = new FutureTask<>(() -> follower.appendEntriesAsync(append(1, 1, 1)));
        Thread oldLeader = new Thread(reply);
        Thread test = Thread.currentThread();
        CodeInjectionForTesting.put("RaftServerImpl." + method, (local, remote, arguments) -> {
            if (Thread.currentThread() == test) {
                oldLeader.start();
                await().until(() -> oldLeader.getState() != Thread.State.RUNNABLE);
            }
            return true;
        });
        try (var unused = ((RaftLogBase) log()).readLock()) {
            request.call();
        } finally {
            CodeInjectionForTesting.remove("RaftServerImpl." + method);
        }

        assertThat(reply.get(1, TimeUnit.MINUTES).get(1, TimeUnit.MINUTES).getResult())
                .isEqualTo(AppendResult.NOT_LEADER);
    }

    @Test
    void aRefusedAppendPreventsNeitherLaterAppendsNorAnElection() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 0)))).isZero();
        AppendEntriesRequestProto.Builder fallingTerm = append(1, 1, 1).toBuilder();
        fallingTerm.getEntriesBuilder(0).setTerm(0);
        assertThatThrownBy(() -> matched(follower.appendEntriesAsync(fallingTerm.build())))
                .hasStackTraceContaining("validateLogEntry");

        assertThat(matched(follower.appendEntriesAsync(append(1, 1, 2)))).isEqualTo(2);
        DivisionInfo info = ratis.getDivision(RaftGroupId.valueOf(group)).getInfo();
        await().atMost(Duration.ofSeconds(30)).until(() -> info.getLeaderId() == null);
    }

    /** A leader's new connection delivers entries while the old one still does. */
    @Test
    void appendsFromSeveralThreadsAllSucceed() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 0)))).isZero();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Callable<Long>> appends = new ArrayList<>();
            for (int i = 1; i <= 100; i++) {
                AppendEntriesRequestProto request = append(1, 1, 20L * i);
                appends.add(() -> matched(follower.appendEntriesAsync(request)));
            }
            for (Future<Long> match : threads.invokeAll(appends)) {
                assertThat(match.get()).isLessThanOrEqualTo(log().getFlushIndex());
            }
        } finally {
            threads.shutdown();
        }
        assertThat(log().getFlushIndex()).isEqualTo(2_000);
    }

    @Test
    void theEntriesOfAnotherLeaderAreNotTakenForThoseOfTheLast() throws Exception {
        assertThat(matched(follower.appendEntriesAsync(append(1, 0, 0)))).isZero();
        disk = new CompletableFuture<>();
        var old = follower.appendEntriesAsync(append(1, 1, 3));
        var other = follower.appendEntriesAsync(append(2, 1, 3));
        disk.complete(null);
        assertThatThrownBy(() -> matched(old)).hasMessageContaining("was not written");
        assertThat(matched(other)).isEqualTo(3);
        assertThat(log().getTermIndex(3).getTerm()).isEqualTo(2);
    }

    private static long matched(CompletableFuture<AppendEntriesReplyProto> reply) throws Exception {
        AppendEntriesReplyProto answer = reply.get(1, TimeUnit.MINUTES);
        assertThat(answer.getResult()).isEqualTo(AppendResult.SUCCESS);
        return answer.getMatchIndex();
    }

    private RaftLog log() throws IOException {
        return ratis.getDivision(RaftGroupId.valueOf(group)).getRaftLog();
    }

    /** Linux reports a lost page once, so a second sync would succeed. */
    @Test
    void afterAFailedSyncNothingIsAcknowledged() throws Exception {
        disk = CompletableFuture.failedFuture(new IOException("the disk is broken"));
        CompletableFuture<AppendEntriesReplyProto> first = follower.appendEntriesAsync(append(1, 0, 0));
        await().until(stops::halted);
        disk = CompletableFuture.completedFuture(null);
        CompletableFuture<AppendEntriesReplyProto> second = follower.appendEntriesAsync(append(1, 0, 0));
        assertThat(second).failsWithin(Duration.ofMinutes(1)).withThrowableOfType(ExecutionException.class);
        assertThat(first).failsWithin(Duration.ofMinutes(1)).withThrowableOfType(ExecutionException.class);
    }

    /** The candidate has won the pre-vote while the leader was silent, and requests the vote much later. */
    @Test
    void aVoteIsToldWhenTheLastLeaderNoLongerAnswersReads() throws Exception {
        follower.appendEntriesAsync(append(1, 0, 0)).get(1, TimeUnit.MINUTES);
        long heard = System.nanoTime();
        follower.appendEntriesAsync(append(1, 0, -1)).get(1, TimeUnit.MINUTES);
        assertThat(votesFor("p3", 2)).isTrue();
        assertLeaseHasPassed(heard);
    }

    @Test
    void aDeposedLeaderIsRefusedTooLateToRenewItsLease() throws Exception {
        follower.appendEntriesAsync(heartbeat("p3", 2)).get(1, TimeUnit.MINUTES);
        long sent = System.nanoTime();
        AppendEntriesReplyProto reply =
                follower.appendEntriesAsync(heartbeat("p2", 1)).get(1, TimeUnit.MINUTES);

        assertThat(reply.getResult()).isEqualTo(AppendResult.NOT_LEADER);
        assertLeaseHasPassed(sent);
    }

    @Test
    void aDeposedLeaderDoesNotHideTheLeaseOfItsSuccessor() throws Exception {
        long heard = System.nanoTime();
        follower.appendEntriesAsync(heartbeat("p3", 2)).get(1, TimeUnit.MINUTES);
        var refused = follower.appendEntriesAsync(heartbeat("p2", 1));

        assertThat(votesFor("p2", 3)).isTrue();
        assertLeaseHasPassed(heard);
        refused.get(1, TimeUnit.MINUTES);
    }

    @Test
    void aTermThatCouldNotBeWrittenStopsTheMemberBeforeEntriesAreAcknowledged() throws Exception {
        Path files = directory.resolve("raft/" + group + "/current");
        Path inTheWay = Files.createDirectory(files.resolve("raft-meta.tmp"));
        assertThat(follower.appendEntriesAsync(heartbeat("p2", 7))).failsWithin(Duration.ofMinutes(1));
        Files.delete(inTheWay);

        assertThat(follower.appendEntriesAsync(append(7, 0, 0))).failsWithin(Duration.ofMinutes(1));
        assertThat(stops.failure().orElseThrow()).hasMessageContaining("raft-meta");
    }

    private static void assertLeaseHasPassed(long sinceNanos) {
        double lease = TIMEOUT.toNanos() * RatisProperties.LEASE_RATIO;
        assertThat((double) (System.nanoTime() - sinceNanos)).isGreaterThanOrEqualTo(lease);
    }

    private boolean votesFor(String candidate, long term) throws IOException {
        return follower.requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(from(candidate))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(1))
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private AppendEntriesRequestProto heartbeat(String leader, long term) {
        return append(term, 0, -1).toBuilder().setServerRequest(from(leader)).build();
    }

    private RaftRpcRequestProto from(String peer) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(peer))
                .setReplyId(ByteString.copyFromUtf8("p1"))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(group).toByteString()))
                .setCallId(++calls)
                .build();
    }

    /** @param last index of the last entry; less than {@code first} for a heartbeat */
    private AppendEntriesRequestProto append(long term, long first, long last) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from("p2"))
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addAllEntries(LongStream.rangeClosed(first, last)
                        .mapToObj(index -> LogEntryProto.newBuilder()
                                .setTerm(term)
                                .setIndex(index)
                                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                        .setClientId(ByteString.copyFrom(new byte[16]))
                                        .setLogData(ByteString.copyFromUtf8("x")))
                                .build())
                        .toList());
        if (first > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(first - 1));
        }
        return request.build();
    }

    private final class Machine extends BaseStateMachine {
        private final StateMachineStorage snapshots = new SimpleStateMachineStorage() {
            @Override
            public File getTmpDir() {
                return directory.resolve("received").toFile();
            }
        };

        private volatile SnapshotInfo installed;

        @Override
        public void pause() {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
            installed = new FileListSnapshotInfo(List.of(), 1, 5);
            try {
                storedAtInstallation = LogEntryProto.parseFrom(Files.readAllBytes(membershipFile()));
                if (!ratisCanStoreMembers) {
                    Files.createDirectory(membershipFile().resolveSibling("raft-meta.conf.tmp"));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto group) {
            announced = group;
        }

        @Override
        public SnapshotInfo getLatestSnapshot() {
            return installed;
        }

        @Override
        public StateMachineStorage getStateMachineStorage() {
            return snapshots;
        }

        @Override
        public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage) throws IOException {
            super.initialize(server, id, storage);
            DurableVotes.install(storage, this);
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            try {
                marker.beforeSync(index);
                CompletableFuture<Void> sync = disk;
                syncBegun.complete(null);
                return sync;
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
            stops.fail("writing the log failed", cause);
        }
    }
}
