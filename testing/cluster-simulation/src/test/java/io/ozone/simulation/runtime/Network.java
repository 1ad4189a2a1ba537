package io.ozone.simulation.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** The machines, what listens on them, and the faults between them. */
public final class Network {
    private final Scheduler scheduler;
    private final Map<String, SimulatedMachine> machines = new HashMap<>();
    private final Map<String, Object> listeners = new HashMap<>();
    private final List<BiPredicate<SimulatedMachine, SimulatedMachine>> cuts = new ArrayList<>();
    private double lateShare;
    private long longestDelayNanos;
    private double resetShare;
    private double duplicateShare;
    private double flipShare;

    Network(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    public static Network get() {
        return Scheduler.get().network;
    }

    /**
     * Drops the packets from one machine to another.
     *
     * @return heals the cut
     */
    public Runnable cut(BiPredicate<SimulatedMachine, SimulatedMachine> fromAndTo) {
        cuts.add(fromAndTo);
        return () -> cuts.remove(fromAndTo);
    }

    public void delay(double share, Duration longest) {
        lateShare = share;
        longestDelayNanos = longest.toNanos();
    }

    /** The share of messages that are lost together with their connection. */
    public void reset(double share) {
        resetShare = share;
    }

    /** The share of unary calls that arrive a second time. */
    public void duplicate(double share) {
        duplicateShare = share;
    }

    /** The share of pieces of data on the lane in which a bit flips. */
    public void flip(double share) {
        flipShare = share;
    }

    void add(SimulatedMachine machine) {
        machines.put(machine.address(), machine);
    }

    /** Null when no machine has the address. */
    SimulatedMachine machine(String address) {
        return machines.get(address);
    }

    /** @return stops listening; null when the port is in use */
    Runnable listen(int port, Object listener) {
        SimulatedProcess process = SimulatedProcess.current();
        String key = process.machine.address() + ":" + port;
        if (listeners.putIfAbsent(key, listener) != null) {
            return null;
        }
        Runnable stop = () -> listeners.remove(key, listener);
        process.atDeath(stop);
        return stop;
    }

    Object listener(String hostAndPort) {
        return listeners.get(hostAndPort);
    }

    boolean passes(SimulatedMachine from, SimulatedMachine to) {
        if (to == null || from.off || to.off) {
            return false;
        }
        for (int i = 0; i < cuts.size(); i++) {
            if (from != to && cuts.get(i).test(from, to)) {
                return false;
            }
        }
        return true;
    }

    long latencyNanos() {
        return happens(lateShare)
                ? scheduler.random.nextLong(longestDelayNanos)
                : scheduler.random.nextLong(50_000, 1_000_000);
    }

    boolean resets() {
        return happens(resetShare);
    }

    boolean duplicates() {
        return happens(duplicateShare);
    }

    boolean flips() {
        return happens(flipShare);
    }

    private boolean happens(double share) {
        return share > 0 && scheduler.random.nextDouble() < share;
    }
}
