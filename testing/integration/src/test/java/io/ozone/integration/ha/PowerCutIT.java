package io.ozone.integration.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.harness.Content;
import io.ozone.harness.fault.LoopDisks;
import io.ozone.harness.process.LocalProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The disks of a whole cluster lose what is not synced, while clients write. Every acknowledged key must remain.
 * {@code -Dpower.setting=hdds.container.chunk.write.sync=false} must make these tests fail.
 */
final class PowerCutIT {
    private static final String MAIN = "main";
    private static final String CONTAINERS = "containers";
    private static final int WRITERS = 8;
    private static final int KEYS_OF_EACH_KIND = 10;
    /** Before one cut. It bounds the images' size when one kind of key is never acknowledged. */
    private static final long MOST_BYTES = 1_500_000_000;

    /** Chunks in the Raft log, one chunk in the data file, several chunks, and more than one stripe. */
    private static final List<Kind> KINDS = List.of(
            new Kind("3", 100),
            new Kind("3", 4096),
            new Kind("3", 60_000),
            new Kind("3", 70_000),
            new Kind("3", 5_000_000),
            new Kind("xor-2-1", 2_500_000));

    /** Larger keys cause so many background syncs that these would hide a missing sync before an acknowledgement. */
    private static final List<Kind> SMALL_KINDS = List.of(new Kind("3", 100), new Kind("3", 70_000));

    private record Kind(String scheme, int bytes) {}

    private record Key(int number) {
        Kind kind() {
            return KINDS.get(number % KINDS.size());
        }

        String name() {
            return kind().scheme() + "/" + kind().bytes() + "/" + number;
        }

        byte[] content() {
            return Content.of(number, kind().bytes());
        }
    }

    @TempDir
    Path directory;

    private final AtomicInteger begun = new AtomicInteger();
    private final Queue<Key> running = new ConcurrentLinkedQueue<>();
    private final Queue<Key> acknowledged = new ConcurrentLinkedQueue<>();
    private volatile List<Kind> load = KINDS;

    /** The later cuts hit a cluster that has just recovered from one. */
    @Test
    void acknowledgedKeysSurviveThreePowerCuts() throws Exception {
        survive(3);
    }

    @Test
    @Tag("soak")
    void acknowledgedKeysSurviveManyPowerCuts() throws Exception {
        survive(Integer.getInteger("power.cuts", 20));
    }

    private void survive(int cuts) throws Exception {
        Optional<String> obstacle = LoopDisks.unavailable(directory);
        assumeTrue(obstacle.isEmpty(), () -> "skipped, for " + obstacle.orElseThrow());
        List<String> options = new ArrayList<>(List.of("--no-s3g"));
        Optional.ofNullable(System.getProperty("power.setting")).ifPresent(setting -> options.add("-D" + setting));

        try (LoopDisks disks = LoopDisks.in(directory, MAIN, CONTAINERS)) {
            separateContainers(disks);
            for (int done = 0; done <= cuts; done++) {
                try (LocalProcess local = LocalProcess.startOn(disks, MAIN, options)) {
                    if (done == 0) {
                        createBucket(local);
                    } else {
                        readBack(local, done);
                    }
                    if (done < cuts) {
                        cutUnderLoad(local, disks, done % 2 == 0 ? SMALL_KINDS : KINDS);
                        disks.restorePower();
                    }
                }
            }
        }
    }

    /**
     * A sync of any file commits the journal of its whole file system. On the disk of the Raft logs, their syncs would
     * also save the large chunks, which bypass the page cache.
     */
    private static void separateContainers(LoopDisks disks) throws IOException {
        for (String datanode : List.of("datanode1", "datanode2", "datanode3")) {
            Files.createDirectory(disks.content(CONTAINERS).resolve(datanode));
            Path home = Files.createDirectory(disks.content(MAIN).resolve(datanode));
            Files.createSymbolicLink(
                    home.resolve("data"), disks.directory(CONTAINERS).resolve(datanode));
        }
    }

    private static void createBucket(LocalProcess local) {
        try (OzoneClient client = local.client()) {
            client.createVolume("v1", VolumeOptions.DEFAULT);
            client.createBucket("v1", "b1", BucketOptions.DEFAULT);
        }
    }

    private void cutUnderLoad(LocalProcess local, LoopDisks disks, List<Kind> lastLoad) throws Exception {
        int first = begun.get();
        load = KINDS;
        AtomicLong written = new AtomicLong();
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        List<Future<?>> writers = new ArrayList<>();
        try (OzoneClient client = local.client()) {
            OzoneBucket bucket = client.bucket("v1", "b1");
            for (int i = 0; i < WRITERS; i++) {
                writers.add(threads.submit(() -> write(bucket, stop, written)));
            }
            awaitKeysSince(first);
            if (!load.equals(lastLoad)) {
                load = lastLoad;
                int firstOfLastLoad = begun.get();
                Awaitility.await("the end of the earlier writes")
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> running.stream().allMatch(key -> key.number() >= firstOfLastLoad));
                awaitKeysSince(begun.get());
            }
            disks.cutPower();
            stop.set(true);
            local.kill();
        } finally {
            stop.set(true);
            threads.shutdown();
        }
        for (Future<?> writer : writers) {
            writer.get(3, TimeUnit.MINUTES);
        }
    }

    private void awaitKeysSince(int first) {
        Awaitility.await("acknowledged keys of each kind")
                .atMost(Duration.ofMinutes(3))
                .until(() -> load.stream().allMatch(kind -> acknowledgedSince(first, kind) >= KEYS_OF_EACH_KIND));
    }

    private long acknowledgedSince(int first, Kind kind) {
        return acknowledged.stream()
                .filter(key -> key.number() >= first && key.kind().equals(kind))
                .count();
    }

    private void write(OzoneBucket bucket, AtomicBoolean stop, AtomicLong written) {
        while (!stop.get() && written.get() < MOST_BYTES) {
            Key key = new Key(begun.getAndIncrement());
            running.add(key);
            try {
                if (load.contains(key.kind()) && tryPut(bucket, key)) {
                    acknowledged.add(key);
                    written.addAndGet(key.kind().bytes());
                }
            } finally {
                running.remove(key);
            }
        }
    }

    private static boolean tryPut(OzoneBucket bucket, Key key) {
        PutOptions options =
                PutOptions.DEFAULT.withReplication(Schemes.parse(key.kind().scheme()));
        try {
            bucket.put(key.name(), ByteBuffer.wrap(key.content()), options);
            return true;
        } catch (OzoneException | IllegalStateException e) {
            return false; // the key may exist or not
        }
    }

    private void readBack(LocalProcess local, int cut) {
        try (OzoneClient client = local.client()) {
            OzoneBucket bucket = client.bucket("v1", "b1");
            for (Key key : acknowledged) {
                String what = "the acknowledged key " + key.name() + " after power cut " + cut;
                try (InputStream in = bucket.get(key.name())) {
                    assertThat(Arrays.mismatch(in.readAllBytes(), key.content()))
                            .as("the first wrong byte of %s", what)
                            .isEqualTo(-1);
                } catch (IOException | OzoneException e) {
                    throw new AssertionError("can't read " + what, e);
                }
            }
        }
    }
}
