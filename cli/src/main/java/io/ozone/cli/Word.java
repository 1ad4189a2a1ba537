package io.ozone.cli;

import io.ozone.common.error.ErrorCode;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A subcommand's name with the command or group behind it.
 *
 * @param names the name, then its aliases
 * @param summary one line for the help of its group; empty = the help omits it
 * @param target creates the {@link Group} or picocli command, only when the word is used
 */
public record Word(List<String> names, String summary, Supplier<?> target) {
    /** @param names the word and its aliases, separated by spaces */
    public static Word word(String names, String summary, Supplier<?> target) {
        return new Word(List.of(names.split(" ")), summary, target);
    }

    /** Commands that operators of other Ozone releases know and this release lacks. They answer NOT_IMPLEMENTED. */
    public static List<Word> absent(String names) {
        return Stream.of(names.split(" "))
                .map(name -> new Word(List.of(name), "", () -> {
                    throw ErrorCode.NOT_IMPLEMENTED.failure("'%s' is not in this release", name);
                }))
                .toList();
    }

    public String name() {
        return names.get(0);
    }

    boolean visible() {
        return !summary.isEmpty();
    }
}
