package io.ozone.simulation.cluster;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.OzoneException;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.simulation.runtime.SmallLimits;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One seed: a cluster starts, clients work while faults happen, and then the cluster must recover. */
public final class Run {
    private static final int CLIENTS = 2;
    /** A run that has acknowledged fewer changes has tested nothing. */
    private static final int FIRST_CHANGES = 10;

    private final Random random;
    private final Journal journal = new Journal();
    private final Ledger ledger = new Ledger(journal);
    private final Plan plan;
    private final Cluster cluster;
    private final Tolerance tolerance;
    private final Destruction destruction;
    private final Auditor auditor;
    private final Operator operator;
    private final Mistakes mistakes;
    private final Moments moments;
    private final Backups backups;
    private final Nemesis nemesis;
    private final Snapshots snapshots;
    private final Rewrites rewrites;
    private final Moves moves;
    private final List<SimulatedProcess> programs = new ArrayList<>();
    private boolean stopping;
    private int loops;

    /** @param checks how often each check was made */
    public record Result(Scheduler.Summary summary, Map<String, Integer> checks) {}

    private Run(long seed, Path root) {
        random = randomOf(seed);
        plan = Plan.draw(random);
        cluster = new Cluster(plan, root, random, journal);
        tolerance = new Tolerance(plan);
        snapshots = new Snapshots(cluster, ledger, tolerance);
        ledger.others = snapshots;
        rewrites = new Rewrites(cluster, ledger);
        destruction = new Destruction(cluster, ledger, tolerance);
        auditor = new Auditor(cluster, ledger, tolerance, destruction);
        operator = new Operator(cluster, ledger, auditor);
        moments = new Moments(random);
        mistakes = new Mistakes(cluster, ledger, operator, destruction, moments, tolerance);
        backups = new Backups(cluster, ledger, snapshots, destruction);
        nemesis = new Nemesis(
                cluster,
                tolerance,
                new Disruptions(
                        cluster, destruction, operator, mistakes, new SecondWriter(cluster, ledger), backups, moments),
                moments,
                this::startBurst);
        moves = new Moves(cluster, nemesis, moments);
    }

