package io.ozone.common.time;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that all daemons of a process share for their background work. Thread-safe.
 *
 * <p>Waking a thread costs more than most tasks of an idle daemon. So tasks become due on a common beat, and one thread
 * runs them one after the other. A task may block for any time: the tasks behind it then get another thread.
 */
@NullMarked
public final class Background implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(Background.class);
    private static final long BEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Due tasks that have waited this long get one more thread. */
    private static final long LONGEST_WAIT_MILLIS = 10;

    private static final long IDLE_THREAD_SECONDS = 10;
    private static final Background SHARED = new Background();

    private final long firstBeatNanos = System.nanoTime();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, threads("background-timer"));
    private final Executor workers = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            threads("background"));
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

    /** Only the timer's thread uses it. */
    private boolean dispatching;

    /** For a simulation of several processes. Daemons use {@link #shared}. */
    public Background() {
        timer.setRemoveOnCancelPolicy(true);
    }

    public static Background shared() {
        return SHARED;
    }

    private static ThreadFactory threads(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs the task now, or as soon as the system allows another thread. */
    @Override
    public void execute(Runnable task) {
        try {
            workers.execute(() -> run(task));
        } catch (OutOfMemoryError noThread) {
            Future<?> unused = after(0, task);
        }
    }

    /** Runs the task after the delay. A task that is cancelled just when it becomes due may still run. */
    public Future<?> after(long nanos, Runnable task) {
        return timer.schedule(() -> enqueue(task), nanos, TimeUnit.NANOSECONDS);
    }

    /** Changes a delay of a second or more by up to half a second, so that it ends on the common beat. */
    public long onBeat(long nanos) {
        return onBeat(nanos, System.nanoTime() - firstBeatNanos);
    }

    static long onBeat(long nanos, long nanosSinceBeat) {
        long sinceNearestBeat = Math.floorMod(nanosSinceBeat + nanos + BEAT_NANOS / 2, BEAT_NANOS) - BEAT_NANOS / 2;
        return nanos < BEAT_NANOS ? nanos : nanos - sinceNearestBeat;
    }

    /** Once it is started, the task runs again about one interval after each run has ended or failed. */
    public Repetition repetition(Duration interval, Runnable task) {
        return new Repetition(interval.toNanos(), task);
    }

    private void enqueue(Runnable task) {
        due.add(task);
        if (!dispatching) {
            dispatching = true;
            // This comes after all other tasks of the beat.
            timer.execute(this::dispatch);
        }
    }

    private void dispatch() {
        dispatching = !due.isEmpty();
        if (dispatching) {
            Future<?> unused = timer.schedule(this::dispatch, LONGEST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            workers.execute(this::runDue);
        }
    }

    private void runDue() {
        for (Runnable task = due.poll(); task != null; task = due.poll()) {
            run(task);
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.warn("A background task failed", e);
        } finally {
            // An interrupt would close the files of the next task.
            Thread.interrupted();
        }
    }

    /** A task that runs again and again, and never twice at the same time. */
    public final class Repetition implements AutoCloseable {
        private final long intervalNanos;
        private final Runnable task;
        private @Nullable Future<?> next;
        private volatile boolean closed;

        private Repetition(long intervalNanos, Runnable task) {
            this.intervalNanos = intervalNanos;
            this.task = task;
        }

        /** Call it once. It does nothing after {@link #close}. */
        public synchronized void start(Duration firstDelay) {
            if (!closed) {
                next = after(onBeat(firstDelay.toNanos()), this::runOnce);
            }
        }

        private void runOnce() {
            try {
                if (!closed) {
                    task.run();
                }
            } finally {
                start(Duration.ofNanos(intervalNanos));
            }
        }

        public boolean isClosed() {
            return closed;
        }

        /** Neither interrupts a run that has begun, nor waits for it. */
        @Override
        public synchronized void close() {
            closed = true;
            if (next != null) {
                next.cancel(false);
            }
        }
    }
}
