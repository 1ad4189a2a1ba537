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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
    void aLeaderThatCannotReadItsLogPausesAndClosesItsCallsBeforeItTriesAgain() throws IOException {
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

            long startNanos = System.nanoTime();
            try (Line replaced = new Line("server.leader.LogAppenderDaemon", ".*->p3.* failed");
                    Line closed = new Line("grpc.server.GrpcServerProtocolService", "p3: Completed APPEND_ENTRIES.*")) {
                group.start("p3");

                assertThat(Duration.ofNanos(replaced.awaitNanos() - startNanos)).isGreaterThan(Duration.ofSeconds(5));
                closed.awaitNanos();
            }

            for (Path segment : segments) {
                Files.move(hidden(segment), segment);
            }
            group.awaitSameRows();
        }
    }

    private List<Path> closedSegments(Path except) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().matches("log_\\d+-\\d+"))
                    .filter(file -> !file.startsWith(except))
                    .toList();
        }
    }

    private static Path hidden(Path segment) {
        return segment.resolveSibling("hidden-" + segment.getFileName());
    }

    /** Notes when Ratis first logs a line. */
    private static final class Line extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final CompletableFuture<Long> loggedNanos = new CompletableFuture<>();
        private final Logger logger;
        private final Level level;
        private final String pattern;

        Line(String ratisClass, String pattern) {
            this.logger = (Logger) LoggerFactory.getLogger("org.apache.ratis." + ratisClass);
            this.level = logger.getLevel();
            this.pattern = "(?s)" + pattern;
            start();
            logger.setLevel(Level.INFO);
            logger.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().matches(pattern)) {
                loggedNanos.complete(System.nanoTime());
            }
        }

        long awaitNanos() {
            await(pattern).atMost(TestGroup.TIMEOUT).until(loggedNanos::isDone);
            return loggedNanos.join();
        }

        @Override
        public void close() {
            logger.detachAppender(this);
            logger.setLevel(level);
        }
    }
}
