package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.process.JavaCommand;
import io.ozone.wire.Pipeline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Keys of 64 MB in three copies and in stripes of rs-3-2, in turns on five datanodes; then without two of them. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class ErasureFiguresIT {
    private static final int MEGABYTES = 64;
    private static final int CLIENTS = 2;
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 3);
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 5));
    private static final List<String> SCHEMES = List.of("THREE", "rs-3-2");

    @TempDir
    Path directory;

    private final byte[] data = new byte[MEGABYTES << 20];

    @Test
    void stripesBesideCopies() throws Exception {
        new Random(1).nextBytes(data);
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .shape(new Shape(1, 1, 5, 0))
                        .jvm(JavaCommand.production())
                        .start();
                OzoneClient client = cluster.client()) {
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            OzoneBucket bucket = client.bucket("v1", "b1");
            for (int round = 0; round < ROUNDS; round++) {
                for (String scheme : SCHEMES) {
                    PutOptions options = PutOptions.DEFAULT.withReplication(Schemes.parse(scheme));
                    measure(cluster, "write " + scheme, number -> bucket.put(scheme, ByteBuffer.wrap(data), options));
                    measure(cluster, "read " + scheme, number -> read(bucket, scheme));
                }
            }
            Pipeline pipeline = bucket.lookup("rs-3-2").locations().get(0).getPipeline();
            for (int index = 1; index <= 2; index++) {
                String host = pipeline.getMembers(
                                pipeline.getReplicaIndexesList().indexOf(index))
                        .getHost();
                cluster.all(Role.DATANODE).stream()
                        .filter(one -> one.host().address().equals(host))
                        .forEach(Daemon::kill);
                measure(cluster, "read rs-3-2 with " + index + " datanodes dead", number -> read(bucket, "rs-3-2"));
            }
        }
    }

    private void read(OzoneBucket bucket, String key) throws IOException {
        byte[] buffer = new byte[1 << 20];
        try (InputStream in = bucket.get(key)) {
            for (int at = 0; at < data.length; at += buffer.length) {
                assertThat(in.readNBytes(buffer, 0, buffer.length)).isEqualTo(buffer.length);
                assertThat(buffer[0]).isEqualTo(data[at]);
            }
        }
    }

    private static void measure(ProcessCluster cluster, String what, Load.Work work) throws InterruptedException {
        Duration before = processorTime(cluster);
        long start = System.nanoTime();
        Load load = Load.of(CLIENTS, work);
        try (load) {
            Figures.pass(PHASE);
        }
        assertThat(load.failures()).isEmpty();
        Figures.note(
                "%s: %.0f MB/s, %d ms of processor time a key",
                what,
                MEGABYTES * load.rate(start, System.nanoTime()),
                processorTime(cluster).minus(before).toMillis() / load.count());
    }

    /** With the client's, which computes the code. */
    private static Duration processorTime(ProcessCluster cluster) {
        return cluster.all().stream()
                .filter(Daemon::isRunning)
                .map(Daemon::processorTime)
                .reduce(ProcessHandle.current().info().totalCpuDuration().orElseThrow(), Duration::plus);
    }
}
