package io.ozone.integration.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Churn;
import io.ozone.harness.load.JavaBucketClient;
import io.ozone.harness.load.Surprises;
import io.ozone.harness.process.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * One proof that the block layer heals itself: clients write and delete while a {@link BlockNemesis} harms datanodes.
 * Then every acknowledged key is read back, every container must be healthy, and no space may be lost. It leaves {@code
 * events.txt} in {@code target/proof/NAME}, and when it fails also the logs of all hosts.
 */
final class BlockProof implements AutoCloseable {
    static final List<String> DISKS = List.of("disk1", "disk2");
    private static final int CLIENTS = 3;
    private static final long CONTAINER_BYTES = 16 << 20;
    private static final Duration LONGEST_DELETION = Duration.ofMinutes(3);

    private final Path directory;
    private final long seed;
    private final Redundancy redundancy;
    private final EventLog log;
    private final Surprises surprises;
    private final ProcessCluster cluster;
    private final Groups groups;
    private final BlockSpace space;
    private boolean proven;

    /** @param name of the directory below target/proof */
    BlockProof(String name, long seed, Redundancy redundancy) throws Exception {
        this.redundancy = redundancy;
        this.directory = Path.of("target", "proof", name).toAbsolutePath();
        this.seed = seed;
        Daemon.delete(directory);
        Files.createDirectories(directory);
        log = new EventLog(directory.resolve("events.txt"), History.start());
        surprises = new Surprises(log);
        log.note("seed %d", seed);
        cluster = ProcessCluster.in(directory)
                .shape(new Shape(1, 3, redundancy.datanodes(), 0))
                .with("ozone.om.ec.min.key.size", "0")
                .with("ozone.scm.container.size", Long.toString(CONTAINER_BYTES))
                .with("ozone.scm.datanode.pipeline.limit", "2")
                .with("ozone.block.deleting.unused.delay", "30s")
                .with("ozone.om.open.key.expire.threshold", "2m")
                .with("ozone.om.open.key.cleanup.service.interval", "5s")
                .with("hdds.container.report.interval", "5s")
                .with("ozone.datanode.disk.check.interval", "1s")
                .with("hdds.container.scrub.data.scan.interval", "5s")
                .with("hdds.container.scrub.min.gap", "1s")
                .with("hdds.container.scrub.volume.bytes.per.second", "50MB")
                .withOwn(host -> host.role() == Role.DATANODE
                        ? Map.of(
                                "hdds.datanode.dir",
                                DISKS.stream()
                                        .map(disk -> host.data().resolve(disk).toString())
                                        .collect(Collectors.joining(",")),
                                "ozone.datanode.location",
                                redundancy.rack(host))
                        : Map.of())
                .start();
        groups = new Groups(cluster);
        space = new BlockSpace(groups);
        log.note("the cluster is up");
    }

    /** @param enough asked before each round of the nemesis; the proof also continues until every harm was done */
    void run(BooleanSupplier enough) {
        try (OzoneClient client = cluster.client()) {
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT.withReplication(Schemes.parse(redundancy.scheme)));
        }
        List<BucketClient> clients =
                Stream.generate(this::client).limit(CLIENTS).toList();
        try (Churn churn = new Churn(clients, seed)) {
            BlockNemesis nemesis = new BlockNemesis(cluster, redundancy, groups, space, churn, new Random(seed), log);
            Runnable whileHarmed = () -> {
                if (redundancy == Redundancy.STRIPES) {
                    // These reads are degraded.
                    churn.whileIdle(() -> readBack(churn));
                }
            };
            while (!enough.getAsBoolean()) {
                nemesis.round(whileHarmed);
            }
            nemesis.doMissingHarms(whileHarmed);
            churn.end();
            log.note("%d calls were answered", churn.answers());
            space.awaitHealthy();
            awaitFreed(readBack(churn));
            // Nothing that is still needed was freed.
            readBack(churn);
        }
        proven = true;
    }

    /** @return bytes of all keys */
    private long readBack(Churn churn) {
        try (BucketClient reader = client()) {
            long bytes = churn.readBack(reader, surprises);
            assertThat(surprises.seen()).as("seed %d; %s", seed, directory).isEmpty();
            return bytes;
        }
    }

    private BucketClient client() {
        return new JavaBucketClient(cluster.client(), "v1", "b1", surprises);
    }

    /** No block is left that no key refers to, and no file is much larger than its blocks. */
    private void awaitFreed(long bytes) {
        Awaitility.await("deleted blocks are gone")
                .atMost(LONGEST_DELETION)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    assertThat(space.usedBytes()).isEqualTo(bytes);
                    assertThat(space.containers())
                            .as("containers whose replicas have different numbers of blocks")
                            .noneMatch(container -> container.getReplicasList().stream()
                                            .map(replica -> replica.getReport().getKeyCount())
                                            .distinct()
                                            .count()
                                    > 1);
                });
        space.awaitHealthy();
        long pipelines = 2L * redundancy.datanodes();
        Awaitility.await("the disks have space again")
                .atMost(LONGEST_DELETION)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(allocatedBytes())
                        .isLessThan(Schemes.storedBytes(bytes, Schemes.parse(redundancy.scheme))
                                + pipelines * CONTAINER_BYTES));
        log.note("%d bytes in keys, %d on disks", bytes, allocatedBytes());
    }

    /** Of the containers' files on all datanodes. */
    private long allocatedBytes() {
        long bytes = 0;
        for (Daemon datanode : cluster.all(Role.DATANODE)) {
            for (String disk : DISKS) {
                Path root = datanode.host().data().resolve(disk).resolve("hdds");
                // du complains of files that are deleted meanwhile. Only a missing directory is an error.
                String total = Shell.run(
                        "bash",
                        "-c",
                        "ls -d \"$0\"/*/current >/dev/null"
                                + " && du -sc --block-size=1 \"$0\"/*/current 2>/dev/null | tail -n1",
                        root.toString());
                bytes += Long.parseLong(total.split("\\s")[0]);
            }
        }
        return bytes;
    }

    /** Kills what still runs. Events stay, after a failure also the logs. */
    @Override
    public void close() {
        space.close();
        groups.close();
        cluster.close();
        for (Daemon daemon : cluster.all()) {
            if (proven) {
                Daemon.delete(daemon.host().home());
            } else {
                daemon.wipe();
            }
        }
    }
}
