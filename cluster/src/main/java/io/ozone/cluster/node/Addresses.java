package io.ozone.cluster.node;

import io.ozone.common.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How users reach a node that has started.
 *
 * @param s3 the URLs of its gateway
 * @param console the URL of its web console; empty = off
 * @param configuration the directory for {@code ozone --config}
 * @param root the certificate that HTTPS clients must trust; empty without security
 */
public record Addresses(
        String host,
        List<String> s3,
        Optional<String> console,
        Settings settings,
        Path configuration,
        Optional<Path> root) {}
