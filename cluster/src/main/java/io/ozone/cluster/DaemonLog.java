package io.ozone.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Units;
import io.ozone.s3.telemetry.RequestJournal;
import io.ozone.server.LibraryLogs;
import io.ozone.server.LogMessageConverter;
import io.ozone.server.audit.AuditFile;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.console.RecentLog;
import io.ozone.server.trace.RequestIdConverter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogManager;
import org.slf4j.LoggerFactory;

/**
 * Configures the logs of a daemon. All messages are written to {@code NAME.log}, errors also to the console. A full
 * file is renamed to {@code NAME.log.1}, the previous one to {@code NAME.log.2}, and so on; the oldest is deleted.
 */
public final class DaemonLog {
    /** Set by {@code bin/ozone} for daemons in the background. */
    static final String PID_FILE_PROPERTY = "ozone.pid.file";

    static final String PATTERN = "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{30} - %request%safeMessage%n";
    /** Prints the causes of an error without stack traces. */
    private static final String CONSOLE_PATTERN = "%d{HH:mm:ss} %-5level %logger{30} - %safeMessage%n%ex{0}";

    private static final String CONSOLE = "console";

    /** A daemon with few calls has months in its files, and the one in use is not older than a week. */
    private static final Duration AUDIT_FILE_AGE = Duration.ofDays(7);

    private static final Map<String, Audited> AUDITED = Map.of(
            "om",
            new Audited(AuditLog.OM, "OMAudit"),
            "scm",
            new Audited(AuditLog.SCM, "SCMAudit"),
            "datanode",
            new Audited(AuditLog.DATANODE, "DNAudit"),
            "s3g",
            new Audited(AuditLog.S3_GATEWAY, "S3GAudit"),
            "recon",
            new Audited(AuditLog.RECON, "ReconAudit"),
            "backup-open",
            new Audited(AuditLog.OM, "OMAudit"));

    private record Audited(String logger, String lineName) {}

    static {
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("request", RequestIdConverter::new);
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("safeMessage", LogMessageConverter::new);
    }

    private DaemonLog() {}

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when the file can't be written */
    static void toFile(Path directory, String name) {
        toFile(directory, name, false);
    }

