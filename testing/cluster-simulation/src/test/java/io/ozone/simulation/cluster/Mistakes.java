package io.ozone.simulation.cluster;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.simulation.cluster.Daemon.Role;
import io.ozone.simulation.runtime.Network;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.wire.scm.DatanodeInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What administrators do with backups and empty directories. */
final class Mistakes {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Operator operator;
    private final Destruction destruction;
    private final Moments moments;
    private final Tolerance tolerance;
    private final Random random;
    private final Journal journal;

    /** Every daemon that is not part of the cluster. */
    final List<Daemon> clones = new ArrayList<>();
    /** SCM has forgotten deletions and containers then. */
    boolean hasRestoredScm;
    /** Whether containers were adopted with the wrong erasure code. They can be read then, but not repaired. */
    boolean hasMistypedCode;
    /** Whether OMs or SCMs run on wrong directories. Both at once would be another working cluster. */
    private boolean usesWrongDirectories;

    Mistakes(
            Cluster cluster,
            Ledger ledger,
            Operator operator,
            Destruction destruction,
            Moments moments,
            Tolerance tolerance) {
        this.tolerance = tolerance;
        this.destruction = destruction;
        this.moments = moments;
        this.ledger = ledger;
        this.cluster = cluster;
        this.operator = operator;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    /** The clones of datanodes that SCM has taken for the original. */
    Stream<Daemon> acceptedClones() {
        return clones.stream()
                .filter(clone -> clone.role == Role.DATANODE
                        && moments.registration(clone).isPresent());
    }

    /** Starts an old copy of the daemon on another machine, beside the original. */
    void runClone(Daemon original, Duration span) {
        if (original.role == Role.OM && cluster.plan.oms() > 1) {
            return; // one member of three can't lead
        }
        Set<Ledger.BlockName> inherited = new Census(cluster, List.of(original), any -> true).blocks();
        Path backup = original.backUp();
        int acknowledged = ledger.acknowledged;
        Scheduler.delay(Duration.ofSeconds(random.nextInt(30, 60)));
        // Until SCM has heard of the original's restart, it takes whichever OM comes first for the current one.
        if (!original.isUp() || (original.role == Role.OM && (ledger.acknowledged == acknowledged || hasRestoredScm))) {
            return;
        }
        Daemon clone = cluster.newMachine(original.role, original + "-clone" + clones.size());
        clones.add(clone);
        clone.settings.putAll(original.settings);
        if (original.role != Role.DATANODE) {
            String service = original.role == Role.OM ? "ozone.om" : "ozone.scm";
            String id = original.group.isEmpty() ? "service" : original.group;
            clone.settings.put(service + ".address." + id + "." + original, clone.machine.address());
        }
        original.dataDisks.forEach(any -> clone.addDisk());
        Directories.move(backup, clone.home);
        journal.note("%s starts", clone);
        clone.start();
        Scheduler.delay(span);
        moments.registration(clone).ifPresent(time -> destruction.discardClone(clone, original, inherited, time));
        clone.shutDownMachine();
        if (original.role == Role.DATANODE) {
            restartIfRefused(original);
        }
    }

    /** As SCM advises when its clone has got ahead of the original. */
    private void restartIfRefused(Daemon original) {
        Scheduler.delay(Duration.ofMinutes(2));
        if (describeWhenScmAnswers(original)
                .filter(info -> !info.getDatanode().getHost().equals(original.machine.address()))
                .isPresent()) {
            journal.note("%s is refused, and restarted", original);
            original.stop();
            // Its clone has taken the deletions, so the original is now like an old backup.
            cluster.mayBringBack(original, ledger.usedContainers());
            original.start();
        }
    }

    private Optional<DatanodeInfo> describeWhenScmAnswers(Daemon datanode) {
        for (int tries = 0; tries < 20; tries++) {
            try {
                return cluster.describe(datanode);
            } catch (OzoneException e) {
                Scheduler.delay(Duration.ofSeconds(10));
            }
        }
        return Optional.empty();
    }

    /** A majority starts with {@code --init} on the wrong, empty directories, while the others are down. */
    void initializeEmpty(Role role, Duration span) {
        List<Daemon> all = cluster.all(role);
        List<Daemon> members = role == Role.OM ? cluster.omsOf(all.get(random.nextInt(all.size())).group) : all;
        if (!usesWrongDirectories) {
            whileFree(members, () -> runOnWrongDirectories(members, span, member -> {}));
        }
    }

    /** The only OM runs on an old copy of its directories, until the operator notices it. */
    void runOldOm(Daemon om, Duration span) {
        Path backup = om.backUp();
        Duration copied = Scheduler.elapsed();
        Scheduler.delay(Duration.ofSeconds(90));
        // SCM may accept a copy unless it has heard the original for a minute since.
        if (om.isUp() && !tolerance.wasScmDisturbedSince(copied) && !hasRestoredScm && !usesWrongDirectories) {
            journal.note("%s runs on its old copy", om);
            // A refused OM answers reads from its old namespace, as the manual says.
            Runnable heal = Network.get()
                    .cut((from, to) -> from == om.machine
                            ? !cluster.hasDaemonOn(to)
                            : to == om.machine && !cluster.hasDaemonOn(from));
            runOnWrongDirectories(List.of(om), span, any -> Directories.move(backup, om.home));
            heal.run();
        }
    }

    private void runOnWrongDirectories(List<Daemon> members, Duration span, Consumer<Daemon> fill) {
        usesWrongDirectories = true;
        List<Daemon> majority = members.subList(0, members.size() / 2 + 1);
        members.forEach(Daemon::shutDownMachine);
        for (Daemon member : majority) {
            Directories.move(member.home, Path.of(member.home + "-right"));
            fill.accept(member);
            member.start();
        }
        Scheduler.delay(span);
        for (Daemon member : majority) {
            member.shutDownMachine();
            Directories.move(Path.of(member.home + "-right"), member.home);
        }
        members.forEach(Daemon::start);
        usesWrongDirectories = false;
    }

    /** Follows the manual, but late, and without waiting for one step to take effect before the next. */
    void restoreScm(Duration span) {
        if (cluster.plan.scms() > 1) {
            return;
        }
        Daemon scm = cluster.all(Role.SCM).get(0);
        whileFree(List.of(scm), () -> {
            Path backup = scm.backUp();
            Scheduler.delay(span);
            if (usesWrongDirectories
                    || clones.stream()
                            .anyMatch(clone ->
                                    clone.role == Role.OM && clone.process().isAlive())) {
                return;
            }
            journal.note("%s is restored from its backup", scm);
            hasRestoredScm = true;
            cluster.mayReleaseUnchecked = true;
            scm.shutDownMachine();
            Directories.move(backup, scm.home);
            scm.start();
            Scheduler.delay(Duration.ofSeconds(Plan.oneOf(random, 0, 60)));
            cluster.daemons.stream()
                    .filter(daemon -> !daemon.busy)
                    .toList()
                    .forEach(daemon -> whileFree(List.of(daemon), () -> {
                        daemon.stop();
                        daemon.start();
                    }));
            Scheduler.delay(Duration.ofSeconds(20));
            finishRestore();
        });
    }

    /** Keys of unknown containers can't be read until the last steps have succeeded, so the operator repeats them. */
    private void finishRestore() {
        for (int tries = 0; tries < 20; tries++) {
            try {
                operator.closeAllPipelines();
                hasMistypedCode |= tries == 0 && random.nextInt(3) == 0;
                operator.adoptContainers(
                        hasMistypedCode && tries == 0
                                ? Plan.oneOf(
                                        random,
                                        Schemes.parse("rs-3-2"),
                                        Schemes.parse("xor-2-1"),
                                        Schemes.parse("rs-6-3"))
                                : cluster.plan.code());
                operator.exitSafeMode();
                return;
            } catch (OzoneException e) {
                journal.note("a step of the restore has failed: %s", e.getMessage());
                Scheduler.delay(Duration.ofSeconds(10));
            }
        }
        // The recovery adopts the containers.
        tolerance.begin(null);
    }

    private static void whileFree(List<Daemon> daemons, Runnable action) {
        if (daemons.stream().noneMatch(daemon -> daemon.busy)) {
            daemons.forEach(daemon -> daemon.busy = true);
            try {
                action.run();
            } finally {
                daemons.forEach(daemon -> daemon.busy = false);
            }
        }
    }
}
