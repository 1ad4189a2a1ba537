package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.ozone.common.rpc.FreePort;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server with two groups, like a datanode. A fault happens after Ratis has voted, and before the vote is synced. */
class DurableRepliesTest {
    @TempDir
    Path directory;

    private final RaftGroupId hit = RaftGroupId.randomId();
    private final RaftGroupId other = RaftGroupId.randomId();
    private final Set<RaftGroupId> failed = ConcurrentHashMap.newKeySet();
    private final DurableReplies replies = new DurableReplies();
    private RaftServer ratis;
    private RaftServer voter;
    private Path files;
    private Path movedFiles;
    private Callable<?> afterVote;

    @BeforeEach
    void start() throws IOException {
        List<Peer> members = List.of(peer("p1"), peer("p2"), peer("p3"));
        ratis = start(members.get(0), members, Duration.ofMinutes(10), replies);
        voter = replies.wrap(withFaults());
        files = ratis.getDivision(hit)
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath();
        movedFiles = directory.resolve("moved");
    }

    private RaftServer start(Peer self, List<Peer> members, Duration electionTimeout, DurableReplies replies)
            throws IOException {
        Path home = directory.resolve(self.id());
        RaftOptions options = RaftOptions.of(UUID.randomUUID(), self, members, home.resolve("raft"), home.resolve("db"))
                .withElectionTimeout(electionTimeout);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self.id()))
                .setStateMachineRegistry(group -> new BaseStateMachine() {
                    @Override
                    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
                        failed.add(group);
                    }
                })
                .setProperties(RatisProperties.of(options))
                .setParameters(replies.parameters())
                .build();
        server.start();
        for (RaftGroupId id : List.of(hit, other)) {
            RaftGroup group = RaftGroup.valueOf(
                    id, members.stream().map(Membership::toRatis).toList());
            server.groupManagement(GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 1, group));
        }
        return server;
    }

    @AfterEach
    void stop() throws IOException {
        ratis.close();
    }

    @Test
    void aGroupThatIsRemovedDuringItsVoteLeavesTheOthersVoting() throws IOException {
        assertThatIOException()
                .isThrownBy(() -> votes(
                        hit,
                        () -> ratis.groupManagement(GroupManagementRequest.newRemove(
                                ClientId.randomId(), ratis.getId(), 2, hit, true, false))));

        assertThat(votes(other)).isTrue();
    }

    /** A process without free file handles fails at the same step. */
    @Test
    void aDirectoryThatCannotBeOpenedFailsOnlyThatVote() throws IOException {
        assertThatIOException().isThrownBy(() -> votes(hit, () -> Files.move(files, movedFiles)));

        assertThat(votes(other)).isTrue();
        Files.move(movedFiles, files);
        assertThat(votes(hit)).isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a /dev/null that can be opened but not synced")
    void aFailedSyncStopsOnlyTheVotesOfItsGroup() throws IOException {
        assertThatIOException()
                .isThrownBy(() -> votes(hit, () -> {
                    Files.move(files, movedFiles);
                    return Files.createSymbolicLink(files, Path.of("/dev/null"));
                }));
        Files.delete(files);
        Files.move(movedFiles, files);

        assertThatIOException().isThrownBy(() -> votes(hit)).withMessageContaining("since a sync failed");
        assertThatIOException().isThrownBy(() -> replies.syncTerm(ratis.getDivision(hit), 2));
        assertThat(failed).containsExactly(hit);
        assertThat(votes(other)).isTrue();
    }

    @Test
    void leaderAndFollowerSyncTheirTermBeforeAnEntryIsCommitted() throws IOException {
        Set<String> synced = ConcurrentHashMap.newKeySet();
        class Watched extends DurableReplies {
            @Override
            void syncTerm(RaftServer.Division division, long term) throws IOException {
                super.syncTerm(division, term);
                synced.add(division.getMemberId().toString());
            }
        }
        List<Peer> members = List.of(peer("a"), peer("b"));
        try (RaftServer a = start(members.get(0), members, Duration.ofMillis(700), new Watched());
                RaftServer b = start(members.get(1), members, Duration.ofMillis(700), new Watched())) {
            await().atMost(TestGroup.TIMEOUT)
                    .until(() -> a.getDivision(hit).getRaftLog().getLastCommittedIndex() >= 0);

            assertThat(synced).contains(a.getId() + "@" + hit, b.getId() + "@" + hit);
        }
    }

    private boolean votes(RaftGroupId group) throws IOException {
        return votes(group, () -> null);
    }

    private boolean votes(RaftGroupId group, Callable<?> fault) throws IOException {
        afterVote = fault;
        return voter.requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8("p2"))
                                .setReplyId(ByteString.copyFromUtf8("p1"))
                                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                        .setCandidateTerm(2)
                        .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(1))
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private RaftServer withFaults() {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(ratis, arguments);
                if (method.getName().equals("requestVote")) {
                    afterVote.call();
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (RaftServer)
                Proxy.newProxyInstance(RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, handler);
    }

    private static Peer peer(String id) {
        return new Peer(id, "127.0.0.1:" + FreePort.on("127.0.0.1"));
    }
}
