package io.ozone.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.TreeSet;

/** Names of 0.1 to 0.3 that scripts, site files and dashboards rely on, one a line in {@code released/*.txt}. */
public final class ReleasedNames {
    private ReleasedNames() {}

    /** New names are fine; those that are missing are named. */
    public static void requireIn(Collection<String> today, String kind) throws IOException {
        TreeSet<String> missing;
        try (InputStream in = ReleasedNames.class.getResourceAsStream("/released/" + kind + ".txt")) {
            missing = new TreeSet<>(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
        assertThat(missing).isNotEmpty();
        missing.removeAll(new TreeSet<>(today));
        assertThat(missing).as("released %s that are missing", kind).isEmpty();
    }
}
