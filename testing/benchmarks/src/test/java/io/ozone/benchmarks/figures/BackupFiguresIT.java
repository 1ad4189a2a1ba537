package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.backup.Archive;
import io.ozone.backup.Group;
import io.ozone.backup.History;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.settings.Environment;
import io.ozone.harness.Invocation;
import io.ozone.harness.cluster.Daemon;
import io.ozone.harness.cluster.ProcessCluster;
import io.ozone.harness.cluster.Role;
import io.ozone.harness.cluster.Shape;
import io.ozone.harness.cluster.StoredKeys;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Shell;
import io.ozone.harness.process.Spawner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** For a large namespace: how far a backup is behind under load, what OM pays for it, and how long a restore takes. */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
final class BackupFiguresIT {
    private static final int ROWS = Integer.getInteger("figures.rows", 10_000_000);
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 8);
    private static final Duration ROUND = Duration.ofSeconds(4);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private ProcessCluster cluster;
    private Daemon om;
    private Archive archive;
    private OzoneBucket bucket;

    @Test
    void aLargeNamespace() throws Exception {
        Path key = Files.writeString(directory.resolve("key"), "5f0c9d2e7b41a8366e1d4c0b9a7f3e28");
        try (ProcessCluster started = ProcessCluster.in(directory)
                        .shape(new Shape(1, 1, 1, 0))
                        .with("ozone.backup.key.file", key.toString())
                        .with(
                                "ozone.backup.destination",
                                directory.resolve("backup").toString())
                        .jvm(JavaCommand.production())
                        .start();
                OzoneClient client = started.client()) {
            cluster = started;
            om = cluster.all(Role.OM).get(0);
            archive = Archive.open(cluster.settings(), new Environment(Map.of()));
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
            bucket = client.bucket("v1", "b1");
            om.stop();
            StoredKeys.fill(List.of(om), "v1", "b1", ROWS);
            om.start();
            om.awaitUp();

            checkpoint("The first backup of " + ROWS + " keys");
            Process backup = backup();
            try {
                costAndLag(backup);
                put("last", 0);
                awaitCopied();
            } finally {
                backup.destroy();
                backup.waitFor();
            }
            restore();
            Invocation.output(cluster.settings(), "admin restore confirm");
            checkpoint("The next backup");
        }
    }

    private Process backup(String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("backup", "--config", om.host().home().resolve("conf").toString()));
        arguments.addAll(List.of(options));
        return Spawner.start(
                JavaCommand.of(JavaCommand.production(), arguments),
                Map.of("OZONE_LOG_DIR", directory.resolve("logs").toString()),
                directory.resolve("backup.txt"));
    }

    private void checkpoint(String name) throws IOException, InterruptedException {
        long before = storedBytes();
        long start = System.nanoTime();
        assertThat(backup("--once").waitFor())
                .as("%s", Files.readString(directory.resolve("backup.txt")))
                .isZero();
        Figures.note("%s: %s, %d MB written", name, since(start), (storedBytes() - before) >> 20);
    }

    private long storedBytes() throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(directory.resolve("backup")))) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** In turns with the backup paused. The first half of the rounds is for the compilers. */
    private void costAndLag(Process backup) throws InterruptedException {
        long[] writes = new long[2];
        long[] omNanos = new long[2];
        LongSummaryStatistics lag = new LongSummaryStatistics();
        for (int round = 0; round < 4 * ROUNDS; round++) {
            int attached = round % 2;
            String prefix = "round" + round;
            put(prefix + "-begins", 0);
            awaitCopied();
            Shell.run("kill", attached == 0 ? "-STOP" : "-CONT", Long.toString(backup.pid()));
            Duration used = om.processorTime();
            try (Load load = Load.of(32, number -> put(prefix, number))) {
                for (int step = 0; step < 8; step++) {
                    Figures.pass(ROUND.dividedBy(8));
                    long behind = System.currentTimeMillis() - copiedMillis();
                    if (attached == 1) {
                        lag.accept(behind);
                    }
                }
                if (round >= 2 * ROUNDS) {
                    writes[attached] += load.count();
                    omNanos[attached] += om.processorTime().minus(used).toNanos();
                }
                assertThat(load.failures()).isEmpty();
            } finally {
                Shell.run("kill", "-CONT", Long.toString(backup.pid()));
            }
        }
        for (int attached = 0; attached < 2; attached++) {
            Figures.note(
                    "%s the backup: %d writes/s, %d µs of OM's processor time each",
                    attached == 0 ? "Without" : "With",
                    writes[attached] / (ROUNDS * ROUND.toSeconds()),
                    omNanos[attached] / writes[attached] / 1000);
        }
        Figures.note("The backup is %.0f ms behind, at most %d ms", lag.getAverage(), lag.getMax());
    }

    private void awaitCopied() {
        long now = System.currentTimeMillis();
        Awaitility.await("the backup has caught up").atMost(LONGEST).until(() -> {
            put("tick", System.nanoTime() >>> 1);
            return copiedMillis() > now;
        });
    }

    private long copiedMillis() {
        return archive.histories(Group.OM).stream()
                .mapToLong(History::endMillis)
                .max()
                .orElseThrow();
    }

    private void restore() {
        om.kill();
        om.wipe();
        long start = System.nanoTime();
        om.prepare("--restore", directory.resolve("backup").toString());
        String command = since(start);
        om.start();
        om.awaitUp();
        assertThat(bucket.head(StoredKeys.name(ROWS - 1)).length()).isPositive();
        assertThat(bucket.head("last/0/0").length()).isZero();
        Figures.note("The restore: %s, and %s until OM answers", command, since(start));
    }

    private static String since(long start) {
        return Figures.seconds(Duration.ofNanos(System.nanoTime() - start));
    }

    private void put(String prefix, long number) {
        bucket.put(prefix + "/" + number % 100 + "/" + number, ByteBuffer.allocate(0), PutOptions.DEFAULT);
    }
}
