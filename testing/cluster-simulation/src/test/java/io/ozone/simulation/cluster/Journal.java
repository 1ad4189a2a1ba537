package io.ozone.simulation.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.ozone.simulation.runtime.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** The history of a run, and the promises that it has broken. On request it also prints the daemons' logs. */
final class Journal {
    private static final int MOST_REPEATS = 5;
    private static final String LEVEL = System.getProperty("cluster.simulation.log", "");
    private static final int LINES_SHOWN = 60;

    private static final Pattern CONTAINER = Pattern.compile("container (\\d+)|(\\d+)/\\d");
    /** What the datanodes and SCMs have logged in the current run. */
    private static final List<String> DAEMON_LINES = new ArrayList<>();

    private final List<String> events = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    static {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        logs.reset();
        UnsynchronizedAppenderBase<ILoggingEvent> printer = new UnsynchronizedAppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                String caller = Scheduler.caller();
                if (!caller.isEmpty()) {
                    Scheduler.unnoticed(() -> log(caller, event));
                }
            }
        };
        printer.start();
        Level level = Level.toLevel(LEVEL, Level.OFF);
        Logger root = logs.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(printer);
        root.setLevel(level.isGreaterOrEqual(Level.INFO) ? level : Level.INFO);
        logs.getLogger("io.ozone").setLevel(level);
        // Moments must see the same calls whether they are printed or not.
        Moments.LOGGERS.forEach(
                name -> logs.getLogger(name).setLevel(level.isGreaterOrEqual(Level.INFO) ? Level.INFO : level));
    }

    /** The filter sees the daemons' log calls of all levels, in place of that of the run before. */
    void setFilter(TurboFilter filter) {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        DAEMON_LINES.clear();
        logs.resetTurboFilterList();
        logs.addTurboFilter(filter);
    }

    private static void log(String caller, ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.toLevel(LEVEL, Level.OFF))) {
            print(caller, event);
        }
        if (Moments.LOGGERS.stream().anyMatch(event.getLoggerName()::startsWith)) {
            DAEMON_LINES.add(time() + " " + caller + ": " + event.getFormattedMessage());
        }
    }

    private static void print(String caller, ILoggingEvent event) {
        String logger = event.getLoggerName();
        System.out.printf(
                "%s %s %s %s: %s%s%n",
                time(),
                caller,
                event.getLevel(),
                logger.substring(logger.lastIndexOf('.') + 1),
                event.getFormattedMessage(),
                event.getThrowableProxy() == null ? "" : " " + ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }

    private static String time() {
        long millis = Scheduler.elapsed().toMillis();
        return String.format(Locale.ROOT, "%5d.%03d", millis / 1000, millis % 1000);
    }

    void note(String format, Object... values) {
        String line = time() + " " + format.formatted(values);
        events.add(line);
        if (!LEVEL.isEmpty()) {
            System.out.println(line.replaceFirst("\\.\\d+", "$0 *"));
        }
    }

    /** For what is too frequent for the history. */
    void detail(String format, Object... values) {
        if (!LEVEL.isEmpty()) {
            System.out.println(time() + " - " + format.formatted(values));
        }
    }

    void violation(String format, Object... values) {
        if (violations.size() < 3) {
            note("VIOLATION: " + format, values);
        }
        violations.add(format.formatted(values));
    }

    /** Counts the checks that were not skipped. */
    void count(String checked) {
        counts.merge(checked, 1, Integer::sum);
    }

    Map<String, Integer> counts() {
        return counts;
    }

    boolean isClean() {
        return violations.isEmpty();
    }

    /** The first violation, the end of the history, and the last lines about the container that the violation names. */
    String report() {
        // A daemon that can't start repeats one line, which would push the cause out of the report.
        Map<String, Integer> repeats = new HashMap<>();
        String report = violations.get(0) + "\n"
                + end(events.stream()
                        .filter(line -> repeats.merge(line.substring(9), 1, Integer::sum) <= MOST_REPEATS)
                        .toList());
        Long id = containerIn(violations.get(0)).orElse(null);
        if (id == null) {
            return report;
        }

        Predicate<String> about = Pattern.compile("[cC]ontainer %s\\b|\\b%<s[/.][a-z\\d]{4}".formatted(id))
                .asPredicate();
        Set<String> seen = new HashSet<>();
        return report + "\nContainer " + id + ":\n"
                + end(DAEMON_LINES.stream()
                        .filter(line -> about.test(line) && seen.add(line.substring(9)))
                        .toList());
    }

    static Optional<Long> containerIn(String text) {
        Matcher named = CONTAINER.matcher(text);
        return named.find() ? Optional.of(Long.valueOf(named.group(named.group(1) == null ? 2 : 1))) : Optional.empty();
    }

    private static String end(List<String> lines) {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }
}
