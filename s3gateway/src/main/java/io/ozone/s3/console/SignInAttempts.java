package io.ozone.s3.console;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.common.time.Clock;
import java.time.Duration;

/**
 * Slows down the guessing of secrets.
 *
 * <p>An address that fails again and again with one access key must wait, twice as long each time. Other addresses can
 * still use that key. An address that fails with many keys is only delayed, because it may be a proxy with other users
 * behind it.
 */
final class SignInAttempts {
    static final int FREE_FOR_KEY = 5;

    private static final int FREE_FOR_ADDRESS = 30;
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);
    private static final int MAX_DOUBLINGS = 5;
    private static final Duration MEMORY = Duration.ofMinutes(15);
    private static final int MAX_KEPT = 20_000;

    private record Source(String address, String accessId) {}

    private record Failures(int count, long lastNanos) {}

    private final Clock clock;
    private final Cache<Source, Failures> ofKeys;
    private final Cache<String, Integer> ofAddresses;

    SignInAttempts(Clock clock) {
        this.clock = clock;
        this.ofKeys = cache(clock).build();
        this.ofAddresses = cache(clock).build();
    }

    private static Caffeine<Object, Object> cache(Clock clock) {
        return Caffeine.newBuilder()
                .maximumSize(MAX_KEPT)
                .expireAfterWrite(MEMORY)
                .ticker(clock::nanos);
    }

    /** How long each attempt from this address is held back. */
    Duration delay(String address) {
        Integer failures = ofAddresses.getIfPresent(address);
        return failures != null && failures >= FREE_FOR_ADDRESS ? DELAY : Duration.ZERO;
    }

    /**
     * Counts an attempt as a failure until {@link #succeeded}, so that parallel attempts gain nothing.
     *
     * @return zero = the attempt may be made; otherwise the time until the next one
     */
    synchronized Duration begin(String address, String accessId) {
        Source source = new Source(address, accessId);
        Failures failures = ofKeys.getIfPresent(source);
        long now = clock.nanos();
        if (failures != null && failures.count() >= FREE_FOR_KEY) {
            long wait = FIRST_WAIT.toNanos() << Math.min(MAX_DOUBLINGS, failures.count() - FREE_FOR_KEY);
            long left = wait - (now - failures.lastNanos());
            if (left > 0) {
                return Duration.ofNanos(left);
            }
        }
        ofKeys.put(source, new Failures(failures == null ? 1 : failures.count() + 1, now));
        return Duration.ZERO;
    }

    void succeeded(String address, String accessId) {
        ofKeys.invalidate(new Source(address, accessId));
    }

    void failed(String address) {
        ofAddresses.asMap().merge(address, 1, (count, one) -> Math.min(FREE_FOR_ADDRESS, count + one));
    }
}
