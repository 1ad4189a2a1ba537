package io.ozone.raft.ratis;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the address at which this peer calls another member.
 *
 * <p>Ratis 3.3 keeps the first address that it has seen for an id until the process ends, even when the group's
 * configuration changes. It has no method that replaces the address, so this class sets a private field of {@link
 * PeerProxyMap}.
 */
public final class PeerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    private static final Field ENTRIES = RatisInternals.field("util.PeerProxyMap", "peers");
    private static final Field PEER = RatisInternals.field("util.PeerProxyMap$PeerAndProxy", "peer");

    private PeerAddresses() {}

    /** Reconnects to the peers whose address has changed. Peers that the server has never heard of are skipped. */
    public static void update(RaftServer server, Collection<RaftPeer> peers) {
        PeerProxyMap<?> proxies = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
        for (RaftPeer peer : peers) {
            Object entry = ((Map<?, ?>) RatisInternals.read(ENTRIES, proxies)).get(peer.getId());
            if (entry == null) {
                continue;
            }
            String before = ((RaftPeer) RatisInternals.read(PEER, entry)).getAddress();
            if (!peer.getAddress().equals(before)) {
                RatisInternals.write(PEER, entry, peer);
                proxies.resetProxy(peer.getId());
                LOG.info("Peer {} has moved from {} to {}", peer.getId(), before, peer.getAddress());
            }
        }
    }
}
