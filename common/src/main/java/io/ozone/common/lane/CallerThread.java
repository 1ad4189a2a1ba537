package io.ozone.common.lane;

import io.ozone.common.error.ErrorCode;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs gRPC's callbacks for a stream's calls on the thread that uses the stream, while that thread waits. So a stream
 * needs no thread of its own and no locks: one thread at a time touches its state.
 */
final class CallerThread implements Executor {
    private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    private volatile boolean detached;

    @Override
    public void execute(Runnable callback) {
        callbacks.add(callback);
        if (detached) {
            runPending();
        }
    }

    /** Runs the queued callbacks, without waiting. */
    void runPending() {
        Runnable callback;
        while ((callback = callbacks.poll()) != null) {
            callback.run();
        }
    }

    /**
     * Waits for a callback and runs it, with those queued behind it.
     *
     * @return false when none came before the timeout
     * @throws io.ozone.common.error.OzoneException when the thread is interrupted; its interrupt status stays set
     */
    boolean await(long timeoutNanos) {
        try {
            Runnable callback = callbacks.poll(Math.max(0, timeoutNanos), TimeUnit.NANOSECONDS);
            if (callback == null) {
                return false;
            }
            callback.run();
            runPending();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.IO_ERROR.failure("The thread was interrupted while it waited for a datanode");
        }
    }

    /** Ends the use by the stream: later callbacks run on gRPC's threads. */
    void detach() {
        detached = true;
        runPending();
    }
}
