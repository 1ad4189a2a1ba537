package io.ozone.common.identity;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.RateLimit;

/** The values that the rate limit of a user, role or bucket may have. */
public final class RateLimits {
    public static final long MAX_REQUESTS = 1_000_000;
    /** At a lower rate, a transfer would pause for so long that its client gives up. */
    public static final long MIN_BYTES = 64L << 10;

    public static final long MAX_BYTES = 100L << 30;

    private RateLimits() {}

    public static boolean isNone(RateLimit limit) {
        return limit.getRequestsPerSecond() <= 0 && limit.getBytesPerSecond() <= 0;
    }

    /** @throws io.ozone.common.error.OzoneException INVALID_ARGUMENT */
    public static RateLimit check(RateLimit limit) {
        long requests = limit.getRequestsPerSecond();
        if (requests < 0 || requests > MAX_REQUESTS) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The limit can't be %d requests a second; give 1 to %d, or 0 for no limit", requests, MAX_REQUESTS);
        }
        long bytes = limit.getBytesPerSecond();
        if (bytes != 0 && (bytes < MIN_BYTES || bytes > MAX_BYTES)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The limit can't be %d bytes a second; give 64KB to 100GB, or 0 for no limit", bytes);
        }
        return limit;
    }
}
