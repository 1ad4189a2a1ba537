package io.ozone.s3.mirror;

import io.ozone.client.Mirrors;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.ClaimKeyCommand;
import io.ozone.wire.om.ClaimKeyCommand.Step;
import io.ozone.wire.om.MirrorWrite;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SettledKeys;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right to copy one key of a bucket that reads through. Its holder renews it, and another gateway replaces a claim
 * that it has seen unchanged for a while. OM checks the claim with each command, so no safety depends on these times.
 */
final class KeyClaim implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyClaim.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration SILENCE = Duration.ofSeconds(8);
    private static final long FIRST_POLL_MILLIS = 10;
    private static final long POLL_MILLIS = 500;

    private final Mirrors mirrors;
    private final String bucket;
    private final long readThrough;
    private final String key;
    private final long number = RANDOM.nextLong() | 1;
    private final CountDownLatch held = new CountDownLatch(1);

    /** @param readThrough the bucket's number */
    KeyClaim(Mirrors mirrors, String bucket, long readThrough, String key) {
        this.mirrors = mirrors;
        this.bucket = bucket;
        this.readThrough = readThrough;
        this.key = key;
    }

    /** Waits while another gateway copies the key. After true, call {@link #close}; false = the key is settled. */
    boolean take(Clock clock, CopyThreads threads) throws InterruptedException {
        long seen = 0;
        long seenNanos = clock.nanos();
        for (long pause = FIRST_POLL_MILLIS; ; pause = Math.min(2 * pause, POLL_MILLIS)) {
            Optional<Long> other = findOther();
            if (other.isEmpty()) {
                return false;
            }
            if (other.get() != seen) {
                seen = other.get();
                seenNanos = clock.nanos();
            }
            if ((seen == 0 || clock.nanos() - seenNanos > SILENCE.toNanos()) && tryTake(seen)) {
                threads.renewals().execute(this::renew);
                return true;
            }
            threads.pause().of(Duration.ofMillis(pause));
        }
    }

    boolean isSettled() {
        return findOther().isEmpty();
    }

    /** The last change of the key's claim; 0 = it has none; empty = the key is settled, or the mirror has ended. */
    private Optional<Long> findOther() {
        SettledKeys found = mirrors.settled(bucket, List.of(key), List.of());
        SettledKey row = found.getKeysMap().get(key);
        if (found.getReadThrough() != readThrough || (row != null && row.getClaim() == 0)) {
            return Optional.empty();
        }
        return Optional.of(row == null ? 0 : row.getUpdateId());
    }

    private boolean tryTake(long replaced) {
        try {
            mirrors.claim(bucket, command(Step.TAKE).setReplaces(replaced));
            return true;
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.SESSION_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private void renew() {
        try {
            while (!held.await(RENEWAL.toMillis(), TimeUnit.MILLISECONDS)) {
                attempt(Step.RENEW);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What the copier's commands must name. */
    MirrorWrite right() {
        return MirrorWrite.newBuilder().setClaim(number).setClaimedKey(key).build();
    }

    void settle() {
        mirrors.claim(bucket, command(Step.SETTLE));
        held.countDown();
    }

    /** Also in an interrupted thread, because clients would wait for a claim that is left behind. */
    @Override
    public void close() {
        if (held.getCount() > 0) {
            held.countDown();
            boolean interrupted = Thread.interrupted();
            attempt(Step.RELEASE);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void attempt(Step step) {
        try {
            mirrors.claim(bucket, command(step));
        } catch (OzoneException e) {
            LOG.debug("{} of a claim in the mirror {} has failed", step, bucket, e);
        }
    }

    private ClaimKeyCommand.Builder command(Step step) {
        return ClaimKeyCommand.newBuilder()
                .setKey(key)
                .setStep(step)
                .setClaim(number)
                .setReadThrough(readThrough);
    }
}
