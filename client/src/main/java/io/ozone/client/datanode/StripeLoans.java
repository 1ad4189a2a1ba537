package io.ozone.client.datanode;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Memory beyond {@link WriteMemory} with which a stream completes a stripe, because a short stripe would end its block.
 *
 * <p>Streams wait for a loan in turn, and for a limited time. A borrower needs no other memory, and repays when its
 * stripe is committed. But its data may come slowly, or from a thread that waits here. So when the first stream has
 * waited in vain, none waits until half of the memory has been repaid.
 */
public final class StripeLoans {
    /** A stream waits for its turn so many times as long as for the memory. */
    private static final int QUEUE_WAITS = 8;

    private final int limit;
    private final long waitNanos;
    private final Semaphore free;
    private final Lock turn = new ReentrantLock(true);
    /** Bytes that must be repaid before streams wait again. */
    private final AtomicLong awaited = new AtomicLong();

    /** @param wait of the stream whose turn it is */
    public StripeLoans(long limitBytes, Duration wait) {
        this.limit = (int) Math.max(1, Math.min(Integer.MAX_VALUE, limitBytes));
        this.waitNanos = wait.toNanos();
        this.free = new Semaphore(limit);
    }

    /** Returns what must be repaid; 0 = refused. A stripe that is larger than the limit gets the only loan. */
    public int borrow(int bytes) throws InterruptedIOException {
        int loan = Math.min(bytes, limit);
        try {
            if (!turn.tryLock(QUEUE_WAITS * waitNanos, TimeUnit.NANOSECONDS)) {
                return 0;
            }
            try {
                return take(loan) ? loan : 0;
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The thread was interrupted while it waited for memory");
        }
    }

    private boolean take(int loan) throws InterruptedException {
        if (awaited.get() > 0) {
            return free.tryAcquire(loan);
        }
        boolean taken = free.tryAcquire(loan, waitNanos, TimeUnit.NANOSECONDS);
        if (!taken) {
            awaited.set(limit / 2 + 1);
        }
        return taken;
    }

    public void repay(int loan) {
        awaited.addAndGet(-loan);
        free.release(loan);
    }
}
