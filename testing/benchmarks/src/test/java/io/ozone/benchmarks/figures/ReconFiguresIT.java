package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.ReconClient;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.cluster.StoredKeys;
import io.ozone.harness.process.JavaCommand;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;

/** How long Recon takes for a large namespace, how far it is behind under load, and what OM pays for it. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class ReconFiguresIT {
    private static final int ROWS = Integer.getInteger("figures.rows", 10_000_000);
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 8);
    private static final Duration ROUND = Duration.ofSeconds(3);

    @TempDir
    Path directory;

    private Daemon om;
    private Daemon recon;
    private ReconClient api;
    private OzoneBucket bucket;

    @Test
    void aLargeNamespace() throws Exception {
        // OM keeps the entries of a round in which Recon is paused.
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                        .shape(new Shape(1, 1, 1, 0, 1))
                        .with("ozone.om.ratis.log.purge.preservation.log.num", "100000")
                        .jvm(JavaCommand.production())
                        .start();
                OzoneClient client = cluster.client()) {
            om = cluster.all(Role.OM).get(0);
            recon = cluster.all(Role.RECON).get(0);
            api = new ReconClient(recon.host().address() + ":9888");
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            bucket = client.bucket("v1", "b1");
            firstCount();
            lagAtAThousandWrites();
            costAtFullLoad();
        }
    }

    private void firstCount() {
        recon.stop();
        recon.wipe();
        om.stop();
        StoredKeys.fill(List.of(om), "v1", "b1", ROWS);
        om.start();
        om.awaitUp();
        long start = System.nanoTime();
        recon.start();
        recon.awaitUp();
        Awaitility.await()
                .atMost(Duration.ofMinutes(30))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(api.get("/namespace/summary")
                                .at("/countStats/numKey")
                                .asInt())
                        .isEqualTo(ROWS));
        Figures.note(
                "Recon's start until %d keys are counted: %s, %d MB resident",
                ROWS, Figures.seconds(Duration.ofNanos(System.nanoTime() - start)), recon.residentBytes() >> 20);
    }

    private void lagAtAThousandWrites() throws InterruptedException {
        long start = System.nanoTime();
        try (Load writes = Load.of(16, number -> {
            LockSupport.parkNanos(start + number * 1_000_000 - System.nanoTime());
            put("paced", number);
        })) {
            Figures.pass(Duration.ofSeconds(20));
            long from = System.nanoTime();
            Duration used = recon.processorTime();
            LongSummaryStatistics age = new LongSummaryStatistics();
            LongSummaryStatistics overview = new LongSummaryStatistics();
            for (int i = 0; i < 100; i++) {
                Figures.pass(Duration.ofMillis(200));
                long asked = System.nanoTime();
                age.accept(ageMillis());
                api.get("/problems");
                api.get("/clusterState");
                overview.accept((System.nanoTime() - asked) / 1_000_000);
            }
            long to = System.nanoTime();
            Figures.note(
                    "At %.0f writes/s Recon is %.0f ms behind, at most %d ms, with %.0f %% of a core; the overview takes %.0f ms, at most %d ms",
                    writes.rate(from, to),
                    age.getAverage(),
                    age.getMax(),
                    100.0 * recon.processorTime().minus(used).toNanos() / (to - from),
                    overview.getAverage(),
                    overview.getMax());
            assertThat(writes.failures()).isEmpty();
        }
    }

    /** In turns with Recon paused. The first half of the rounds is for the compilers. */
    private void costAtFullLoad() throws InterruptedException {
        long[] writes = new long[2];
        long[] omNanos = new long[2];
        for (int round = 0; round < 4 * ROUNDS; round++) {
            int attached = round % 2;
            String prefix = "round" + round;
            Awaitility.await("Recon has caught up")
                    .atMost(Duration.ofMinutes(10))
                    .until(() -> ageMillis() < 600);
            if (attached == 0) {
                recon.pause();
            }
            Duration used = om.processorTime();
            try (Load load = Load.of(32, number -> put(prefix, number))) {
                Figures.pass(ROUND);
                if (round >= 2 * ROUNDS) {
                    writes[attached] += load.count();
                    omNanos[attached] += om.processorTime().minus(used).toNanos();
                }
                assertThat(load.failures()).isEmpty();
            }
            recon.resume();
        }
        for (int attached = 0; attached < 2; attached++) {
            Figures.note(
                    "%s Recon: %d writes/s, %d µs of OM's processor time each",
                    attached == 0 ? "Without" : "With",
                    writes[attached] / (ROUNDS * ROUND.toSeconds()),
                    omNanos[attached] / writes[attached] / 1000);
        }
    }

    private long ageMillis() {
        JsonNode status = api.get("/task/status").get(0);
        return status.get("now").asLong() - status.get("lastUpdatedTimestamp").asLong();
    }

    private void put(String prefix, long number) {
        bucket.put(prefix + "/" + number % 100 + "/" + number, ByteBuffer.allocate(0), PutOptions.DEFAULT);
    }
}
