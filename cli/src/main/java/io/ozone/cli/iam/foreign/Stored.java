package io.ozone.cli.iam.foreign;

import java.util.List;

/**
 * A user, group or policy after its import.
 *
 * @param name in this cluster; empty = it has no row
 * @param blocks why the keys that it governs must be inactive
 * @param usesUserName whether its policies would mean something else for a user with another name
 */
record Stored(String name, List<String> blocks, boolean usesUserName) {
    static Stored missing(String reason) {
        return new Stored("", List.of(reason), false);
    }
}
