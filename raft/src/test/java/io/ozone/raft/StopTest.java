package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.ozone.raft.ratis.ClosingWatch;
import io.ozone.raft.ratis.RatisInternals;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node must stop, whatever the thread that applies entries is doing. */
@Tag("slow")
class StopTest {
    @TempDir
    Path root;

    @Test
    @Timeout(300)
    void aKillAmidApplyingEndsAndLosesNothingAnswered() {
        TestGroup group = TestGroup.started(root, 1);
        for (int round = 0; round < 4; round++) {
            RaftNode<StringValue, StringValue> node = group.leader();
            List<CompletableFuture<StringValue>> answers = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                answers.add(node.submit(TestGroup.client(round), i, StringValue.of("add n 1")));
            }
            answers.get(500).join();
            group.kill("p1");
            long answered = answers.stream()
                    .filter(answer -> !answer.isCompletedExceptionally() && answer.isDone())
                    .count();
            assertThat(answered).isGreaterThanOrEqualTo(500);
            group.start("p1");
            int client = round;
            for (int i = 0; i < 2_000; i++) {
                answers.set(i, repeat(group, client, i));
            }
            answers.forEach(CompletableFuture::join);
            assertThat(group.read("n")).contains(Integer.toString(2_000 * (round + 1)));
        }
        group.close();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCloseEndsAlthoughACacheEvictionNeedsTheLockOfTheLog() {
        TestGroup group = TestGroup.started(root, 1);
        RaftLogBase log = (RaftLogBase) group.leader().division().getRaftLog();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        AwaitToRun late = new AwaitToRun("late-eviction", () -> {
            begun.complete(null);
            while (log.isOpened()) {
                Thread.onSpinWait();
            }
            log.writeLock().close();
            ended.complete(null);
        });
        Field eviction = RatisInternals.field("server.raftlog.segmented.SegmentedRaftLog", "cacheEviction");
        ((AwaitToRun) RatisInternals.read(eviction, log)).close();
        RatisInternals.write(eviction, log, late.start());
        await().until(() -> {
            late.signal();
            return begun.isDone();
        });

        group.close();

        await().until(ended::isDone);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCloseEndsAlthoughRatisFailsBeforeItHasAppliedAllEntries() throws InterruptedException {
        TestGroup group = TestGroup.started(root, 1);
        group.leader().submit(StringValue.of("add n 1")).join();
        Object updater = ClosingWatch.updaterOf(group.leader().division()).get();
        String type = "server.impl.StateMachineUpdater";
        // As with a backlog of committed entries.
        RatisInternals.write(RatisInternals.field(type, "stopIndex"), updater, new AtomicReference<>(Long.MAX_VALUE));
        Thread applying = (Thread) RatisInternals.read(RatisInternals.field(type, "updater"), updater);
        Thread closing = new Thread(group::close);
        closing.start();
        await().until(() -> isJoined(applying));

        applying.interrupt();

        closing.join();
        group.start("p1");
        await().until(() -> group.read("n").orElse("0").equals("1"));
        group.close();
    }

    private static CompletableFuture<StringValue> repeat(TestGroup group, int client, int call) {
        return group.leader().submit(TestGroup.client(client), call, StringValue.of("add n 1"));
    }

    @Test
    @Timeout(300)
    void aFailureWhileItIsClosedEndsToo() {
        TestGroup group = TestGroup.started(root, 1);
        for (int round = 0; round < 4; round++) {
            RaftNode<StringValue, StringValue> node = group.leader();
            RaftLog log = node.division().getRaftLog();
            long lastAddition = log.getNextIndex() + 499;
            for (int i = 0; i < 500; i++) {
                node.submit(StringValue.of("add n 1"));
            }
            node.submit(StringValue.of("crash"));
            node.submit(StringValue.of("put behind " + round));
            // A close may drop entries that are not synced yet.
            await().pollInterval(Duration.ofMillis(1)).until(() -> log.getFlushIndex() >= lastAddition);
            group.close();
            group.states.get("p1").corrected = true;
            group.start("p1");
            int expected = 500 * (round + 1);
            await().until(() -> group.read("n").orElse("0").equals("" + expected));
            assertThat(group.read("crashed")).isEmpty();
            group.states.get("p1").corrected = false;
        }
        group.close();
    }

    /** Whoever joins a thread waits on its monitor. */
    private static boolean isJoined(Thread thread) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .map(ThreadInfo::getLockInfo)
                .anyMatch(lock -> lock != null && lock.getIdentityHashCode() == System.identityHashCode(thread));
    }
}
