package io.ozone.common.rpc;

import java.time.Duration;

/**
 * Timeouts and number of attempts for calls to a replicated service.
 *
 * @param call time after which no further attempt starts
 * @param firstAttempt timeout of the first attempt; doubled after each attempt without an answer
 * @param longestAttempt upper limit of that timeout
 * @param attempts most attempts, over all peers
 */
public record RetryPolicy(Duration call, Duration firstAttempt, Duration longestAttempt, int attempts) {
    private static final int FIRST_SHARE = 8;
    /** A process that has just started may need this time for its first call. */
    private static final Duration SHORTEST_FIRST = Duration.ofSeconds(1);

    /**
     * For calls that the service may receive more than once. A peer that does not answer, because it is paused or its
     * host has lost power, is soon given up for another one. A slow peer gets a longer timeout each time, so that it
     * is not asked again just before it answers.
     */
    public static RetryPolicy growing(Duration call, Duration longestAttempt) {
        Duration longest = shorter(longestAttempt, call);
        Duration share = longest.dividedBy(FIRST_SHARE);
        Duration first = share.compareTo(SHORTEST_FIRST) > 0 ? share : shorter(longestAttempt, SHORTEST_FIRST);
        return new RetryPolicy(call, first, longestAttempt, Integer.MAX_VALUE);
    }

    /** For calls that take long also without a failure, or that should be repeated as rarely as possible. */
    public static RetryPolicy steady(Duration call, Duration attempt) {
        return new RetryPolicy(call, attempt, attempt, Integer.MAX_VALUE);
    }

    boolean isSteady() {
        return firstAttempt.equals(longestAttempt);
    }

    public RetryPolicy withAttempts(int most) {
        return new RetryPolicy(call, firstAttempt, longestAttempt, most);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