    private static Random randomOf(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    /** The first line of the seed's history, without running the seed. */
    public static String describe(long seed) {
        return Plan.draw(randomOf(seed)).toString();
    }

    /** @throws AssertionError with the seed and the end of its history, when a promise was broken */
    public static Result of(long seed) throws InterruptedException, IOException {
        // In memory if possible, because RocksDB really syncs. The name is fixed, because paths are keys of hash maps.
        Path memory = Path.of("/dev/shm");
        Path root = (Files.isWritable(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir")))
                .resolve("ozone-simulation-" + seed);
        // Another JVM may run the same seed.
        Path locks = root.resolveSibling("ozone-simulation-" + System.getProperty("user.name") + ".lock");
        try (RandomAccessFile file = new RandomAccessFile(locks.toFile(), "rw")) {
            file.getChannel().lock(seed & Integer.MAX_VALUE, 1, false);
            return of(seed, root);
        }
    }

    private static Result of(long seed, Path root) throws InterruptedException {
        Directories.delete(root);
        Map<String, Integer> checks = new TreeMap<>();
        try {
            return new Result(Scheduler.run(seed, () -> checks.putAll(new Run(seed, root).run())), checks);
        } catch (AssertionError e) {
            throw new AssertionError(
                    "Seed %d: %s%nReplay: testing/run ClusterSimulation -Dcluster.simulation.first=%1$d"
                                    .formatted(seed, e.getMessage())
                            + " -Dcluster.simulation.seeds=1 -Dcluster.simulation.log=INFO"
                            + Stream.of("cluster.simulation.faults", "cluster.simulation.seconds")
                                    .filter(name -> System.getProperty(name) != null)
                                    .map(name -> " -D" + name + "=" + System.getProperty(name))
                                    .collect(Collectors.joining()),
                    e.getCause() == null ? e : e.getCause());
        } finally {
            if (!Boolean.getBoolean("cluster.simulation.keep")) {
                Directories.delete(root);
            }
        }
    }

    private Map<String, Integer> run() {
        journal.note("%s", plan);
        SimulatedProcess script = SimulatedProcess.current();
        script.onUncaught(this::crashed);
        SmallLimits.choose(random);
        journal.setFilter(moments);
        Consumer<Path> replicas = new RemovalWatch(cluster, ledger, destruction, mistakes)::beforeRemoval;
        cluster.beforeRemoval(replicas.andThen(new LogWatch(cluster, ledger)::beforeRemoval));
        try {
            startCluster();
            if (backups.isPlanned()) {
                backups.start();
            }
            for (int i = 1; i <= CLIENTS; i++) {
                startClient("client" + i, Client::step);
            }
            startClient("uploader", Client::upload);
            Logs logs = new Logs(cluster, tolerance);
            if (plan.syncs()) {
                startLogs(logs);
            }
            if (plan.snapshots()) {
                startSnapshots(BucketLayout.OBJECT_STORE);
                startSnapshots(BucketLayout.FILE_SYSTEM_OPTIMIZED);
            }
            if (plan.rewrites()) {
                rewrites.start();
                SimulatedProcess process = startProgram("converter");
                repeat(process, Duration.ofSeconds(100), rewrites::operate);
                repeat(process, Duration.ofSeconds(40), rewrites::disturb);
            }
            await(() -> ledger.acknowledged >= FIRST_CHANGES, "the cluster takes no writes");
            if (!plan.otherGroups().isEmpty()) {
                moves.start();
                repeat(startProgram("mover"), Duration.ofSeconds(60), moves::operate);
            }
            causeFaults();
            moves.stopFaults();
            Client reader = new Client(cluster, ledger, tolerance);
            Recovery recovery =
                    new Recovery(cluster, ledger, snapshots, reader, auditor, operator, mistakes, destruction);
            recovery.check(logs, rewrites, moves);
            if (backups.isPlanned()) {
                recovery.checkRestore(backups, moves);
            }
        } finally {
            programs.forEach(SimulatedProcess::kill);
            backups.stop();
            rewrites.stop();
            cluster.daemons.forEach(Daemon::shutDownMachine);
            mistakes.clones.forEach(Daemon::shutDownMachine);
        }
        if (!journal.isClean()) {
            throw new AssertionError(plan + "\n" + journal.report());
        }
        return journal.counts();
    }

    private void crashed(Throwable failure) {
        journal.violation("unexpected %s at %s", failure, List.of(failure.getStackTrace()));
    }

    private SimulatedProcess startProgram(String name) {
        SimulatedProcess program = new SimulatedMachine(name, cluster.newAddress()).start();
        program.onUncaught(this::crashed);
        programs.add(program);
        return program;
    }

    private void startCluster() {
        cluster.daemons.forEach(Daemon::start);
        startProgram("supervisor").execute(() -> {
            while (true) {
                Scheduler.delay(Duration.ofSeconds(10));
                List.copyOf(cluster.daemons).forEach(Daemon::supervise);
            }
        });
        await(() -> cluster.daemons.stream().allMatch(Daemon::isUp), "the cluster does not start");
        try (OzoneClient client = cluster.connect()) {
            client.createVolume(Cluster.VOLUME, VolumeOptions.DEFAULT);
            client.createBucket(Cluster.VOLUME, Cluster.BUCKET, BucketOptions.DEFAULT);
            Logs.createBucket(client);
        }
    }

    private void startClient(String name, Consumer<Client> step) {
        SimulatedProcess process = startProgram(name);
        process.execute(() -> {
            Client client = new Client(cluster, ledger, tolerance);
            repeat(process, Duration.ofSeconds(20), () -> step.accept(client));
        });
    }

    private void startLogs(Logs logs) {
        repeat(startProgram("logger"), Duration.ofSeconds(15), logs::write);
        SimulatedProcess process = startProgram("recoverer");
        process.execute(() -> {
            OzoneClient client = cluster.connect();
            repeat(process, Duration.ofSeconds(20), () -> logs.inspect(client));
        });
    }

    private void startSnapshots(BucketLayout layout) {
        SimulatedProcess process = startProgram("snapshots" + programs.size());
        process.execute(() -> {
            OzoneClient client = cluster.connect();
            repeat(process, Duration.ofSeconds(20), () -> snapshots.step(client, layout, nemesis));
        });
    }

    /** A new client writes many keys at once. Half of these clients crash within seconds. */
    private void startBurst() {
        SimulatedProcess process = startProgram("burst" + programs.size());
        List<Ledger.Key> keys =
                Stream.generate(ledger::newKey).limit(random.nextInt(4, 16)).toList();
        keys.forEach(key -> key.busy = true);
        journal.note("a client writes %d keys at once", keys.size());
        // Small blocks share calls and log entries.
        boolean small = random.nextBoolean();
        loops++;
        CompletableFuture<Void> written = CompletableFuture.supplyAsync(
                        () -> new Client(cluster, ledger, tolerance).withStreams(!small), process)
                .thenCompose(client -> CompletableFuture.allOf(keys.stream()
                        .map(key -> CompletableFuture.runAsync(
                                () -> client.change(key, small ? ledger.newSmallValue() : ledger.newValue()), process))
                        .toArray(CompletableFuture[]::new)));
        SimulatedProcess.current().execute(() -> {
            if (random.nextBoolean()) {
                Scheduler.delay(Duration.ofMillis(random.nextInt(5_000)));
            } else {
                written.join();
            }
            process.kill();
            keys.stream().filter(key -> key.calledAt != null).forEach(key -> ledger.end(key, false));
            keys.forEach(key -> key.busy = false);
            loops--;
        });
    }

    private void causeFaults() {
        SimulatedProcess operations = startProgram("operator");
        for (int i = 0; i < plan.concurrentFaults(); i++) {
            repeat(
                    operations,
                    plan.longestCalm(),
                    () -> nemesis.cause(
                            plan.faults().get(random.nextInt(plan.faults().size()))));
        }
        repeat(operations, Duration.ofSeconds(70), auditor::checkHealthy);
        repeat(operations, Duration.ofMinutes(4), operator::lookAround);
        Duration end = Scheduler.elapsed().plus(plan.duration());
        await(() -> Scheduler.elapsed().compareTo(end) > 0, "");
        stopping = true;
        await(() -> loops == 0, "a call or a fault never ends");
        journal.note("the faults are over; %d changes were acknowledged", ledger.acknowledged);
    }

    /** Runs an action again and again on a thread of its own, until the faults are over. */
    private void repeat(SimulatedProcess process, Duration longestPause, Runnable action) {
        loops++;
        process.execute(() -> {
            while (true) {
                Scheduler.delay(Duration.ofNanos(random.nextLong(longestPause.toNanos())));
                if (stopping || !journal.isClean()) {
                    break;
                }
                try {
                    action.run();
                } catch (OzoneException e) {
                    journal.note("a command of the operator failed: %s", e.getMessage());
                }
            }
            loops--;
        });
    }

    private void await(BooleanSupplier condition, String otherwise) {
        Duration deadline = Scheduler.elapsed().plus(plan.duration()).plusMinutes(15);
        while (!condition.getAsBoolean() && journal.isClean()) {
            if (Scheduler.elapsed().compareTo(deadline) > 0) {
                journal.violation("%s", otherwise);
            }
            Scheduler.delay(Duration.ofSeconds(3));
        }
    }
}
