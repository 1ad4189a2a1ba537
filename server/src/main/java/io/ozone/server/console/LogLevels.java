package io.ozone.server.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.ozone.common.error.ErrorCode;
import io.ozone.server.LibraryLogs;
import io.ozone.server.audit.AuditLog;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Shows and changes the levels of loggers: {@code ?log=io.ozone.scm&level=DEBUG}. */
final class LogLevels {
    private LogLevels() {}

    static boolean changes(HttpConsole.Query query) {
        return query.parameter("level").isPresent();
    }

    static ConsoleResponse answer(HttpConsole.Query query) {
        Optional<String> name = query.parameter("log");
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("Log levels can be changed only when logging goes through Logback");
        }
        if (name.isEmpty()) {
            return list(context);
        }
        Logger logger = context.getLogger(name.get());
        query.parameter("level").ifPresent(text -> set(logger, parse(text), context));
        Level effective = logger.getEffectiveLevel();
        String remark = LibraryLogs.hides(logger, effective)
                ? "; libraries log nothing below " + LibraryLogs.FINEST + ", because such lines have secrets"
                : "";
        return ConsoleResponse.text(
                "%s is at %s, in effect %s%s%n".formatted(logger.getName(), logger.getLevel(), effective, remark));
    }

    private static synchronized void set(Logger logger, Level level, LoggerContext context) {
        if (!Level.INFO.isGreaterOrEqual(level)) {
            if (AuditLog.LOGGERS.contains(logger.getName())) {
                throw ErrorCode.PERMISSION_DENIED.failure(
                        "%s is an audit log, which can't be set to %s; choose INFO or DEBUG", logger.getName(), level);
            }
            // An audit logger without a level of its own would follow its parents.
            AuditLog.LOGGERS.stream().map(context::getLogger).forEach(log -> log.setLevel(log.getEffectiveLevel()));
        }
        logger.setLevel(level);
    }

    private static Level parse(String text) {
        // toLevel returns the default for an unknown name.
        Level level = Level.toLevel(text, null);
        if (level == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "level '%s' is none of TRACE, DEBUG, INFO, WARN, ERROR, OFF", text);
        }
        return level;
    }

    private static ConsoleResponse list(LoggerContext context) {
        StringBuilder text = new StringBuilder("Change one with a POST of ?log=<name>&level=<level>\n\n");
        context.getLoggerList().stream()
                .filter(logger -> logger.getLevel() != null)
                .forEach(logger -> text.append(logger.getName())
                        .append(' ')
                        .append(logger.getLevel())
                        .append('\n'));
        return ConsoleResponse.text(text.toString());
    }
}
