package io.ozone.common.settings;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds names in the settings that are unknown, with the most similar known name, and names that have no effect. */
public final class UnknownNames {
    private static final List<String> PREFIXES =
            List.of("ozone.", "hdds.", "dfs.container.", "dfs.ratis.", "dfs.datanode.");

    private UnknownNames() {}

    /**
     * One line for each unknown name. Names outside Ozone's prefixes belong to other programs. A name with the id of
     * a service or node, such as {@code ozone.om.address.cluster1.om1}, is accepted when the part before the ids is
     * known. So is a name that has another word in place of {@code NAME} in a declared one.
     */
    public static List<String> warnings(Settings settings, Collection<? extends Setting<?>> declared) {
        Set<String> known = known(declared);
        return unknown(settings, declared, known)
                .map(name -> "Unknown setting " + name
                        + nearest(name, known)
                                .map(near -> "; did you mean " + near + "?")
                                .orElse(""))
                .toList();
    }

    /** Whether there would be {@link #warnings}. It saves their costly search for similar names. */
    public static boolean areGiven(Settings settings, Collection<? extends Setting<?>> declared) {
        return unknown(settings, declared, known(declared)).findAny().isPresent();
    }

    private static Stream<String> unknown(
            Settings settings, Collection<? extends Setting<?>> declared, Set<String> known) {
        return settings.given().keySet().stream()
                .filter(name -> PREFIXES.stream().anyMatch(name::startsWith) && !isKnown(name, known))
                .filter(name -> declared.stream().noneMatch(setting -> setting.isNamed(name)));
    }

    private static Set<String> known(Collection<? extends Setting<?>> declared) {
        Set<String> known = names(declared);
        known.addAll(names());
        return known;
    }

    /**
     * Documented names that were given a value and that this release does not use.
     *
     * @param declared the settings of all programs of the cluster, which share a site file
     */
    public static List<String> withoutEffect(Settings settings, Collection<? extends Setting<?>> declared) {
        Set<String> documented = new HashSet<>(names());
        Set<String> read = names(declared);
        read.addAll(ServiceNodes.names());
        return settings.given().keySet().stream()
                .filter(name -> isKnown(name, documented) && !isKnown(name, read))
                .sorted()
                .toList();
    }

    private static Set<String> names(Collection<? extends Setting<?>> declared) {
        Set<String> names = new HashSet<>();
        declared.forEach(setting -> {
            names.add(setting.name());
            names.addAll(setting.aliases());
        });
        return names;
    }

    private static boolean isKnown(String name, Set<String> known) {
        String candidate = name;
        // At most two trailing parts are ids: of the service and of the node.
        for (int i = 0; i < 3; i++) {
            if (known.contains(candidate)) {
                return true;
            }
            int dot = candidate.lastIndexOf('.');
            if (dot < 0) {
                return false;
            }
            candidate = candidate.substring(0, dot);
        }
        return false;
    }

    private static Optional<String> nearest(String name, Set<String> known) {
        int limit = Math.max(2, name.length() / 5);
        return known.stream()
                .filter(other -> Math.abs(other.length() - name.length()) <= limit)
                .min(Comparator.<String>comparingInt(other -> distance(name, other))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(other -> distance(name, other) <= limit);
    }

    /** Number of letters to insert, delete, replace, or swap with their neighbour. */
    public static int distance(String a, String b) {
        int[][] rows = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    rows[i][j] = i + j;
                    continue;
                }
                int replaced = rows[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                rows[i][j] = Math.min(replaced, 1 + Math.min(rows[i - 1][j], rows[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    rows[i][j] = Math.min(rows[i][j], rows[i - 2][j - 2] + 1);
                }
            }
        }
        return rows[a.length()][b.length()];
    }

    /** All documented names, whether this release uses them or not. */
    private static List<String> names() {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                UnknownNames.class.getResourceAsStream("known-names.txt"), StandardCharsets.UTF_8))) {
            return reader.lines()
                    .map(name -> name.replaceFirst("\\.EXAMPLE[A-Z]+$", ""))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("known-names.txt is in this jar", e);
        }
    }
}
