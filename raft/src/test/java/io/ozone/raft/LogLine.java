package io.ozone.raft;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import org.slf4j.LoggerFactory;

/** Notes whether a line is logged. */
public final class LogLine extends UnsynchronizedAppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger;
    private final String pattern;
    private final Level before;
    private final Runnable onFirst;
    public volatile boolean logged;

    public LogLine(String name, String pattern) {
        this(name, pattern, () -> {});
    }

    /** @param onFirst holds up the thread that logs the line */
    LogLine(String name, String pattern, Runnable onFirst) {
        this.onFirst = onFirst;
        this.logger = (Logger) LoggerFactory.getLogger(name);
        this.pattern = pattern;
        this.before = logger.getLevel();
        start();
        logger.setLevel(Level.INFO);
        logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!logged && event.getFormattedMessage().matches(pattern)) {
            logged = true;
            onFirst.run();
        }
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setLevel(before);
    }
}
