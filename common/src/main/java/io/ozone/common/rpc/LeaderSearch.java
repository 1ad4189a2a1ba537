package io.ozone.common.rpc;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.peers.KnownPeers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides at which peer and when a call to a replicated service is repeated. {@link LeaderCalls} adds the clock, the
 * channels and the waiting.
 */
public final class LeaderSearch {
    private static final Duration FIRST_WAIT = Duration.ofMillis(20);
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private final KnownPeers known;
    private final RetryPolicy retryPolicy;
    /** The peer to try first: the last known leader. */
    private volatile String leader;

    /** @param peers host:port of the service at each peer */
    public LeaderSearch(List<String> peers, RetryPolicy retryPolicy) {
        this(KnownPeers.of(peers), retryPolicy);
    }

    LeaderSearch(KnownPeers known, RetryPolicy retryPolicy) {
        List<String> peers = known.addresses();
        if (peers.isEmpty()) {
            throw ErrorCode.CONFIGURATION.failure("no address of the service is configured");
        }
        this.known = known;
        this.retryPolicy = retryPolicy;
        this.leader = peers.get(0);
    }

    public Attempts begin() {
        return new Attempts();
    }

    /** The attempts of one call. */
    public final class Attempts {
        private final Set<String> askedInRound = new HashSet<>();
        private String peer = leader;
        private Duration time = retryPolicy.firstAttempt();
        private Duration nextWait = FIRST_WAIT;
        private int tried;
        private boolean hasWaited;

        private Attempts() {}

        /** The peer for the next attempt. */
        public String peer() {
            peer = leader;
            return peer;
        }

        /**
         * Timeout of the next attempt.
         *
         * @param elapsed since the call began
         */
        public Duration time(Duration elapsed) {
            Duration left = retryPolicy.call().minus(elapsed);
            return shorter(time, longer(left, retryPolicy.firstAttempt()));
        }

        /**
         * Records that the attempt at {@link #peer} has failed.
         *
         * @param elapsed since the call began
         * @return wait before the next attempt
         * @throws OzoneException the failure, when it is permanent or time is up
         */
        public Duration failed(OzoneException failure, Duration elapsed) {
            List<String> peers = known.addresses();
            boolean hinted = failure.leader().filter(hint -> !hint.equals(peer)).isPresent();
            if (failure.code().retry() == ErrorCode.Retry.ELSEWHERE) {
                askedInRound.add(peer);
                // Also when this call ends here, so that the next call does not start at a peer that is not the
                // leader.
                leader = hinted ? failure.leader().get() : nextInRound(peers);
            }
            tried++;
            boolean timeIsUp = elapsed.compareTo(retryPolicy.call()) >= 0 || tried >= retryPolicy.attempts();
            if (failure.code().retry() == ErrorCode.Retry.NEVER || timeIsUp) {
                throw failure;
            }
            if (failure.code() == ErrorCode.TIMEOUT) {
                time = shorter(time.multipliedBy(2), retryPolicy.longestAttempt());
            }
            // The first round through the peers has no waits; later attempts wait longer each time. The first hint
            // after a wait may name the winner of an election.
            boolean atOnce = hinted ? hasWaited || tried <= 2 * peers.size() : tried < peers.size();
            hasWaited = !atOnce;
            return atOnce ? Duration.ZERO : nextWait(retryPolicy.call().minus(elapsed));
        }

        /** Each round asks every peer, because a peer with an outdated hint may send the call back forever. */
        private String nextInRound(List<String> peers) {
            if (askedInRound.containsAll(peers)) {
                askedInRound.clear();
            }
            int next = peers.indexOf(peer);
            do {
                next = (next + 1) % peers.size();
            } while (askedInRound.contains(peers.get(next)));
            return peers.get(next);
        }

        private Duration nextWait(Duration left) {
            Duration wait = shorter(nextWait, left);
            nextWait = shorter(nextWait.multipliedBy(2), LONGEST_WAIT);
            return wait;
        }

        private static Duration shorter(Duration one, Duration other) {
            return one.compareTo(other) < 0 ? one : other;
        }

        private static Duration longer(Duration one, Duration other) {
            return one.compareTo(other) > 0 ? one : other;
        }
    }
}
