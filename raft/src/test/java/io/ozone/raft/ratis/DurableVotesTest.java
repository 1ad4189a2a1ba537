package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ozone.common.rpc.FreePort;
import io.ozone.raft.Membership;
import io.ozone.raft.Peer;
import io.ozone.raft.RaftOptions;
import io.ozone.raft.RatisProperties;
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
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server with two groups, like a datanode. */
class DurableVotesTest {
    @TempDir
    Path directory;

    private final RaftGroupId hit = RaftGroupId.randomId();
    private final RaftGroupId other = RaftGroupId.randomId();
    private final Set<RaftGroupId> failed = ConcurrentHashMap.newKeySet();
    private final DurableReplies replies = new DurableReplies();
    private RaftServer ratis;
    private RaftServer voter;
    private Path files;
    private Callable<?> afterVote;

    @BeforeEach
    void start() throws IOException {
        List<Peer> members = List.of(peer("p1"), peer("p2"), peer("p3"));
        Peer self = members.get(0);
        RaftOptions options = RaftOptions.of(
                        UUID.randomUUID(), self, members, directory.resolve("raft"), directory.resolve("db"))
                .withElectionTimeout(Duration.ofMinutes(10));
        ratis = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self.id()))
                .setStateMachineRegistry(group -> new BaseStateMachine() {
                    @Override
                    public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage) throws IOException {
                        super.initialize(server, id, storage);
                        DurableVotes.install(storage, this);
                    }

                    @Override
                    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
                        failed.add(group);
                    }
                })
                .setProperties(RatisProperties.of(options))
                .setParameters(replies.parameters(null, null))
                .build();
        ratis.start();
        for (RaftGroupId id : List.of(hit, other)) {
            RaftGroup group = RaftGroup.valueOf(
                    id, members.stream().map(Membership::toRatis).toList());
            ratis.groupManagement(GroupManagementRequest.newAdd(ClientId.randomId(), ratis.getId(), 1, group));
        }
        voter = replies.wrap(withFaults());
        files = ratis.getDivision(hit)
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath();
    }

    @AfterEach
    void stop() throws IOException {
        ratis.close();
    }

    @Test
    void aGroupThatIsRemovedDuringItsVoteLeavesTheOthersVoting() throws IOException {
        votes(
                hit,
                () -> ratis.groupManagement(
                        GroupManagementRequest.newRemove(ClientId.randomId(), ratis.getId(), 2, hit, true, false)));

        assertThat(votes(other)).isTrue();
        assertThat(failed).isEmpty();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a /dev/null that can be opened but not synced")
    void aFailedSyncFailsOnlyItsGroupAndForGood() throws IOException {
        Path moved = Files.move(files, directory.resolve("moved"));
        Files.createSymbolicLink(files, Path.of("/dev/null"));
        // Term 0 is written already, so only the sync runs.
        assertThatIOException()
                .isThrownBy(() -> DurableVotes.of(ratis.getDivision(hit)).requireTerm(0));
        Files.delete(files);
        Files.move(moved, files);

        assertThatIOException().isThrownBy(() -> votes(hit)).withMessageContaining("since a write failed");
        assertThat(failed).containsExactly(hit);
        assertThat(votes(other)).isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void aFullDiskLeavesTheEarlierVote() throws IOException {
        assertThat(votes(hit)).isTrue();
        Files.createSymbolicLink(files.resolve("raft-meta.tmp"), Path.of("/dev/full"));

        assertThatIOException()
                .isThrownBy(() -> DurableVotes.of(ratis.getDivision(hit)).requireTerm(3));

        assertThat(files.resolve("raft-meta")).isRegularFile().content().contains("term=2", "votedFor=p2");
    }

    /** The thread of this member's own election can be late with each of these writes. */
    @Test
    void aLateWriteUndoesNoVote() throws IOException {
        assertThat(votes(hit)).isTrue();
        RaftLog log = ratis.getDivision(hit).getRaftLog();

        log.persistMetadata(RaftStorageMetadata.valueOf(1, ratis.getId()));
        log.persistMetadata(RaftStorageMetadata.valueOf(2, null));
        assertThatIOException().isThrownBy(() -> log.persistMetadata(RaftStorageMetadata.valueOf(2, ratis.getId())));

        assertThat(files.resolve("raft-meta")).content().contains("term=2", "votedFor=p2");
        assertThat(failed).isEmpty();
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
