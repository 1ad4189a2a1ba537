package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.raft.ratis.StagedChange;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A wiped member is added again, and the addition is interrupted. Ratis' hook for tests sees each request. */
@NullMarked
@Tag("slow")
@ResourceLock("RaftServerImpl.installSnapshot")
class RebuildTest {
    private static final String HOOK = "RaftServerImpl.installSnapshot";

    private final List<SnapshotChunkProto> received = new CopyOnWriteArrayList<>();
    private final Random random = new Random(1);
    private volatile boolean refusesLastChunk;
    private TestGroup group;
    private String wiped;
    private Path receiving;
    private int rows;

    @BeforeEach
    void wipeAMember(@TempDir Path root) {
        group = TestGroup.started(
                root, 3, options -> TestGroup.shortLog(options).withElectionTimeout(Duration.ofSeconds(4)));
        RaftGroupId own = RaftGroupId.valueOf(group.groupId);
        CodeInjectionForTesting.put(HOOK, (local, remote, arguments) -> {
            InstallSnapshotRequestProto request = (InstallSnapshotRequestProto) arguments[0];
            if (request.getServerRequest().getRaftGroupId().getId().equals(own.toByteString())) {
                received.add(request.getSnapshotChunk());
                if (refusesLastChunk && request.getSnapshotChunk().getDone()) {
                    throw new IllegalStateException("the connection breaks");
                }
            }
            return true;
        });
        wiped = group.follower();
        receiving = root.resolve(wiped).resolve("db.receiving");
        group.kill(wiped);
        group.wipe(wiped);
        group.leader().removePeer(wiped);
        writeAndPurge();
        group.start(wiped, List.of());
    }

    @AfterEach
    void stop() {
        CodeInjectionForTesting.remove(HOOK);
        group.close();
    }

    @Test
    void aRestartKeepsTheFilesOfTheTransfer() {
        receiveAllButTheEnd();
        List<String> before = sentTables();
        group.kill(wiped);
        writeAndPurge();
        received.clear();

        group.start(wiped, List.of());
        add();

        assertThat(before).isNotEmpty();
        assertThat(sentTables()).isNotEmpty().doesNotContainAnyElementsOf(before);
    }

    @Test
    void aFileThatAPowerFailureHasDamagedIsSentAgain() throws IOException {
        receiveAllButTheEnd();
        group.kill(wiped);
        Path damaged = largestFile();
        try (RandomAccessFile file = new RandomAccessFile(damaged.toFile(), "rw")) {
            file.write(new byte[4096]);
        }
        received.clear();

        group.start(wiped, List.of());
        add();

        assertThat(sentTables()).hasSize(1);
        assertThat(group.failures).isEmpty();
    }

    @Test
    void aNewLeaderSendsItsOwnFilesOnceAndTheOthersAreDropped() throws IOException {
        receiveAllButTheEnd();
        changeLeader();
        writeAndPurge();
        received.clear();

        add();

        assertThat(sentTables()).isNotEmpty().doesNotHaveDuplicates();
        assertThat(StoreFiles.children(receiving)).isEmpty();
    }

    /** The removal leaves the peer as an interrupted addition does: with a snapshot, and behind the log. */
    @Test
    void aPeerThatHasASnapshotGetsOnlyTheLogFromTheNextLeader() {
        add();
        group.kill(wiped);
        group.leader().removePeer(wiped);
        group.ask("put later 1");
        group.awaitSameRows();
        // The peer's last entry is in the open segment, which stays.
        group.nodes().forEach(RaftNode::snapshot);
        changeLeader();
        received.clear();

        group.start(wiped, List.of());
        add();

        assertThat(received).isEmpty();
    }

    @Test
    void filesOfAnEarlierProcessAreDroppedWhenTheMemberFollowsTheLog() throws IOException {
        add();
        group.kill(wiped);
        Path left = Files.createFile(
                Files.createDirectories(receiving.resolve("snapshot-left/1_9")).resolve("7.sst"));

        group.start(wiped, List.of());
        group.ask("put later 1");

        await().atMost(TestGroup.TIMEOUT).until(() -> Files.notExists(left));
    }

    private void writeAndPurge() {
        byte[] noise = new byte[15_000];
        for (int i = 0; i < 20; i++) {
            random.nextBytes(noise);
            group.ask("put k" + rows++ + " " + Base64.getEncoder().encodeToString(noise));
        }
        group.leader().snapshot();
    }

    private void receiveAllButTheEnd() {
        refusesLastChunk = true;
        RaftNode<StringValue, StringValue> leader = group.leader();
        CompletableFuture<Void> addition = CompletableFuture.runAsync(() -> leader.addPeer(group.peer(wiped), false));
        await().atMost(TestGroup.TIMEOUT).until(() -> received.stream().anyMatch(SnapshotChunkProto::getDone));
        assertThat(StagedChange.cancel(leader.division())).isTrue();
        assertThat(addition).failsWithin(TestGroup.TIMEOUT);
    }

    private void changeLeader() {
        RaftNode<StringValue, StringValue> former = group.leader();
        former.transferLeadership();
        await().atMost(TestGroup.TIMEOUT).until(() -> !group.leader().self().equals(former.self()));
    }

    private void add() {
        refusesLastChunk = false;
        group.leader().addPeer(group.peer(wiped), false);
        group.awaitSameRows();
    }

    private List<String> sentTables() {
        return received.stream()
                .flatMap(chunk -> chunk.getFileChunksList().stream())
                .map(file -> Path.of(file.getFilename()).getFileName().toString())
                .filter(name -> name.endsWith(".sst"))
                .toList();
    }

    private Path largestFile() throws IOException {
        try (Stream<Path> files = Files.walk(receiving)) {
            return files.max((one, other) ->
                            Long.compare(one.toFile().length(), other.toFile().length()))
                    .orElseThrow();
        }
    }
}
