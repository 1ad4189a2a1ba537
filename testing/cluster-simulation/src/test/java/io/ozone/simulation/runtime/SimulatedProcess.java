package io.ozone.simulation.runtime;

import io.ozone.kv.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The threads, open files and sockets of one run of a daemon. As an executor, it is a pool without a limit. */
public final class SimulatedProcess implements Executor {
    final SimulatedMachine machine;
    final Map<Path, Store> stores = new TreeMap<>();
    final List<StoreCalls.Stopped> stoppedStores = new ArrayList<>(0);

    private final Scheduler scheduler = Scheduler.get();
    private final List<SimulatedThread> threads = new ArrayList<>();
    private final List<SimulatedThread> held = new ArrayList<>();
    private final Deque<Worker> idle = new ArrayDeque<>();
    /** By their number, so that they are closed in a fixed order. */
    private final TreeMap<Long, Runnable> resources = new TreeMap<>();

    private final List<Runnable> afterwards = new ArrayList<>();
    private Consumer<Throwable> onUncaught = failure -> {};
    private boolean alive = true;
    private boolean gone;
    private boolean paused;
    private long pausedAt;
    private long pausedNanos;
    private long pollsUntil;

    SimulatedProcess(SimulatedMachine machine) {
        this.machine = machine;
    }

    public static SimulatedProcess current() {
        return Scheduler.current().process;
    }

    public boolean isAlive() {
        return alive;
    }

    /** The stores that the process has opened with {@link Store#open}, by directory. */
    public Map<Path, Store> stores() {
        return stores;
    }

    public void onUncaught(Consumer<Throwable> handler) {
        onUncaught = handler;
    }

    /** As SIGSTOP and SIGCONT. */
    public void setPaused(boolean value) {
        if (paused && !value) {
            pausedNanos += scheduler.now() - pausedAt;
            threads.forEach(SimulatedThread::wake);
        }
        pausedAt = scheduler.now();
        paused = value && alive;
        if (!paused) {
            held.forEach(scheduler::makeReady);
            held.clear();
        }
    }

    /** Returns the length of the next pause, after its end. */
    long awaitPause() throws InterruptedException {
        long before = pausedNanos;
        Scheduler.current().awaitInterruptibly(() -> pausedNanos > before, SimulatedThread.FOREVER);
        return pausedNanos - before;
    }

    void allowPolls(Duration duration) {
        pollsUntil = scheduler.later(duration.toNanos());
        threads.stream().filter(thread -> thread.pollsForClose).forEach(SimulatedThread::wake);
    }

    boolean allowsPolls() {
        return scheduler.now() < pollsUntil;
    }

    /** As SIGKILL. Returns when the process has released its files and ports. */
    public void kill() {
        SimulatedThread killer = Scheduler.current();
        die();
        afterwards.add(killer::wake);
        killer.awaitUntil(() -> gone, SimulatedThread.FOREVER);
    }

    /** Kills the process of the calling thread. */
    public void exit() {
        die();
        throw new Killed();
    }

    void afterLastThread(Runnable action) {
        afterwards.add(action);
        die();
    }

    void die() {
        if (alive) {
            alive = false;
            setPaused(false);
            threads.forEach(SimulatedThread::wake);
            releaseIfEnded();
        }
    }

    void requireAlive() {
        if (!alive) {
            Scheduler.current().failIfDead();
        }
    }

    /** @return forgets the action */
    Runnable atDeath(Runnable action) {
        long number = scheduler.nextNumber();
        resources.put(number, action);
        return () -> resources.remove(number);
    }

    @Override
    public void execute(Runnable task) {
        if (!alive) {
            return;
        }
        Worker worker = idle.poll();
        if (worker != null) {
            worker.task = task;
            worker.self.wake();
            return;
        }
        Thread thread = new Thread(null, new Worker(task), "pool", 0, false);
        thread.setDaemon(true);
        adopt(thread);
        thread.start();
    }

    Scheduler.Timer schedule(long nanos, Runnable task) {
        return scheduler.after(nanos, () -> execute(task));
    }

    /** Takes in a thread that is about to start. */
    void adopt(Thread thread) {
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((failed, failure) -> {
            if (alive && own instanceof ThreadGroup) {
                onUncaught.accept(failure);
            } else if (alive) {
                own.uncaughtException(failed, failure);
            }
        });
        SimulatedThread simulated = new SimulatedThread(thread, this);
        threads.add(simulated);
        scheduler.add(simulated);
    }

    /** Whether the thread must wait for the end of a pause. */
    boolean holds(SimulatedThread thread) {
        return paused && held.add(thread);
    }

    void remove(SimulatedThread thread) {
        threads.remove(thread);
        releaseIfEnded();
    }

    private void releaseIfEnded() {
        if (alive || gone || !threads.isEmpty()) {
            return;
        }
        gone = true;
        SimulatedThread self = Scheduler.running();
        self.outside++;
        while (!resources.isEmpty()) {
            resources.pollFirstEntry().getValue().run();
        }
        self.outside--;
        stores.clear();
        afterwards.forEach(Runnable::run);
    }

    private final class Worker implements Runnable {
        private Runnable task;
        private SimulatedThread self;

        Worker(Runnable first) {
            task = first;
        }

        @Override
        public void run() {
            self = Scheduler.current();
            while (alive) {
                Runnable next = task;
                task = null;
                next.run();
                Thread.interrupted();
                idle.push(this);
                self.awaitUntil(() -> task != null, SimulatedThread.FOREVER);
            }
        }
    }
}
