package io.ozone.client;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.Semaphore;
import java.io.InterruptedIOException;
import java.time.Duration;
/**
 * Memory beyond {@link WriteMemory} with which a stream completes a stripe, because a short stripe would end its block.
 *
 * <p>Streams wait for a loan in turn. A borrower needs no other memory, and repays when its stripe is committed. But
 * its data may come slowly, or from a thread that waits here. So when repayments stop, streams go without a loan, and
 * for a while none waits.
 */
final class StripeLoans {
    private static final int PAUSE_TO_WAIT = 10;

    private final int limit;
    private final long waitNanos;
    private final Semaphore free;
    private final AtomicLong repayments = new AtomicLong();
    private volatile long pausedUntilNanos = System.nanoTime();

    /** @param wait longest time without any repayment */
    StripeLoans(long limitBytes, Duration wait) {
        this.limit = (int) Math.max(1, Math.min(Integer.MAX_VALUE, limitBytes));
        this.waitNanos = wait.toNanos();
        this.free = new Semaphore(limit, true);
    }

    /** Returns what must be repaid; 0 = refused. A stripe that is larger than the limit gets the only loan. */
    int borrow(int bytes) throws InterruptedIOException {
        int loan = Math.min(bytes, limit);
        if (System.nanoTime() - pausedUntilNanos < 0) {
            return free.tryAcquire(loan) ? loan : 0;
        }
        try {
            long before;
            do {
                before = repayments.get();
                if (free.tryAcquire(loan, waitNanos, TimeUnit.NANOSECONDS)) {
                    return loan;
                }
            } while (repayments.get() != before);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The thread was interrupted while it waited for memory");
        }
        pausedUntilNanos = System.nanoTime() + PAUSE_TO_WAIT * waitNanos;
        return 0;
    }

    void repay(int loan) {
        if (loan > 0) {
            repayments.incrementAndGet();
            free.release(loan);
        }
    }
}
