package io.ozone.s3.limit;

import io.ozone.common.identity.RateLimits;
import io.ozone.common.time.Clock;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.error.S3Exception;
import io.ozone.wire.om.RateLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the limits of its user and its buckets to one request. Used by one thread at a time.
 *
 * <p>A request is admitted when each limit has a request left, and its bytes are at most a second ahead. Bytes are
 * charged after they have moved. A transfer that gets ahead of a limit pauses, without a thread, until the limit has
 * caught up. So parallel transfers share the rate, and an object of any size gets through.
 *
 * <p>Charging the whole length at admission would need no pauses. But then one large object would lock everybody else
 * out of its bucket for hours, even if its client only announced it.
 */
public final class Throttle {
    /** A pause makes a download drop its read-ahead, so shorter pauses are saved up. */
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(250).toNanos();

    private static final long MAX_BACKLOG_SECONDS = 1;

    private record Payer(Allowance allowance, boolean bucket, String name) {}

    private final Allowances allowances;
    private final Clock clock;
    /** The first {@link #admitted} of them have been charged; the others are buckets that wait for admission. */
    private final List<Payer> payers = new ArrayList<>();

    private int admitted;
    private long movedBytes;
    private boolean pausing;
    private long resumeNanos;
    private long retryAfterSeconds;

    Throttle(Allowances allowances, Clock clock) {
        this.allowances = allowances;
        this.clock = clock;
    }

    /**
     * Charges an S3 request to its user. Call it once, after authentication.
     *
     * @param user a user's name or a role's ARN
     * @throws S3Exception SlowDown
     */
    public void admitUser(String user, RateLimit limit) {
        if (!RateLimits.isNone(limit)) {
            payers.add(new Payer(allowances.ofUser(user, limit), false, user));
            admit();
        }
    }

    /**
     * Charges a call of IAM or STS to its user. Its bytes are ignored, so that busy transfers don't keep a user from
     * renewing credentials.
     *
     * @throws S3Exception Throttling
     */
    public void admitCall(String user, RateLimit limit) {
        if (!RateLimits.isNone(limit)) {
            Payer payer = new Payer(allowances.ofUser(user, limit), false, user);
            if (!payer.allowance().tryRequest()) {
                throw refusal(S3Error.THROTTLING, payer, 0);
            }
        }
    }

    /** Notes that the caller was allowed an action in a bucket. The next {@link #admit} charges the bucket. */
    public void allowedIn(String bucket, long id, RateLimit limit) {
        if (RateLimits.isNone(limit)) {
            return;
        }
        Allowance allowance = allowances.ofBucket(id, limit);
        for (Payer payer : payers) {
            if (payer.allowance() == allowance) {
                return;
            }
        }
        payers.add(new Payer(allowance, true, bucket));
    }

    /**
     * Charges the request to the buckets that have not been charged yet. Call it when the request is authorized.
     *
     * @throws S3Exception SlowDown; the request has then used no allowance
     */
    public void admit() {
        while (admitted < payers.size()) {
            Payer payer = payers.get(admitted);
            long excessSeconds = Math.max(0, payer.allowance().backlogSeconds() - MAX_BACKLOG_SECONDS);
            if (excessSeconds > 0 || !payer.allowance().tryRequest()) {
                payers.subList(0, admitted)
                        .forEach(earlier -> earlier.allowance().refund(movedBytes));
                stop();
                throw refusal(S3Error.SLOW_DOWN, payer, excessSeconds);
            }
            admitted++;
            // Forms and documents are read before they can be authorized.
            charge(payer, movedBytes);
        }
    }

    /** @param excessSeconds 0 = the limit on requests refuses */
    private S3Exception refusal(S3Error error, Payer payer, long excessSeconds) {
        allowances.countRefusal(payer.bucket());
        retryAfterSeconds = Math.max(1, excessSeconds);
        RateLimit limit = payer.allowance().limit();
        String rate =
                excessSeconds > 0 ? limit.getBytesPerSecond() + " bytes" : limit.getRequestsPerSecond() + " requests";
        return error.failure("Please reduce your request rate: " + (payer.bucket() ? "the bucket " : "") + payer.name()
                + " is limited to " + rate + " a second");
    }

    /** Charges bytes that were received, sent or copied. */
    public void moved(long bytes) {
        movedBytes += bytes;
        for (int i = 0; i < admitted; i++) {
            charge(payers.get(i), bytes);
        }
    }

    private void charge(Payer payer, long bytes) {
        long aheadNanos = payer.allowance().charge(bytes);
        if (aheadNanos >= MIN_PAUSE_NANOS && aheadNanos > pauseNanos()) {
            pausing = true;
            resumeNanos = clock.nanos() + aheadNanos;
        }
    }

    /** How long the transfer must wait before it moves more bytes; 0 = it may continue. */
    public long pauseNanos() {
        long left = pausing ? resumeNanos - clock.nanos() : 0;
        pausing = left > 0;
        return Math.max(0, left);
    }

    public boolean mustPause() {
        return pauseNanos() > 0;
    }

    /** Call it when the transfer gives up its thread. Returns whether that begins a pause. */
    public boolean beginPause() {
        boolean due = mustPause();
        if (due) {
            allowances.countPause();
        }
        return due;
    }

    public boolean isLimited() {
        return admitted > 0;
    }

    /** Charges nothing more. The rest of a failed request's body is discarded at full speed, and must not count. */
    public void stop() {
        payers.clear();
        admitted = 0;
        pausing = false;
    }

    /** Whether a limit has refused the request. */
    public boolean hasRefused() {
        return retryAfterSeconds > 0;
    }

    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
