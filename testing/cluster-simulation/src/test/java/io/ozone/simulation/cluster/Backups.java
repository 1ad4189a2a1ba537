package io.ozone.simulation.cluster;

import io.ozone.backup.Archive;
import io.ozone.backup.Backup;
import io.ozone.backup.BackupSettings;
import io.ozone.backup.ClusterCalls;
import io.ozone.backup.Group;
import io.ozone.backup.History;
import io.ozone.backup.History.CheckpointName;
import io.ozone.backup.Replay;
import io.ozone.backup.Restore;
import io.ozone.backup.Steps;
import io.ozone.backup.Verification;
import io.ozone.client.OmGroups;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedDisk;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.wire.om.BackupStatusRequest;
import io.ozone.wire.scm.RestoreStatusRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A backup that runs through all faults, and a restore from it at the end. */
final class Backups {
    private static final String KEY = "5f0c9d2e7b41a8366e1d4c0b9a7f3e28";

    private static final int MOST_ATTEMPTS = 12;

    private final Cluster cluster;
    private final Ledger ledger;
    private final Snapshots snapshots;
    private final Destruction destruction;
    private final Journal journal;
    private final Random random;
    private final SimulatedMachine machine;
    private final SimulatedDisk disk;
    private final Settings settings;
    private SimulatedProcess process;
    private Backup running;
    private boolean disturbed;
    private long firstMillis;
    /** Of the state that the backup had when it was stopped. */
    private long lastMillis;

