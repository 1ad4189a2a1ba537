package io.ozone.scm;

import io.ozone.common.rpc.FreePort;
import io.ozone.common.settings.ScmEndpoints;
import io.ozone.common.settings.ServiceNodes;
import io.ozone.common.settings.ServiceNodes.Node;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.Units;
import io.ozone.raft.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The SCMs of this one's group, and the addresses on which this one listens. Without {@code ozone.scm.service.ids} the
 * group has one member, at {@code ozone.scm.client.address}, {@code ozone.scm.datanode.address} and {@code
 * ozone.scm.block.client.address}.
 *
 * <p>A peer's Raft id is the UUID of its VERSION file. The others don't know it and tell peers apart by Raft address.
 */
final class ScmPeers {
    private static final int CLIENT_PORT = 9860;
    private static final int RATIS_PORT = 9894;

    private final Settings settings;
    private final Optional<ServiceNodes> group;
    private final Optional<Node> self;
    /** On a node, the other SCMs may change after the start. */
    private final Supplier<Optional<ServiceNodes>> current;

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION when nodes are missing or this one is not found */
    ScmPeers(Settings settings) {
        this.settings = settings;
        group = ServiceNodes.of(ServiceNodes.Kind.SCM, settings);
        self = group.map(nodes -> nodes.self(ScmSettings.NODE_ID.name(), settings.get(ScmSettings.NODE_ID)));
        current = settings.follow(latest -> ServiceNodes.of(ServiceNodes.Kind.SCM, latest));
    }

    /** The number of SCMs in the settings of the start. */
    int size() {
        return group.map(nodes -> nodes.nodes().size()).orElse(1);
    }

    int currentSize() {
        return current.get().map(nodes -> nodes.nodes().size()).orElse(1);
    }

    /** The id of this node in the settings; empty when it is alone. */
    Optional<String> nodeId() {
        return self.map(Node::id);
    }

    /** Where one of this SCM's services listens. */
    InetSocketAddress endpoint(Setting<String> address, Setting<Integer> port) {
        return self.map(node -> group.orElseThrow().endpoint(node, address.name(), port.name(), settings.get(port)))
                .orElseGet(() -> ScmSettings.endpoint(settings, address, port));
    }

    /** Where the console listens: on the host that serves clients, unless its own address is set. */
    InetSocketAddress console() {
        Setting<InetSocketAddress> setting = ScmSettings.HTTP_ADDRESS;
        int port = Settings.defaults().get(setting).getPort();
        Optional<InetSocketAddress> own = self.flatMap(
                        node -> group.orElseThrow().console(node, setting.name(), port))
                .or(() -> settings.isSet(setting) ? Optional.of(settings.get(setting)) : Optional.empty());
        if (own.isPresent()) {
            return own.get();
        }
        return InetSocketAddress.createUnresolved(
                endpoint(ScmSettings.CLIENT_ADDRESS, ScmSettings.CLIENT_PORT).getHostString(),
                settings.get(setting).getPort());
    }

    /** host:port of a member's console; empty when the settings list no SCM with this Raft address. */
    Optional<String> consoleOf(Peer member) {
        int port = Settings.defaults().get(ScmSettings.HTTP_ADDRESS).getPort();
        return current.get().stream()
                .flatMap(nodes -> nodes.nodes().stream())
                .filter(node -> raftAddress(node).equals(member.address()))
                .findFirst()
                .map(node -> group.orElseThrow()
                        .console(node, ScmSettings.HTTP_ADDRESS.name(), port)
                        .filter(console -> !console.getHostString().equals("0.0.0.0"))
                        .orElseGet(() -> InetSocketAddress.createUnresolved(hostOf(node), port)))
                .map(Units::format);
    }

    /** Where this SCM serves clients. */
    String host() {
        return endpoint(ScmSettings.CLIENT_ADDRESS, ScmSettings.CLIENT_PORT).getHostString();
    }

    Peer raftPeer(String uuid) {
        String host = host();
        int port = self.map(this::raftPort).orElseGet(() -> settings.get(ScmSettings.RATIS_PORT));
        return new Peer(uuid, Units.format(host, port == 0 ? FreePort.on(host) : port));
    }

    /** host:port at which the other SCMs serve clients. */
    List<String> otherAddresses() {
        return current.get().stream()
                .flatMap(nodes -> nodes.nodes().stream())
                .filter(node -> !node.equals(self.orElseThrow()))
                .map(node -> ScmEndpoints.CLIENT.of(group.orElseThrow(), node))
                .toList();
    }

    /** host:port of one of a member's services; empty when the settings list no SCM with this Raft address. */
    Optional<String> addressOf(Peer member, ScmEndpoints endpoint) {
        return current.get().stream()
                .flatMap(nodes -> nodes.nodes().stream())
                .filter(node -> raftAddress(node).equals(member.address()))
                .findFirst()
                .map(node -> endpoint.of(group.orElseThrow(), node));
    }

    /**
     * Whether {@code ozone.scm.primordial.node.id} names this SCM, by its node id or host name; empty when it names
     * none.
     */
    Optional<Boolean> isPrimordial() {
        String primordial = settings.get(ScmSettings.PRIMORDIAL_NODE_ID);
        if (primordial.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(nodeId().filter(primordial::equals).isPresent()
                || self.map(node -> hostOf(node).equalsIgnoreCase(primordial)).orElse(false)
                || hostName().equalsIgnoreCase(primordial));
    }

    private String raftAddress(Node node) {
        InetSocketAddress client = group.orElseThrow()
                .endpoint(node, ScmSettings.CLIENT_ADDRESS.name(), ScmSettings.CLIENT_PORT.name(), CLIENT_PORT);
        return Units.format(client.getHostString(), raftPort(node));
    }

    private int raftPort(Node node) {
        return group.orElseThrow().port(node, ScmSettings.RATIS_PORT.name(), RATIS_PORT);
    }

    private static String hostOf(Node node) {
        return Units.parseAddress(node.host(), "localhost", 0).getHostString();
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return ""; // a host whose name does not resolve can still match by its node id
        }
    }
}
