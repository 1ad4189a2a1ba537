package io.ozone.simulation;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Applied;
import io.ozone.kv.Schema;
import io.ozone.raft.LeaderListener;
import io.ozone.raft.state.Replica;
import io.ozone.raft.state.ReplicatedState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A Raft group in virtual time. It keeps Raft's guarantees and exercises everything that Raft leaves open:
 *
 * <ul>
 * <li>A majority elects one leader a term, which has every committed entry.
 * <li>Committed entries stay, in the same order on all peers.
 * <li>A leader that is cut off continues for a while and commits nothing.
 * <li>Proposed entries that were not committed are lost, or committed by a later leader.
 * <li>Peers apply at their own pace, crash, and install a checkpoint when the log is purged behind them.
 * </ul>
 *
 * <p>Only consensus is simulated. The real {@link Replica} applies entries and answers repeated calls. An election is
 * one event without messages, among peers that are connected. Everything after it uses the {@link SimulatedNetwork}.
 */
public final class SimulatedGroup<C extends MessageLite, R extends MessageLite> {
    /** Observes committed and applied entries, for checks. */
    public interface Observer<C extends MessageLite, R extends MessageLite> {
        /** Called once for each entry, in order. */
        void committed(SimulatedEntry<C> entry);

        /** Called each time a peer has applied an entry, also when it does so again after a crash. */
        void applied(SimulatedPeer<C, R> peer, SimulatedEntry<C> entry, R reply);
    }

    final Simulation time;
    final SimulatedNetwork network;
    final Observer<C, R> observer;
    private final Supplier<Replica<C, R, MemoryStore>> replicas;
    private final List<SimulatedPeer<C, R>> peers = new ArrayList<>();
    private final List<SimulatedEntry<C>> committed = new ArrayList<>();

    /** Time without a leader after which a peer stands for election; all other times derive from it. */
    final Duration electionTimeout;

    /** @param listeners returns the leadership listener of a peer, by its id */
    public SimulatedGroup(
            Simulation time,
            SimulatedNetwork network,
            List<String> ids,
            Duration electionTimeout,
            Parser<C> commands,
            Parser<R> replies,
            Supplier<ReplicatedState<C, R>> states,
            Schema schema,
            Function<String, LeaderListener> listeners,
            Observer<C, R> observer) {
        this.time = time;
        this.network = network;
        this.electionTimeout = electionTimeout;
        this.observer = observer;
        this.replicas = () -> new Replica<C, R, MemoryStore>(commands, replies, states.get(), schema)
                .foundedAt(ClusterVersion.LATEST);
        for (String id : ids) {
            peers.add(new SimulatedPeer<>(this, id, listeners.apply(id)));
        }
        peers.forEach(SimulatedPeer::start);
    }

    public List<SimulatedPeer<C, R>> peers() {
        return peers;
    }

    /** Number of committed entries. */
    public int length() {
        return committed.size();
    }

    /** Whether every peer runs and has applied all committed entries. */
    public boolean isSettled() {
        return peers.stream().allMatch(peer -> peer.isAlive() && peer.appliedIndex() == length() - 1);
    }

    int majority() {
        return peers.size() / 2 + 1;
    }

    Replica<C, R, MemoryStore> newReplica() {
        return replicas.get();
    }

    /**
     * Records the entries that a leader counts as committed, and checks Raft's central guarantee: none is ever
     * replaced.
     */
    void commit(Entries<C> log, int length) {
        for (int index = Math.max(0, committed.size() - 1); index < length; index++) {
            SimulatedEntry<C> entry = log.get(index);
            if (index == committed.size()) {
                committed.add(entry);
                observer.committed(entry);
            } else if (!committed.get(index).equals(entry)) {
                throw new AssertionError("committed entry %d was replaced".formatted(index));
            }
        }
    }

    static Applied at(SimulatedEntry<?> entry) {
        return new Applied(entry.term(), entry.index());
    }
}
