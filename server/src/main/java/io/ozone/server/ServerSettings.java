package io.ozone.server;

import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.server.security.ConsoleLogins;
import io.ozone.server.trace.Tracing;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Settings that every daemon reads. */
public final class ServerSettings {
    public static final Setting<List<Path>> METADATA_DIRS = Setting.paths(
            "ozone.metadata.dirs",
            null,
            "Directory for the identity, metadata and Raft log of daemons that have no directory set of their own");

    public static final Setting<Boolean> PROMETHEUS_ENABLED =
            Setting.flag("hdds.prometheus.endpoint.enabled", true, "Whether the console serves metrics at /prom");

    public static final Setting<String> PROMETHEUS_TOKEN = Setting.text(
            "hdds.prometheus.endpoint.token", "", "Bearer token that clients of /prom must send; empty = none");

    public static final Setting<Integer> CONSOLE_THREADS =
            Setting.integer("ozone.http.threads.max", 8, 3, 1000, "Most threads that one daemon's HTTP console uses");

    public static final Setting<HttpPolicy> HTTP_POLICY = Setting.choice(
            "ozone.http.policy",
            HttpPolicy.class,
            HttpPolicy.HTTP_ONLY,
            "Whether consoles and the S3 gateway serve HTTP, HTTPS or both");

    public static final Setting<String> KEYSTORE = Setting.text(
            "ssl.server.keystore.location",
            "",
            "Private key and certificates for HTTPS: a PEM file, or a key store of Java. It is read again when it changes");

    public static final Setting<String> KEYSTORE_PASSWORD =
            Setting.text("ssl.server.keystore.password", "", "Password of the key store; PEM files have none");

    public static final Setting<String> KEY_PASSWORD = Setting.text(
            "ssl.server.keystore.keypassword", "", "Password of the key in the key store; empty = that of the store");

    public static final Setting<String> KEYSTORE_FILE = Setting.text(
            "ozone.https.server.keystore.resource",
            "ssl-server.xml",
            "File in the configuration directory with the three settings above, when the site file lacks them");

    public static final List<Setting<?>> ALL = Stream.<List<Setting<?>>>of(
                    SecuritySettings.ALL,
                    KerberosSettings.OF_DAEMONS,
                    List.of(
                            METADATA_DIRS,
                            PROMETHEUS_ENABLED,
                            PROMETHEUS_TOKEN,
                            CONSOLE_THREADS,
                            HTTP_POLICY,
                            KEYSTORE,
                            KEYSTORE_PASSWORD,
                            KEY_PASSWORD,
                            KEYSTORE_FILE),
                    ConsoleLogins.ALL,
                    Tracing.ALL)
            .flatMap(List::stream)
            .toList();

    private ServerSettings() {}

    /**
     * The first directory of {@code own} when it is set, else the first of {@link #METADATA_DIRS}.
     *
     * @throws io.ozone.common.error.OzoneException CONFIGURATION when neither is set
     */
    public static Path metadataDirectory(Settings settings, Setting<List<Path>> own) {
        if (settings.isSet(own) && !settings.get(own).isEmpty()) {
            return settings.get(own).get(0);
        }
        List<Path> shared = settings.isSet(METADATA_DIRS) ? settings.get(METADATA_DIRS) : List.of();
        if (shared.isEmpty()) {
            throw io.ozone.common.error.ErrorCode.CONFIGURATION.failure(
                    "Neither %s nor %s is set: name a directory on a local disk", own.name(), METADATA_DIRS.name());
        }
        return shared.get(0);
    }
}
