package io.ozone.kv.buffer;

import io.ozone.kv.rocks.StoreOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Options of a {@link ReplicatedStore}.
 *
 * @param store options of RocksDB
 * @param buffered false = write-through: each commit is written to RocksDB at once
 * @param failureListener called once, on a background thread, when rows can't be written; the store then accepts no
 *     more commits, and the daemon should exit
 * @param steps test hook in the background threads
 */
public record ReplicatedStoreOptions(
        StoreOptions store, boolean buffered, Limits limits, Consumer<Throwable> failureListener, FlushSteps steps) {
    private static final Limits DEFAULT_LIMITS =
            new Limits(10_000, 64L << 20, Duration.ofMillis(100), Duration.ofSeconds(10), 64L << 20);
    private static final ReplicatedStoreOptions DEFAULTS =
            new ReplicatedStoreOptions(StoreOptions.defaults(), true, DEFAULT_LIMITS, failure -> {}, FlushSteps.NONE);

    /**
     * When rows move from the buffers to RocksDB, and from there to stable storage.
     *
     * @param maxBufferedRows most rows in one of the two buffers; when the current one is full, commits wait for the
     *     flusher
     * @param maxBufferedBytes most bytes of encoded rows in one of the two buffers
     * @param lingerTime time for which rows collect in the buffer before the flusher writes them
     * @param flushInterval time between flushes to stable storage, which bounds the replay after a crash
     * @param flushBytes unflushed bytes that start a flush before the interval is over
     */
    public record Limits(
            int maxBufferedRows, long maxBufferedBytes, Duration lingerTime, Duration flushInterval, long flushBytes) {
        public Limits {
            if (maxBufferedRows < 1 || maxBufferedBytes < 1 || flushBytes < 1) {
                throw new IllegalArgumentException("limits of a store must be positive");
            }
            if (lingerTime.isNegative() || flushInterval.isNegative() || flushInterval.isZero()) {
                throw new IllegalArgumentException("times of a store must be positive");
            }
        }
    }

    public ReplicatedStoreOptions {
        Objects.requireNonNull(store);
        Objects.requireNonNull(failureListener);
        Objects.requireNonNull(steps);
    }

    /** Default options, with the double buffer. */
    public static ReplicatedStoreOptions defaults() {
        return DEFAULTS;
    }

    /** Options without a buffer: RocksDB has each commit when it returns. For services with little load. */
    public static ReplicatedStoreOptions writeThrough() {
        return new ReplicatedStoreOptions(
                DEFAULTS.store, false, DEFAULTS.limits, DEFAULTS.failureListener, DEFAULTS.steps);
    }

    public ReplicatedStoreOptions withStore(StoreOptions value) {
        return new ReplicatedStoreOptions(value, buffered, limits, failureListener, steps);
    }

    public ReplicatedStoreOptions withMaxBufferedRows(int rows) {
        return withLimits(
                new Limits(rows, limits.maxBufferedBytes, limits.lingerTime, limits.flushInterval, limits.flushBytes));
    }

    public ReplicatedStoreOptions withMaxBufferedBytes(long bytes) {
        return withLimits(
                new Limits(limits.maxBufferedRows, bytes, limits.lingerTime, limits.flushInterval, limits.flushBytes));
    }

    public ReplicatedStoreOptions withLingerTime(Duration time) {
        return withLimits(new Limits(
                limits.maxBufferedRows, limits.maxBufferedBytes, time, limits.flushInterval, limits.flushBytes));
    }

    public ReplicatedStoreOptions withFlushInterval(Duration interval) {
        return withLimits(new Limits(
                limits.maxBufferedRows, limits.maxBufferedBytes, limits.lingerTime, interval, limits.flushBytes));
    }

    public ReplicatedStoreOptions withFlushBytes(long bytes) {
        return withLimits(new Limits(
                limits.maxBufferedRows, limits.maxBufferedBytes, limits.lingerTime, limits.flushInterval, bytes));
    }

    private ReplicatedStoreOptions withLimits(Limits value) {
        return new ReplicatedStoreOptions(store, buffered, value, failureListener, steps);
    }

    public ReplicatedStoreOptions withFailureListener(Consumer<Throwable> listener) {
        return new ReplicatedStoreOptions(store, buffered, limits, listener, steps);
    }

    ReplicatedStoreOptions withSteps(FlushSteps value) {
        return new ReplicatedStoreOptions(store, buffered, limits, failureListener, value);
    }
}
