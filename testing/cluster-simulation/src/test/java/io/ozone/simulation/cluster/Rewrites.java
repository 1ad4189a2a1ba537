package io.ozone.simulation.cluster;

import io.ozone.client.BucketInfo;
import io.ozone.client.BucketRewrites;
import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.rewrite.Rewriter;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.kv.Snapshot;
import io.ozone.om.OmServer;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.simulation.runtime.Scheduler;
import io.ozone.simulation.runtime.SimulatedMachine;
import io.ozone.simulation.runtime.SimulatedProcess;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.KeyRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Gateways that run the rewriter, their faults, and an operator who converts the buckets back and forth. */
final class Rewrites {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Random random;
    private final Journal journal;
    private final List<Gateway> gateways = new ArrayList<>();
    private final Map<Daemon, SimulatedProcess> followed = new HashMap<>();
    private OzoneClient client;
    private SimulatedProcess observer;

    private final class Gateway {
        final SimulatedMachine machine;
        SimulatedProcess process;

        Gateway(String name) {
            machine = new SimulatedMachine(name, cluster.newAddress());
        }

        void start() {
            process = machine.start();
            process.onUncaught(failure ->
                    journal.violation("the rewriter has a bug: %s at %s", failure, List.of(failure.getStackTrace())));
            // Its copies must keep the type of their sources' checksums.
            Settings settings = cluster.settings().with(ClientSettings.CHECKSUM_TYPE, "SHA256");
            long bandwidth = Plan.oneOf(random, 50_000L, 500_000L, 100_000_000L);
            process.execute(() -> Rewriter.start(settings, null, bandwidth));
        }
    }

    Rewrites(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.random = cluster.random;
        this.journal = cluster.journal;
    }

    void start() {
        client = cluster.connect();
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            gateways.add(new Gateway("gateway" + i));
        }
        gateways.forEach(Gateway::start);
        observer = new SimulatedMachine("observer", cluster.newAddress()).start();
        observer.onUncaught(
                failure -> journal.violation("unexpected %s at %s", failure, List.of(failure.getStackTrace())));
        observer.execute(() -> {
            while (true) {
                Scheduler.delay(Duration.ofSeconds(2));
                cluster.all(Daemon.Role.OM).forEach(this::follow);
            }
        });
    }

    void stop() {
        gateways.forEach(gateway -> gateway.process.kill());
        if (observer != null) {
            observer.kill();
        }
    }

    /** Tells the ledger of replaced blocks long before they are freed. No client has to look their keys up. */
    private void follow(Daemon om) {
        if (om.isUp() && om.process() != followed.put(om, om.process())) {
            OmServer server = (OmServer) om.server();
            // In its own process, because a killed process keeps its locks.
            om.process().execute(() -> {
                while (true) {
                    try (Snapshot rows = server.node().store().snapshot()) {
                        List<Block> blocks = new ArrayList<>();
                        KeyRows.walk(rows, null, KeyRow.getDefaultInstance(), (name, row) -> {
                            row.getBlocksList().forEach(block -> blocks.add(SharedBlocks.resolve(rows, block)));
                            return true;
                        });
                        ledger.see(blocks.stream());
                    } catch (OzoneException e) {
                        journal.detail("%s shows no rows: %s", om, e.getMessage());
                    }
                    Scheduler.delay(Duration.ofSeconds(2));
                }
            });
        }
    }

    /** One command of the operator. */
    void operate() {
        List<BucketInfo> buckets = client.listBuckets(Cluster.VOLUME, "", "", 0).items();
        String name = random.nextBoolean()
                ? Cluster.BUCKET
                : buckets.get(random.nextInt(buckets.size())).name();
        BucketRewrites rewrites = client.bucket(Cluster.VOLUME, name).rewrites();
        if (random.nextInt(8) == 0) {
            rewrites.cancel();
            return;
        }
        Replication target = random.nextBoolean()
                ? Schemes.THREE_COPIES
                : cluster.plan.replications().get(0);
        journal.note("%s is converted to %s", name, Schemes.name(target));
        rewrites.start(target);
        journal.count("conversions");
    }

    /** One fault of a gateway. None of them may harm a key, so they need no {@link Tolerance}. */
    void disturb() {
        Gateway gateway = gateways.get(random.nextInt(gateways.size()));
        Duration span = Duration.ofSeconds(random.nextInt(1, 90));
        // Mostly in the middle of a batch.
        long before = gateway.machine.checksums();
        for (int i = 0; i < 300 && gateway.machine.checksums() == before; i++) {
            Scheduler.delay(Duration.ofMillis(200));
        }
        Scheduler.delay(Duration.ofMillis(random.nextInt(Plan.oneOf(random, 20, 300, 3_000))));
        // SCM reports a spoiled copy until it is deleted, which backups and jumps of the clock postpone.
        boolean maySpoil =
                Collections.disjoint(cluster.plan.faults(), List.of(Fault.DISTURBED_BACKUP, Fault.CLOCK_JUMP));
        switch (random.nextInt(maySpoil ? 3 : 2)) {
            case 0 -> {
                journal.note("%s is killed", gateway.machine);
                gateway.process.kill();
                Scheduler.delay(span);
                gateway.start();
            }
            case 1 -> {
                journal.note("%s is paused for %s", gateway.machine, span);
                gateway.process.setPaused(true);
                Scheduler.delay(span);
                gateway.process.setPaused(false);
            }
            default -> {
                journal.note("bits flip in the memory of %s for %s", gateway.machine, span);
                cluster.hadFlippedChunks = true;
                gateway.machine.setFlippedChunkShare(0.1);
                Scheduler.delay(span);
                gateway.machine.setFlippedChunkShare(0);
            }
        }
    }

    /** Only in the bucket without snapshots and open files, where nothing has a reason to wait. */
    List<String> unfinished() {
        if (gateways.isEmpty()) {
            return List.of();
        }
        OzoneBucket bucket = client.bucket(Cluster.VOLUME, Cluster.BUCKET);
        return ledger.keys().stream()
                .filter(key -> key.pending == null && key.value != Ledger.ABSENT)
                .map(key -> bucket.lookup(key.name))
                .filter(key -> key.locations().stream()
                        .anyMatch(block -> !block.getPipeline().getReplication().equals(key.replication())))
                .map(key -> "%s is in %s".formatted(key.name(), Ledger.blocksOf(key)))
                .toList();
    }

    Optional<String> findBacklog() {
        return gateways.isEmpty()
                ? Optional.empty()
                : client.listBuckets(Cluster.VOLUME, "", "", 0).items().stream()
                        .flatMap(bucket ->
                                client
                                        .bucket(Cluster.VOLUME, bucket.name())
                                        .rewrites()
                                        .status()
                                        .getBacklogsList()
                                        .stream())
                        .findFirst()
                        .map(backlog -> backlog.getRows() + " rows of " + backlog.getBucket() + " wait");
    }
}
