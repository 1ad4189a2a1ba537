package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.raft.snapshot.Holdings;
import io.ozone.raft.snapshot.OfferedFiles;
import io.ozone.raft.snapshot.TableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Counts what a leader sends to a follower that needs a snapshot. Ratis' hook for tests sees each request. */
@Tag("slow")
@ResourceLock("RaftServerImpl.installSnapshot")
class LaggingFollowerTest {
    private static final String HOOK = "RaftServerImpl.installSnapshot";

    @TempDir
    Path root;

    private final List<SnapshotChunkProto> received = new CopyOnWriteArrayList<>();
    private volatile Consumer<SnapshotChunkProto> onRequest = chunk -> {};
    private TestGroup group;
    private String follower;
    private int rows;

    @BeforeEach
    void fallBehind() {
        group = TestGroup.started(
                root, 3, options -> TestGroup.shortLog(options).withElectionTimeout(Duration.ofSeconds(4)));
        RaftGroupId own = RaftGroupId.valueOf(group.groupId);
        CodeInjectionForTesting.put(HOOK, (local, remote, arguments) -> {
            InstallSnapshotRequestProto request = (InstallSnapshotRequestProto) arguments[0];
            if (request.getServerRequest().getRaftGroupId().getId().equals(own.toByteString())) {
                received.add(request.getSnapshotChunk());
                onRequest.accept(request.getSnapshotChunk());
            }
            return true;
        });
        follower = group.follower();
        group.kill(follower);
        writeAndPurge(group.leader());
    }

    @AfterEach
    void stop() {
        CodeInjectionForTesting.remove(HOOK);
        group.close();
    }

    private void writeAndPurge(RaftNode<StringValue, StringValue> leader) {
        IntStream.range(0, 20)
                .mapToObj(any -> leader.submit(StringValue.of("put k" + rows++ + " " + "x".repeat(20_000))))
                .toList()
                .forEach(CompletableFuture::join);
        leader.snapshot();
    }

    /** Runs the action once, when only the last request of the transfer is missing. */
    private void catchUp(Runnable beforeEnd) {
        AtomicBoolean done = new AtomicBoolean();
        onRequest = chunk -> {
            if (chunk.getDone() && !done.getAndSet(true)) {
                beforeEnd.run();
            }
        };
        group.start(follower);
        await().atMost(TestGroup.TIMEOUT).untilTrue(done);
        group.awaitSameRows();
    }

    private List<String> sentTables() {
        return received.stream()
                .flatMap(chunk -> chunk.getFileChunksList().stream())
                .map(file -> Path.of(file.getFilename()).getFileName().toString())
                .filter(name -> name.endsWith(".sst"))
                .toList();
    }

    @Test
    void oneSnapshotIsEnoughWhileTheLeaderWritesAndPurges() {
        RaftNode<StringValue, StringValue> leader = group.leader();
        catchUp(() -> writeAndPurge(leader));
        assertThat(received.stream().map(SnapshotChunkProto::getTermIndex).distinct())
                .hasSize(1);
    }

    @Test
    void aBrokenTransferIsContinuedWithTheMissingFiles() {
        catchUp(() -> {
            throw new IllegalStateException("the connection breaks");
        });
        assertThat(received).filteredOn(SnapshotChunkProto::getDone).hasSizeGreaterThan(1);
        assertThat(sentTables()).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void offeredFilesAreDroppedWhenTheMemberFollowsTheLog() {
        catchUp(() -> {});
        assertThat(Holdings.ask(group.leader().division(), RaftPeerId.valueOf(follower)))
                .hasValueSatisfying(has -> assertThat(has.fingerprints()).isNotEmpty());
        group.ask("add n 1");
        Path offered = root.resolve(follower).resolve("db.receiving").resolve(OfferedFiles.DIRECTORY);
        await().atMost(TestGroup.TIMEOUT).until(() -> Files.notExists(offered));
    }

    @Test
    void aFileThatOnlyLooksLikeTheLeadersIsNotOfferedAgain() throws IOException {
        byte[] bytes = new byte[10_000];
        Path leaders = Files.write(root.resolve("1.sst"), bytes);
        bytes[0] = 1;
        List<Path> own = List.of(Files.write(root.resolve("2.sst"), bytes));
        Path receiving = root.resolve("receiving");
        OfferedFiles offered = new OfferedFiles();
        assertThat(offered.collect(receiving, own)).containsExactly(TableFiles.fingerprint(leaders));

        FileChunkProto reference = FileChunkProto.newBuilder()
                .setFilename("1.sst")
                .setData(ByteString.copyFromUtf8(TableFiles.fingerprint(leaders)))
                .setFileDigest(TableFiles.digest(leaders))
                .build();
        assertThatThrownBy(() -> offered.use(receiving, reference, root.resolve("new")))
                .hasMessageContaining("differs");
        assertThat(offered.collect(receiving, own)).isEmpty();
    }
}
