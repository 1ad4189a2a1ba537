package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.common.batch.Burst;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Applied;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.state.CallId;
import io.ozone.raft.state.LogEntry;
import io.ozone.raft.state.Replica;
import io.ozone.raft.state.StateDigest;
import io.ozone.raft.state.Submitted;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BatchedEntriesTest {
    @TempDir
    Path root;

    /** Also the numbers, the cached replies and the rows of refused and repeated commands must agree. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aBatchEqualsItsCommandsInSequence(long seed) {
        Random random = new Random(seed);
        var single = open("single");
        var batched = open("batched");
        List<Submitted<StringValue>> earlier = new ArrayList<>();
        for (int index = 0; index < 100; index++) {
            List<Submitted<StringValue>> entry = randomEntry(random, earlier);
            List<StringValue> expected = entry.stream()
                    .map(one -> single.apply(new Applied(1, single.lastNumber() + 1), one.call(), 0, one.command()))
                    .toList();

            assertThat(batched.apply(
                            new Applied(1, index), entry.get(0).call(), ByteBuffer.wrap(LogEntry.encode(entry))))
                    .isEqualTo(expected);
            if (index % 40 == 39) {
                batched.store().close();
                batched = open("batched");
            }
            assertThat(batched.lastNumber()).isEqualTo(single.lastNumber());
            assertThat(StateDigest.of(batched.store().reader(), WordState.SCHEMA))
                    .isEqualTo(StateDigest.of(single.store().reader(), WordState.SCHEMA));
        }
        for (Submitted<StringValue> one : earlier) {
            assertThat(batched.findReply(one.call())).isPresent().isEqualTo(single.findReply(one.call()));
        }
        single.store().close();
        batched.store().close();
    }

    @Test
    void commandsShareEntriesOnlyAfterFinalizingAndARegroupedRetryAppliesOnce() {
        try (TestGroup group = TestGroup.started(root, 1)) {
            assertThat(entriesForAdding(group, 1, 10)).isEqualTo(10);
            group.ask("finalize");
            assertThat(entriesForAdding(group, 11, 20)).isOne();

            group.killAll();
            group.startAll();

            assertThat(entriesForAdding(group, 16, 25)).isOne();
            assertThat(group.read("n")).contains("25");
        }
    }

    @Test
    void theLimitOfPendingCommandsCountsThoseWithinABatch() {
        try (TestGroup group = TestGroup.started(root, 1, options -> options.withMaxPending(3, 8 << 20))) {
            group.ask("finalize");

            List<CompletableFuture<StringValue>> replies = add(group.leader(), 1, 4);

            assertThat(replies.get(2).join().getValue()).isEqualTo("3");
            assertThatThrownBy(replies.get(3)::join).hasMessageContaining("too many commands");
            assertThat(entriesForAdding(group, 4, 6)).isOne();
        }
    }

    @Test
    void aWaitingCommandIsNotAppendedAfterTheLeaderWasRefused() {
        try (TestGroup group = TestGroup.started(root, 1)) {
            group.ask("finalize");
            var leader = group.leader();
            List<CompletableFuture<StringValue>> replies = new ArrayList<>();

            Burst.run(() -> {
                replies.addAll(add(leader, 1, 1));
                leader.refuseCommands(() -> Optional.of(ErrorCode.INVALID_STATE.failure("a clone")));
            });

            assertThatThrownBy(replies.get(0)::join).hasMessageContaining("a clone");
        }
    }

    @Test
    void aCommandThatWasCheckedInAnEarlierTermIsNotAppended() {
        try (TestGroup group = TestGroup.started(root, 1)) {
            var leader = group.leader();

            assertThatThrownBy(
                            leader.append(leader.term() - 1, List.of(submitted(1, "add n 1")), replies -> replies)
                                    ::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_LEADER));

            assertThat(leader.append(leader.term(), List.of(submitted(1, "add n 1")), replies -> replies)
                            .join())
                    .containsExactly(StringValue.of("1"));
        }
    }

    @Test
    void snapshotsAndPurgesCountCommands() {
        try (TestGroup group = TestGroup.started(
                root, 1, options -> options.withSnapshotThreshold(1_000, 1_000).withSegmentBytes(64 << 10))) {
            group.ask("finalize");

            assertThat(IntStream.range(0, 120)
                            .mapToLong(entry -> entriesForAdding(group, 50 * entry + 1, 50 * entry + 50))
                            .sum())
                    .isEqualTo(120);

            RaftLog log = group.leader().division().getRaftLog();
            await().atMost(Duration.ofMinutes(1)).until(() -> log.getStartIndex() > 0);
            assertThat(log.getNextIndex() - log.getStartIndex()).isGreaterThanOrEqualTo(1_000 / 50);
        }
    }

    /** Otherwise the restore of an older backup, with a smaller offset, could repeat this history's numbers. */
    @Test
    void aRestoreContinuesWithNumbersThatEqualTheIndexes() {
        var replica = open("restored");
        replica.apply(new Applied(1, 0), 0, List.of(submitted(1, "stamp a"), submitted(2, "stamp b")));

        replica.leapTo(new Applied(2, 1_000));

        assertThat(replica.lastNumber()).isEqualTo(1_000);
        replica.store().close();
        replica = open("restored");
        assertThat(replica.lastNumber()).isEqualTo(1_000);
        replica.store().close();
    }

    private static long entriesForAdding(TestGroup group, int firstCall, int lastCall) {
        var leader = group.leader();
        RaftLog log = leader.division().getRaftLog();
        long before = log.getNextIndex();
        assertThat(add(leader, firstCall, lastCall))
                .extracting(reply -> Integer.parseInt(reply.join().getValue()))
                .isEqualTo(IntStream.rangeClosed(firstCall, lastCall).boxed().toList());
        return log.getNextIndex() - before;
    }

    private static List<CompletableFuture<StringValue>> add(
            RaftNode<StringValue, StringValue> leader, int firstCall, int lastCall) {
        List<CompletableFuture<StringValue>> replies = new ArrayList<>();
        Burst.run(() -> IntStream.rangeClosed(firstCall, lastCall)
                .forEach(call -> replies.add(leader.submit(TestGroup.client(77), call, StringValue.of("add n 1")))));
        return replies;
    }

    private static List<Submitted<StringValue>> randomEntry(Random random, List<Submitted<StringValue>> earlier) {
        List<String> forms = List.of("add n# 1", "refuse n#", "delete n#", "demand n#", "stamp s#");
        Set<Submitted<StringValue>> entry = new LinkedHashSet<>();
        for (int left = random.nextInt(1, 12); left > 0; left--) {
            if (!earlier.isEmpty() && random.nextInt(6) == 0) {
                entry.add(earlier.get(random.nextInt(earlier.size())));
            } else {
                String form = forms.get(random.nextInt(forms.size()));
                earlier.add(submitted(earlier.size(), form.replace("#", Integer.toString(random.nextInt(3)))));
                entry.add(earlier.get(earlier.size() - 1));
            }
        }
        return List.copyOf(entry);
    }

    private static Submitted<StringValue> submitted(long call, String command) {
        return new Submitted<>(new CallId(1, 2, call), StringValue.of(command));
    }

    private Replica<StringValue, StringValue, ReplicatedStore> open(String name) {
        Replica<StringValue, StringValue, ReplicatedStore> replica =
                new Replica<>(StringValue.parser(), StringValue.parser(), new WordState(), WordState.SCHEMA);
        replica.use(ReplicatedStore.open(root.resolve(name), replica.schema(), ReplicatedStoreOptions.defaults()));
        return replica;
    }
}
