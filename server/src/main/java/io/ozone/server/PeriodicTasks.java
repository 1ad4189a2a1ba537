package io.ozone.server;

import io.micrometer.core.instrument.Counter;
import io.ozone.common.time.Background;
import io.ozone.common.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A daemon's background work: named tasks. Each runs again one interval after its last run ended, or at once when it
 * is triggered. A task never runs twice at the same time. A failed run is logged and counted, and the task runs again
 * when it is next due.
 *
 * <p>The tasks run on the {@link Background} threads of the process, and on their beat. With no threads, they run only
 * in {@link #runDue} and {@link #runNow}. A simulation with a virtual clock drives them so.
 */
public final class PeriodicTasks implements AutoCloseable {
    /** A background task. It should return soon, or check for interruption. */
    public interface Task {
        void run() throws Exception;
    }

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final String daemon;
    private final Clock clock;
    private final Metrics metrics;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition runEnded = lock.newCondition();
    private final Background background = Background.shared();
    private final int threads;

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    /** The background threads that run a task now. They may be interrupted only while they are listed here. */
    private final List<Thread> working = new ArrayList<>();

    private long runs;
    private boolean closed;

    /** @param threads most tasks that run at a time; 0 = tasks run only in {@link #runDue} and {@link #runNow} */
    public PeriodicTasks(String daemon, int threads, Clock clock, Metrics metrics) {
        this.daemon = daemon;
        this.threads = threads;
        this.clock = clock;
        this.metrics = metrics;
    }

    /** Adds a task under a unique name. Its first run is one interval from now. */
    public void add(String name, Duration interval, Task task) {
        add(name, () -> interval, task);
    }

    /** @param interval asked now, and after each run */
    public void add(String name, Supplier<Duration> interval, Task task) {
        Counter failures = metrics.counter(
                "ozone.task.failures",
                "Counts the failed runs of each background task.",
                "daemon",
                daemon,
                "task",
                name);
        Entry entry = new Entry(name, interval, task, failures);
        entry.dueNanos = nextRun(entry);
        lock.lock();
        try {
            if (entries.putIfAbsent(name, entry) != null) {
                throw new IllegalArgumentException("there is already a task named " + name);
            }
            setTimer(entry);
        } finally {
            lock.unlock();
        }
    }

    /** Makes a task due now. A running task runs once more afterwards, however often it was triggered meanwhile. */
    public void trigger(String name) {
        lock.lock();
        try {
            Entry entry = entry(name);
            // The thread of a running task looks for due tasks afterwards.
            if (!entry.triggered && !entry.taken && hasFreeThread()) {
                background.execute(this::work);
            }
            entry.triggered = true;
        } finally {
            lock.unlock();
        }
    }

    /** Runs a task in the calling thread, after a run in progress. Throws the task's failure. */
    public void runNow(String name) throws Exception {
        Entry entry;
        lock.lock();
        try {
            entry = entry(name);
        } finally {
            lock.unlock();
        }
        entry.running.lock();
        try {
            entry.task.run();
        } finally {
            entry.running.unlock();
        }
    }

    /**
     * Runs each task that is due or triggered in the calling thread.
     *
     * @return number of tasks run
     */
    public int runDue() {
        int count = 0;
        for (Entry entry = takeDue(); entry != null; entry = takeDue()) {
            run(entry);
            count++;
        }
        return count;
    }

    /** Waits a short time for running tasks, then interrupts them. No task runs afterwards. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            entries.values().forEach(this::setTimer);
            if (!othersEnd()) {
                interruptOthers();
                othersEnd();
            }
        } catch (InterruptedException e) {
            interruptOthers();
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private boolean othersEnd() throws InterruptedException {
        long left = CLOSE_WAIT.toNanos();
        while (!others().isEmpty() && left > 0) {
            left = runEnded.awaitNanos(left);
        }
        return others().isEmpty();
    }

    private void interruptOthers() {
        for (Thread thread : others()) {
            thread.interrupt();
        }
    }

    /** A task may close its own daemon. */
    private List<Thread> others() {
        return working.stream()
                .filter(thread -> thread != Thread.currentThread())
                .toList();
    }

    private boolean hasFreeThread() {
        return !closed && working.size() < threads;
    }

    private void setTimer(Entry entry) {
        if (entry.timer != null) {
            entry.timer.cancel(false);
        }
        if (threads > 0 && !closed) {
            long nanos = Math.min(LONGEST_WAIT_NANOS, entry.dueNanos - clock.nanos());
            entry.timer = background.after(nanos, () -> timerEnded(entry));
        }
    }

    private void timerEnded(Entry entry) {
        lock.lock();
        try {
            if (entry.dueNanos - clock.nanos() > 0) {
                setTimer(entry);
            }
        } finally {
            lock.unlock();
        }
        work();
    }

    /** Runs tasks until none is due. A task that finds no free thread is left to the next one that ends. */
    private void work() {
        lock.lock();
        try {
            while (hasFreeThread() && nextDue() instanceof Entry entry) {
                working.add(Thread.currentThread());
                lock.unlock();
                try {
                    run(entry);
                } finally {
                    lock.lock();
                    working.remove(Thread.currentThread());
                    Thread.interrupted();
                    runEnded.signalAll();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void run(Entry entry) {
        entry.running.lock();
        try {
            entry.task.run();
        } catch (InterruptedException e) {
            LOG.debug("Task {} of {} was interrupted", entry.name, daemon);
            Thread.currentThread().interrupt();
        } catch (Exception | Error e) {
            entry.failures.increment();
            LOG.warn("Task {} of {} failed; it runs again when it is next due", entry.name, daemon, e);
        } finally {
            entry.running.unlock();
            done(entry);
        }
    }

    private long nextRun(Entry entry) {
        long nanos = Math.max(1, entry.interval.get().toNanos());
        return clock.nanos() + (threads == 0 ? nanos : background.onBeat(nanos));
    }

    private void done(Entry entry) {
        long dueNanos = nextRun(entry);
        lock.lock();
        try {
            entry.taken = false;
            entry.dueNanos = dueNanos;
            setTimer(entry);
        } finally {
            lock.unlock();
        }
    }

    private Entry takeDue() {
        lock.lock();
        try {
            return closed ? null : nextDue();
        } finally {
            lock.unlock();
        }
    }

    private Entry nextDue() {
        long now = clock.nanos();
        Entry next = null;
        for (Entry entry : entries.values()) {
            boolean due = !entry.taken && (entry.triggered || entry.dueNanos - now <= 0);
            // A task that triggers itself again and again must leave room for the others.
            if (due && (next == null || entry.lastRun < next.lastRun)) {
                next = entry;
            }
        }
        if (next != null) {
            next.taken = true;
            next.triggered = false;
            next.lastRun = ++runs;
        }
        return next;
    }

    private Entry entry(String name) {
        Entry entry = entries.get(name);
        if (entry == null) {
            throw new IllegalArgumentException("no task is named " + name + "; there are " + entries.keySet());
        }
        return entry;
    }

    /** Guarded by the outer lock; {@code running} is held while the task runs. */
    private static final class Entry {
        final String name;
        final Supplier<Duration> interval;
        final Task task;
        final Counter failures;
        final ReentrantLock running = new ReentrantLock();
        long dueNanos;

        @Nullable
        Future<?> timer;

        boolean triggered;
        boolean taken;
        /** Number of its last run among those of all tasks. */
        long lastRun;

        Entry(String name, Supplier<Duration> interval, Task task, Counter failures) {
            this.name = name;
            this.interval = interval;
            this.task = task;
            this.failures = failures;
        }
    }
}
