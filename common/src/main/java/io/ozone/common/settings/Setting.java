package io.ozone.common.settings;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One setting, declared once as a constant in the settings class of its module. The text form is the value in {@code
 * ozone-site.xml}; {@link Settings#get} returns the typed value.
 */
public final class Setting<T> {
    /** Type of the value, for the manual. */
    public enum Kind {
        TEXT,
        LIST,
        BOOLEAN,
        INTEGER,
        DECIMAL,
        SIZE,
        DURATION,
        ADDRESS,
        PATHS,
        CHOICE
    }

    /** How the value changes in a running daemon. */
    private enum Change {
        NEVER,
        BY_FILE,
        BY_FILE_OR_COMMAND
    }

    private static final String NAME = ".NAME.";

    private final String name;
    private final String defaultText;
    private final Kind kind;
    private final String doc;
    private final List<String> aliases;
    private final Function<String, T> parser;
    private final Change change;

    private Setting(
            String name, String defaultText, Kind kind, String doc, List<String> aliases, Function<String, T> parser) {
        this(name, defaultText, kind, doc, aliases, parser, Change.NEVER);
    }

    private Setting(
            String name,
            String defaultText,
            Kind kind,
            String doc,
            List<String> aliases,
            Function<String, T> parser,
            Change change) {
        this.change = change;
        this.name = Objects.requireNonNull(name);
        this.defaultText = defaultText;
        this.kind = kind;
        this.doc = doc;
        this.aliases = withOldPrefix(name, aliases);
        this.parser = parser;
    }

    /** Names with the prefix {@code dfs.} are accepted as aliases of the datanodes' settings. */
    private static List<String> withOldPrefix(String name, List<String> aliases) {
        for (String part : List.of("container.", "ratis.", "datanode.")) {
            if (name.startsWith("hdds." + part)) {
                String old = "dfs." + name.substring("hdds.".length());
                if (!aliases.contains(old)) {
                    return Stream.concat(aliases.stream(), Stream.of(old)).toList();
                }
            }
        }
        return aliases;
    }

    public static Setting<String> text(String name, String defaultText, String doc) {
        return new Setting<>(name, defaultText, Kind.TEXT, doc, List.of(), text -> text);
    }

    /** Comma separated, trimmed, without empty parts. */
    public static Setting<List<String>> list(String name, String defaultText, String doc) {
        return new Setting<>(name, defaultText, Kind.LIST, doc, List.of(), Setting::split);
    }

    public static Setting<Boolean> flag(String name, boolean defaultValue, String doc) {
        return new Setting<>(name, Boolean.toString(defaultValue), Kind.BOOLEAN, doc, List.of(), Setting::parseFlag);
    }

    public static Setting<Integer> integer(String name, int defaultValue, int min, int max, String doc) {
        return new Setting<>(name, Integer.toString(defaultValue), Kind.INTEGER, doc, List.of(), text -> {
            int value = Integer.parseInt(text);
            if (value < min || value > max) {
                throw new IllegalArgumentException("must lie between " + min + " and " + max);
            }
            return value;
        });
    }

    public static Setting<Double> decimal(String name, double defaultValue, double min, double max, String doc) {
        return new Setting<>(name, Double.toString(defaultValue), Kind.DECIMAL, doc, List.of(), text -> {
            double value = Double.parseDouble(text);
            if (!(value >= min && value <= max)) {
                throw new IllegalArgumentException("must lie between " + min + " and " + max);
            }
            return value;
        });
    }

    /** Bytes; text such as {@code 4MB} (binary units). */
    public static Setting<Long> size(String name, String defaultText, String doc) {
        return new Setting<>(name, defaultText, Kind.SIZE, doc, List.of(), Units::parseSize);
    }

    /** Text such as {@code 30s}; a bare number is milliseconds. */
    public static Setting<Duration> duration(String name, String defaultText, String doc) {
        return new Setting<>(name, defaultText, Kind.DURATION, doc, List.of(), Units::parseDuration);
    }

    /** {@code host}, {@code host:port} or {@code :port}. */
    public static Setting<InetSocketAddress> address(String name, String defaultHost, int defaultPort, String doc) {
        return new Setting<>(
                name,
                defaultHost + ":" + defaultPort,
                Kind.ADDRESS,
                doc,
                List.of(),
                text -> Units.parseAddress(text, defaultHost, defaultPort));
    }

    /** Comma separated directories or {@code file:} URIs. */
    public static Setting<List<Path>> paths(String name, String defaultText, String doc) {
        return new Setting<>(
                name,
                defaultText,
                Kind.PATHS,
                doc,
                List.of(),
                text -> split(text).stream().map(Units::parsePath).toList());
    }

    public static <E extends Enum<E>> Setting<E> choice(String name, Class<E> type, E defaultValue, String doc) {
        return new Setting<>(name, defaultValue.name(), Kind.CHOICE, doc, List.of(), text -> {
            for (E value : type.getEnumConstants()) {
                if (value.name().equalsIgnoreCase(text)) {
                    return value;
                }
            }
            throw new IllegalArgumentException("must be one of " + List.of(type.getEnumConstants()));
        });
    }

    /** Returns this setting with aliases, which are also accepted in the file. */
    public Setting<T> alias(String... olderNames) {
        return new Setting<>(name, defaultText, kind, doc, List.of(olderNames), parser, change);
    }

    /** Returns this setting as one that a running daemon changes. Its readers must follow {@link LiveSettings}. */
    public Setting<T> reloadable() {
        return changing(Change.BY_FILE, " 'ozone admin reload' applies a change without a restart.");
    }

    /** As {@link #reloadable}, for a value that is no secret, and that a restart may undo without harm. */
    public Setting<T> settable() {
        return changing(
                Change.BY_FILE_OR_COMMAND,
                " 'ozone admin reload', also with --set, applies a change without a restart.");
    }

    private Setting<T> changing(Change how, String remark) {
        return new Setting<>(name, defaultText, kind, doc + remark, aliases, parser, how);
    }

    boolean isReloadable() {
        return change != Change.NEVER;
    }

    boolean isSettable() {
        return change == Change.BY_FILE_OR_COMMAND;
    }

    /** Whether a value under the given name is a value of this setting. */
    boolean hasName(String given) {
        return name.equals(given) || aliases.contains(given) || isNamed(given);
    }

    /** For a setting whose name contains {@code NAME}: returns the setting of one named thing. */
    public Setting<T> named(String thing) {
        return new Setting<>(name.replace(NAME, "." + thing + "."), defaultText, kind, doc, List.of(), parser, change);
    }

    /** Whether the given name is this setting's for any named thing. */
    boolean isNamed(String given) {
        int at = name.indexOf(NAME);
        return at >= 0
                && given.length() >= name.length() - NAME.length() + 3
                && given.startsWith(name.substring(0, at + 1))
                && given.endsWith(name.substring(at + NAME.length() - 1));
    }

    public String name() {
        return name;
    }

    /** Text of the default; null when the setting has none. */
    public String defaultText() {
        return defaultText;
    }

    public Kind kind() {
        return kind;
    }

    /** One line for the manual, with purpose and unit. */
    public String doc() {
        return doc;
    }

    public List<String> aliases() {
        return aliases;
    }

    /** @throws IllegalArgumentException with the reason; the message does not name the setting */
    T parse(String text) {
        return parser.apply(text);
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static Boolean parseFlag(String text) {
        switch (text.toLowerCase(Locale.ROOT)) {
            case "true":
                return true;
            case "false":
                return false;
            default:
                throw new IllegalArgumentException("must be true or false");
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
