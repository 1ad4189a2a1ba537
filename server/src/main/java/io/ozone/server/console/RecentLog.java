package io.ozone.server.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.ozone.server.audit.AuditLog;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** Keeps the latest log events of the process in memory as {@link SafeLogLine}s, wherever the log itself goes. */
@NullMarked
public final class RecentLog extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int RING_CHARACTERS = 1 << 20;

    private static final String NAME = "recent";
    private static final String ACCESS_LOGGER = "io.ozone.access";

    private record Line(long number, String text) {}

    /** Warnings have their own ring, so that routine lines don't push them out. */
    private final Ring warnings = new Ring();

    private final Ring others = new Ring();
    private long count;

    RecentLog() {}

    /** Records from now on, until Logback is reset. */
    public static void record(LoggerContext context) {
        RecentLog log = new RecentLog();
        log.setName(NAME);
        log.setContext(context);
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
    }

    static String ofProcess() {
        return LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                        && root.getAppender(NAME) instanceof RecentLog log
                ? log.text()
                : "This process keeps no recent log, because another program has set up its logging.\n";
    }

    @Override
    protected void append(ILoggingEvent event) {
        String logger = event.getLoggerName();
        if (!logger.startsWith(AuditLog.S3_GATEWAY) && !logger.equals(ACCESS_LOGGER)) {
            add(event.getLevel().isGreaterOrEqual(Level.WARN) ? warnings : others, SafeLogLine.of(event));
        }
    }

    private synchronized void add(Ring ring, String text) {
        ring.lines.add(new Line(count++, text));
        ring.characters += text.length();
        while (ring.characters > RING_CHARACTERS) {
            ring.characters -= ring.lines.remove().text().length();
        }
    }

    synchronized String text() {
        return Stream.concat(warnings.lines.stream(), others.lines.stream())
                .sorted(Comparator.comparingLong(Line::number))
                .map(Line::text)
                .collect(Collectors.joining());
    }

    private static final class Ring {
        final Deque<Line> lines = new ArrayDeque<>();
        int characters;
    }
}
