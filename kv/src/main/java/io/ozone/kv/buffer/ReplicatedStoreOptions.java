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
 * @param maxBufferedRows most rows in one of the two buffers; when the current one is full, commits wait for the
 *     flusher
 * @param maxBufferedBytes most bytes of encoded rows in one of the two buffers
 * @param lingerTime time for which rows collect in the buffer before the flusher writes them
 * @param flushInterval time between flushes to stable storage, which bounds the replay after a crash
 * @param flushBytes unflushed bytes that start a flush before the interval is over
 * @param failureListener called once, on a background thread, when rows can't be written; the store then accepts no
 *     more commits, and the daemon should exit
 * @param steps test hook in the background threads
 */
public record ReplicatedStoreOptions(
        StoreOptions store,
        boolean buffered,
        int maxBufferedRows,
        long maxBufferedBytes,
        Duration lingerTime,
        Duration flushInterval,
        long flushBytes,
        Consumer<Throwable> failureListener,
        FlushSteps steps) {
    private static final ReplicatedStoreOptions DEFAULTS = new ReplicatedStoreOptions(
            StoreOptions.defaults(),
            true,
            10_000,
            64L << 20,
            Duration.ofMillis(100),
            Duration.ofSeconds(10),
            64L << 20,
            failure -> {},
            FlushSteps.NONE);

    public ReplicatedStoreOptions {
        Objects.requireNonNull(store);
        Objects.requireNonNull(failureListener);
        Objects.requireNonNull(steps);
        if (maxBufferedRows < 1 || maxBufferedBytes < 1 || flushBytes < 1) {
            throw new IllegalArgumentException("limits of a store must be positive");
        }
        if (lingerTime.isNegative() || flushInterval.isNegative() || flushInterval.isZero()) {
            throw new IllegalArgumentException("times of a store must be positive");
        }
    }

    /** Default options, with the double buffer. */
    public static ReplicatedStoreOptions defaults() {
        return DEFAULTS;
    }

    /** Options without a buffer: RocksDB has each commit when it returns. For services with little load. */
    public static ReplicatedStoreOptions writeThrough() {
        return new ReplicatedStoreOptions(
                DEFAULTS.store,
                false,
                DEFAULTS.maxBufferedRows,
                DEFAULTS.maxBufferedBytes,
                DEFAULTS.lingerTime,
                DEFAULTS.flushInterval,
                DEFAULTS.flushBytes,
                DEFAULTS.failureListener,
                DEFAULTS.steps);
    }

    public ReplicatedStoreOptions withStore(StoreOptions value) {
        return new ReplicatedStoreOptions(
                value,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                lingerTime,
                flushInterval,
                flushBytes,
                failureListener,
                steps);
    }

    public ReplicatedStoreOptions withMaxBufferedRows(int rows) {
        return new ReplicatedStoreOptions(
                store, buffered, rows, maxBufferedBytes, lingerTime, flushInterval, flushBytes, failureListener, steps);
    }

    public ReplicatedStoreOptions withMaxBufferedBytes(long bytes) {
        return new ReplicatedStoreOptions(
                store, buffered, maxBufferedRows, bytes, lingerTime, flushInterval, flushBytes, failureListener, steps);
    }

    public ReplicatedStoreOptions withLingerTime(Duration time) {
        return new ReplicatedStoreOptions(
                store,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                time,
                flushInterval,
                flushBytes,
                failureListener,
                steps);
    }

    public ReplicatedStoreOptions withFlushInterval(Duration interval) {
        return new ReplicatedStoreOptions(
                store,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                lingerTime,
                interval,
                flushBytes,
                failureListener,
                steps);
    }

    public ReplicatedStoreOptions withFlushBytes(long bytes) {
        return new ReplicatedStoreOptions(
                store,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                lingerTime,
                flushInterval,
                bytes,
                failureListener,
                steps);
    }

    public ReplicatedStoreOptions withFailureListener(Consumer<Throwable> listener) {
        return new ReplicatedStoreOptions(
                store,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                lingerTime,
                flushInterval,
                flushBytes,
                listener,
                steps);
    }

    ReplicatedStoreOptions withSteps(FlushSteps value) {
        return new ReplicatedStoreOptions(
                store,
                buffered,
                maxBufferedRows,
                maxBufferedBytes,
                lingerTime,
                flushInterval,
                flushBytes,
                failureListener,
                value);
    }
}
