package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.block.Segments;
import io.ozone.harness.Content;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.Block;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.scm.ContainerInfo;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Blocks and containers of their default sizes. It writes an object of {@code -Dfigures.gigabytes=10} beside 128 other
 * uploads, and then replaces a datanode beside clients, with default settings. It needs about 60 GB of disk.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@Timeout(value = 3, unit = TimeUnit.HOURS)
final class RealSizeFiguresIT {
    private static final int MEGABYTES = Integer.getInteger("figures.gigabytes", 10) << 10;
    private static final int OTHERS = 128;
    /** The other uploads hold all write memory, and are slower, so that their data fits on the disk. */
    private static final int OTHER_MEGABYTES = 16;

    private static final long BLOCK_BYTES = 256 << 20;

    private final byte[] megabyte = Content.of(1 << 20, 1 << 20);

    @Test
    void aLargeObjectHasFullBlocksAndOutlivesItsDatanode(@TempDir Path directory) throws Exception {
        // By default the data would be spread over six containers, and would fill none.
        Map<String, String> oneOpenContainer = new HashMap<>(
                Map.of("ozone.scm.ratis.pipeline.limit", "1", "ozone.scm.pipeline.owner.container.count", "1"));
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .shape(new Shape(1, 1, 4, 0))
                        .jvm(JavaCommand.production())
                        .defaultTiming()
                        .withOwn(host -> host.role() == Role.SCM ? oneOpenContainer : Map.of())
                        .start();
                Groups groups = new Groups(cluster);
                BlockSpace space = new BlockSpace(groups);
                OzoneClient client = cluster.client()) {
            client.createVolume("vol1", VolumeOptions.DEFAULT);
            client.createBucket("vol1", "bucket1", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("vol1", "bucket1");
            write(bucket);
            checkBlocks(bucket);

            oneOpenContainer.clear();
            cluster.rewriteSiteFiles();
            cluster.all(Role.SCM).forEach(Daemon::stop);
            cluster.heal();
            Awaitility.await("the reports of all replicas")
                    .atMost(Duration.ofMinutes(5))
                    .ignoreExceptions()
                    .until(() -> hasThreeCopiesBeside(space, ""));
            replace(cluster, space, bucket);
            try (InputStream in = bucket.get("large")) {
                for (int i = 0; i < MEGABYTES; i++) {
                    assertThat(Arrays.mismatch(in.readNBytes(megabyte.length), numbered(i)))
                            .isEqualTo(-1);
                }
            }
        }
    }

    private byte[] numbered(int number) {
        return ByteBuffer.wrap(megabyte.clone()).putInt(number).array();
    }

    private void write(OzoneBucket bucket) throws Exception {
        Semaphore turns = new Semaphore(2 * OTHERS, true);
        ExecutorService threads = Executors.newFixedThreadPool(OTHERS);
        try {
            List<Future<KeyInfo>> others = IntStream.range(0, OTHERS)
                    .mapToObj(number -> threads.submit(() -> bucket.write("other" + number, PutOptions.DEFAULT, out -> {
                        for (int i = 0; i < OTHER_MEGABYTES; i++) {
                            turns.acquireUninterruptibly();
                            out.write(megabyte);
                        }
                    })))
                    .toList();
            int step = MEGABYTES / (OTHERS * (OTHER_MEGABYTES - 3)) + 1;
            bucket.write("large", PutOptions.DEFAULT, out -> {
                for (int i = 0; i < MEGABYTES; i++) {
                    out.write(numbered(i));
                    turns.release(i % step == 0 ? 1 : 0);
                }
            });
            turns.release(OTHERS * OTHER_MEGABYTES);
            for (Future<KeyInfo> other : others) {
                other.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void checkBlocks(OzoneBucket bucket) {
        List<Block> blocks = bucket.lookup("large").locations().stream()
                .map(BlockLocation::getBlock)
                .toList();
        long containers = blocks.stream()
                .map(block -> block.getId().getContainerId())
                .distinct()
                .count();
        long full = blocks.stream()
                .filter(block -> block.getLength() == BLOCK_BYTES)
                .count();
        Figures.note(
                "%d MB beside %d uploads: %d segments in %d blocks, %d of them full, in %d containers",
                MEGABYTES, OTHERS, blocks.stream().flatMap(Segments::of).count(), blocks.size(), full, containers);
        // A container that closes ends its blocks, and may separate the two segments that are under way.
        assertThat(blocks.size() - full).isLessThan(2 * containers);
    }

    private void replace(ProcessCluster cluster, BlockSpace space, OzoneBucket bucket) throws InterruptedException {
        Daemon lost = cluster.all(Role.DATANODE).stream()
                .max(Comparator.comparing(datanode -> space.datanode(datanode).getContainers()))
                .orElseThrow();
        String uuid = space.datanode(lost).getDatanode().getUuid();
        KeyInfo large = bucket.lookup("large");
        try (Load clients = Load.of(2, number -> {
            bucket.put("small" + number, ByteBuffer.allocate(4096), PutOptions.DEFAULT);
            try (InputStream in = bucket.get(large, ThreadLocalRandom.current().nextLong(large.length()), 4096)) {
                in.readAllBytes();
            }
            Figures.pass(Duration.ofMillis(50));
        })) {
            long start = System.nanoTime();
            lost.kill();
            lost.wipe();
            lost.start();
            Awaitility.await("three copies of each container")
                    .atMost(Duration.ofHours(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> hasThreeCopiesBeside(space, uuid));
            Figures.note(
                    "a datanode is replaced in %s beside %d writes and reads: %d MB copied, the largest container has %d MB",
                    Figures.seconds(Duration.ofNanos(System.nanoTime() - start)),
                    clients.count(),
                    space.repairs().getCopiedBytes() >> 20,
                    space.containers().stream()
                                    .flatMap(container -> container.getReplicasList().stream())
                                    .mapToLong(replica -> replica.getReport().getUsedBytes())
                                    .max()
                                    .orElseThrow()
                            >> 20);
            assertThat(clients.failures()).isEmpty();
        }
    }

    private static boolean hasThreeCopiesBeside(BlockSpace space, String uuid) {
        List<ContainerInfo> written = space.containers().stream()
                .filter(container -> container.getReplicasCount() > 0)
                .toList();
        return !written.isEmpty() && written.stream().allMatch(container -> copiesBeside(container, uuid) >= 3);
    }

    private static long copiesBeside(ContainerInfo container, String uuid) {
        return container.getReplicasList().stream()
                .filter(replica -> !replica.getDatanode().getUuid().equals(uuid))
                .count();
    }
}
