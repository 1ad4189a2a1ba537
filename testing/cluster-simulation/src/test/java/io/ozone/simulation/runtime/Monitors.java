package io.ozone.simulation.runtime;

import java.util.ArrayList;
import java.util.List;

/** The monitors of {@code synchronized}, with {@code wait} and {@code notify}. Few are in use at a time. */
public final class Monitors {
    private final List<Monitor> used = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();

    private static final class Monitor {
        final Object object;
        final List<SimulatedThread> blocked = new ArrayList<>(0);
        SimulatedThread owner;
        int holds;

        Monitor(Object object) {
            this.object = object;
        }
    }

    private static final class Waiter {
        final Object object;
        final SimulatedThread thread;
        boolean notified;

        Waiter(Object object, SimulatedThread thread) {
            this.object = object;
            this.thread = thread;
        }
    }

    Monitors() {}

    public static void enter(Object object) {
        SimulatedThread self = Scheduler.current();
        if (self != null) {
            // The libraries also lock for what they do once in a JVM, which would change a replay.
            if (self.process.machine.stallShare > 0
                    && object.getClass().getName().startsWith("io.ozone.")) {
                self.mayStall();
            }
            Scheduler.get().monitors.lock(object, self, 1);
        }
    }

    /** Never throws, because the compiler's handler for it would call it again. */
    public static void exit(Object object) {
        SimulatedThread self = Scheduler.current();
        if (self != null) {
            Scheduler.get().monitors.unlock(object, self, 1);
        }
    }

    void await(Object object, SimulatedThread self, long nanos) throws InterruptedException {
        int holds = find(object).holds;
        Waiter waiter = new Waiter(object, self);
        waiters.add(waiter);
        unlock(object, self, holds);
        try {
            self.awaitInterruptibly(() -> waiter.notified, nanos);
        } finally {
            waiters.remove(waiter);
            lock(object, self, holds);
        }
    }

    void wakeAll(Object object) {
        for (Waiter waiter : waiters) {
            if (waiter.object == object) {
                waiter.notified = true;
                waiter.thread.wake();
            }
        }
    }

    private void lock(Object object, SimulatedThread self, int holds) {
        while (true) {
            Monitor monitor = find(object);
            if (monitor == null) {
                monitor = new Monitor(object);
                monitor.owner = self;
                used.add(monitor);
            }
            if (monitor.owner == self) {
                monitor.holds += holds;
                return;
            }
            Monitor taken = monitor;
            taken.blocked.add(self);
            self.awaitUntil(() -> taken.holds == 0, SimulatedThread.FOREVER);
        }
    }

    private void unlock(Object object, SimulatedThread self, int holds) {
        Monitor monitor = find(object);
        if (monitor != null && monitor.owner == self) {
            monitor.holds -= holds;
            if (monitor.holds == 0) {
                used.remove(used.lastIndexOf(monitor));
                monitor.blocked.forEach(SimulatedThread::wake);
            }
        }
    }

    private Monitor find(Object object) {
        for (int i = used.size() - 1; i >= 0; i--) {
            if (used.get(i).object == object) {
                return used.get(i);
            }
        }
        return null;
    }
}
