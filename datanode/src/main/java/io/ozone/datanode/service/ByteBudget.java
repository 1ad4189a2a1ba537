package io.ozone.datanode.service;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * Bounds the chunk bytes that wait for replication. Chunks that do not fit wait in a queue and hold no thread.
 * A single request larger than the whole budget passes when nothing else is being replicated.
 */
final class ByteBudget {
    private final long limit;
    private final Queue<Waiter> waiting = new ArrayDeque<>();
    /** Threads that run waiting actions. An action that fails releases its bytes at once, which must not recurse. */
    private final Set<Thread> admitting = new HashSet<>();

    private long taken;

    private record Waiter(long bytes, Runnable action) {}

    ByteBudget(long limit) {
        this.limit = limit;
    }

    /**
     * Runs the action when so many bytes are free: at once in this thread, or later in a thread that releases
     * bytes.
     */
    void acquire(long bytes, Runnable action) {
        synchronized (this) {
            if (!waiting.isEmpty() || !fits(bytes)) {
                waiting.add(new Waiter(bytes, action));
                return;
            }
            taken += bytes;
        }
        action.run();
    }

    void release(long bytes) {
        synchronized (this) {
            taken -= bytes;
            if (waiting.isEmpty() || !admitting.add(Thread.currentThread())) {
                return;
            }
        }
        try {
            admitWaiting();
        } finally {
            synchronized (this) {
                admitting.remove(Thread.currentThread());
            }
        }
    }

    private void admitWaiting() {
        while (true) {
            Waiter next;
            synchronized (this) {
                next = waiting.peek();
                if (next == null || !fits(next.bytes)) {
                    return;
                }
                waiting.remove();
                taken += next.bytes;
            }
            next.action.run();
        }
    }

    synchronized long taken() {
        return taken;
    }

    synchronized int waiting() {
        return waiting.size();
    }

    private boolean fits(long bytes) {
        return taken == 0 || taken + bytes <= limit;
    }
}
