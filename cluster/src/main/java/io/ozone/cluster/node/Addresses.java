package io.ozone.cluster.node;

import io.ozone.common.settings.ReconEndpoint;
import io.ozone.common.settings.Settings;
import io.ozone.recon.ReconSettings;
import io.ozone.s3.S3Settings;
import io.ozone.s3.console.Console;
import io.ozone.server.HttpListeners;
import io.ozone.server.console.HttpConsole;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How users reach a node that has started. All lists have the URL of HTTPS first.
 *
 * @param s3 the URLs of its gateway
 * @param console a URL of its web console; empty = off
 * @param root the certificate that HTTPS clients must trust; empty without security
 */
public record Addresses(
        String host, List<String> s3, Optional<String> console, Settings settings, Optional<Path> root) {
    public Addresses {
        s3 = s3.stream()
                .sorted(Comparator.comparing(url -> !url.startsWith("https:")))
                .toList();
    }

    /** The URLs of the web console; empty = off. */
    public List<String> consoleUrls() {
        if (console.isEmpty()) {
            return List.of();
        }
        return HttpListeners.urls(settings, S3Settings.ADMIN_ADDRESS.name(), settings.get(S3Settings.ADMIN_ADDRESS))
                .stream()
                .map(url -> url + Console.PATH + "/")
                .toList();
    }

    /** The URLs of Recon's pages, which another node may serve; empty = off. */
    public List<String> reconUrls() {
        InetSocketAddress pages = NodeSettings.advertised(
                settings,
                ReconSettings.HTTP_ADDRESS,
                settings.follow(latest -> latest.get(ReconEndpoint.ADDRESS))
                        .get()
                        .getHostString());
        return pages.getHostString().equals(HttpConsole.OFF)
                ? List.of()
                : HttpListeners.urls(settings, ReconSettings.HTTP_ADDRESS.name(), pages);
    }
}
