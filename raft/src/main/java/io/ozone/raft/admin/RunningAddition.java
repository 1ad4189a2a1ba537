package io.ozone.raft.admin;

import io.ozone.common.time.Clock;
import io.ozone.raft.Peer;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The peer that this leader is adding, and whether that peer still asks for it. Thread-safe.
 *
 * <p>Ratis waits without end for a peer that has died, or was restarted before it had a log. Silence towards Ratis
 * proves neither, because a peer may need minutes for the last chunk of a snapshot.
 */
@NullMarked
final class RunningAddition {
    /** A joining peer repeats its request soon after the deadline. */
    static final Duration TIMEOUT = GroupCalls.ADDING.plusSeconds(30);

    private final Clock clock;
    private @Nullable Peer added;
    private long askedNanos;
    private boolean withdrawn;

    RunningAddition(Clock clock) {
        this.clock = clock;
    }

    void run(Peer peer, Runnable addition) {
        set(peer);
        try {
            addition.run();
        } finally {
            set(null);
        }
    }

    private synchronized void set(@Nullable Peer peer) {
        added = peer;
        withdrawn = false;
        askedNanos = clock.nanos();
    }

    synchronized void askedBy(Peer peer) {
        if (peer.equals(added)) {
            askedNanos = clock.nanos();
        }
    }

    /** A peer that was restarted before it had a log asks for its removal, and refuses entries until then. */
    synchronized void removalAskedFor(String peerId) {
        withdrawn |= added != null && added.id().equals(peerId);
    }

    /**
     * Cancels the addition if its peer no longer asks for it.
     *
     * @param cancel returns whether it has succeeded
     * @return whether such an addition still runs
     */
    synchronized boolean staysAbandonedAfter(BooleanSupplier cancel) {
        if (added == null || !(withdrawn || clock.nanos() - askedNanos > TIMEOUT.toNanos())) {
            return false;
        }
        if (cancel.getAsBoolean()) {
            added = null;
        }
        return added != null;
    }
}
