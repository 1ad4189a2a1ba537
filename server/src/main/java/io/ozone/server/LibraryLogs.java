package io.ozone.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Keeps libraries from logging below INFO, whatever their loggers' levels are. At DEBUG, Jetty and Netty write headers
 * and raw bytes, and Ratis writes entries. These have passwords, tokens, encryption keys and customers' data. The rule
 * names no library, so it also applies to a new one.
 */
public final class LibraryLogs extends TurboFilter {
    public static final Level FINEST = Level.INFO;

    private static final String OWN = "io.ozone";

    private LibraryLogs() {}

    /** Applies the rule to this process, until Logback is reset. */
    public static synchronized void restrict() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getTurboFilterList().stream().noneMatch(LibraryLogs.class::isInstance)) {
            LibraryLogs filter = new LibraryLogs();
            filter.start();
            context.addTurboFilter(filter);
        }
    }

    public static boolean hides(Logger logger, Level level) {
        return !level.isGreaterOrEqual(FINEST) && isLibrary(logger.getName());
    }

    static boolean isLibrary(String logger) {
        return !logger.startsWith(OWN);
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable failure) {
        return hides(logger, level) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
