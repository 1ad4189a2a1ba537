package io.ozone.server.console;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import io.ozone.common.error.OzoneException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/**
 * Writes a log event without secrets, and without the names of keys, buckets and users.
 *
 * <p>Nothing is searched for and removed. A line has only text that is a constant of the program, and arguments whose
 * type or origin rules such names out. Any other argument is replaced by its type. A message that was put together at
 * run time is replaced by its place in the source. Exceptions keep their classes, error codes and stack frames.
 */
@NullMarked
final class SafeLogLine {
    private static final int MAX_CAUSES = 5;
    private static final int MAX_FRAMES = 30;

    private static final Set<Class<?>> SAFE_TYPES = Set.of(
            Boolean.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            UUID.class,
            Duration.class,
            Instant.class);

    /** By name, because this module does not depend on Ratis. */
    private static final Set<String> RAFT_IDS = Set.of(
            "org.apache.ratis.protocol.RaftPeerId",
            "org.apache.ratis.protocol.RaftGroupId",
            "org.apache.ratis.protocol.RaftGroupMemberId");

    /** These daemons never learn the name of a key or bucket. Their single words are ids, hosts and disks. */
    private static final List<String> BLOCK_LAYER = List.of("io.ozone.datanode.", "io.ozone.scm.");

    private static final Pattern WORD = Pattern.compile("[\\w.:/\\[\\]-]{1,200}");

    private SafeLogLine() {}

    /** Must run on the thread that logs the event. */
    static String of(ILoggingEvent event) {
        StringBuilder line = new StringBuilder()
                .append(event.getInstant())
                .append(' ')
                .append(event.getLevel())
                .append(" [")
                .append(event.getThreadName())
                .append("] ")
                .append(event.getLoggerName())
                .append(" - ")
                .append(message(event))
                .append('\n');
        Throwable failure = event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null;
        for (int depth = 0; failure != null && depth < MAX_CAUSES; depth++, failure = failure.getCause()) {
            line.append(depth == 0 ? "  " : "  Caused by ")
                    .append(kind(failure))
                    .append('\n');
            Arrays.stream(failure.getStackTrace())
                    .limit(MAX_FRAMES)
                    .forEach(frame -> line.append("    at ").append(frame).append('\n'));
        }
        return line.toString();
    }

    private static String message(ILoggingEvent event) {
        String template = event.getMessage();
        if (template == null || !isConstant(template)) {
            StackTraceElement[] callers = event.getCallerData();
            return callers.length == 0 ? "<text>" : "<text> at " + callers[0];
        }
        Object[] arguments = event.getArgumentArray();
        if (arguments == null) {
            return template;
        }
        boolean ofBlockLayer = BLOCK_LAYER.stream().anyMatch(event.getLoggerName()::startsWith);
        return MessageFormatter.basicArrayFormat(
                template,
                Arrays.stream(arguments)
                        .map(argument -> shown(argument, ofBlockLayer))
                        .toArray());
    }

    private static String shown(@Nullable Object argument, boolean ofBlockLayer) {
        if (argument instanceof Enum<?> constant) {
            return constant.name();
        }
        if (argument instanceof Throwable failure) {
            return kind(failure);
        }
        if (argument == null
                || SAFE_TYPES.contains(argument.getClass())
                || RAFT_IDS.contains(argument.getClass().getName())
                // Daemons name their files by numbers, and never by keys.
                || argument instanceof Path
                || (argument instanceof String text && isConstant(text))) {
            return String.valueOf(argument);
        }
        if (ofBlockLayer) {
            String text = argument.toString();
            if (WORD.matcher(text).matches()) {
                return text;
            }
        }
        return argument instanceof String ? "<text>" : "<" + argument.getClass().getSimpleName() + ">";
    }

    private static String kind(Throwable failure) {
        return failure.getClass().getName() + (failure instanceof OzoneException known ? " " + known.code() : "");
    }

    /**
     * The JVM pools its string constants, and a text from a request is another object even if it is equal to one. A
     * copy is looked up, because the lookup would add the text itself to the pool.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isConstant(String text) {
        return String.valueOf(text.toCharArray()).intern() == text;
    }
}
