package io.ozone.server.console;

import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.ServiceNodes;
import io.ozone.common.settings.ServiceNodes.Kind;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.server.ServerSettings;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the addresses of the consoles of OM, SCM, Recon and the S3 gateway in this daemon's settings. Consoles of
 * datanodes and of further gateways are not registered anywhere.
 */
public final class OtherConsoles {
    public static final String RECON = "Recon";
    public static final String S3_GATEWAY = "S3 gateway";

    private static final int OM_PORT = 9874;
    private static final int SCM_PORT = 9876;
    private static final int S3_PORT = 19878;
    private static final int RECON_PORT = 9888;

    private OtherConsoles() {}

    /** The URL of one daemon's console, with a slash at the end; empty = the settings don't name it. */
    public static Optional<String> url(Settings settings, String daemon) {
        boolean secure = !settings.get(ServerSettings.HTTP_POLICY).isPlain();
        return Optional.ofNullable(of(settings).get(daemon)).map(console -> url(console, secure));
    }

    /** @param console its plain address; see {@code HttpListeners} for the encrypted one */
    static String url(String console, boolean secure) {
        if (!secure) {
            return "http://" + console + "/";
        }
        int colon = console.lastIndexOf(':');
        return "https://" + console.substring(0, colon + 1) + (Integer.parseInt(console.substring(colon + 1)) + 1)
                + "/";
    }

    /** host:port of each console, by the daemon's name. */
    static Map<String, String> of(Settings settings) {
        Map<String, String> found = new LinkedHashMap<>();
        add(
                found,
                settings,
                Kind.OM,
                "OM",
                "ozone.om",
                OM_PORT,
                () -> settings.text("ozone.om.address").orElse("localhost"));
        add(
                found,
                settings,
                Kind.SCM,
                "SCM",
                "ozone.scm",
                SCM_PORT,
                () -> ScmEndpoints.CLIENT.of(settings).get(0));
        settings.text("ozone.s3g.webadmin.http-address").ifPresent(own -> put(found, S3_GATEWAY, own, "", S3_PORT));
        settings.text("ozone.recon.address")
                .ifPresent(service -> put(
                        found, RECON, settings.text("ozone.recon.http-address").orElse(""), service, RECON_PORT));
        return found;
    }

    private static void add(
            Map<String, String> found,
            Settings settings,
            Kind kind,
            String name,
            String prefix,
            int port,
            Supplier<String> singleHost) {
        String setting = prefix + ".http-address";
        try {
            List<String> services = settings.text(prefix + ".service.ids").stream()
                    .flatMap(text -> Stream.of(text.split(",")))
                    .map(String::strip)
                    .filter(id -> !id.isEmpty())
                    .toList();
            for (String service : services) {
                ServiceNodes nodes = ServiceNodes.of(kind, settings, service);
                for (ServiceNodes.Node node : nodes.nodes()) {
                    String own = nodes.console(node, setting, port)
                            .map(Units::format)
                            .orElse("");
                    put(found, name + " " + node.id(), own, node.host(), port);
                }
            }
            if (services.isEmpty()) {
                put(found, name, settings.text(setting).orElse(""), singleHost.get(), port);
            }
        } catch (OzoneException | IllegalArgumentException e) {
            // Another service's settings are incomplete here. This daemon does not need them, so the console is left
            // out.
            return;
        }
    }

    /** @param own address of the console; when it is empty or a wildcard, the host of the daemon's service counts */
    private static void put(Map<String, String> found, String name, String own, String service, int port) {
        InetSocketAddress console = Units.parseAddress(own.strip(), "0.0.0.0", port);
        String host = console.getHostString();
        if (host.equals(HttpConsole.OFF)) {
            return;
        }
        if (host.equals("0.0.0.0") || host.equals("::")) {
            host = Units.parseAddress(service, "", port).getHostString();
        }
        if (!host.isEmpty()) {
            found.put(name, Units.format(InetSocketAddress.createUnresolved(host, console.getPort())));
        }
    }
}
