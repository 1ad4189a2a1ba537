package io.ozone.common.raftlog;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The entries that a file of a Raft log has by its name.
 *
 * @param last empty while the file is open
 */
@NullMarked
public record LogFileName(long first, OptionalLong last) {
    private static final Pattern NAME = Pattern.compile("log_inprogress_(\\d{1,18})|log_(\\d{1,18})-(\\d{1,18})");

    /** Empty for any other file. */
    public static Optional<LogFileName> find(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                name.group(1) != null
                        ? new LogFileName(Long.parseLong(name.group(1)), OptionalLong.empty())
                        : new LogFileName(
                                Long.parseLong(name.group(2)), OptionalLong.of(Long.parseLong(name.group(3)))));
    }

    /** @param file one of {@link RaftLogFiles#of} */
    public static LogFileName of(Path file) {
        return find(file).orElseThrow();
    }
}
