package io.ozone.simulation.runtime;

import io.ozone.common.time.Background;
import io.ozone.server.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The operations on threads that don't go through {@code LockSupport}. */
public final class ThreadCalls {
    private ThreadCalls() {}

    public static void beginInitializer() {
        SimulatedThread self = Scheduler.running();
        if (self != null && self.thread == Thread.currentThread()) {
            self.outside++;
        }
    }

    public static void endInitializer() {
        SimulatedThread self = Scheduler.running();
        if (self != null && self.thread == Thread.currentThread()) {
            self.outside--;
        }
    }

    public static Executor ownPool() {
        return SimulatedProcess.current();
    }

    @Replaces
    public static void interrupt(Thread thread) {
        SimulatedThread other = thread == Thread.currentThread() ? null : Scheduler.find(thread);
        if (other == null) {
            thread.interrupt();
        } else if (Scheduler.current() == null || Scheduler.current().process == other.process) {
            // A worker may have moved on to another process.
            other.interrupt();
        }
    }

    @Replaces
    public static boolean isAlive(Thread thread) {
        return Scheduler.find(thread) != null;
    }

    @Replaces
    public static Thread.State getState(Thread thread) {
        if (isAlive(thread)) {
            return Thread.State.RUNNABLE;
        }
        return thread.getState() == Thread.State.NEW ? Thread.State.NEW : Thread.State.TERMINATED;
    }

    @Replaces
    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    @Replaces
    public static void join(Thread thread, long millis) throws InterruptedException {
        timedJoin(TimeUnit.MILLISECONDS, thread, millis == 0 ? Long.MAX_VALUE : millis);
    }

    @Replaces
    public static void timedJoin(TimeUnit unit, Thread thread, long time) throws InterruptedException {
        SimulatedThread other = Scheduler.find(thread);
        if (other != null) {
            Scheduler.current().join(other, unit.toNanos(time));
        }
    }

    @Replaces(Thread.class)
    public static void yield() {
        if (Scheduler.current() != null) {
            // As on a busy machine, so that concurrent calls form batches.
            Scheduler.stall(Duration.ofMillis(10));
        }
    }

    @Replaces(Thread.class)
    public static void sleep(long millis) throws InterruptedException {
        sleep(TimeUnit.MILLISECONDS, millis);
    }

    @Replaces(Thread.class)
    public static void sleep(Duration time) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, time.toNanos());
    }

    @Replaces
    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        Scheduler.current().awaitInterruptibly(() -> false, unit.toNanos(time));
    }

    @Replaces
    public static void wait(Object monitor) throws InterruptedException {
        timedWait(TimeUnit.NANOSECONDS, monitor, Long.MAX_VALUE);
    }

    @Replaces
    public static void timedWait(TimeUnit unit, Object monitor, long time) throws InterruptedException {
        if (time > 0) {
            Scheduler.get().monitors.await(monitor, Scheduler.current(), unit.toNanos(time));
        }
    }

    @Replaces
    public static void notifyAll(Object monitor) {
        Scheduler.get().monitors.wakeAll(monitor);
    }

    /** The real one shuts down when it is finalized, at a time that the seed does not decide. */
    @Replaces(Executors.class)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
        return Executors.newFixedThreadPool(1, threads);
    }

    /** The scheduler knows no virtual threads. */
    @Replaces(Executors.class)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory unused) {
        return pool("task", Integer.MAX_VALUE);
    }

    /** Calls are so rare here that each would start a thread. One pool in eight still ends its idle threads soon. */
    @Replaces(DaemonThreads.class)
    public static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = DaemonThreads.pool(name, threads);
        if (Scheduler.current() != null && Scheduler.get().random.nextInt(8) > 0) {
            pool.setKeepAliveTime(90, TimeUnit.SECONDS);
        }
        return pool;
    }

    @Replaces(Background.class)
    public static Background shared() {
        return SimulatedProcess.current().background();
    }

    /** The common pool's threads belong to no process. */
    @Replaces
    public static <T> Stream<T> parallelStream(List<T> list) {
        return list.stream();
    }

    @Replaces(System.class)
    public static void exit(int status) {
        SimulatedProcess.current().exit();
    }
}
