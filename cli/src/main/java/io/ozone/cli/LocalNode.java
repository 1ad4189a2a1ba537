package io.ozone.cli;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lets commands find the settings of the node on their machine. The node leaves the path of its settings in the log
 * directory, which is the only place that both know. Only the site file is read, never a script.
 */
@NullMarked
public final class LocalNode {
    private static final String LINK = ".node";
    /** The systemd unit sets this log directory only for the node, and not for commands. */
    private static final Path LOGS_OF_UNIT = Path.of("/var/log/ozone");

    private static final String HOME_OF_UNIT = "/opt/ozone";
    private static final List<String> OF_A_CLUSTER = List.of(
            "ozone.om.address",
            "ozone.om.service.ids",
            "ozone.scm.names",
            "ozone.scm.client.address",
            "ozone.scm.service.ids",
            "ozone.security.enabled");

    private LocalNode() {}

    /** The settings of the default directory; those of the node if they name no cluster. */
    public static Settings settings(Map<String, String> overrides) {
        Settings usual = Settings.load(Settings.defaultDirectory(), overrides).with(Environment.ofProcess());
        Stream<Path> ofUnit =
                HOME_OF_UNIT.equals(System.getProperty("ozone.home")) ? Stream.of(LOGS_OF_UNIT) : Stream.empty();
        return namesCluster(usual)
                ? usual
                : Stream.concat(logs().stream(), ofUnit)
                        .flatMap(directory -> find(directory).stream())
                        .findFirst()
                        .map(directory -> Settings.load(directory, overrides).with(Environment.ofProcess()))
                        .orElse(usual);
    }

    public static boolean namesCluster(Settings settings) {
        return OF_A_CLUSTER.stream().anyMatch(name -> settings.text(name).isPresent())
                || ClientCredentials.nameCluster(settings);
    }

    /** @param configuration the directory of the node's site file */
    public static void announce(Path configuration) throws IOException {
        Optional<Path> logs = logs();
        if (logs.isPresent()) {
            DurableFiles.createDirectories(logs.get());
            DurableFiles.replace(
                    logs.get().resolve(LINK), configuration.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** For a local cluster that has taken the standard ports, so that commands reach it and not a former node. */
    public static void forget() {
        logs().map(directory -> directory.resolve(LINK)).filter(Files::exists).ifPresent(link -> {
            try {
                Files.delete(link);
            } catch (IOException e) {
                throw ErrorCode.IO_ERROR.failure(
                        "%s sends commands to a former node, and can't be deleted: %s", link, IoReason.of(e));
            }
        });
    }

    private static Optional<Path> logs() {
        return Optional.ofNullable(System.getenv("OZONE_LOG_DIR"))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
    }

    /** Empty also when the node's directories were deleted. */
    private static Optional<Path> find(Path logs) {
        Path link = logs.resolve(LINK);
        if (!Files.isReadable(link)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(Files.readString(link)))
                    .filter(directory -> Files.isReadable(directory.resolve(Settings.SITE_FILE)));
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "%s can't be read: %s. Name the node's settings with --config", link, IoReason.of(e));
        }
    }
}
