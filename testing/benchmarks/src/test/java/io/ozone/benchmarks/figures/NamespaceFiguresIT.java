package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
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
import io.ozone.harness.cluster.StoredKeys;
import io.ozone.harness.process.JavaCommand;
import io.ozone.harness.process.Shell;
import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Key;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * One OM with {@code -Dfigures.keys=100000000} keys, and one with a tenth of them. They take turns, so that a change of
 * the machine's speed hits both. The keys are written into the stores directly, and have no data.
 *
 * <p>Each OM has the defaults of a machine with 4 GB. With {@code -Dfigures.cgroup=DIRECTORY} the larger OM runs in
 * that cgroup, whose memory limit then also bounds the page cache.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@Timeout(value = 3, unit = TimeUnit.HOURS)
final class NamespaceFiguresIT {
    private static final int KEYS = Integer.getInteger("figures.keys", 100_000_000);
    private static final String CGROUP = System.getProperty("figures.cgroup", "");
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("figures.seconds", 10));
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 3);
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("figures.warmup", 120));
    private static final int CLIENTS = 16;
    private static final int PAGE = 1_000;
    private static final int NEW_KEYS = 100_000;

    @TempDir
    Path directory;

    private final class Namespace implements AutoCloseable {
        final int keys;
        final ProcessCluster cluster;
        final Daemon om;
        final Map<String, DoubleSummaryStatistics> figures = new LinkedHashMap<>();

        Namespace(int keys, List<String> jvm) {
            this.keys = keys;
            cluster = ProcessCluster.in(directory.resolve("keys" + keys))
                    .shape(new Shape(1, 1, 1, 0))
                    .jvm(jvm)
                    .with("ozone.om.db.cache.size", "256MB")
                    .circumstances(host -> CGROUP.isEmpty() || keys < KEYS || !host.startsWith("om")
                            ? List.of()
                            : List.of("sh", "-c", "echo $$ > \"$0/cgroup.procs\" && exec \"$@\"", CGROUP))
                    .start();
            om = cluster.all(Role.OM).get(0);
        }

        void fill() {
            BlockId block;
            try (OzoneClient client = cluster.client()) {
                client.createVolume("vol1", VolumeOptions.DEFAULT);
                for (String bucket : List.of("old", "new")) {
                    client.createBucket("vol1", bucket, BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
                }
                OzoneBucket bucket = client.bucket("vol1", "new");
                bucket.put("real", ByteBuffer.allocate(1), PutOptions.DEFAULT);
                block = bucket.lookup("real").locations().get(0).getBlock().getId();
            }
            om.stop();
            Random random = new Random(1);
            change(NEW_KEYS, (tx, number) -> tx.put(OmTables.KEYS, row("new", number), key(block, random)));
            change(keys, (tx, number) -> tx.put(OmTables.KEYS, row("old", number), key(block, random)));
            long bytes = Long.parseLong(Shell.run(
                    "sh", "-c", "du -sb \"$0\" | cut -f1", om.host().data().toString()));
            Figures.note("%,d keys take %d bytes of disk each", keys, bytes / keys);
        }

        void change(int count, ObjIntConsumer<Tx> change) {
            try (ReplicatedStore store = StoredKeys.open(om)) {
                for (int number = 0; number < count; ) {
                    Tx tx = store.begin();
                    for (int end = Math.min(count, number + PAGE); number < end; number++) {
                        change.accept(tx, number);
                    }
                    store.commit(
                            tx,
                            new Applied(store.applied().term(), store.applied().index() + 1));
                }
            }
            // A cgroup would not count the pages that this process has brought into the cache.
            Shell.run(
                    "find",
                    om.host().data().toString(),
                    "-name",
                    "*.sst",
                    "-exec",
                    "dd",
                    "if={}",
                    "iflag=nocache",
                    "count=0",
                    "status=none",
                    ";");
        }

        void restart() {
            om.stop();
            long start = System.nanoTime();
            start();
            record("seconds to restart", (System.nanoTime() - start) / 1e9);
        }

        void start() {
            om.start();
            om.awaitUp();
            try (OzoneClient client = cluster.client()) {
                client.bucket("vol1", "new").lookup("real");
            }
        }

        /** Until the compiler has finished, it would hide the cost of the store. */
        void warmUp() throws InterruptedException {
            try (OzoneClient client = cluster.client()) {
                OzoneBucket bucket = client.bucket("vol1", "old");
                rate(WARM_UP, number -> {
                    bucket.lookup(anyName(keys));
                    create(bucket, number);
                    if (number % 50 == 0) {
                        list(bucket, keys);
                    }
                });
            }
            measure();
            figures.clear();
        }

        void measure() throws InterruptedException {
            try (OzoneClient client = cluster.client()) {
                OzoneBucket bucket = client.bucket("vol1", "old");
                record("lookups/s", rate(PHASE, any -> bucket.lookup(anyName(keys))));
                record("creates/s", rate(PHASE, number -> create(bucket, number)));
                record("listings/s", rate(PHASE, any -> list(bucket, keys)));
            }
            record("MB resident", (double) (om.residentBytes() >> 20));
        }

        private void create(OzoneBucket bucket, long number) {
            bucket.put(anyName(keys) + "." + number, ByteString.EMPTY, PutOptions.DEFAULT);
        }

        void record(String name, double value) {
            Figures.note("%,d keys: %.1f %s", keys, value, name);
            figures.computeIfAbsent(name, any -> new DoubleSummaryStatistics()).accept(value);
        }

        /** Deletes the first half of the keys as one range, and four of five in the second half. */
        void measureAfterDeletions() throws InterruptedException {
            om.stop();
            change(keys, (tx, number) -> {
                if (number < keys / 2 || number % 5 > 0) {
                    tx.delete(OmTables.KEYS, row("old", number));
                }
            });
            start();
            try (OzoneClient client = cluster.client()) {
                for (int round = 0; round < 3 * ROUNDS; round++) {
                    double fresh = rate(PHASE, any -> list(client.bucket("vol1", "new"), NEW_KEYS));
                    double aged = rate(PHASE, any -> list(client.bucket("vol1", "old"), keys));
                    Figures.note(
                            "after deleting 90 %%: %.0f listings/s, in a new bucket %.0f; %.2f times the cost",
                            aged, fresh, fresh / aged);
                }
            }
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    @Test
    void tenTimesTheKeys() throws InterruptedException {
        List<String> jvm = JavaCommand.production();
        try (Namespace small = new Namespace(KEYS / 10, jvm);
                Namespace large = new Namespace(KEYS, jvm)) {
            small.fill();
            large.fill();
            for (Namespace namespace : List.of(small, large)) {
                namespace.start();
                namespace.warmUp();
            }
            for (int round = 0; round < ROUNDS; round++) {
                small.measure();
                large.measure();
            }
            for (int round = 0; round < ROUNDS; round++) {
                small.restart();
                large.restart();
            }
            small.figures.forEach((name, few) -> {
                double many = large.figures.get(name).getAverage();
                Figures.note(
                        "%s: %.1f, with ten times the keys %.1f; ratio %.2f",
                        name, few.getAverage(), many, many / few.getAverage());
            });
            large.measureAfterDeletions();
        }
    }

    private static double rate(Duration time, Load.Work work) throws InterruptedException {
        try (Load load = Load.of(CLIENTS, work)) {
            long start = System.nanoTime();
            Figures.pass(time);
            assertThat(load.failures()).isEmpty();
            return load.rate(start, System.nanoTime());
        }
    }

    private static void list(OzoneBucket bucket, int keys) {
        int listed = bucket.list("", anyName(keys - 10 * PAGE), "", PAGE).keys().size();
        if (listed != PAGE) {
            throw new IllegalStateException("a page has " + listed + " keys");
        }
    }

    private static String anyName(int keys) {
        return name(ThreadLocalRandom.current().nextInt(keys));
    }

    private static String name(int number) {
        return "warehouse/events/part-" + (1_000_000_000L + number) + ".parquet";
    }

    private static String row(String bucket, int number) {
        return Rows.key("vol1", bucket, name(number));
    }

    /** ETags, ids and times are random, so that the rows compress like real ones. */
    private static Key key(BlockId block, Random random) {
        long id = random.nextInt(1 << 30);
        long length = random.nextInt(128 << 20);
        long millis = 1_790_000_000_000L + id;
        return Key.newBuilder()
                .setObjectId(id)
                .setUpdateId(id + 1)
                .setCreatedMillis(millis)
                .setModifiedMillis(millis + 5)
                .setLength(length)
                .setReplication(Schemes.THREE_COPIES)
                .setOwner("root")
                .setEtag(HexFormat.of().toHexDigits(random.nextLong())
                        + HexFormat.of().toHexDigits(random.nextLong()))
                .addBlocks(Block.newBuilder()
                        .setId(block.toBuilder().setLocalId(block.getLocalId() + id))
                        .setLength(length)
                        .setBcsid(id >> 8))
                .build();
    }
}
