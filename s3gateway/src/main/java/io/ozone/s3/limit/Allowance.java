package io.ozone.s3.limit;

import io.github.bucket4j.TimeMeter;
import io.ozone.common.identity.RateLimits;
import io.ozone.wire.om.RateLimit;
import org.jspecify.annotations.Nullable;

/** What one user, role or bucket may still use at this gateway. Thread-safe. */
final class Allowance {
    /** Bucket4j refills at most one token a nanosecond, so a token for each byte would allow less than 1 GB/s. */
    private static final int BYTES_PER_TOKEN = 128;

    private final TimeMeter time;
    private volatile RateLimit limit = RateLimit.getDefaultInstance();
    private volatile @Nullable Rate requests;
    private volatile @Nullable Rate bytes;

    Allowance(TimeMeter time) {
        this.time = time;
    }

    /** Takes over a changed limit. What was used stays used, because caches may alternate between two limits. */
    Allowance under(RateLimit current) {
        if (limit.getRequestsPerSecond() != current.getRequestsPerSecond()
                || limit.getBytesPerSecond() != current.getBytesPerSecond()) {
            change(current);
        }
        return this;
    }

    /** OM does not check the rows of users, so their values may be out of range. */
    private synchronized void change(RateLimit current) {
        requests = changed(requests, Math.min(current.getRequestsPerSecond(), RateLimits.MAX_REQUESTS));
        bytes = changed(bytes, tokens(Math.min(current.getBytesPerSecond(), RateLimits.MAX_BYTES)));
        limit = current;
    }

    private @Nullable Rate changed(@Nullable Rate rate, long perSecond) {
        if (perSecond <= 0) {
            return null;
        }
        if (rate == null) {
            return new Rate(perSecond, time);
        }
        rate.change(perSecond);
        return rate;
    }

    RateLimit limit() {
        return limit;
    }

    boolean tryRequest() {
        Rate rate = requests;
        return rate == null || rate.tryTake();
    }

    /** For a request that another limit has refused. */
    void refund(long byteCount) {
        Rate ofRequests = requests;
        if (ofRequests != null) {
            ofRequests.giveBack(1);
        }
        Rate ofBytes = bytes;
        if (ofBytes != null && byteCount > 0) {
            ofBytes.giveBack(tokens(byteCount));
        }
    }

    /** Charges bytes that have moved, and returns the nanoseconds until the limit has caught up with them. */
    long charge(long byteCount) {
        Rate rate = bytes;
        return rate == null || byteCount == 0 ? 0 : rate.borrow(tokens(byteCount));
    }

    /** How far the moved bytes are ahead of the limit, in seconds, rounded up. */
    long backlogSeconds() {
        Rate rate = bytes;
        return rate == null ? 0 : rate.debtSeconds();
    }

    private static long tokens(long byteCount) {
        return (byteCount + BYTES_PER_TOKEN - 1) / BYTES_PER_TOKEN;
    }
}
