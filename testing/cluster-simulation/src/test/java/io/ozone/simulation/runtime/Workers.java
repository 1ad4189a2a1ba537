package io.ozone.simulation.runtime;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The threads that run the tasks of all processes. Starts and switches of real threads are expensive, so a task gets
 * its thread only with its first turn, and gets the one that has become idle last. Often that thread is still running.
 */
final class Workers {
    private final SimulatedProcess home;
    private final Deque<Worker> idle = new ArrayDeque<>();

    /** @param home owns the idle threads, which end with it */
    Workers(SimulatedProcess home) {
        this.home = home;
    }

    /** Returns a ready thread of the process, which runs the task in its next turn. */
    SimulatedThread assign(SimulatedProcess process, Runnable task) {
        Worker worker = home.isAlive() ? idle.poll() : null;
        if (worker != null) {
            worker.task = task;
            process.takeOver(worker.self);
            worker.self.wake();
            return worker.self;
        }
        Thread thread = new Thread(null, new Worker(task), "pool", 0, false);
        thread.setDaemon(true);
        SimulatedThread started = process.adopt(thread);
        thread.start();
        return started;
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
            while (true) {
                Runnable next = task;
                task = null;
                next.run();
                if (!self.process.isAlive() || !home.isAlive()) {
                    return;
                }
                Thread.interrupted();
                home.takeOver(self);
                idle.push(this);
                self.awaitUntil(() -> task != null, SimulatedThread.FOREVER);
            }
        }
    }
}
