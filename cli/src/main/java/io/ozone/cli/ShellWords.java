package io.ozone.cli;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** For the commands that messages suggest. */
@NullMarked
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./][A-Za-z0-9_@%+=:,./~-]*");

    private ShellWords() {}

    /** Quotes a text that the shell would split or expand. */
    public static String quote(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
