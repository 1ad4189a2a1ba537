package io.ozone.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Keeps libraries from logging below INFO, whatever their loggers' levels are. At DEBUG, Jetty and Netty write headers
 * and raw bytes, and Ratis writes entries. These have passwords, tokens, encryption keys and customers' data. The rule
 * names no library, so it also applies to a new one.
 *
 * <p>It also drops the errors that Ratis logs when a leader calls a member that is just starting or stopping. That is
 * part of every join and restart, and the leader calls again.
 */
public final class LibraryLogs extends TurboFilter {
    public static final Level FINEST = Level.INFO;

    private static final String OWN = "io.ozone";

    private static final Set<String> REFUSED_CALLS =
            Set.of("{}: Failed appendEntries* {}", "{}: installSnapshot failed");
    private static final String NOT_READY = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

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
        return hides(logger, level) || (level.equals(Level.ERROR) && isEarlyOrLateCall(format, values))
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    /** Filters get the exception as the last value. A check of the level has neither format nor values. */
    private static boolean isEarlyOrLateCall(String format, Object[] values) {
        return format != null
                && values != null
                && values.length > 0
                && REFUSED_CALLS.contains(format)
                && values[values.length - 1] instanceof Throwable cause
                && cause.getClass().getName().equals(NOT_READY);
    }
}
