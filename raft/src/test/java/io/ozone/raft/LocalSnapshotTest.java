package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.kv.buffer.FlushGate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When snapshots are taken, what they delay, and how much of the log they leave. */
@NullMarked
class LocalSnapshotTest {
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
        try (TestGroup group = TestGroup.started(
                root, 1, options -> TestGroup.shortLog(options).withSegmentBytes(150_000))) {
            RaftNode<StringValue, StringValue> node = group.leader();
            Random random = new Random(1);
            byte[] noise = new byte[75_000];
            for (int row = 0; row < rows; row++) {
                random.nextBytes(noise);
                node.submit(StringValue.of(
                                "put k" + row + " " + Base64.getEncoder().encodeToString(noise)))
                        .join();
            }

            node.snapshot();

            RaftLog log = node.division().getRaftLog();
            assertThat(log.getNextIndex() - log.getStartIndex()).isBetween(fewest, most);
        }
    }
}
