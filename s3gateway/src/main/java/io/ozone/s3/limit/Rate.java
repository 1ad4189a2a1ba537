package io.ozone.s3.limit;

import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TimeMeter;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.local.SynchronizationStrategy;
import java.time.Duration;

/** A token bucket that holds the tokens of one second, and may go into debt. Thread-safe. */
final class Rate {
    private final Bucket tokens;
    private volatile long perSecond;
    /** Whether the last loan left a debt. It saves most requests a look at the tokens. */
    private volatile boolean indebted;

    Rate(long perSecond, TimeMeter time) {
        this.perSecond = perSecond;
        this.tokens = Bucket.builder()
                .addLimit(bandwidth(perSecond))
                .withCustomTimePrecision(time)
                // The default strategy copies the state for every change.
                .withSynchronizationStrategy(SynchronizationStrategy.SYNCHRONIZED)
                .build();
    }

    private static Bandwidth bandwidth(long perSecond) {
        return Bandwidth.builder()
                .capacity(perSecond)
                .refillGreedy(perSecond, Duration.ofSeconds(1))
                .build();
    }

    /** Tokens and debt are scaled. Otherwise a moment's debt at a high rate would take hours to repay at a low one. */
    void change(long newPerSecond) {
        perSecond = newPerSecond;
        tokens.replaceConfiguration(
                BucketConfiguration.builder().addLimit(bandwidth(newPerSecond)).build(),
                TokensInheritanceStrategy.PROPORTIONALLY);
    }

    boolean tryTake() {
        return tokens.tryConsume(1);
    }

    /** Returns the nanoseconds until the debt is repaid. */
    long borrow(long count) {
        long nanos = tokens.consumeIgnoringRateLimits(count);
        indebted = nanos > 0;
        return nanos;
    }

    void giveBack(long count) {
        tokens.addTokens(count);
    }

    /** The time that repaying the debt takes, in seconds, rounded up. */
    long debtSeconds() {
        return indebted ? Math.max(0, -Math.floorDiv(tokens.getAvailableTokens(), perSecond)) : 0;
    }
}
