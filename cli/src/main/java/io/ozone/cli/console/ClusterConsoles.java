package io.ozone.cli.console;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.ConsoleEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the consoles of a cluster, without needing a leader. The settings name OM, SCM and Recon, and every SCM knows
 * the hosts of the datanodes. Gateways are registered nowhere, so each known host is tried.
 */
@NullMarked
final class ClusterConsoles {
    private static final String REMOVED = " removed";
    private static final int DATANODE_PORT = 9882;
    private static final Map<String, String> PREFIXES = Map.of(
            "om", "ozone.om",
            "scm", "ozone.scm",
            "datanode", "hdds.datanode",
            "s3g", "ozone.s3g.webadmin",
            "recon", "ozone.recon");

    /** @param gaps why daemons may be missing from the list */
    record Found(List<DaemonConsole> consoles, List<String> gaps) {}

    private final Settings settings;
    private final Map<String, DaemonConsole> byAddress = new LinkedHashMap<>();
    private final List<String> gaps = new ArrayList<>();

    private ClusterConsoles(Settings settings) {
        this.settings = settings;
    }

    /** @param chosen hosts, or host:port of single consoles; empty = the whole cluster */
    static Found find(Settings settings, ConsoleCalls calls, List<String> chosen) throws InterruptedException {
        ClusterConsoles search = new ClusterConsoles(settings);
        search.addConfigured();
        if (chosen.isEmpty()) {
            search.addDatanodes(calls);
        } else {
            search.keepOnly(chosen.stream().map(ClusterConsoles::parse).toList());
        }
        return new Found(
                search.byAddress.values().stream()
                        .sorted(Comparator.comparing(DaemonConsole::host).thenComparing(DaemonConsole::port))
                        .toList(),
                search.gaps);
    }

    private void addConfigured() {
        ConsoleEndpoints.of(settings).forEach((name, address) -> {
            InetSocketAddress plain = parse(address);
            String daemon =
                    name.equals(ConsoleEndpoints.S3_GATEWAY) ? "s3g" : name.split(" ", -1)[0].toLowerCase(Locale.ROOT);
            // The settings of a node name Recon also when the node runs none.
            add(daemon, plain.getHostString(), plain.getPort(), !daemon.equals("recon"));
        });
    }

    private void addDatanodes(ConsoleCalls calls) throws InterruptedException {
        List<DaemonConsole> configured = List.copyOf(byAddress.values());
        ConsoleCalls.Answers<List<String>> lists = calls.askAll(
                configured.stream()
                        .filter(console -> console.daemon().equals("scm"))
                        .toList(),
                (console, client) -> client.send("GET", "/datanodes").lines().toList());
        if (lists.values().isEmpty()) {
            gaps.add("No SCM has listed the datanodes, so only the hosts in the settings were tried; name other hosts"
                    + " as arguments");
        }
        // Only the leader knows which datanodes are removed. Such a datanode may still run, but need not.
        Set<String> lines =
                lists.values().values().stream().flatMap(List::stream).collect(Collectors.toSet());
        for (List<String> hosts : lists.values().values()) {
            Set<String> seen = new HashSet<>();
            for (String line : hosts) {
                String host = line.replace(REMOVED, "");
                addHost(host, !lines.contains(host + REMOVED));
                String gap = host + " has several datanodes, but only one port was tried; name the others as HOST:PORT";
                if (!seen.add(host) && !gaps.contains(gap)) {
                    gaps.add(gap);
                }
            }
        }
        configured.forEach(console -> addHost(console.host(), false));
        settings.text("hdds.datanode.hostname").ifPresent(own -> addHost(own, false));
    }

    private void keepOnly(List<InetSocketAddress> chosen) {
        byAddress
                .values()
                .removeIf(console -> chosen.stream()
                        .noneMatch(named ->
                                named.getPort() == 0 && named.getHostString().equalsIgnoreCase(console.host())));
        for (InetSocketAddress named : chosen) {
            if (named.getPort() == 0) {
                addHost(named.getHostString(), false);
            } else {
                put(new DaemonConsole("daemon", named.getHostString(), named.getPort(), true));
            }
        }
    }

    private void addHost(String host, boolean hasDatanode) {
        addOnEachHost("datanode", host, DATANODE_PORT, hasDatanode);
        addOnEachHost("s3g", host, ConsoleEndpoints.S3_PORT, false);
    }

    private void addOnEachHost(String daemon, String host, int defaultPort, boolean isExpected) {
        InetSocketAddress plain = configured(daemon, "http", defaultPort);
        if (!plain.getHostString().equals(ConsoleEndpoints.OFF)) {
            add(daemon, host, plain.getPort(), isExpected);
        }
    }

    private void add(String daemon, String host, int plainPort, boolean isExpected) {
        int port = ConsoleClient.needsHttps(settings)
                ? configured(daemon, "https", plainPort + 1).getPort()
                : plainPort;
        put(new DaemonConsole(daemon, host, port, isExpected));
    }

    private void put(DaemonConsole console) {
        byAddress.merge(
                console.address().toLowerCase(Locale.ROOT),
                console,
                (known, again) -> again.isExpected() ? known.expected() : known);
    }

    private InetSocketAddress configured(String daemon, String scheme, int defaultPort) {
        String name = PREFIXES.get(daemon) + "." + scheme + "-address";
        return Units.parseAddress(settings.text(name).orElse(""), "", defaultPort);
    }

    /** The port is 0 when the text has none. */
    static InetSocketAddress parse(String text) {
        try {
            return Units.parseAddress(text, "localhost", 0);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("'%s' %s", text, e.getMessage());
        }
    }
}
