package io.ozone.benchmarks.figures;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.cluster.BlockSpace;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.Groups;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Shell;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.ReplicationManagerRequest;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * How fast the containers of a lost datanode are copied, and what clients notice of it. It has {@code
 * -Dfigures.containers=1000}, each of {@code -Dfigures.megabytes=2}.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class RepairFiguresIT {
    private static final int CONTAINERS = Integer.getInteger("figures.containers", 1000);
    private static final Shape SHAPE = new Shape(1, 1, 5, 0);
    private static final int COPIES = 3;
    private static final int OBJECT_BYTES = 1 << 20;
    private static final int OBJECTS_IN_CONTAINER = Integer.getInteger("figures.megabytes", 2);
    private static final Duration PHASE = Duration.ofSeconds(20);
    private static final double MOST = 0.99;
    /** Reads and writes each byte once, as a copy does. */
    private static final String COPY = """
            dd if=/dev/urandom of="$0/one" bs=4M count=64 conv=fdatasync 2>/dev/null
            start=$(date +%s%N)
            for i in 1 2 3 4; do
              dd if="$0/one" of="$0/other" bs=4M iflag=direct oflag=direct conv=fdatasync 2>/dev/null
            done
            echo $((1024 * 1000000000 / ($(date +%s%N) - start)))
            rm "$0/one" "$0/other"
            """;

    @TempDir
    Path directory;

    private OzoneBucket bucket;

    @Test
    void aLostDatanodeIsCopied() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .shape(SHAPE)
                        .jvm(JavaCommand.production())
                        .with("ozone.scm.container.size", Integer.toString(OBJECTS_IN_CONTAINER * OBJECT_BYTES))
                        .with("ozone.scm.datanode.pipeline.limit", "2")
                        .with("ozone.datanode.replication.bandwidth", "0")
                        .start();
                Groups groups = new Groups(cluster);
                BlockSpace space = new BlockSpace(groups);
                OzoneClient client = cluster.client()) {
            client.createVolume("vol1", VolumeOptions.DEFAULT);
            client.createBucket("vol1", "bucket1", BucketOptions.DEFAULT);
            bucket = client.bucket("vol1", "bucket1");
            fill();
            space.awaitHealthy();
            // The first copies compile the code.
            for (Daemon lost : cluster.all(Role.DATANODE).subList(0, 2)) {
                atFullSpeed(space, lost);
                lost.wipe();
                lost.start();
                lost.awaitUp();
                space.awaitHealthy();
            }
            for (Daemon datanode : cluster.all(Role.DATANODE)) {
                datanode.stop();
                datanode.start("-D", "ozone.datanode.replication.bandwidth=100MB");
                datanode.awaitUp();
            }
            space.awaitHealthy();
            underLoad(space, cluster.all(Role.DATANODE).get(2));
        }
    }

    private void fill() throws InterruptedException {
        int objects = CONTAINERS * SHAPE.datanodes() / COPIES * OBJECTS_IN_CONTAINER;
        byte[] data = new byte[OBJECT_BYTES];
        try (Load writes =
                Load.of(4, number -> bucket.put("fill" + number, ByteBuffer.wrap(data), PutOptions.DEFAULT))) {
            Awaitility.await("objects").atMost(Duration.ofMinutes(15)).until(() -> writes.count() >= objects);
        }
    }

    /** With the limits that are the default. */
    private void underLoad(BlockSpace space, Daemon lost) throws InterruptedException {
        byte[] small = new byte[4096];
        bucket.put("small", ByteBuffer.wrap(small), PutOptions.DEFAULT);
        try (Load writes = Load.of(2, number -> bucket.put("w" + number, ByteBuffer.wrap(small), PutOptions.DEFAULT));
                Load reads = Load.of(2, number -> {
                    try (InputStream in = bucket.get("small")) {
                        in.readAllBytes();
                    }
                })) {
            // What clients notice of the dead datanode itself does not count.
            space.repairs(ReplicationManagerRequest.Action.STOP);
            lost.kill();
            awaitDead(space, lost);
            Figures.pass(PHASE.multipliedBy(2));
            long before = System.nanoTime();
            Figures.pass(PHASE);
            long started = System.nanoTime();
            space.repairs(ReplicationManagerRequest.Action.START);
            awaitCopies(space);
            long begun = System.nanoTime();
            long bytes = space.repairs().getCopiedBytes();
            Awaitility.await("copies").atMost(Duration.ofMinutes(20)).until(() -> isIdle(space));
            long end = System.nanoTime();
            Figures.note(
                    "default limits: %d MB copied in %s; p99 of writes %d ms before and %d ms meanwhile, of reads %d and %d",
                    space.repairs().getCopiedBytes() - bytes >> 20,
                    Figures.seconds(Duration.ofNanos(end - begun)),
                    writes.percentile(MOST, before, started).toMillis(),
                    writes.percentile(MOST, begun, end).toMillis(),
                    reads.percentile(MOST, before, started).toMillis(),
                    reads.percentile(MOST, begun, end).toMillis());
        }
    }

    private void atFullSpeed(BlockSpace space, Daemon lost) {
        long possible = Long.parseLong(Shell.run("bash", "-c", COPY, directory.toString()));
        long before = space.repairs().getCopiedBytes();
        lost.kill();
        awaitCopies(space);
        long begun = System.nanoTime();
        Awaitility.await("copies").atMost(Duration.ofMinutes(20)).until(() -> isIdle(space));
        double seconds = (System.nanoTime() - begun) / 1e9;
        long copied = space.repairs().getCopiedBytes() - before >> 20;
        Figures.note(
                "without limits: %d MB copied in %.1f s, %.0f MB/s; dd copies a file on the same disk with %d MB/s",
                copied, seconds, copied / seconds, possible);
    }

    private static void awaitDead(BlockSpace space, Daemon lost) {
        Awaitility.await("the datanode is dead")
                .atMost(Duration.ofMinutes(2))
                .until(() -> space.datanode(lost).getHealth() == NodeHealth.DEAD);
    }

    private static void awaitCopies(BlockSpace space) {
        Awaitility.await("the datanode is dead and copies begin")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> space.repairs().getCopying() > 0);
    }

    private static boolean isIdle(BlockSpace space) {
        return space.repairs().getQueued() == 0 && space.repairs().getCopying() == 0;
    }
}
