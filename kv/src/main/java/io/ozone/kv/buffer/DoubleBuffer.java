package io.ozone.kv.buffer;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Applied;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The two buffers of a {@link ReplicatedStore}.
 *
 * <p><b>Life of a buffer.</b> The writer thread adds the rows of commands to the current buffer. The flusher thread
 * replaces it by an empty one, writes it to RocksDB, and retires it. So a buffer is first current, then flushing,
 * then garbage. When the write fails, it stays the flushing one for good.
 *
 * <p><b>Readers hold no lock.</b> They read {@link #view}, an immutable pair, and look into the current buffer, the
 * flushing buffer and RocksDB, in that order. A buffer is retired only when RocksDB has its rows. So a concurrent
 * reader finds a row wherever it moves, or a newer version of it. The writer's lock protects the swap, a few times a
 * second, and is otherwise uncontended.
 *
 * <p><b>Snapshots.</b> A snapshot is a view and an index. Rows always keep the version before the newest, and older
 * ones while snapshots are open. That is enough. A reader first increments the count of open snapshots and then reads
 * {@link #applied}. The writer, at entry i, reads the count after it has published i-1. If it reads zero, a reader
 * that increments the count later reads i-1 or i, and both versions are kept. From entry i+1 on, the writer sees the
 * count.
 *
 * <p>Rejected: one buffer with a lock for readers, because resolving a path takes ten reads, and listings are long.
 * Copying rows for snapshots, because a listing would copy all unflushed rows, not only those it reads.
 */
final class DoubleBuffer {
    private final int tableCount;
    private final int maxRows;
    private final long maxBytes;
    private final long lingerNanos;
    private final Failure failure;

    private final ReentrantLock lock = new ReentrantLock();
    /** The flusher waits here for rows to take. */
    private final Condition work = lock.newCondition();
    /** Others wait here for the flusher. */
    private final Condition progress = lock.newCondition();

    private final AtomicInteger openSnapshots = new AtomicInteger();

    private volatile View view;
    private volatile Applied applied;
    private Applied retired;
    private boolean flushNow;
    private boolean ending;
    private boolean abandoned;

    DoubleBuffer(int tableCount, ReplicatedStoreOptions options, Applied applied, Failure failure) {
        this.tableCount = tableCount;
        this.maxRows = options.limits().maxBufferedRows();
        this.maxBytes = options.limits().maxBufferedBytes();
        this.lingerNanos = options.limits().lingerTime().toNanos();
        this.failure = failure;
        this.applied = applied;
        this.retired = applied;
        this.view = new View(new RowBuffer(tableCount), null);
    }

    View view() {
        return view;
    }

    Applied applied() {
        return applied;
    }

    /** Counts a snapshot. Must be called before the snapshot reads {@link #applied}. */
    void openSnapshot() {
        openSnapshots.incrementAndGet();
    }

    void closeSnapshot() {
        openSnapshots.decrementAndGet();
    }

    /** @param tx null for an entry without rows */
    void install(PendingTx tx, Applied at) {
        lock.lock();
        try {
            awaitSpace();
            RowBuffer current = view.current();
            boolean wake = current.isClean();
            if (tx != null) {
                boolean keepAll = openSnapshots.get() > 0;
                tx.drainTo((family, key, value) -> current.put(family.number(), key, value, at.index(), keepAll));
            }
            current.advance(at);
            applied = at;
            if (!flushNow && (current.writes() >= maxRows / 2 || current.bytes() >= maxBytes / 2)) {
                flushNow = true;
                wake = true;
            }
            if (wake) {
                work.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitSpace() {
        check();
        while (isFull(view.current())) {
            flushNow = true;
            work.signal();
            await(progress);
            check();
        }
    }

    private boolean isFull(RowBuffer buffer) {
        return buffer.writes() >= maxRows || buffer.bytes() >= maxBytes;
    }

    private void check() {
        failure.check();
        if (ending) {
            throw ErrorCode.NOT_READY.failure("the store is closed");
        }
    }

    /** Callers check their condition in a loop. */
    @SuppressWarnings("WaitNotInLoop")
    private static void await(Condition condition) {
        try {
            condition.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.NOT_READY.failure("interrupted while waiting for the store's flusher");
        }
    }

    /**
     * Called by the flusher: waits for rows and makes their buffer the flushing one. Null when the store is closed.
     */
    RowBuffer take() throws InterruptedException {
        lock.lock();
        try {
            while (view.current().isClean() && !ending) {
                work.await();
            }
            long left = lingerNanos;
            while (!flushNow && !ending && left > 0) {
                left = work.awaitNanos(left);
            }
            RowBuffer full = view.current();
            if (abandoned || full.isClean()) {
                return null;
            }
            view = new View(new RowBuffer(tableCount), full);
            flushNow = false;
            progress.signalAll();
            return full;
        } finally {
            lock.unlock();
        }
    }

    /** Called by the flusher when RocksDB has the buffer's rows. */
    void retire(RowBuffer flushed) {
        lock.lock();
        try {
            view = new View(view.current(), null);
            retired = flushed.applied();
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until RocksDB has everything applied before the call. */
    void awaitRetired() {
        lock.lock();
        try {
            Applied target = applied;
            while (retired.index() < target.index()) {
                check();
                flushNow = true;
                work.signal();
                await(progress);
            }
            failure.check();
        } finally {
            lock.unlock();
        }
    }

    /** Number of rows that are not in RocksDB yet, with their older versions. */
    long bufferedRows() {
        lock.lock();
        try {
            View now = view;
            return (long) now.current().writes()
                    + (now.flushing() == null ? 0 : now.flushing().writes());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Rejects further commits. The flusher writes the remaining rows, or with {@code abandon} only finishes the write
     * in progress.
     */
    void end(boolean abandon) {
        lock.lock();
        try {
            ending = true;
            abandoned |= abandon;
            wakeAll();
        } finally {
            lock.unlock();
        }
    }

    boolean isAbandoned() {
        lock.lock();
        try {
            return abandoned;
        } finally {
            lock.unlock();
        }
    }

    /** Wakes all waiting threads after a failure, so that they check for it. */
    void wake() {
        lock.lock();
        try {
            wakeAll();
        } finally {
            lock.unlock();
        }
    }

    private void wakeAll() {
        work.signalAll();
        progress.signalAll();
    }
}
