package io.ozone.simulation.cluster;

import io.ozone.simulation.runtime.Network;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedDisk;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.wire.scm.OperationalState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/** What each {@link Fault} does. A method causes the fault, lets it last, and ends it. */
final class Disruptions {
    private final Cluster cluster;
    private final Destruction destruction;
    private final Operator operator;
    private final Mistakes mistakes;
    private final SecondWriter secondWriter;
    private final Moments moments;
    private final Backups backups;

    private final Random random;
    private final Journal journal;
    private final Network network = Network.get();

    Disruptions(
            Cluster cluster,
            Destruction destruction,
            Operator operator,
            Mistakes mistakes,
            SecondWriter secondWriter,
            Backups backups,
            Moments moments) {
        this.backups = backups;
        this.cluster = cluster;
        this.destruction = destruction;
        this.operator = operator;
        this.mistakes = mistakes;
        this.secondWriter = secondWriter;
        this.moments = moments;

        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    void apply(Fault fault, Duration span) {
        switch (fault) {
            case POWER_CUT_OF_ALL -> cutAllPower();
            case STUCK_THREADS -> during(span, moments::setSticking);
            case PARTITION -> partition(span);
            case LATE_MESSAGES -> during(span, 0.03, share -> network.delay(share, Duration.ofSeconds(8)));
            case LOST_MESSAGES -> during(span, Plan.oneOf(random, 0.01, 0.05), network::reset);
            case DUPLICATED_MESSAGES -> during(span, 0.1, network::duplicate);
            case NOISY_NETWORK -> during(span, Plan.oneOf(random, 0.03, 0.3), network::flip);
            case OTHER_FILES ->
                cluster.daemons.stream()
                        .flatMap(daemon -> daemon.dataDisks.stream())
                        .forEach(disk -> disk.setOtherBytes(random.nextInt(1 << 20)));
            case ROTTEN_BLOCK -> destruction.rotBlock();
            case DEPARTURE_OF_FAILED -> operator.releaseFailed(span);
            case BALANCING -> operator.balance();
            case CLOSED_PIPELINE -> operator.closePipeline();
            case CLOSED_CONTAINER -> operator.closeContainer();
            case RECONCILIATION -> operator.reconcile();
            case STOPPED_REPAIR -> during(span, on -> operator.setRepairing(!on));
            case SUPPRESSED_CONTAINERS -> during(span, operator::suppressFindings);
            case NEW_DATANODE -> operator.addDatanode();
            case FINALIZATION -> operator.finalizeUpgrade();
            case DISTURBED_BACKUP -> backups.disturb(span);
            case SECOND_WRITER -> secondWriter.write();
            case REINITIALIZED_OM -> mistakes.initializeEmpty(Daemon.Role.OM, span);
            case REINITIALIZED_SCM -> mistakes.initializeEmpty(Daemon.Role.SCM, span);
            case RESTORED_SCM -> mistakes.restoreScm(span);
            default -> throw new IllegalArgumentException(fault + " needs a victim");
        }
    }

    void apply(Fault fault, Daemon victim, Duration span) {
        SimulatedMachine machine = victim.machine;
        switch (fault) {
            case KILL -> downFor(span, victim, victim::kill);
            case RESTART -> downFor(span, victim, victim::stop);
            case POWER_CUT -> downFor(span, victim, victim::cutPower);
            case PAUSE -> during(span, victim.process()::setPaused);
            case STALLED_THREADS -> during(span, 0.01, machine::setStallShare);
            case POWER_CUT_IN_SYNC -> during(span, on -> machine.cutPowerAtSync(on ? random.nextInt(1, 20) : 0));
            case CLOCK_JUMP -> jumpClock(victim, span);
            case ISOLATION -> cut(span, (from, to) -> from == machine || to == machine);
            case ONE_WAY_CUT ->
                cut(span, random.nextBoolean() ? (from, to) -> to == machine : (from, to) -> from == machine);
            case STRANDED_LEADER ->
                cut(
                        span,
                        (from, to) ->
                                from == machine ? cluster.hasDaemonOn(to) : to == machine && cluster.hasDaemonOn(from));
            case SLOW_DISK -> slowDown(anyDisk(victim), span);
            case DISK_ERRORS -> untilRestart(span, victim, anyDisk(victim)::setErrorShare);
            case FULL_DISK -> fill(victim, anyDisk(victim), span);
            case NO_FILE_HANDLES -> untilRestart(span, victim, machine::setFailedOpenShare);
            case CLOSED_FILES -> closeFiles(victim, span);
            case ABSENT_DISKS -> unmountDisks(victim, span);
            case FLIPPED_BITS -> destruction.flipBits(victim);
            case LOST_ROW -> destruction.loseRow(victim);
            case DAMAGED_FILE -> destruction.damageFile(victim);
            case LOST_STORE, LOST_DISK -> destruction.loseDisk(victim, fault == Fault.LOST_STORE, span);
            case RESTORED_DATANODE -> {
                Path backup = victim.backUp();
                Scheduler.delay(span);
                destruction.restore(victim, backup);
            }
            case DECOMMISSION -> operator.release(victim, OperationalState.DECOMMISSIONED, span);
            case MAINTENANCE -> operator.release(victim, OperationalState.IN_MAINTENANCE, span);
            case NEW_DISK -> operator.addDisk(victim);
            case CLONED_DATANODE, CLONED_OM, CLONED_SCM -> mistakes.runClone(victim, span);
            case RESTORED_OM -> mistakes.runOldOm(victim, span);
            default -> throw new IllegalArgumentException(fault + " has no victim");
        }
    }

    private static void during(Duration span, Consumer<Boolean> state) {
        state.accept(true);
        Scheduler.delay(span);
        state.accept(false);
    }

    private static void during(Duration span, double amount, DoubleConsumer state) {
        during(span, on -> state.accept(on ? amount : 0));
    }

    /**
     * A daemon does not use a disk again that has failed, until it restarts. Some start during the fault, and others
     * just before it, so that it hits their recovery.
     */
    private void untilRestart(Duration span, Daemon daemon, DoubleConsumer failedShare) {
        double share = Plan.oneOf(random, 0.02, 0.1, 0.3, 1.0);
        journal.note("%s of the operations of %s fail", share, daemon);
        daemon.seesErrors = true;
        long order = span.toMillis() % 3;
        if (order == 0) {
            downFor(span.dividedBy(2), daemon, daemon::kill);
            Scheduler.delay(Duration.ofMillis(random.nextInt(Plan.oneOf(random, 100, 1_000, 15_000))));
        }
        failedShare.accept(share);
        if (order == 1) {
            downFor(span.dividedBy(2), daemon, daemon::kill);
        }
        Scheduler.delay(span.dividedBy(2));
        failedShare.accept(0);
        Scheduler.delay(Duration.ofSeconds(random.nextInt(20)));
        daemon.kill();
        daemon.seesErrors = false;
        daemon.start();
    }

    private static void closeFiles(Daemon datanode, Duration span) {
        datanode.seesErrors = true;
        during(span, 0.1, datanode.machine::setClosedFileShare);
        datanode.seesErrors = false;
    }

    private void jumpClock(Daemon daemon, Duration span) {
        long most = Plan.oneOf(random, 300, 7_200);
        Duration offset = Duration.ofSeconds(random.nextLong(-most, most));
        cluster.hasPostponedDeletions |= daemon.role == Daemon.Role.OM && offset.toMinutes() >= 5;
        during(span, on -> daemon.machine.setClockOffset(on ? offset : Duration.ZERO));
    }

    private void fill(Daemon daemon, SimulatedDisk disk, Duration span) {
        untilRestart(span, daemon, share -> disk.setFull(share > 0));
    }

    private static void slowDown(SimulatedDisk disk, Duration span) {
        during(span, on -> disk.setSlowestSync(on ? 3_000 : 5));
    }

    private static void downFor(Duration span, Daemon daemon, Runnable end) {
        end.run();
        Scheduler.delay(span);
        daemon.start();
    }

    private void cut(Duration span, BiPredicate<SimulatedMachine, SimulatedMachine> fromAndTo) {
        Runnable heal = network.cut(fromAndTo);
        Scheduler.delay(span);
        heal.run();
    }

    private void partition(Duration span) {
        List<SimulatedMachine> side = cluster.daemons.stream()
                .filter(any -> random.nextBoolean())
                .map(daemon -> daemon.machine)
                .toList();
        journal.note("one side is %s", side);
        cut(span, (from, to) -> side.contains(from) != side.contains(to));
    }

    private void cutAllPower() {
        List<Daemon> free =
                cluster.daemons.stream().filter(daemon -> !daemon.busy).toList();
        free.forEach(daemon -> daemon.busy = true);
        free.forEach(Daemon::cutPower);
        for (Daemon daemon : free) {
            Scheduler.delay(Duration.ofMillis(random.nextInt(4_000)));
            daemon.start();
            daemon.busy = false;
        }
    }

    private SimulatedDisk anyDisk(Daemon daemon) {
        int number = random.nextInt(daemon.dataDisks.size() + 1);
        return number == 0 ? daemon.systemDisk : daemon.dataDisks.get(number - 1);
    }

    /**
     * What the datanode writes below the mount point of a data disk meanwhile is hidden when the disk is mounted again.
     * Logs are moved back as the manual says, beside the new ones. The victims of one fault miss the same directories.
     */
    private void unmountDisks(Daemon datanode, Duration span) {
        Random shared = new Random(new SplittableRandom(span.toMillis()).nextLong());
        boolean withLogs = shared.nextBoolean();
        List<Path> roots = new ArrayList<>(
                datanode.dataDisks.stream().map(SimulatedDisk::root).toList());
        if (shared.nextBoolean()) {
            roots.retainAll(List.of(roots.get(shared.nextInt(roots.size()))));
        }
        journal.note(
                "%s misses %s%s",
                datanode, roots.stream().map(Path::getFileName).toList(), withLogs ? " and its logs" : "");
        datanode.shutDownMachine();
        roots.forEach(root -> Directories.move(root, Daemon.unmounted(root)));
        if (withLogs) {
            Directories.move(datanode.logs(), Daemon.unmounted(datanode.logs()));
        }
        datanode.start();
        Scheduler.delay(span);
        datanode.shutDownMachine();
        roots.forEach(root -> Directories.move(Daemon.unmounted(root), root));
        for (Path log : Directories.list(Daemon.unmounted(datanode.logs()))) {
            Directories.move(log, datanode.logs().resolve(log.getFileName()));
        }
        datanode.start();
    }
}
