package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.cluster.Fault.Target;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Decides when a fault hits, whom and for how long. Several threads do so at once, and none waits for repair. */
final class Nemesis {
    private final Cluster cluster;
    private final Tolerance tolerance;
    private final Disruptions disruptions;
    private final Moments moments;
    private final Runnable burst;
    private final Random random;
    private final Journal journal;

    /** @param burst starts many writes at once */
    Nemesis(Cluster cluster, Tolerance tolerance, Disruptions disruptions, Moments moments, Runnable burst) {
        this.cluster = cluster;
        this.tolerance = tolerance;
        this.disruptions = disruptions;
        this.moments = moments;
        this.burst = burst;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    /** Returns when the fault is over. */
    void cause(Fault fault) {
        // Some faults end before anything times out, and others last until the cluster has repaired all around them.
        Duration span = Duration.ofMillis(random.nextInt(Plan.oneOf(random, 3_000, 40_000, 150_000, 350_000)));
        List<String> leaders = fault.target == Target.LEADER ? cluster.leaders() : List.of();
        Optional<Moments.Moment> moment = random.nextBoolean() ? moments.await() : Optional.empty();
        moment.ifPresent(now -> journal.note("%s is at \"%s\"", now.machine(), now.line()));
        if (random.nextDouble() < cluster.plan.burstShare()) {
            burst.run();
            if (random.nextBoolean()) {
                Scheduler.delay(Duration.ofMillis(random.nextInt(30)));
            }
        }
        switch (fault.target) {
            case NONE -> disruptions.apply(fault, span);
            case CLUSTER -> disturb(null, fault.toString(), () -> disruptions.apply(fault, span));
            default -> {
                List<Daemon> victims = choose(
                        fault.target,
                        leaders,
                        moment.map(Moments.Moment::machine).orElse(""));
                victims.forEach(victim -> victim.busy = true);
                victims.stream()
                        .map(victim ->
                                CompletableFuture.runAsync(() -> hit(fault, victim, span), SimulatedProcess.current()))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        }
    }

    /** Kills or isolates the daemon in a moment, unless another fault has it. */
    CompletableFuture<Void> interrupt(Daemon victim) {
        if (victim.busy) {
            return CompletableFuture.completedFuture(null);
        }
        victim.busy = true;
        return CompletableFuture.runAsync(
                () -> {
                    Scheduler.delay(Duration.ofNanos(random.nextInt(Plan.oneOf(random, 5, 20) * 1_000_000)));
                    hit(
                            Plan.oneOf(random, Fault.KILL, Fault.ISOLATION),
                            victim,
                            Duration.ofSeconds(random.nextInt(20)));
                },
                SimulatedProcess.current());
    }

    /** Mostly one daemon. A wrong setting or a rack's power supply hits several of one kind. */
    private List<Daemon> choose(Target target, List<String> leaders, String atMoment) {
        List<Daemon> free = new ArrayList<>(cluster.daemons);
        free.removeIf(daemon -> daemon.busy
                || switch (target) {
                    case OM -> daemon.role != Role.OM;
                    case SCM -> daemon.role != Role.SCM;
                    case DATANODE -> daemon.role != Role.DATANODE;
                    case LEADER -> daemon.uuid.isEmpty() || !leaders.contains(daemon.uuid);
                    default -> false;
                });
        Collections.shuffle(free, random);
        if (random.nextInt(3) > 0) {
            free.sort(Comparator.comparing(daemon -> !daemon.toString().equals(atMoment)));
        }
        int most = random.nextDouble() < cluster.plan.wideShare()
                ? Plan.oneOf(random, 2, 2, 3, free.size(), free.size())
                : 1;
        return free.stream()
                .filter(daemon -> daemon.role == free.get(0).role)
                .limit(most)
                .toList();
    }

    private void hit(Fault fault, Daemon victim, Duration span) {
        try {
            disturb(victim, fault + " of " + victim, () -> disruptions.apply(fault, victim, span));
        } finally {
            victim.busy = false;
        }
    }

    private void disturb(Daemon victim, String description, Runnable action) {
        Tolerance.Disturbance disturbance = tolerance.begin(victim);
        journal.note("%s", description);
        try {
            action.run();
        } finally {
            disturbance.end();
        }
        journal.note("end of %s", description);
    }
}
