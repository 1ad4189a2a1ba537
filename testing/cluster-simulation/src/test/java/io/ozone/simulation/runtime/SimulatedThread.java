package io.ozone.simulation.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A real thread that runs only in the turns that the {@link Scheduler} gives it. */
final class SimulatedThread implements Turn {
    static final long FOREVER = Long.MAX_VALUE;
    /** A thread of a dead process that catches this many errors is in a loop, and never gets a turn again. */
    private static final int MOST_KILLS = 100;
    /** A thread that reads the clock this often in one turn waits for time to pass. */
    private static final int MOST_CLOCK_READS = 5_000;

    private static final List<String> WITH_MONITORS = List.of(
            "java.util.concurrent.ConcurrentHashMap",
            "java.util.Collections$Synchronized",
            "java.nio.channels.spi.",
            "java.lang.Class");

    final Thread thread;
    final TurnSignal signal;
    final long number;
    /** Changes only for {@link Workers}. */
    SimulatedProcess process;
    /** Above 0 the hooks ignore this thread, as in class initializers, which only the first run in a JVM has. */
    int outside;

    /** Its waits have no timeout while nothing in its process is being closed. */
    boolean pollsForClose;
    /** Its waits for a socket don't time out before this instant. */
    long quietUntil;

    private final Scheduler scheduler = Scheduler.get();
    private final List<SimulatedThread> joiners = new ArrayList<>(0);
    private final Runnable wake = this::wake;
    private boolean begun;
    private boolean ended;
    private boolean waiting;
    private boolean permit;
    private boolean parked;
    /** The real flag would end the real park, so it is set only during a turn. */
    private boolean interrupted;

    private int kills;
    private int clockReads;
    private int polls;

    SimulatedThread(Thread thread, SimulatedProcess process) {
        this.thread = thread;
        this.signal = new TurnSignal(thread);
        this.process = process;
        this.number = scheduler.nextNumber();
    }

    @Override
    public SimulatedProcess process() {
        return process;
    }

    void begin() {
        if (!begun) {
            begun = true;
            awaitTurn();
            process.requireAlive();
        }
    }

    void end() {
        ended = true;
        joiners.forEach(SimulatedThread::wake);
        scheduler.remove(this);
        process.remove(this);
        scheduler.handOver();
    }

    /** Whether the thread has read the clock so often in this turn that it is probably in a loop. */
    boolean mayBeSpinning() {
        return clockReads > MOST_CLOCK_READS / 20;
    }

    /** Says whether the thread has polled so often in this turn that it is in a loop. */
    boolean countPoll() {
        return ++polls > MOST_CLOCK_READS;
    }

    long nanoTime() {
        if (++clockReads > MOST_CLOCK_READS) {
            scheduler.advance(100);
        }
        return scheduler.now();
    }

    /** @param nanos 0 = no limit */
    void park(long nanos) {
        if (!permit && !thread.isInterrupted()) {
            parked = true;
            await(nanos == 0 || (pollsForClose && !process.allowsPolls()) ? FOREVER : nanos);
            parked = false;
        }
        permit = false;
        failIfDead();
    }

    void unpark() {
        permit = true;
        if (parked) {
            wake();
        }
    }

    void interrupt() {
        interrupted = true;
        wake();
    }

    /** Ends the thread's current wait. It checks again whether what it waits for has happened. */
    void wake() {
        if (waiting) {
            waiting = false;
            scheduler.makeReady(this);
        }
    }

    /** A thread can lose its processor at any point. */
    void mayStall() {
        double share = process.machine.stallShare;
        if (share > 0 && scheduler.random.nextDouble() < share) {
            stall(scheduler.random.nextLong(1L << scheduler.random.nextInt(20, 32)));
        }
    }

    /** Does nothing in a callback of the JDK that holds a real monitor, which would block the next thread for good. */
    void stall(long nanos) {
        boolean locked = StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> WITH_MONITORS.stream().anyMatch(frame.getClassName()::startsWith)));
        if (!locked && process.isAlive()) {
            delay(nanos);
        }
    }

    void delay(long nanos) {
        awaitUntil(() -> false, nanos);
    }

    /** Ignores interrupts. Returns false when the time is over. */
    boolean awaitUntil(BooleanSupplier condition, long nanos) {
        long deadline = scheduler.later(nanos);
        while (!condition.getAsBoolean()) {
            failIfDead();
            if (scheduler.now() >= deadline) {
                return false;
            }
            await(deadline == FOREVER ? FOREVER : deadline - scheduler.now());
        }
        return true;
    }

    void awaitInterruptibly(BooleanSupplier condition, long nanos) throws InterruptedException {
        awaitUntil(() -> condition.getAsBoolean() || thread.isInterrupted(), nanos);
        if (!condition.getAsBoolean() && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    void join(SimulatedThread other, long nanos) throws InterruptedException {
        other.joiners.add(this);
        awaitInterruptibly(() -> other.ended, nanos);
    }

    private void await(long nanos) {
        failIfDead();
        Scheduler.Timer timer = nanos == FOREVER ? null : scheduler.after(nanos, wake);
        interrupted = Thread.interrupted();
        waiting = true;
        scheduler.handOver();
        awaitTurn();
        if (timer != null) {
            timer.cancel();
        }
    }

    private void awaitTurn() {
        // The turn may begin before the park, which must be a real one in that case too.
        outside++;
        while (Scheduler.running() != this) {
            signal.await();
        }
        outside--;
        clockReads = 0;
        polls = 0;
        if (interrupted) {
            interrupted = false;
            thread.interrupt();
        }
    }

    void failIfDead() {
        if (process.isAlive()) {
            return;
        }
        if (++kills > MOST_KILLS) {
            end();
            awaitTurn();
        }
        throw new Killed();
    }

    @Override
    public String toString() {
        return process.machine.name() + "/" + thread.getName();
    }
}
