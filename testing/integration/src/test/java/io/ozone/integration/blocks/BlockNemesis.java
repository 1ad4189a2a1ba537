package io.ozone.integration.blocks;

import io.ozone.harness.EventLog;
import io.ozone.harness.LiveFiles;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.load.Churn;
import io.ozone.wire.scm.OperationalState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Harms datanodes and their disks, in rounds. A round ends when clients were served in spite of the harm, and every
 * container has all its copies again: the next harm may hit the others. SCM's leader often dies as well.
 */
public final class BlockNemesis {
    private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(90);
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(2);
    private static final int ANSWERS = 250;
    private static final int MOST_CORRUPTED = 3;
    private static final double LEADER_CHANGES = 0.4;
    private static final Pattern SCANNED = Pattern.compile("scannedMillis: (\\d+)");

    private final ProcessCluster cluster;
    private final Redundancy redundancy;
    private final Groups groups;
    private final BlockSpace space;
    private final Churn churn;
    private final Random random;
    private final EventLog log;
    private final Deque<Harm> next = new ArrayDeque<>();
    private final Set<Harm> missing = EnumSet.allOf(Harm.class);

    BlockNemesis(
            ProcessCluster cluster,
            Redundancy redundancy,
            Groups groups,
            BlockSpace space,
            Churn churn,
            Random random,
            EventLog log) {
        this.cluster = cluster;
        this.redundancy = redundancy;
        this.groups = groups;
        this.space = space;
        this.churn = churn;
        this.random = random;
        this.log = log;
    }

    /** @param whileHarmed runs when clients were served, before the harm ends */
    void round(Runnable whileHarmed) {
        List<Harm> harms = new ArrayList<>(List.of(draw()));
        // The rack has as many datanodes as may be lost.
        while (harms.size() < redundancy.victims && harms.get(0) != Harm.KILL_RACK) {
            Harm other = draw();
            if (other == Harm.KILL_RACK) {
                next.addFirst(other);
                other = Harm.REPLACE_DISK;
            }
            harms.add(other);
        }
        List<Daemon> spared = new ArrayList<>(cluster.all(Role.DATANODE));
        Collections.shuffle(spared, random);
        List<Runnable> ends = new ArrayList<>();
        for (Harm harm : harms) {
            Daemon victim = spared.stream()
                    .filter(datanode ->
                            harm != Harm.CORRUPT || !closed(datanode).isEmpty())
                    .findFirst()
                    .orElse(spared.get(0));
            spared.remove(victim);
            if (harm != Harm.CORRUPT || !closed(victim).isEmpty()) {
                missing.remove(harm);
            }
            log.note("%s: %s", victim.host(), harm);
            // The end of a corruption waits for repair, which may need the other datanode.
            ends.add(harm == Harm.CORRUPT ? ends.size() : 0, begin(harm, victim));
        }
        Runnable leaderBack = random.nextDouble() < LEADER_CHANGES ? killLeader() : () -> {};
        awaitAnswers(harms);
        whileHarmed.run();
        log.note("end of %s", harms);
        ends.forEach(Runnable::run);
        leaderBack.run();
        if (redundancy.victims > 1) {
            churn.whileIdle(() -> space.awaitReports(cluster.all(Role.DATANODE)));
        }

        churn.whileIdle(space::awaitHealthy);
        log.note("every container is healthy");
    }

    /** Runs rounds until every harm was done. A corruption counts only if it found a closed replica. */
    void doMissingHarms(Runnable whileHarmed) {
        for (int i = 0; i < 3 * Harm.values().length && !missing.isEmpty(); i++) {
            round(whileHarmed);
        }
        if (!missing.isEmpty()) {
            throw new AssertionError("These harms found no victim: " + missing);
        }
    }

    /** Every harm once, in an order that follows from the seed, then all again. */
    private Harm draw() {
        if (next.isEmpty()) {
            List<Harm> all = new ArrayList<>(List.of(Harm.values()));
            Collections.shuffle(all, random);
            next.addAll(all);
        }
        return next.remove();
    }

