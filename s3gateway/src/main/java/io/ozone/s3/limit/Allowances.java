package io.ozone.s3.limit;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.github.bucket4j.TimeMeter;
import io.micrometer.core.instrument.Counter;
import io.ozone.common.time.Clock;
import io.ozone.server.Metrics;
import io.ozone.wire.om.RateLimit;

/** The allowances of one gateway. Only users, roles and buckets that have a limit get one. */
public final class Allowances {
    /** An evicted allowance starts full again. None expires, because a long transfer may still be using it. */
    private static final int MAX_KEPT = 20_000;

    private final LoadingCache<String, Allowance> users;
    private final LoadingCache<Long, Allowance> buckets;
    private final Counter userRefusals;
    private final Counter bucketRefusals;
    private final Counter pauses;
    private final Clock clock;

    public Allowances(Metrics metrics, Clock clock) {
        TimeMeter time = new TimeMeter() {
            @Override
            public long currentTimeNanos() {
                return clock.nanos();
            }

            @Override
            public boolean isWallClockBased() {
                return false;
            }
        };
        this.users = Caffeine.newBuilder().maximumSize(MAX_KEPT).build(user -> new Allowance(time));
        this.buckets = Caffeine.newBuilder().maximumSize(MAX_KEPT).build(id -> new Allowance(time));
        this.userRefusals = refusals(metrics, "user");
        this.bucketRefusals = refusals(metrics, "bucket");
        this.pauses = metrics.counter("ozone.s3.throttle.pauses", "Counts how often a rate limit paused a transfer.");
        this.clock = clock;
    }

    private static Counter refusals(Metrics metrics, String limit) {
        return metrics.counter(
                "ozone.s3.throttled",
                "Counts the requests that a rate limit refused. The limit is user (also for roles) or bucket.",
                "limit",
                limit);
    }

    /** For one request. */
    public Throttle newThrottle() {
        return new Throttle(this, clock);
    }

    Allowance ofUser(String user, RateLimit limit) {
        return users.get(user).under(limit);
    }

    /** By id, so that all names of a bucket share one allowance, and a new bucket of the same name does not. */
    Allowance ofBucket(long id, RateLimit limit) {
        return buckets.get(id).under(limit);
    }

    void countPause() {
        pauses.increment();
    }

    void countRefusal(boolean ofBucket) {
        (ofBucket ? bucketRefusals : userRefusals).increment();
    }
}
