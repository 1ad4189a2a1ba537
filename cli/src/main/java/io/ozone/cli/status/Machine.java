package io.ozone.cli.status;

import io.ozone.server.status.ClusterView;
import io.ozone.server.status.Deployment;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A machine that is to stop. A node has one name, but separate daemons may each know their machine by another. */
final class Machine {
    private static final String THIS_MACHINE = "local";

    private final String name;
    private final boolean hasOneName;
    private final Map<String, Set<String>> addresses = new HashMap<>();

    Machine(String name, ClusterView view) {
        this.name = name;
        this.hasOneName = view.deployment() == Deployment.NODES;
    }

    String name() {
        return name;
    }

    boolean is(String host) {
        return host.equalsIgnoreCase(name) || (!hasOneName && !Collections.disjoint(resolve(host), resolve(name)));
    }

    private Set<String> resolve(String host) {
        return addresses.computeIfAbsent(host, any -> {
            Set<String> found = new HashSet<>();
            try {
                for (InetAddress address : InetAddress.getAllByName(host)) {
                    boolean isLocal = address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
                    found.add(isLocal ? THIS_MACHINE : address.getHostAddress());
                }
                return found;
            } catch (UnknownHostException | SocketException e) {
                return found; // Then only the name tells.
            }
        });
    }
}