    /** @return what ends it */
    private Runnable begin(Harm harm, Daemon victim) {
        switch (harm) {
            case KILL -> {
                victim.kill();
                return () -> start(victim);
            }
            case PAUSE -> {
                victim.pause();
                return victim::resume;
            }
            case BREAK_DISK -> {
                Path disk = anyDisk(victim);
                breakDisk(disk);
                return () -> replaceDisk(victim, disk);
            }
            case REPLACE_DISK -> {
                replaceDisk(victim, anyDisk(victim));
                return () -> {};
            }
            case CORRUPT -> {
                return corrupt(victim);
            }
            case FILL -> {
                restart(victim, "-D", "hdds.datanode.volume.min.free.space=1PB");
                return () -> restart(victim);
            }
            case KILL_RACK -> {
                List<Daemon> rack = cluster.all(Role.DATANODE).stream()
                        .filter(datanode -> redundancy.rack(datanode.host()).equals(Redundancy.SMALL_RACK))
                        .toList();
                rack.forEach(Daemon::kill);
                return () -> {
                    rack.forEach(Daemon::start);
                    rack.forEach(Daemon::awaitUp);
                };
            }
            case DECOMMISSION -> {
                space.change(victim, OperationalState.DECOMMISSIONING, OperationalState.DECOMMISSIONED);
                victim.kill();
                return () -> {
                    // Its old replicas would bring back the containers that SCM has deleted meanwhile.
                    BlockProof.DISKS.forEach(
                            disk -> removeDisk(victim, victim.host().data().resolve(disk)));
                    start(victim);
                    space.change(victim, OperationalState.IN_SERVICE, OperationalState.IN_SERVICE);
                };
            }
            case MAINTENANCE -> {
                space.change(victim, OperationalState.ENTERING_MAINTENANCE, OperationalState.IN_MAINTENANCE);
                victim.kill();
                return () -> {
                    start(victim);
                    space.change(victim, OperationalState.IN_SERVICE, OperationalState.IN_SERVICE);
                };
            }
        }
        throw new IllegalArgumentException("no such harm: " + harm);
    }

    private Runnable killLeader() {
        Daemon leader = groups.awaitLeader(Role.SCM);
        log.note("%s: killed while it leads", leader.host());
        leader.kill();
        return () -> {
            start(leader);
            groups.awaitWhole(Role.SCM);
        };
    }

    private static void start(Daemon daemon, String... options) {
        daemon.start(options);
        daemon.awaitUp();
    }

    private static void restart(Daemon daemon, String... options) {
        daemon.kill();
        start(daemon, options);
    }

    private static void replaceDisk(Daemon datanode, Path disk) {
        datanode.kill();
        removeDisk(datanode, disk);
        start(datanode);
    }

    /** Does what the datanode's report tells an operator: deletes the datanode's record of the old disk. */
    private static void removeDisk(Daemon datanode, Path disk) {
        Daemon.delete(disk);
        try (Stream<Path> files = Files.walk(datanode.host().data().resolve("metadata"), 3)) {
            files.filter(file -> file.getParent().endsWith("disks"))
                    .filter(file -> text(file).strip().equals(disk.toString()))
                    .toList()
                    .forEach(Daemon::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path anyDisk(Daemon datanode) {
        return datanode.host().data().resolve(BlockProof.DISKS.get(random.nextInt(BlockProof.DISKS.size())));
    }

    /** Takes the disk away at once: the datanode writes to it while its files are deleted. */
    public static void breakDisk(Path disk) {
        Path gone = disk.resolveSibling(disk.getFileName() + ".gone");
        try {
            Files.move(disk, gone);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Daemon.delete(gone);
    }

    /** @return waits until a scan has found each of them whole again */
    private Runnable corrupt(Daemon victim) {
        List<Path> closed = closed(victim).stream().limit(MOST_CORRUPTED).toList();
        for (Path descriptor : closed) {
            Path file = Path.of(descriptor.toString().replace(".container", ".data"));
            try {
                byte[] data = Files.readAllBytes(file);
                Arrays.fill(data, (byte) 1);
                Files.write(file, data, StandardOpenOption.WRITE);
            } catch (IOException e) {
                log.note("%s was not corrupted: %s", file, e);
            }
        }
        long now = System.currentTimeMillis();
        log.note("%s: corrupted %s", victim.host(), closed);
        return () -> Awaitility.await("replicas that were overwritten are whole again")
                .atMost(LONGEST_SCAN)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> closed.stream().allMatch(file -> {
                    Matcher scanned = SCANNED.matcher(text(file));
                    return !Files.exists(file) || scanned.find() && Long.parseLong(scanned.group(1)) > now;
                }));
    }

    /** Descriptors of the datanode's closed replicas. */
    private static List<Path> closed(Daemon datanode) {
        try {
            return LiveFiles.find(datanode.host().data(), ".container").stream()
                    .filter(file -> text(file).contains("state: CONTAINER_CLOSED"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }

    private void awaitAnswers(List<Harm> harms) {
        long goal = churn.answers() + ANSWERS;
        Awaitility.await("clients are served in spite of " + harms)
                .atMost(LONGEST_OUTAGE.multipliedBy(redundancy.victims))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> churn.answers() >= goal);
    }
}