    /** @param printsResult whether scripts read the standard output, so that no log may go there */
    static void toFile(Path directory, String name, boolean printsResult) {
        Limits limits = limits();
        Optional<Path> log =
                isOnStandardOutput() ? Optional.empty() : Optional.of(prepare(directory.resolve(name + ".log")));
        // Libraries that log through the JDK would write to the console.
        LogManager.getLogManager().reset();
        LoggerContext context = context();
        context.reset();
        LibraryLogs.restrict();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty("ozone.log.level"), Level.INFO));
        root.addAppender(
                log.isPresent()
                        ? rollingFile(context, log.get(), limits, PATTERN)
                        : StandardOutputLog.appender(
                                context, stdoutFormat().orElseThrow(), printsResult ? "System.err" : "System.out"));
        RecentLog.record(context);
        // Ratis logs each step of each group at INFO, and each failed call to an unreachable follower at WARN.
        context.getLogger("org.apache.ratis").setLevel(Level.WARN);
        context.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender").setLevel(Level.ERROR);
    }

    /** For a command that prints its result and ends: no log file, and only errors on the console. */
    static void onlyErrors() {
        LogManager.getLogManager().reset();
        context().reset();
        LibraryLogs.restrict();
        context().getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.ERROR);
        // A command that reads an opened backup would print the audit line of each row that it does not find.
        context().getLogger(AuditLog.OM).setLevel(Level.OFF);
        errorsToConsole();
    }

    /** Writes requests of the S3 gateway to {@code ozone-s3g-access.log}, one in each line. */
    static void requestsToFile(Path directory) {
        if (isOnStandardOutput()) {
            return;
        }
        Logger logger = context().getLogger(RequestJournal.ACCESS_LOGGER);
        logger.setAdditive(false);
        logger.addAppender(
                rollingFile(context(), prepare(directory.resolve("ozone-s3g-access.log")), limits(), "%msg%n"));
    }

    /**
     * Writes the audit log of a daemon to {@code ozone-DAEMON-audit.log}, whatever the level of the daemon's own log.
     *
     * @param daemon om, scm, datanode, s3g or recon
     */
    public static void auditToFile(Path directory, String daemon) {
        if (isOnStandardOutput()) {
            context().getLogger(AUDITED.get(daemon).logger()).setLevel(Level.INFO);
            return;
        }

        Limits limits = limits();
        AuditFile file = new AuditFile(
                AUDITED.get(daemon).lineName(),
                prepare(directory.resolve("ozone-" + daemon + "-audit.log")),
                limits.fileBytes(),
                limits.files(),
                AUDIT_FILE_AGE);
        file.setContext(context());
        file.start();
        Logger logger = context().getLogger(AUDITED.get(daemon).logger());
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        logger.addAppender(file);
    }

    /** Writes the audit lines that still wait. Later ones are dropped. */
    public static void endAudits() {
        AUDITED.values()
                .forEach(audited -> context().getLogger(audited.logger()).detachAndStopAllAppenders());
    }

    /** Prints errors to the console from now on. Not for daemons in the background, whose console is a growing file. */
    static void errorsToConsole() {
        if (System.getProperty(PID_FILE_PROPERTY) != null || isOnStandardOutput()) {
            return;
        }
        LoggerContext context = context();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName(CONSOLE);
        console.setTarget("System.err");
        console.setEncoder(encoder(context, CONSOLE_PATTERN));
        ThresholdFilter errors = new ThresholdFilter();
        errors.setLevel(Level.ERROR.levelStr);
        errors.start();
        console.addFilter(errors);
        console.start();
        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(console);
    }

    /** Prints no more errors to the console. Errors during the shutdown are expected, and only logged. */
    static void nothingToConsole() {
        context().getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).detachAppender(CONSOLE);
    }

    /** Whether all logs go to standard output, and none to a file. */
    static boolean isOnStandardOutput() {
        return stdoutFormat().isPresent();
    }

    private static Optional<StandardOutputLog.Format> stdoutFormat() {
        return Environment.ofProcess().text(StandardOutputLog.VARIABLE).map(StandardOutputLog.Format::of);
    }

    private static Limits limits() {
        return Limits.of(System.getenv("OZONE_LOG_MAX_FILE_SIZE"), System.getenv("OZONE_LOG_MAX_FILES"));
    }

    /**
     * The largest size of a log.
     *
     * @param fileBytes largest size of one file
     * @param files number of files, with the current one
     */
    record Limits(long fileBytes, int files) {
        /** @param fileSize such as 64MB; either may be null or empty, which means the default */
        static Limits of(String fileSize, String files) {
            long bytes;
            try {
                bytes = Units.parseSize(orElse(fileSize, "64MB"));
            } catch (IllegalArgumentException e) {
                throw ErrorCode.CONFIGURATION.failure("OZONE_LOG_MAX_FILE_SIZE: %s", e.getMessage());
            }
            int count;
            try {
                count = Integer.parseInt(orElse(files, "16"));
            } catch (NumberFormatException e) {
                throw ErrorCode.CONFIGURATION.failure("OZONE_LOG_MAX_FILES: '%s' is not a number", files);
            }
            if (bytes < 1 || count < 2 || count > 20) {
                throw ErrorCode.CONFIGURATION.failure(
                        "OZONE_LOG_MAX_FILE_SIZE is %d bytes and must be at least 1; OZONE_LOG_MAX_FILES is %d and must"
                                + " lie between 2 and 20",
                        bytes, count);
            }
            return new Limits(bytes, count);
        }

        private static String orElse(String text, String otherwise) {
            return text == null || text.isBlank() ? otherwise : text.strip();
        }
    }

    static RollingFileAppender<ILoggingEvent> rollingFile(
            LoggerContext context, Path log, Limits limits, String pattern) {
        RollingFileAppender<ILoggingEvent> file = new RollingFileAppender<>();
        file.setContext(context);
        file.setFile(log.toString());
        SizeBasedTriggeringPolicy<ILoggingEvent> full = new SizeBasedTriggeringPolicy<>();
        full.setContext(context);
        full.setMaxFileSize(new FileSize(limits.fileBytes()));
        // Interval between checks of the size. With Logback's default of a minute, a failing daemon could log
        // gigabytes.
        full.setCheckIncrement(ch.qos.logback.core.util.Duration.buildBySeconds(1));
        full.start();
        file.setTriggeringPolicy(full);
        FixedWindowRollingPolicy older = new FixedWindowRollingPolicy();
        older.setContext(context);
        older.setParent(file);
        older.setFileNamePattern(log + ".%i");
        older.setMinIndex(1);
        older.setMaxIndex(limits.files() - 1);
        older.start();
        file.setRollingPolicy(older);
        file.setEncoder(encoder(context, pattern));
        file.start();
        return file;
    }

    /**
     * Starts the file's write-back. Checks that the file can be written, because Logback continues without the file and
     * without an error.
     */
    private static Path prepare(Path log) {
        try {
            Files.createDirectories(log.getParent());
            new FileOutputStream(log.toFile(), true).close();
            new LogWriteBack(log).start();
            return log;
        } catch (IOException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The log file %s can't be written (%s); OZONE_LOG_DIR chooses another directory", log, e);
        }
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    private static PatternLayoutEncoder encoder(LoggerContext context, String pattern) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(pattern);
        encoder.start();
        return encoder;
    }
}
