package io.ozone.s3.through;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.mirror.Failures;
import io.ozone.server.DaemonThreads;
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

/** Copies the keys that requests need. Requests for one key share its copy, which continues when they give up. */
final class RequestedCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestedCopies.class);

    private static final int THREADS = 64;
    private static final int MOST_KEYS = 10_000;

    /** From the start of the copy, so that the later reads of a long copy don't wait. */
    private static final Duration WAIT_OF_READS = Duration.ofSeconds(1);

    private static final Duration WAIT_OF_WRITES = Duration.ofSeconds(5);

    private record Name(long bucket, String key) {}

    private record Copy(CompletableFuture<Boolean> settled, long begunNanos) {}

    private final Clock clock;
    private final ExecutorService threads = DaemonThreads.pool("read-through", THREADS);
    private final Map<Name, Copy> running = new ConcurrentHashMap<>();

    RequestedCopies(Clock clock) {
        this.clock = clock;
    }

    /** Returns whether the key is settled. A read has another way, so a failed copy is no error. */
    boolean awaitBriefly(ReadThroughBucket bucket, String key) {
        Copy copy = begin(bucket, key);
        try {
            await(bucket, copy, copy.begunNanos + WAIT_OF_READS.toNanos());
            return true;
        } catch (OzoneException e) {
            return false;
        }
    }

    void awaitAll(ReadThroughBucket bucket, List<String> keys) {
        long deadline = clock.nanos() + WAIT_OF_WRITES.toNanos();
        List<Copy> copies = keys.stream().map(key -> begin(bucket, key)).toList();
        copies.forEach(copy -> await(bucket, copy, deadline));
    }

    private Copy begin(ReadThroughBucket bucket, String key) {
        Copy copy = new Copy(new CompletableFuture<>(), clock.nanos());
        if (running.size() >= MOST_KEYS) {
            copy.settled.complete(false);
            return copy;
        }
        Name name = new Name(bucket.number(), key);
        Copy other = running.putIfAbsent(name, copy);
        if (other != null) {
            return other;
        }
        threads.execute(() -> {
            try {
                bucket.source().settle(key);
                copy.settled.complete(true);
            } catch (IOException | RuntimeException e) {
                LOG.debug("A key of the mirror {} was not copied for a request", bucket.bucket(), e);
                copy.settled.completeExceptionally(e);
            } finally {
                running.remove(name);
            }
        });
        return copy;
    }

    private void await(ReadThroughBucket bucket, Copy copy, long deadlineNanos) {
        try {
            if (!copy.settled.get(deadlineNanos - clock.nanos(), TimeUnit.NANOSECONDS)) {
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
