package io.ozone.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.raft.LogLine;
import io.ozone.raft.RaftNode;
import io.ozone.raft.TestGroup;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
public class PausingAppenderTest {
    @TempDir
    Path root;

    @Test
    void aLeaderThatCannotReadItsLogContinuesLaterWithTheSameSender() throws IOException {
        try (TestGroup group = TestGroup.started(root, 3, options -> options.withSegmentBytes(64 << 10))) {
            group.kill("p3");
            for (int i = 0; i < 10; i++) {
                group.ask("put k" + i + " " + "x".repeat(40_000));
            }
            // After a restart, the older segments are only on the disk.
            group.killAll();
            group.start("p1");
            group.start("p2");
            group.ask("put last 1");
            group.awaitSameRows();
            List<Path> segments = closedSegments(group.raftDirectory("p3"));
            for (Path segment : segments) {
                Files.move(segment, hidden(segment));
            }

            String sender = ".*" + RaftGroupId.valueOf(group.groupId) + "->p3";
            try (LogLine replaced =
                            new LogLine("org.apache.ratis.server.leader.LogAppenderDaemon", sender + ".* failed");
                    LogLine paused = new LogLine(PausingAppender.class.getName(), "Entries for " + sender + " .*")) {
                group.start("p3");
                await().atMost(TestGroup.TIMEOUT).until(() -> paused.logged || replaced.logged);
                for (Path segment : segments) {
                    Files.move(hidden(segment), segment);
                }

                group.awaitSameRows();
                assertThat(replaced.logged).as("replaced").isFalse();
            }
        }
    }

    @Test
    void aFollowerOnAnOldCopyCatchesUpWithoutANewEntry() throws IOException {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("put old 1");
            group.awaitSameRows();
            String follower = group.follower();
            group.kill(follower);

            assertCatchesUpTwice(group, follower);
        }
    }

    @Test
    void anOldCopyThatEndsWithADiscardedEntryCatchesUp() throws IOException {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("put old 1");
            group.awaitSameRows();
            group.killAll();
            // A new term gives p1 an entry without rows, which the others never have because p2 forgets it.
            backUp("p2");
            group.start("p1");
            group.start("p2");
            group.leader();
            group.killAll();
            Path term = meta("p2");
            byte[] vote = Files.readAllBytes(term);
            restore("p2");
            Files.write(term, vote);
            group.start("p2");
            group.start("p3");
            group.ask("put other 1");

            assertCatchesUpTwice(group, "p1");
        }
    }

    @Test
    void anIdleLeaderWaitsBetweenItsCallsOfADeadFollower() {
        try (TestGroup group = TestGroup.started(root, 3)) {
            group.ask("put key 1");
            group.awaitSameRows();
            String dead = group.follower();
            LogAppender appender = appender(group.leader(), dead);
            group.kill(dead);

            Set<Timestamp> calls = ConcurrentHashMap.newKeySet();
            await().until(() -> {
                calls.add(appender.getFollower().getLastRpcSendTime());
                return calls.size() > 5 || !appender.isRunning();
            });

            assumeTrue(appender.isRunning(), "the leader has changed");
            // Each turn of the appender's loop takes an id.
            assertThat(appender.getCallId()).isLessThan(2_000);
        }
    }

    public static LogAppender appender(RaftNode<?, ?> leader, String follower) {
        Object role =
                RatisInternals.call(RatisInternals.method("server.impl.RaftServerImpl", "getRole"), leader.division());
        Object state =
                RatisInternals.call(RatisInternals.method("server.impl.RoleInfo", "getLeaderStateNonNull"), role);
        Method find = RatisInternals.method("server.impl.LeaderStateImpl", "getLogAppender", RaftPeerId.class);
        return (LogAppender)
                ((Optional<?>) RatisInternals.call(find, state, RaftPeerId.valueOf(follower))).orElseThrow();
    }

    /** The stopped member catches up, returns to its present files, and catches up again. */
    private void assertCatchesUpTwice(TestGroup group, String member) throws IOException {
        backUp(member);
        group.start(member);
        for (int i = 0; i < 5; i++) {
            group.ask("put new " + i);
        }
        group.awaitSameRows();
        long confirmed = group.node(member).store().applied().index();
        group.kill(member);
        restore(member);

        group.start(member);

        group.awaitSameRows();
        assertThat(group.node(member).store().applied().index()).isGreaterThanOrEqualTo(confirmed);
    }

    private void backUp(String member) throws IOException {
        Path home = root.resolve(member);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(member + "-backup").resolve(home.relativize(file)));
            }
        }
    }

    private void restore(String member) throws IOException {
        Files.move(root.resolve(member), root.resolve(member + "-replaced"));
        Files.move(root.resolve(member + "-backup"), root.resolve(member));
    }

    private Path meta(String member) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(member))) {
            return files.filter(file -> file.endsWith("raft-meta")).findAny().orElseThrow();
        }
    }

    private List<Path> closedSegments(Path except) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().matches("log_\\d+-\\d+"))
                    // The sender then has entries in its buffer when it fails.
                    .filter(file -> !file.getFileName().toString().startsWith("log_0-"))
                    .filter(file -> !file.startsWith(except))
                    .toList();
        }
    }

    private static Path hidden(Path segment) {
        return segment.resolveSibling("hidden-" + segment.getFileName());
    }
}
