package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.common.raftlog.RaftLogFiles;
import io.ozone.kv.buffer.FlushGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When snapshots are taken, what they delay, and how much of the log they leave. */
@NullMarked
class LocalSnapshotTest {
    private static final String HOOK = "RaftServerImpl.installSnapshot";

    @Test
    void commandsAreAppliedWhileASnapshotWaitsForTheDisk(@TempDir Path root) {
        try (TestGroup group = new TestGroup(root, 1, TestGroup::shortLog);
                FlushGate gate = new FlushGate()) {
            group.storeOptions = gate.in(group.storeOptions.withFlushInterval(Duration.ofDays(1)));
            group.startAll();
            group.ask("put a 1");
            RaftNode<StringValue, StringValue> node = group.leader();

            CompletableFuture<Long> snapshot = CompletableFuture.supplyAsync(node::snapshot);
            await().atMost(TestGroup.TIMEOUT).until(gate::isReached);

            assertThat(node.submit(StringValue.of("put b 2"))).succeedsWithin(TestGroup.TIMEOUT);
            assertThat(snapshot).isNotDone();
            gate.close();
            assertThat(snapshot).succeedsWithin(TestGroup.TIMEOUT);
        }
    }

    @Test
    void entriesWithoutCommandsAlsoBeginASnapshot(@TempDir Path root) {
        try (TestGroup group = TestGroup.started(root, 1, options -> options.withSnapshotThreshold(20, 0))) {
            RaftNode<StringValue, StringValue> node = group.leader();
            for (int i = 0; i < 20; i++) {
                node.commitEmptyEntry().join();
            }

            await().atMost(TestGroup.TIMEOUT)
                    .until(() -> node.division().getStateMachine().getLatestSnapshot() != null);
        }
    }

    /** An entry has 0.1 MB. The log keeps whole megabytes, and its open segment. */
    @ParameterizedTest
    @CsvSource({"30, 1, 1", "300, 15, 30"})
    void theLogKeepsATenthOfTheStore(int rows, long fewest, long most, @TempDir Path root) {
        try (TestGroup group = withRows(root, 1, rows)) {
            group.leader().snapshot();

            assertThat(entriesOf(group.leader())).isBetween(fewest, most);
        }
    }

    @Test
    void aFailedCheckpointGivesTheReserveBackButKeepsWhatFollowsTheLastOne(@TempDir Path root) throws IOException {
        try (TestGroup group = withRows(root, 1, 150)) {
            RaftNode<StringValue, StringValue> node = group.leader();
            long checkpoint = node.snapshot();
            assertThat(entriesOf(node)).isGreaterThan(5);
            write(group, "later", 3);
            Path checkpoints = root.resolve("p1/db.checkpoints");
            Files.move(checkpoints, root.resolve("aside"));
            Files.createFile(checkpoints);

            assertThatThrownBy(node::snapshot).hasMessageContaining("the snapshot of peer p1 has failed");

            assertThat(node.division().getRaftLog().getStartIndex()).isBetween(checkpoint, checkpoint + 1);
        }
    }

    @Test
    @Tag("slow")
    @ResourceLock(HOOK)
    void aFollowerGivesTheReserveBackWhenASnapshotBeginsToArrive(@TempDir Path root) throws IOException {
        try (TestGroup group = withRows(root, 3, 150)) {
            group.awaitSameRows();
            String id = group.follower();
            group.node(id).snapshot();
            assertThat(entriesOf(group.node(id))).isGreaterThan(5);
            group.kill(id);
            write(group, "later", 30);
            group.nodes().forEach(RaftNode::snapshot);
            Path log = group.raftDirectory(id).resolve(group.groupId.toString());
            List<Path> reserve = RaftLogFiles.of(log).subList(0, 4);
            CompletableFuture<List<Path>> leftAtFirstChunk = new CompletableFuture<>();
            ByteString own = RaftGroupId.valueOf(group.groupId).toByteString();
            CodeInjectionForTesting.put(HOOK, (local, remote, arguments) -> {
                InstallSnapshotRequestProto request = (InstallSnapshotRequestProto) arguments[0];
                if (request.getServerRequest().getRaftGroupId().getId().equals(own)) {
                    leftAtFirstChunk.complete(
                            reserve.stream().filter(Files::exists).toList());
                }
                return true;
            });

            group.start(id);

            assertThat(leftAtFirstChunk).succeedsWithin(TestGroup.TIMEOUT).isEqualTo(List.of());
            group.awaitSameRows();
        } finally {
            CodeInjectionForTesting.remove(HOOK);
        }
    }

    private static TestGroup withRows(Path root, int peers, int rows) {
        TestGroup group = TestGroup.started(
                root, peers, options -> TestGroup.shortLog(options).withSegmentBytes(150_000));
        write(group, "k", rows);
        return group;
    }

    private static void write(TestGroup group, String prefix, int rows) {
        Random random = new Random(prefix.hashCode());
        byte[] noise = new byte[75_000];
        for (int row = 0; row < rows; row++) {
            random.nextBytes(noise);
            group.ask("put " + prefix + row + " " + Base64.getEncoder().encodeToString(noise));
        }
    }

    private static long entriesOf(RaftNode<StringValue, StringValue> node) {
        RaftLog log = node.division().getRaftLog();
        return log.getNextIndex() - log.getStartIndex();
    }
}
