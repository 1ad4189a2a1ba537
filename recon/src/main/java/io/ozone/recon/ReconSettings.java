package io.ozone.recon;

import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Setting;
import io.ozone.server.ServerSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Settings of Recon. */
public final class ReconSettings {
    static final int HTTP_PORT = 9888;

    public static final Setting<InetSocketAddress> HTTP_ADDRESS = Setting.address(
            "ozone.recon.http-address",
            "localhost",
            HTTP_PORT,
            "Where Recon serves its pages; by default on the host of ozone.recon.address");

    public static final Setting<List<Path>> DIRECTORY = Setting.paths(
            "ozone.recon.db.dir",
            null,
            "Directory for Recon's copy of the namespace and its history; by default ozone.metadata.dirs");

    public static final Setting<Duration> INTERVAL = Setting.duration(
            "ozone.recon.refresh.interval",
            "5s",
            "How often Recon asks SCM, and the members of OM and SCM, for their state");

    public static final Setting<List<String>> ADMINISTRATORS = Setting.list(
            "ozone.recon.administrators",
            "",
            "Users who may see Recon's pages with a Kerberos login, beside ozone.administrators");

    public static final List<Setting<?>> ALL = Stream.<Setting<?>>concat(
                    ServerSettings.ALL.stream(),
                    Stream.of(ReconEndpoint.ADDRESS, HTTP_ADDRESS, DIRECTORY, INTERVAL, ADMINISTRATORS))
            .toList();

    private ReconSettings() {}
}
