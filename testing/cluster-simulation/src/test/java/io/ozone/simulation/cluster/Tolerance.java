package io.ozone.simulation.cluster;

import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Records the faults, and says what the cluster must manage in spite of them. */
final class Tolerance {
    /** A daemon counts as disturbed for this long after its fault: it must start, catch up and report. */
    private static final Duration RECOVERY = Duration.ofSeconds(75);

    private final Plan plan;
    private final List<Disturbance> disturbances = new ArrayList<>();

    static final class Disturbance {
        /** Null when the whole cluster is disturbed. */
        private final Daemon daemon;

        private final Duration start = Scheduler.elapsed();
        /** Whether the daemon works, and only lacks data. */
        private final boolean isLoss;

        private Duration end;

        private Disturbance(Daemon daemon, boolean isLoss) {
            this.daemon = daemon;
            this.isLoss = isLoss;
        }

        void end() {
            end = Scheduler.elapsed();
        }

        /** When its effects are over; later than now while it lasts. */
        private Duration over() {
            return (end == null ? Scheduler.elapsed() : end).plus(RECOVERY);
        }
    }

    Tolerance(Plan plan) {
        this.plan = plan;
    }

    Disturbance begin(Daemon daemon) {
        return add(new Disturbance(daemon, false));
    }

    Disturbance beginLoss(Daemon daemon) {
        return add(new Disturbance(daemon, true));
    }

    private Disturbance add(Disturbance disturbance) {
        disturbances.add(disturbance);
        return disturbance;
    }

    private Stream<Disturbance> faultsOf(Daemon daemon) {
        return disturbances.stream().filter(one -> one.daemon == daemon && !one.isLoss);
    }

    /** Lets time pass in which the daemon's current fault does not keep it from working. */
    void whileCalm(Daemon daemon, Duration span) {
        Disturbance current =
                faultsOf(daemon).filter(one -> one.end == null).findFirst().orElseThrow();
        current.end();
        Scheduler.delay(span);
        current.end = null;
    }

    /** Whether a fault may have kept an SCM from hearing a working datanode at that time. */
    boolean wasScmDisturbedAt(Duration time) {
        return faultsOfScm()
                .anyMatch(one -> one.start.compareTo(time) <= 0 && one.over().compareTo(time) > 0);
    }

    boolean wasScmDisturbedSince(Duration time) {
        return faultsOfScm().anyMatch(one -> one.over().compareTo(time) > 0);
    }

    boolean wasDisturbedSince(Daemon daemon, Duration time) {
        return faultsOf(daemon).anyMatch(one -> one.over().compareTo(time) > 0);
    }

    private Stream<Disturbance> faultsOfScm() {
        return disturbances.stream().filter(one -> one.daemon == null || one.daemon.role == Role.SCM);
    }

    /** When the latest fault of the daemon began. */
    Duration lastFault(Daemon daemon) {
        return faultsOf(daemon)
                .map(one -> one.start)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Whether there was an instant between these two at which the datanode had certainly reported to SCM. */
    boolean wasHeard(Daemon datanode, Duration after, Duration before) {
        Duration calm = after.plus(RECOVERY);
        for (Disturbance one : disturbances) {
            boolean matters =
                    !one.isLoss && (one.daemon == null || one.daemon == datanode || one.daemon.role == Role.SCM);
            if (matters && one.start.compareTo(calm) < 0 && one.over().compareTo(calm) > 0) {
                calm = one.over();
            }
        }
        return calm.compareTo(before) < 0;
    }

    /**
     * Whether every read since then must have succeeded. An open container has an acknowledged block on only two
     * datanodes, so one datanode is tolerable.
     */
    boolean holdsSince(Duration start) {
        List<Daemon> disturbed = disturbances.stream()
                .filter(one -> one.over().compareTo(start) > 0)
                .map(one -> one.daemon)
                .distinct()
                .toList();
        return !disturbed.contains(null)
                && count(disturbed, Role.DATANODE) <= 1
                && count(disturbed, Role.OM) <= plan.oms() / 2
                && count(disturbed, Role.SCM) <= plan.scms() / 2;
    }

    private static long count(List<Daemon> daemons, Role role) {
        return daemons.stream().filter(daemon -> daemon.role == role).count();
    }
}
