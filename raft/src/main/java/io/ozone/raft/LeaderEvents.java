package io.ozone.raft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns Ratis' notifications about leadership, which come from several threads and repeatedly, into calls of {@link
 * LeaderListener}: alternately true and false, one at a time, not on Ratis' threads.
 */
final class LeaderEvents {
    private static final Logger log = LoggerFactory.getLogger(LeaderEvents.class);

    private final LeaderListener listener;
    private final Consumer<Throwable> onFailure;
    private final Duration maxWait;
    private final ThreadPoolExecutor thread;
    private boolean leading;
    private long leadingTerm;
    private CompletableFuture<Void> change = CompletableFuture.completedFuture(null);

    /**
     * @param maxWait after which the future of {@link #change} completes without an event
     * @param onFailure called when this peer leads although the listener has failed to begin its term
     */
    LeaderEvents(LeaderListener listener, Duration maxWait, String threadName, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.listener = listener;
        this.maxWait = maxWait;
        this.thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread created = new Thread(task, threadName);
            created.setDaemon(true);
            return created;
        });
        thread.allowCoreThreadTimeOut(true); // elections are rare, idle threads are not free
    }

    /**
     * Completes when this peer leads or learns of a leader, or after the longest wait. All callers share one future.
     */
    synchronized CompletableFuture<Void> change() {
        if (change.isDone()) {
            change = new CompletableFuture<Void>().completeOnTimeout(null, maxWait.toMillis(), TimeUnit.MILLISECONDS);
        }
        return change;
    }

    /** This peer has learnt of a leader. */
    synchronized void leaderKnown() {
        change.complete(null);
    }

    synchronized void ready(long term) {
        if (!leading) {
            leading = true;
            leadingTerm = term;
            notifyListener(true, term);
        }
        leaderKnown();
    }

    synchronized void lost() {
        if (leading) {
            leading = false;
            notifyListener(false, leadingTerm);
        }
    }

    private void notifyListener(boolean leader, long ofTerm) {
        try {
            thread.execute(() -> call(leader, ofTerm));
        } catch (RejectedExecutionException e) {
            log.debug("closed before the listener was told leader={} term={}", leader, ofTerm, e);
        }
    }

    private void call(boolean leader, long ofTerm) {
        try {
            listener.leaderChanged(leader, ofTerm);
        } catch (RuntimeException e) {
            log.error("the leader listener failed on leader={} term={}", leader, ofTerm, e);
            // The cause may be a loss of leadership, of which Ratis notifies a moment later.
            CompletableFuture.delayedExecutor(maxWait.toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> {
                        if (leadsIn(ofTerm)) {
                            onFailure.accept(e);
                        }
                    });
        }
    }

    private synchronized boolean leadsIn(long term) {
        return leading && leadingTerm == term;
    }

    /** Ends the listener's thread after the calls already queued. */
    void close() {
        thread.shutdown();
    }

    /** Drops the calls already queued. */
    void kill() {
        thread.shutdownNow();
    }
}
