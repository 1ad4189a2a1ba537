package io.ozone.common.settings;

import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.ServiceNodes.Kind;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the addresses of the consoles of OM, SCM, Recon and the S3 gateway in the settings. Consoles of
 * datanodes and of further gateways are not registered anywhere.
 */
@NullMarked
public final class ConsoleEndpoints {
    public static final String RECON = "Recon";
    public static final String S3_GATEWAY = "S3 gateway";

    /** Host name that disables a console. */
    public static final String OFF = "off";

    private static final int OM_PORT = 9874;
    private static final int SCM_PORT = 9876;
    public static final int S3_PORT = 19878;
    private static final int RECON_PORT = 9888;

    private ConsoleEndpoints() {}

    /** host:port of each console, by the daemon's name, such as "OM om1". */
    public static Map<String, String> of(Settings settings) {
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
                    .flatMap(text -> Stream.of(text.split(",", -1)))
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
        if (host.equals(OFF)) {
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
