package io.ozone.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Isolated("watches Ratis' loggers")
class PausingAppenderTest {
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

            try (Line replaced = new Line("org.apache.ratis.server.leader.LogAppenderDaemon", ".*->p3.* failed");
                    Line paused = new Line(PausingAppender.class.getName(), "Entries for .*->p3 .*")) {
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
            Path home = group.raftDirectory(follower).getParent();
            Path backup = root.resolve("backup");
            group.kill(follower);
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.toList()) {
                    Files.copy(file, backup.resolve(home.relativize(file)));
                }
            }
            group.start(follower);
            group.ask("put new 2");
            group.awaitSameRows();
            long confirmed = group.node(follower).store().applied().index();

            group.kill(follower);
            Files.move(home, root.resolve("replaced"));
            Files.move(backup, home);
            group.start(follower);

            group.awaitSameRows();
            assertThat(group.node(follower).store().applied().index()).isGreaterThanOrEqualTo(confirmed);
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

    /** Notes whether a warning is logged. */
    private static final class Line extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final Logger logger;
        private final String pattern;
        volatile boolean logged;

        Line(String name, String pattern) {
            this.logger = (Logger) LoggerFactory.getLogger(name);
            this.pattern = pattern;
            start();
            logger.setLevel(Level.WARN);
            logger.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().matches(pattern)) {
                logged = true;
            }
        }

        @Override
        public void close() {
            logger.detachAppender(this);
            logger.setLevel(null);
        }
    }
}
