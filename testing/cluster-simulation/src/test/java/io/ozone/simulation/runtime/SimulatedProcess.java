package io.ozone.simulation.runtime;

import io.ozone.common.time.Background;
import io.ozone.kv.rocks.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The threads, open files and sockets of one run of a daemon. As an executor, it is a pool without a limit. */
public final class SimulatedProcess implements Executor {
    final SimulatedMachine machine;
    final long number = Scheduler.get().nextNumber();
    final Map<Path, Store> stores = new TreeMap<>();
    final List<StoreCalls.Stopped> stoppedStores = new ArrayList<>(0);

    private final Scheduler scheduler = Scheduler.get();
    private final List<SimulatedThread> threads = new ArrayList<>();
    private final List<Turn> held = new ArrayList<>();
    /** By their number, so that they are closed in a fixed order. */
    private final TreeMap<Long, Runnable> resources = new TreeMap<>();

    private final List<Runnable> afterwards = new ArrayList<>();
    private Consumer<Throwable> onUncaught = failure -> {};
    private Background background;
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

    Background background() {
        if (background == null) {
            background = new Background();
        }
        return background;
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
        long key = scheduler.nextNumber();
        resources.put(key, action);
        return () -> resources.remove(key);
    }

    @Override
    public void execute(Runnable task) {
        if (alive) {
            scheduler.makeReady(new Turn.Task(this, task));
        }
    }

    Scheduler.Timer schedule(long nanos, Runnable task) {
        return scheduler.after(nanos, () -> execute(task));
    }

    /** Takes in a thread that is about to start. */
    SimulatedThread adopt(Thread thread) {
        SimulatedThread simulated = new SimulatedThread(thread, this);
        Thread.UncaughtExceptionHandler own = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((failed, failure) -> {
            SimulatedProcess owner = simulated.process;
            if (owner.alive && own instanceof ThreadGroup) {
                owner.onUncaught.accept(failure);
            } else if (owner.alive) {
                own.uncaughtException(failed, failure);
            }
        });
        threads.add(simulated);
        scheduler.add(simulated);
        return simulated;
    }

    /** Takes a thread without a task from a live process. */
    void takeOver(SimulatedThread thread) {
        List<SimulatedThread> others = thread.process.threads;
        others.remove(others.lastIndexOf(thread));
        threads.add(thread);
        thread.process = this;
    }

    /** Whether the turn must wait for the end of a pause. */
    boolean holds(Turn turn) {
        return paused && held.add(turn);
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
}
