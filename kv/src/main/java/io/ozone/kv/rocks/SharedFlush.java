package io.ozone.kv.rocks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Lets callers share flushes: those that come while one is under way wait for the next, and one of them runs it for
 * all. Each flush begins after the calls that it serves, so it contains what they have written.
 */
final class SharedFlush {
    private final Runnable flush;
    private final Object running = new Object();
    /** The flush that has not begun yet; null = nobody waits for one. Guarded by this. */
    private CompletableFuture<Void> next;

    SharedFlush(Runnable flush) {
        this.flush = flush;
    }

    void run() {
        CompletableFuture<Void> mine;
        boolean first;
        synchronized (this) {
            first = next == null;
            if (first) {
                next = new CompletableFuture<>();
            }
            mine = next;
        }
        if (first) {
            runFor(mine);
        }
        try {
            mine.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private void runFor(CompletableFuture<Void> waiting) {
        synchronized (running) {
            synchronized (this) {
                next = null;
            }
            try {
                flush.run();
                waiting.complete(null);
            } catch (RuntimeException | Error e) {
                waiting.completeExceptionally(e);
            }
        }
    }
}