    Backups(Cluster cluster, Ledger ledger, Snapshots snapshots, Destruction destruction) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.snapshots = snapshots;
        this.destruction = destruction;
        journal = cluster.journal;
        random = cluster.random;
        machine = new SimulatedMachine("backup", cluster.newAddress());
        disk = machine.addDisk(cluster.root.resolve("backup"), 1 << 30);
        settings = cluster.settings()
                .with(BackupSettings.DESTINATION, disk.root().toString())
                .with(BackupSettings.INTERVAL, Plan.oneOf(random, "3s", "10s"))
                .with(BackupSettings.CHECKPOINT_INTERVAL, "4m")
                .with(BackupSettings.KEEP, Plan.oneOf(random, "10m", "1d"));
    }

    boolean isPlanned() {
        return cluster.plan.faults().contains(Fault.DISTURBED_BACKUP);
    }

    private Archive archive() {
        return Archive.open(settings, new Environment(Map.of(Archive.KEY_VARIABLE, KEY)));
    }

    /** Tries until the cluster lets it, as a service manager does. */
    void start() {
        running = null;
        process = machine.start();
        process.onUncaught(failure ->
                journal.violation("the backup has a bug: %s at %s", failure, List.of(failure.getStackTrace())));
        process.execute(() -> {
            while (running == null) {
                try {
                    Backup backup = new Backup(settings, archive(), warning -> journal.detail("backup: %s", warning));
                    backup.keepCurrent(false);
                    running = backup;
                } catch (OzoneException | InterruptedException e) {
                    journal.detail("the backup does not start: %s", e.getMessage());
                    Scheduler.delay(Duration.ofSeconds(20));
                }
            }
        });
    }

    void disturb(Duration span) {
        if (disturbed) {
            return;
        }
        disturbed = true;
        boolean cut = random.nextBoolean();
        journal.note("the backup %s", cut ? "loses its power" : "is killed");
        if (cut) {
            machine.cutPower();
        }
        process.kill();
        Scheduler.delay(span);
        start();
        disturbed = false;
    }

    void stop() {
        if (process != null) {
            process.kill();
        }
    }

    /** Stops the backup when it has all that was acknowledged before the time. */
    Optional<String> stopAfter(long millis) {
        if (running == null || running.completeMillis() <= millis) {
            return Optional.of("it is behind");
        }
        lastMillis = running.restorableMillis();
        stop();
        machine.settleDisks();
        Verification.of(archive(), Steps.QUIET).problems().forEach(problem -> journal.violation("%s", problem));
        firstMillis = groups().stream()
                .mapToLong(group -> historiesOf(group).stream()
                        .flatMap(history -> history.checkpoints().stream())
                        .mapToLong(CheckpointName::millis)
                        .min()
                        .orElseThrow())
                .max()
                .orElseThrow();
        return Optional.empty();
    }

    private List<String> groups() {
        return Stream.concat(Stream.of(OmGroups.ROOT), cluster.plan.otherGroups().stream())
                .toList();
    }

    private List<History> historiesOf(String group) {
        return archive().ofGroup(group).histories(Group.OM);
    }

    /**
     * Erases all OMs, in half of the seeds also all SCMs, and restores them to some time.
     *
     * @param stepMillis the times of the steps of moves
     * @param fits waits for the daemons, and says whether the restored groups could be confirmed
     */
    void restore(List<Long> stepMillis, BooleanSupplier fits) {
        boolean withScm = random.nextBoolean();
        // After a gap in the log, a new history begins, and the backup lacks the states in between.
        boolean gapless = groups().stream().allMatch(group -> historiesOf(group).size() == 1);
        boolean hasGroups = groups().size() > 1;
        // With a wrong clock, the times in the log are not those of the ledger.
        boolean newest =
                cluster.plan.faults().contains(Fault.CLOCK_JUMP) || random.nextInt(4) == 0 || (hasGroups && !gapless);
        long until = newest ? Replay.NEWEST : random.nextLong(firstMillis, lastMillis + 1);
        List<Long> duringMoves = stepMillis.stream()
                .filter(millis -> firstMillis <= millis && millis <= lastMillis)
                .toList();
        if (!newest && !duringMoves.isEmpty()) {
            until = duringMoves.get(random.nextInt(duringMoves.size()));
            journal.count("restores into a move");
        }
        long reached = restoreAll(until, withScm, gapless);
        for (int attempts = 1; hasGroups && !fits.getAsBoolean() && journal.isClean(); attempts++) {
            journal.count("restores that were not confirmed");
            if (newest || duringMoves.isEmpty() || attempts == MOST_ATTEMPTS) {
                journal.violation("the restored groups don't fit together");
            }
            until = random.nextLong(firstMillis, lastMillis + 1);
            reached = restoreAll(until, false, gapless);
        }
        // Faults may destroy more of a block that no key has than its replication tolerates.
        Predicate<Ledger.BlockName> isSafe = block -> !cluster.plan.severe()
                // The key may have had other blocks at that time.
                && !(cluster.plan.rewrites() ? destruction.hasEverHitAny() : destruction.hasEverHit(block.container()))
                && !cluster.mayBeBack.contains(block.container());
        long millis = newest ? Long.MAX_VALUE : gapless ? until : reached;
        ledger.rewind(millis, isSafe);
        snapshots.rewind(millis, isSafe);
    }

    /** Returns the time that the root has reached. */
    private long restoreAll(long until, boolean withScm, boolean gapless) {
        boolean newest = until == Replay.NEWEST;
        List<Daemon> lost = cluster.daemons.stream()
                .filter(daemon -> daemon.role == Role.OM || (withScm && daemon.role == Role.SCM))
                .toList();
        journal.note(
                "%s are lost, and restored to %s", lost, newest ? "the newest state" : Instant.ofEpochMilli(until));
        for (Daemon daemon : lost) {
            daemon.shutDownMachine();
            Directories.delete(daemon.systemDisk.root());
            daemon.machine.settleDisks();
            daemon.joins = true;
        }
        if (withScm) {
            restore(cluster.all(Role.SCM).get(0), Restore::scm);
        }
        long reached = restore(cluster.all(Role.OM).get(0), restore -> restore.om(until));
        cluster.plan
                .otherGroups()
                .forEach(group -> restore(cluster.omsOf(group).getFirst(), restore -> restore.om(until)));
        // A restore reports the last time that the log shows, up to the wanted one.
        long stored = archive().histories(Group.OM).stream()
                .flatMap(history -> history.segments().stream())
                .mapToLong(segment -> segment.millis())
                .filter(time -> time <= until)
                .max()
                .orElse(0);
        if (!newest && (reached > until || (gapless && reached < stored))) {
            journal.violation("the restore has reached %s", Instant.ofEpochMilli(reached));
        }
        lost.forEach(Daemon::start);
        return reached;
    }

    private long restore(Daemon daemon, ToLongFunction<Restore> action) {
        daemon.joins = false;
        // A clock that was ahead has left times in the backup for which a restore would have to wait.
        boolean force = cluster.plan.faults().contains(Fault.CLOCK_JUMP);
        SimulatedProcess command = daemon.machine.start();
        long millis = CompletableFuture.supplyAsync(
                        () -> action.applyAsLong(new Restore(
                                daemon.ownSettings(),
                                archive(),
                                force,
                                warning -> journal.note("restore: %s", warning))),
                        command)
                .join();
        command.kill();
        return millis;
    }

    /** Whether the last confirmation was refused, because a bucket was moving at the restored time. */
    boolean isRefused;

    Optional<String> tryToConfirm() {
        isRefused = false;
        try {
            return confirm();
        } catch (OzoneException e) {
            journal.note("%s", e.getMessage());
            isRefused = String.valueOf(e.getMessage()).contains("don't fit together");
            return isRefused ? Optional.empty() : Optional.of(String.valueOf(e.getMessage()));
        }
    }

    Optional<String> confirm() {
        cluster.ask(scm -> scm.confirmRestore(RestoreStatusRequest.getDefaultInstance()));
        try (ClusterCalls calls = new ClusterCalls(settings)) {
            calls.om(om -> om.confirmRestore(BackupStatusRequest.getDefaultInstance()));
        }
        return Optional.empty();
    }
}
