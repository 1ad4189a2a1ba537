package io.ozone.kv.buffer;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The thread that flushes RocksDB's memtables to stable storage, at an interval and when they reach a size. */
final class MemtableFlusher implements Runnable {
    private final AppliedRocks disk;
    private final Failure failure;
    private final long intervalNanos;
    private final long maxBytes;
    private final Runnable afterFailure;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition early = lock.newCondition();
    private boolean closed;

    MemtableFlusher(AppliedRocks disk, Failure failure, ReplicatedStoreOptions options, Runnable afterFailure) {
        this.disk = disk;
        this.failure = failure;
        this.intervalNanos = options.limits().flushInterval().toNanos();
        this.maxBytes = options.limits().flushBytes();
        this.afterFailure = afterFailure;
    }

    @Override
    public void run() {
        try {
            while (awaitNextFlush()) {
                disk.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (!isClosed()) {
                fail(e);
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        failure.remember("flushing", cause);
        afterFailure.run();
    }

    private boolean awaitNextFlush() throws InterruptedException {
        lock.lock();
        try {
            long left = intervalNanos;
            while (!closed && left > 0 && disk.unflushedBytes() < maxBytes) {
                left = early.awaitNanos(left);
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Starts a flush when enough bytes are unflushed. Called after each batch. */
    void flushIfLarge() {
        if (disk.unflushedBytes() >= maxBytes) {
            lock.lock();
            try {
                early.signal();
            } finally {
                lock.unlock();
            }
        }
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            early.signal();
        } finally {
            lock.unlock();
        }
    }

    private boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }
}
