package io.ozone.cluster.node;

import io.ozone.cluster.node.Founding.Report;
import io.ozone.common.time.Background;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node's {@link CurrentPeers} current: a member by its own groups, and any other node by asking a peer. */
final class PeerFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerFollower.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Background.Repetition looks = Background.shared().repetition(INTERVAL, this::look);
    private final CurrentPeers peers;
    private final String self;
    private final Supplier<List<String>> ownMembers;
    private final PeerReports reports;
    private final Consumer<Peers> listener;
    /** The place in the list of the peer to ask. It stays while that peer answers. */
    private int asked;

    /**
     * @param ownMembers the hosts in this node's groups; none while it is in no group with a leader
     * @param listener gets the peers after each look, first in the calling thread
     */
    PeerFollower(
            CurrentPeers peers,
            String self,
            Supplier<List<String>> ownMembers,
            PeerReports reports,
            Consumer<Peers> listener) {
        this.peers = peers;
        this.self = self;
        this.ownMembers = ownMembers;
        this.reports = reports;
        this.listener = listener;
        listener.accept(peers.get());
        looks.start(Duration.ZERO);
    }

    private void look() {
        try {
            List<String> own = ownMembers.get();
            peers.learn(own.isEmpty() ? askPeer() : own, self);
            listener.accept(peers.get());
        } catch (RuntimeException e) {
            if (!looks.isClosed()) {
                LOG.warn("The list of peers can't be updated", e);
            }
        }
    }

    private List<String> askPeer() {
        List<String> others = peers.get().without(self);
        List<String> members = !others.isEmpty()
                        && reports.ask(others.get(Math.floorMod(asked, others.size()))) instanceof Report report
                ? report.members().orElse(List.of())
                : List.of();
        if (members.isEmpty()) {
            asked++;
        }
        return members;
    }

    @Override
    public void close() {
        looks.close();
    }
}
