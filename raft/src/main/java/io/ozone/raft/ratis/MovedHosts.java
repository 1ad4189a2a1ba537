package io.ozone.raft.ratis;

import com.google.common.net.InetAddresses;
import io.ozone.common.settings.Units;
import io.ozone.common.time.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconnects a Raft server to a peer whose host name has got another IP address.
 *
 * <p>Nothing answers at the old address, and Ratis' channels look a name up again only after their connection has
 * failed. That takes 30 seconds for an attempt to connect, and about 15 minutes for a connection whose host has
 * vanished.
 */
@NullMarked
public final class MovedHosts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MovedHosts.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final RaftServer server;
    private final Consumer<RaftPeer> onMove;
    private final Background.Repetition lookups = Background.shared().repetition(INTERVAL, this::run);
    /** The IP addresses of the last successful lookup, by the peer's host and port. */
    private final Map<String, Set<InetAddress>> known = new HashMap<>();

    /** @param onMove ends the connections to a peer that Ratis does not know of */
    public MovedHosts(RaftServer server, Consumer<RaftPeer> onMove) {
        this.server = server;
        this.onMove = onMove;
    }

    /** Call it after the server has started. */
    public void start() {
        lookups.start(Duration.ZERO);
    }

    private void run() {
        try {
            Map<String, Set<RaftPeer>> peers = new HashMap<>();
            for (RaftGroup group : server.getGroups()) {
                group.getPeers().stream()
                        .filter(peer -> !peer.getId().equals(server.getId()))
                        .forEach(peer -> peers.computeIfAbsent(peer.getAddress(), any -> new HashSet<>())
                                .add(peer));
            }
            known.keySet().retainAll(peers.keySet());
            peers.forEach((address, there) -> {
                if (hasMoved(address)) {
                    there.forEach(this::reconnect);
                }
            });
        } catch (IOException | RuntimeException e) {
            LOG.warn("The addresses of the peers could not be checked", e);
        }
    }

    private boolean hasMoved(String address) {
        String host = Units.parseAddress(address, "", 0).getHostString();
        if (InetAddresses.isInetAddress(host)) {
            return false;
        }
        try {
            Set<InetAddress> now = Set.copyOf(List.of(InetAddress.getAllByName(host)));
            Set<InetAddress> before = known.put(address, now);
            return before != null && !now.containsAll(before);
        } catch (UnknownHostException e) {
            // A name server that is down must not end a connection that works.
            return false;
        }
    }

    private void reconnect(RaftPeer peer) {
        LOG.info("Peer {} at {} has another IP address; it is called there", peer.getId(), peer.getAddress());
        onMove.accept(peer);
        PeerProxyMap<?> proxies = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
        // Ratis waits some seconds for the old connection's calls, which must not hold up the other peers.
        Thread closing = new Thread(() -> proxies.resetProxy(peer.getId()), peer.getId() + "-reconnect");
        closing.setDaemon(true);
        closing.start();
    }

    @Override
    public void close() {
        lookups.close();
    }
}
