package io.ozone.common.rpc;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The peers that one operation has left for their {@linkplain Liveness silence}. Thread-safe.
 *
 * <p>On a link that is too slow for probes, every peer seems silent. An answer from a peer that was left reveals such a
 * <i>false alarm</i>. The operation then waits for its peers, and skips only those that it has left and not heard
 * since.
 */
@NullMarked
public final class Departures {
    private final Function<String, Liveness> peers;

    /** A count is kept because other calls can make a slow peer silent again before this operation looks. */
    private final Map<String, Long> answersWhenLeft = new LinkedHashMap<>();

    private boolean stopped;

    /** @param peers by address */
    public Departures(Function<String, Liveness> peers) {
        this.peers = peers;
    }

    /** Called when the operation turns away from a peer, for any reason. */
    public synchronized void recordIfSilent(String peer) {
        Liveness liveness = peers.apply(peer);
        long answers = liveness.answers();
        if (liveness.isSilent()) {
            answersWhenLeft.putIfAbsent(peer, answers);
        }
    }

    /** Whether an operation that has an alternative should leave this peer when the peer is silent. */
    public synchronized boolean mayLeave(String peer) {
        return !stopped && !(answersWhenLeft.containsKey(peer) ? isBack(peer) : hadFalseAlarm());
    }

    /** Whether the peer was left and has answered since. Otherwise, a peer that was left continues to be probed. */
    public synchronized boolean isBack(String peer) {
        Long answers = answersWhenLeft.get(peer);
        if (answers == null) {
            return false;
        }
        Liveness liveness = peers.apply(peer);
        if (liveness.answers() > answers) {
            return true;
        }
        liveness.suspect();
        return false;
    }

    public synchronized boolean hadFalseAlarm() {
        return answersWhenLeft.keySet().stream().anyMatch(this::isBack);
    }

    /**
     * Makes an operation that has run out of alternatives wait for all peers.
     *
     * @return whether another attempt is due, because a peer was left and not waited for
     */
    public synchronized boolean stopLeaving() {
        boolean due = !stopped && !answersWhenLeft.isEmpty();
        stopped |= due;
        return due;
    }
}
