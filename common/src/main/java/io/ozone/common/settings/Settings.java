package io.ozone.common.settings;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values with which a daemon or client was started. Immutable; {@link #with} returns a changed copy.
 *
 * <p>Values come from {@code ozone-site.xml}, the {@link Environment} and {@code -D name=value}. Each overrides the one
 * before, except for properties marked final. {@link References} such as {@code ${name}} are replaced. A property with
 * an empty value counts as not set.
 */
public final class Settings {
    public static final String SITE_FILE = "ozone-site.xml";

    /** Precedence when a setting was given under several names. */
    private enum Rank {
        FINAL,
        COMMAND_LINE,
        ENVIRONMENT,
        FILE
    }

    private final Map<String, String> values;
    private final Map<String, Rank> ranks;
    private final Set<String> empty;
    private final List<String> remarks;
    /** Null = no running process reloads these settings. */
    private final LiveSettings live;

    private final Optional<SettingUpdates> updates;

    private Settings(Map<String, String> values) {
        this(values, Map.of(), Set.of(), List.of(), null, Optional.empty());
    }

    private Settings(
            Map<String, String> values,
            Map<String, Rank> ranks,
            Set<String> empty,
            List<String> remarks,
            LiveSettings live,
            Optional<SettingUpdates> updates) {
        this.updates = updates;
        this.values = values;
        this.ranks = ranks;
        this.empty = empty;
        this.remarks = remarks;
        this.live = live;
    }

    Settings leadingTo(LiveSettings process) {
        return new Settings(values, ranks, empty, remarks, process, updates);
    }

    LiveSettings live() {
        return live;
    }

    boolean isFinal(String name) {
        return ranks.get(name) == Rank.FINAL;
    }

    /** No values: every setting has its default. */
    public static Settings defaults() {
        return new Settings(Map.of());
    }

    public static Settings of(Map<String, String> values) {
        return new Settings(new TreeMap<>(values));
    }

    /**
     * Reads {@code ozone-site.xml} of a configuration directory; a directory without one means defaults.
     *
     * @param overrides values given on the command line
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the file is not well-formed
     */
    public static Settings load(Path directory, Map<String, String> overrides) {
        Path file = directory.resolve(SITE_FILE);
        return Files.exists(file) ? loadFile(file, overrides) : from(List.of(), List.of(), overrides);
    }

    /**
     * Reads one settings file of any name.
     *
     * @param overrides values given on the command line
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the file is missing or not well-formed
     */
    public static Settings loadFile(Path file, Map<String, String> overrides) {
        SiteFile.Content site = SiteFile.read(file);
        return from(site.properties(), site.remarks(), overrides);
    }

    private static Settings from(
            List<SiteFile.Property> properties, List<String> ofFile, Map<String, String> overrides) {
        Map<String, String> values = new TreeMap<>(overrides);
        Map<String, Rank> ranks = new HashMap<>();
        overrides.keySet().forEach(name -> ranks.put(name, Rank.COMMAND_LINE));
        Set<String> empty = new TreeSet<>();
        List<String> remarks = new ArrayList<>(ofFile);
        for (SiteFile.Property property : properties) {
            String name = property.name();
            Rank known = ranks.get(name);
            if (property.value() == null) {
                empty.add(name);
            } else if (known != Rank.FINAL && (known != Rank.COMMAND_LINE || property.isFinal())) {
                if (known == Rank.COMMAND_LINE && !property.value().equals(overrides.get(name))) {
                    remarks.add(property.place() + ": " + name
                            + " is final there, and the value on the command line has no effect");
                }
                values.put(name, property.value());
                ranks.put(name, property.isFinal() ? Rank.FINAL : Rank.FILE);
            }
        }
        empty.removeAll(values.keySet());
        return new Settings(values, ranks, empty, remarks, null, Optional.empty());
    }

    /** Adds the settings of the environment. They override a site file, except for its final properties. */
    public Settings with(Environment environment) {
        Map<String, String> changed = new TreeMap<>(values);
        Map<String, Rank> changedRanks = new HashMap<>(ranks);
        List<String> moreRemarks = new ArrayList<>(remarks);
        environment.settings().forEach((name, value) -> {
            Rank known = ranks.getOrDefault(name, Rank.FILE);
            if (known == Rank.FILE) {
                changed.put(name, value);
                changedRanks.put(name, Rank.ENVIRONMENT);
            } else if (known == Rank.FINAL && !value.equals(values.get(name))) {
                moreRemarks.add(
                        name + " is final in " + SITE_FILE + ", and the value in the environment has no effect");
            }
        });
        Set<String> stillEmpty = new TreeSet<>(empty);
        stillEmpty.removeAll(changed.keySet());
        return new Settings(changed, changedRanks, stillEmpty, moreRemarks, live, updates);
    }

    /**
     * The value, or the default.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when the text is not a value of the
     *     setting, or when it is not set and has no default
     */
    public <T> T get(Setting<T> setting) {
        String text = text(setting);
        if (text == null) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is not set and has no default. %s", setting.name(), setting.doc());
        }
        try {
            return setting.parse(text);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: '%s' %s", setting.name(), text, reason(e));
        }
    }

    /** Whether the setting, or one of its aliases, was given a value. */
    public boolean isSet(Setting<?> setting) {
        return given(setting) != null;
    }

    /** The expanded text of any name, declared or not, such as {@code ozone.om.address.cluster1.om1}. */
    public Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name)).map(text -> expand(name, text));
    }

    /** All names that were given a value. */
    public Map<String, String> given() {
        return Map.copyOf(values);
    }

    /** The given values as the text of a site file. */
    public String toSiteFile() {
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<configuration>\n");
        new TreeMap<>(values)
                .forEach((name, value) -> xml.append("  <property><name>" + escape(name) + "</name><value>"
                        + escape(value) + "</value></property>\n"));
        return xml.append("</configuration>\n").toString();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("]]>", "]]&gt;");
    }

    /** Names with an empty value in the file; they keep their defaults. */
    public Set<String> empty() {
        return Set.copyOf(empty);
    }

    /** Warnings for the operator about values without effect, one line each. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    public Settings with(String name, String value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new Settings(changed, ranks, empty, remarks, live, updates);
    }

    /** @param value of the setting's type, or its text */
    public Settings with(Setting<?> setting, Object value) {
        Map<String, String> changed = new TreeMap<>(values);
        setting.aliases().forEach(changed::remove);
        changed.put(setting.name(), textOf(value));
        return new Settings(changed, ranks, empty, remarks, live, updates);
    }

    /** The same values, and a source of later ones for {@link #follow} and {@link #onUpdate}. */
    public Settings following(SettingUpdates source) {
        return new Settings(values, ranks, empty, remarks, live, Optional.of(source));
    }

    public boolean isFollowing() {
        return updates.isPresent();
    }

    /** Derives a value from these settings with their latest updates, now and again after each update. */
    public <T> Supplier<T> follow(Function<Settings, T> derive) {
        Map<String, String> first = latest();
        AtomicReference<Map.Entry<Map<String, String>, T>> derived =
                new AtomicReference<>(Map.entry(first, derive.apply(updatedBy(first))));
        return () -> {
            Map<String, String> latest = latest();
            Map.Entry<Map<String, String>, T> known = derived.get();
            if (!known.getKey().equals(latest)) {
                known = Map.entry(latest, derive.apply(updatedBy(latest)));
                derived.set(known);
            }
            return known.getValue();
        };
    }

    /** Passes these settings with their updates to the listener, whenever there are new ones and until closed. */
    public AutoCloseable onUpdate(Consumer<Settings> listener) {
        return updates.map(source -> source.listen(() -> listener.accept(updatedBy(latest()))))
                .orElse(() -> {});
    }

    private Map<String, String> latest() {
        return updates.isPresent() ? updates.get().values() : Map.of();
    }

    private Settings updatedBy(Map<String, String> latest) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.putAll(latest);
        return new Settings(changed, ranks, empty, remarks, live, updates);
    }

    /** All invalid values of these settings, one line each; empty when all are valid. */
    public List<String> problems(Collection<? extends Setting<?>> declared) {
        List<String> problems = new ArrayList<>();
        for (Setting<?> setting : declared) {
            try {
                if (text(setting) != null) {
                    get(setting);
                }
            } catch (OzoneException e) {
                problems.add(e.getMessage());
            }
        }
        return problems;
    }

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION that lists all problems at once */
    public void check(Collection<? extends Setting<?>> declared) {
        List<String> problems = problems(declared);
        if (!problems.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%d setting(s) in %s can't be used:%n  %s",
                    problems.size(), SITE_FILE, String.join(System.lineSeparator() + "  ", problems));
        }
    }

    private String text(Setting<?> setting) {
        String name = given(setting);
        if (name != null) {
            return expand(name, values.get(name));
        }
        return setting.defaultText() == null ? null : expand(setting.name(), setting.defaultText());
    }

    /**
     * The name under which the setting was given. A final one counts first, then the command line, then the setting's
     * current name before its aliases.
     */
    private String given(Setting<?> setting) {
        return Stream.concat(Stream.of(setting.name()), setting.aliases().stream())
                .filter(values::containsKey)
                .min(Comparator.comparing(name -> ranks.getOrDefault(name, Rank.FILE)))
                .orElse(null);
    }

    private String expand(String name, String text) {
        return References.replace(name, text.strip(), values).strip();
    }

    /** The text form of a value in a site file. */
    private static String textOf(Object value) {
        if (value instanceof Collection<?> parts) {
            return parts.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        if (value instanceof Duration duration) {
            return duration.toNanos() + "ns";
        }
        return value instanceof InetSocketAddress address ? Units.format(address) : String.valueOf(value);
    }

    private static String reason(IllegalArgumentException e) {
        return e instanceof NumberFormatException ? "must be a number" : e.getMessage();
    }

    /** Default directory of the site file: {@code OZONE_CONF_DIR}, else {@code etc/hadoop}. */
    public static Path defaultDirectory() {
        String configured = System.getenv("OZONE_CONF_DIR");
        if (configured != null && !configured.isEmpty()) {
            return Path.of(configured);
        }
        String home = System.getProperty("ozone.home", ".");
        return Path.of(home, "etc", "hadoop");
    }
}
