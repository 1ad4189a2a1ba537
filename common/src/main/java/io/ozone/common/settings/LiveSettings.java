package io.ozone.common.settings;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a running process, of which the {@linkplain Setting#reloadable reloadable} ones can change.
 *
 * <p>The site file remains the only stored source, so a reloaded value also survives a restart. A reload first lets
 * every {@link Follower} check the new values, and applies them only when none has refused. All {@link Settings} that
 * are derived from those of the start lead to this object, so the daemons of a node share it.
 */
@NullMarked
public final class LiveSettings {
    /** A component that uses reloadable settings. */
    public interface Follower {
        /**
         * Changes nothing, and returns the step that applies the values. That step must not fail.
         *
         * @param next only its reloadable settings may be read
         * @throws OzoneException when a value can't be used
         */
        Runnable prepare(Settings next);
    }

    /** One changed setting, with its values as {@link SafeValues} shows them; null = not set. */
    public record Change(
            String name, @Nullable String before, @Nullable String after) {}

    /**
     * @param needRestart names whose values differ from those of the start, and are not in effect
     * @param temporary the values of {@link #set} that are in effect
     * @param values the reloadable settings that have a value, as {@link SafeValues} shows them
     */
    public record Outcome(
            List<Change> changes,
            List<String> needRestart,
            Map<String, String> temporary,
            Map<String, String> values,
            List<String> warnings) {}

    /** @param texts the expanded reloadable values, which are kept because a referenced file may change */
    private record State(Settings read, Map<String, String> temporary, Settings inEffect, Map<String, String> texts) {}

    private final Path file;
    private final Supplier<Settings> source;
    private final List<Setting<?>> declared;
    private final List<Follower> followers = new ArrayList<>();
    private final Map<String, String> fixedAtStart;
    private final State first;
    private boolean hadFile;
    private volatile State state;

    private LiveSettings(Path file, Supplier<Settings> source, Collection<? extends Setting<?>> declared) {
        this.file = file.toAbsolutePath();
        this.source = source;
        this.declared = List.copyOf(declared);
        hadFile = Files.exists(file);
        Settings read = source.get();
        fixedAtStart = texts(read, name -> !isReloadable(name));
        first = state(read, Map.of());
        state = first;
    }

    /**
     * Reads the settings with which a process starts.
     *
     * @param source reads the file, and adds the environment and the command line
     */
    public static Settings start(Path file, Supplier<Settings> source, Collection<? extends Setting<?>> declared) {
        LiveSettings live = new LiveSettings(file, source, declared);
        return live.first.read().leadingTo(live);
    }

    /** Empty when the settings don't come from {@link #start}. */
    public static Optional<LiveSettings> of(Settings settings) {
        return Optional.ofNullable(settings.live());
    }

    /** Settings from which to read the reloadable values that are in effect now. */
    public static Settings current(Settings started) {
        return of(started)
                .filter(LiveSettings::hasChanged)
                .map(live -> live.state.inEffect())
                .orElse(started);
    }

    /** Gives the follower each later change, and at once any change since the start. */
    public static void follow(Settings started, Follower follower) {
        of(started).ifPresent(live -> live.add(follower));
    }

    /** The expanded value of each name that is set, as it is in effect now. */
    public static Map<String, String> textsInEffect(Settings started) {
        Map<String, String> texts = texts(started, name -> true);
        of(started).filter(LiveSettings::hasChanged).ifPresent(live -> {
            texts.keySet().removeIf(live::isReloadable);
            texts.putAll(live.state.texts());
        });
        return texts;
    }

    public Path file() {
        return file;
    }

    /**
     * Reads the file again. A temporary value expires when the file has a new value for its setting.
     *
     * @throws OzoneException when the file or a value can't be used; nothing has changed then
     */
    public synchronized Outcome reload(boolean dryRun) {
        boolean hasFile = Files.exists(file);
        if (hadFile && !hasFile) {
            throw ErrorCode.CONFIGURATION.failure("%s is missing; put it back", file);
        }
        Settings read = source.get();
        // A value that only a restart applies is checked too, because it would prevent that restart.
        read.check(declared);
        Map<String, String> temporary = new TreeMap<>(state.temporary());
        differing(state.read().given(), read.given()).forEach(temporary::remove);
        Outcome outcome = moveTo(state(read, temporary), dryRun);
        hadFile |= hasFile && !dryRun;
        return outcome;
    }

    /**
     * Gives one setting a value until the process exits. The file is not read, so a mistake in it is no obstacle.
     *
     * @param value empty = the value of the file applies again
     * @throws OzoneException when the setting or the value can't be used; nothing has changed then
     */
    public synchronized Outcome set(String name, String value, boolean dryRun) {
        List<Setting<?>> settable =
                declared.stream().filter(Setting::isSettable).toList();
        Setting<?> setting = settable.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findAny()
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "--set changes only %s. Put %s into %s", settable, name, Settings.SITE_FILE));
        if (state.read().isFinal(name)) {
            throw ErrorCode.CONFIGURATION.failure("%s is final in %s; change it there", name, file);
        }
        Map<String, String> temporary = new TreeMap<>(state.temporary());
        if (value.isEmpty()) {
            temporary.remove(name);
        } else {
            try {
                // Unlike Settings, this expands no reference, by which a caller could read this host's files.
                var unused = setting.parse(value);
            } catch (IllegalArgumentException e) {
                throw ErrorCode.CONFIGURATION.failure("%s: '%s' %s", name, value, e.getMessage());
            }
            temporary.put(name, value);
        }
        return moveTo(state(state.read(), temporary), dryRun);
    }

    private synchronized void add(Follower follower) {
        if (hasChanged()) {
            follower.prepare(state.inEffect()).run();
        }
        followers.add(follower);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasChanged() {
        return state != first;
    }

    private Outcome moveTo(State next, boolean dryRun) {
        List<Runnable> steps = followers.stream()
                .map(follower -> follower.prepare(next.inEffect()))
                .toList();
        Outcome outcome = describe(next);
        if (!dryRun) {
            steps.forEach(Runnable::run);
            state = next;
        }
        return outcome;
    }

    private Outcome describe(State next) {
        Map<String, String> before = SafeValues.of(state.texts(), declared);
        Map<String, String> after = SafeValues.of(next.texts(), declared);
        List<String> warnings = new ArrayList<>(next.read().remarks());
        warnings.addAll(UnknownNames.warnings(next.read(), declared));
        return new Outcome(
                differing(state.texts(), next.texts()).stream()
                        .map(name -> new Change(name, before.get(name), after.get(name)))
                        .toList(),
                differing(fixedAtStart, texts(next.read(), name -> !isReloadable(name))),
                next.temporary(),
                after,
                warnings);
    }

    private State state(Settings read, Map<String, String> temporary) {
        Settings inEffect = read;
        for (Map.Entry<String, String> value : temporary.entrySet()) {
            inEffect = inEffect.with(value.getKey(), value.getValue());
        }
        return new State(read, temporary, inEffect, texts(inEffect, this::isReloadable));
    }

    private boolean isReloadable(String name) {
        return declared.stream().anyMatch(setting -> setting.isReloadable() && setting.hasName(name));
    }

    private static List<String> differing(Map<String, String> before, Map<String, String> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .toList();
    }

    private static Map<String, String> texts(Settings settings, Predicate<String> chosen) {
        Map<String, String> texts = new TreeMap<>();
        settings.given().forEach((name, written) -> {
            if (chosen.test(name)) {
                try {
                    texts.put(name, settings.text(name).orElse(written));
                } catch (OzoneException e) {
                    // A shared file may have references that only other programs can resolve.
                    texts.put(name, written);
                }
            }
        });
        return texts;
    }
}
