package io.ozone.raft;


import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/** Notes whether a warning is logged. */
final class Warning extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger;
    private final String pattern;
    private final Level before;
    volatile boolean logged;

    Warning(String name, String pattern) {
        this.logger = (Logger) LoggerFactory.getLogger(name);
        this.pattern = pattern;
        this.before = logger.getLevel();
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
        logger.setLevel(before);
    }
}
