package io.ozone.s3.through;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the keys that changes need. Requests for one key share its copy, which continues when they give up. */
final class RequestedCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestedCopies.class);

    private static final int MOST_KEYS = 10_000;

    private static final Duration WAIT = Duration.ofSeconds(5);

    private record Name(long bucket, String key) {}

    private final Clock clock;
    private final ExecutorService threads;

    /** False = the copy was not begun, because too many wait. */
    private final Map<Name, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();

    RequestedCopies(Clock clock, ExecutorService threads) {
        this.threads = threads;
        this.clock = clock;
    }

    void awaitAll(ReadThroughBucket bucket, List<String> keys) {
        long deadline = clock.nanos() + WAIT.toNanos();
        List<CompletableFuture<Boolean>> copies =
                keys.stream().map(key -> begin(bucket, key)).toList();
        copies.forEach(copy -> await(bucket, copy, deadline));
    }

    private CompletableFuture<Boolean> begin(ReadThroughBucket bucket, String key) {
        CompletableFuture<Boolean> copy = new CompletableFuture<>();
        if (running.size() >= MOST_KEYS) {
            copy.complete(false);
            return copy;
        }
        Name name = new Name(bucket.number(), key);
        CompletableFuture<Boolean> other = running.putIfAbsent(name, copy);
        if (other != null) {
            return other;
        }
        threads.execute(() -> {
            try {
                bucket.source().settle(key);
                copy.complete(true);
            } catch (IOException | RuntimeException e) {
                LOG.debug("A key of the mirror {} was not copied for a request", bucket.bucket(), e);
                copy.completeExceptionally(e);
            } finally {
                running.remove(name);
            }
        });
        return copy;
    }

    private void await(ReadThroughBucket bucket, CompletableFuture<Boolean> copy, long deadlineNanos) {
        try {
            if (!copy.get(deadlineNanos - clock.nanos(), TimeUnit.NANOSECONDS)) {
                throw busy(bucket);
            }
        } catch (TimeoutException e) {
            throw busy(bucket);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw busy(bucket);
        } catch (ExecutionException e) {
            throw Failures.unavailable(bucket.bucket(), e);
        }
    }

    private static OzoneException busy(ReadThroughBucket bucket) {
        return ErrorCode.BUSY.failure(
                "The object is still being copied into bucket %s; repeat the request", bucket.bucket());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
