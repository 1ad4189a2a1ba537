package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.StringValue;
import io.ozone.common.error.OzoneException;
import io.ozone.raft.ratis.PausingAppender;
import io.ozone.raft.ratis.PausingAppenderTest;
import io.ozone.raft.ratis.RatisInternals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Running peers that are cut off from each other: tests the leader's lease and the log. */
@Timeout(300)
@Isolated("the cut is made for the whole process")
@Tag("slow")
class PartitionTest {
    private static final List<String> MESSAGES =
            List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote", "RaftServerImpl.installSnapshot");

    @TempDir
    Path root;

    private volatile String isolated = "";

    @AfterEach
    void heal() {
        MESSAGES.forEach(CodeInjectionForTesting::remove);
    }

    private void isolate(String id) {
        isolated = id;
        for (String message : MESSAGES) {
            CodeInjectionForTesting.put(message, (local, remote, arguments) -> {
                boolean cut = isolated.equals(String.valueOf(local)) || isolated.equals(String.valueOf(remote));
                if (cut) {
                    throw new IllegalStateException("the network is cut");
                }
                return false;
            });
        }
    }

    @Test
    void anIsolatedLeaderNeverReadsWhatIsNoLongerTrue() {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("put n 0");
            RaftNode<StringValue, StringValue> old = group.leader();
            isolate(old.self().id());
            int acknowledged = 0;
            int refused = 0;
            while (acknowledged < 20 || refused < 20) {
                int before = acknowledged;
                try {
                    old.readBarrier().join();
                    String read = old.store().reader().get(WordState.WORDS, "n").orElseThrow();
                    assertThat(Integer.parseInt(read)).isGreaterThanOrEqualTo(before);
                } catch (CompletionException e) {
                    refused++;
                }
                acknowledged = write(group, old, acknowledged);
            }
            assertThat(old.isLeader()).isFalse();
        }
    }

    /** Ratis alone would answer: the others have once confirmed this leader, and nothing was written since. */
    @Test
    void aLeaderWithoutALeaseDoesNotReadBecauseItLedBefore() {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("put n 0");
            RaftNode<StringValue, StringValue> leader;
            CompletableFuture<Void> confirmed;
            do {
                leader = group.leader();
                loseLease(leader);
                confirmed = leader.readBarrier();
                isolated = "";
                await().atMost(TestGroup.TIMEOUT).until(confirmed::isDone);
            } while (confirmed.isCompletedExceptionally());

            loseLease(leader);
            assertThat(leader.readBarrier())
                    .failsWithin(TestGroup.TIMEOUT)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(OzoneException.class);
        }
    }

    private void loseLease(RaftNode<StringValue, StringValue> leader) {
        isolate(leader.self().id());
        await().pollInterval(Duration.ofMillis(5)).until(() -> !leader.lease().isHeld());
    }

    /** @return the new last acknowledged number, if there was a leader to acknowledge it */
    private static int write(TestGroup group, RaftNode<StringValue, StringValue> old, int last) {
        for (RaftNode<StringValue, StringValue> node : group.nodes()) {
            if (node != old && node.isLeader()) {
                try {
                    node.submit(StringValue.of("put n " + (last + 1))).join();
                    return last + 1;
                } catch (CompletionException e) {
                    return last; // it lost the leadership again
                }
            }
        }
        return last;
    }

    @Test
    void whatAnIsolatedLeaderTookIsGivenUpAndRepeatedOnce() {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("add n 1");
            RaftNode<StringValue, StringValue> old = group.leader();
            isolate(old.self().id());
            var open = old.submit(TestGroup.client(7), 1, StringValue.of("add n 1"));
            await().atMost(TestGroup.TIMEOUT).until(() -> !old.isLeader());
            assertThat(group.ask(TestGroup.client(7), 1, "add n 1")).isEqualTo("2");
            await().atMost(TestGroup.TIMEOUT).until(open::isDone);
            assertThat(open).isCompletedExceptionally();
            isolated = "";
            group.awaitSameRows();
            assertThat(old.store().reader().get(WordState.WORDS, "n")).contains("2");
        }
    }
    /** A crash at that instant would leave a log that seems to have lost synced entries. */
    @Test
    void theMarkIsLoweredBeforeTheEntriesOfADeposedLeaderAreRemoved() throws IOException {
        Logger writer =
                (Logger) LoggerFactory.getLogger("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker");
        Level level = writer.getLevel();
        try (TestGroup group = TestGroup.started(root, 3)) {
            RaftNode<StringValue, StringValue> old = deposeWithOwnEntry(group);
            long own = lastIndex(old);
            Path mark;
            try (Stream<Path> files = Files.walk(group.raftDirectory(old.self().id()))) {
                mark = files.filter(file -> file.endsWith("synced")).findAny().orElseThrow();
            }
            await().atMost(TestGroup.TIMEOUT).until(() -> indexIn(mark) == own);
            group.ask("add n 1");

            CompletableFuture<Long> atTruncation = new CompletableFuture<>();
            AppenderBase<ILoggingEvent> watch = new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent line) {
                    if (line.getMessage().contains("Truncated log file")) {
                        atTruncation.complete(indexIn(mark));
                    }
                }
            };
            watch.start();
            writer.addAppender(watch);
            writer.setLevel(Level.INFO);
            isolated = "";
            assertThat(atTruncation).succeedsWithin(TestGroup.TIMEOUT, LONG).isLessThan(own);
            await().atMost(TestGroup.TIMEOUT).until(() -> indexIn(mark) >= own);
        } finally {
            writer.detachAndStopAllAppenders();
            writer.setLevel(level);
        }
    }

    @Test
    void anEntryIsSentAgainWhenTheOnlyAcknowledgementIsLost() {
        String afterAppend = "RaftServerImpl.appendEntries.logComplete";
        try (TestGroup group =
                TestGroup.started(root, 2, options -> options.withElectionTimeout(Duration.ofSeconds(3)))) {
            RaftNode<StringValue, StringValue> leader = group.leader();
            RaftServer.Division follower = group.node(group.follower()).division();
            PausingAppender appender = (PausingAppender) PausingAppenderTest.appender(leader, group.follower());
            long end = follower.getRaftLog().getNextIndex();
            AtomicBoolean lost = new AtomicBoolean();
            CodeInjectionForTesting.put(afterAppend, (local, remote, arguments) -> {
                if (follower.getRaftLog().getNextIndex() > end && !lost.getAndSet(true)) {
                    breakConnection(appender);
                }
                return true;
            });

            assertThat(leader.submit(StringValue.of("put key 1"))).succeedsWithin(TestGroup.TIMEOUT);
            assertThat(lost).isTrue();
        } finally {
            CodeInjectionForTesting.remove(afterAppend);
        }
    }

    private static void breakConnection(PausingAppender appender) {
        String type = "grpc.server.GrpcLogAppender";
        Object calls = RatisInternals.read(RatisInternals.field(type, "appendLogRequestObserver"), appender);
        Object call = RatisInternals.read(RatisInternals.field(type + "$StreamObservers", "appendLog"), calls);
        ((StreamObserver<?>) call).onError(new IOException("the connection breaks"));
        await().until(() -> !appender.hasPendingDataRequests());
    }

    /** As a later leader, the member would send the discarded entries to the others. */
    @Test
    void aSnapshotRemovesTheEntriesOfADeposedLeaderThatReachBeyondIt() {
        try (TestGroup group = TestGroup.started(root, 3, TestGroup::shortLog)) {
            RaftNode<StringValue, StringValue> old = deposeWithOwnEntry(group);
            RaftLog log = old.division().getRaftLog();
            TermIndex discarded = log.getLastEntryTermIndex();
            for (int i = 1; i <= 100; i++) {
                log.appendEntry(LogEntryProto.newBuilder()
                                .setTerm(discarded.getTerm())
                                .setIndex(discarded.getIndex() + i)
                                .setMetadataEntry(MetadataProto.getDefaultInstance())
                                .build())
                        .join();
            }
            for (int i = 0; i < 10; i++) {
                group.ask("put k" + i + " " + "x".repeat(40_000));
            }
            // Either of the others may lead when the cut ends.
            long written = group.leader().store().applied().index();
            for (RaftNode<StringValue, StringValue> node : group.nodes()) {
                if (node != old) {
                    await().atMost(TestGroup.TIMEOUT)
                            .until(() -> node.store().applied().index() >= written);
                    node.snapshot();
                    RaftLog purged = node.division().getRaftLog();
                    await().atMost(TestGroup.TIMEOUT).until(() -> purged.getStartIndex() > discarded.getIndex() + 1);
                }
            }

            isolated = "";
            group.awaitSameRows();
            group.ask("add n 1");
            group.awaitSameRows();

            assertThat(log.getSnapshotIndex()).isGreaterThan(discarded.getIndex());
            assertThat(log.getTermIndex(discarded.getIndex())).isNotEqualTo(discarded);
            group.kill(old.self().id());
            group.start(old.self().id());
            group.ask("add n 1");
            group.awaitSameRows();
        }
    }

    /** Returns an isolated peer whose last entry no other peer has. */
    private RaftNode<StringValue, StringValue> deposeWithOwnEntry(TestGroup group) {
        while (true) {
            group.ask("add n 1");
            RaftNode<StringValue, StringValue> old = group.leader();
            isolate(old.self().id());
            long before = lastIndex(old);
            var unused = old.submit(TestGroup.client(7), before, StringValue.of("add n 1"));
            await().atMost(TestGroup.TIMEOUT).until(() -> !old.isLeader());
            if (lastIndex(old) > before) {
                return old;
            }
            isolated = "";
        }
    }

    private static long lastIndex(RaftNode<?, ?> node) {
        return node.division().getRaftLog().getNextIndex() - 1;
    }

    private static long indexIn(Path mark) {
        try {
            return Long.parseLong(Files.readString(mark).replaceFirst("(?s) .*", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
