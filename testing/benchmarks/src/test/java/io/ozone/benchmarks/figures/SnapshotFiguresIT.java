package io.ozone.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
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
import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeTx;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * What clients see of snapshots, at one OM with {@code -Dfigures.keys=10000000} keys in each of two buckets. The keys
 * are written into the store directly. Each has one block without data, and overwrites store empty keys.
 */
@Tag("soak")
@ResourceLock(ProcessCluster.MACHINE)
@Timeout(value = 1, unit = TimeUnit.HOURS)
final class SnapshotFiguresIT {
    private static final int KEYS = Integer.getInteger("figures.keys", 10_000_000);
    private static final int RESTORED = Math.min(KEYS, 100_000);
    private static final int SNAPSHOTS = 1_000;
    private static final int ROUNDS = Integer.getInteger("figures.rounds", 15);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final int CLIENTS = 16;
    private static final int PAGE = 1_000;
    private static final String VOLUME = "vol1";

    private long blocks;

    @Test
    void whatSnapshotsCost(@TempDir Path directory) throws InterruptedException {
        try (ProcessCluster cluster = ProcessCluster.in(directory)
                .shape(new Shape(1, 1, 1, 0))
                .jvm(JavaCommand.production())
                // SCM does not know the blocks. This spares only the bucket without snapshots any work.
                .with("ozone.block.deleting.service.interval", "1h")
                .start()) {
            fill(cluster);
            try (OzoneClient client = cluster.client()) {
                OzoneBucket plain = client.bucket(VOLUME, "plain");
                OzoneBucket large = client.bucket(VOLUME, "large");
                for (int i = 0; i < SNAPSHOTS; i++) {
                    large.snapshots().create("s" + i);
                    IntStream.range(0, 10).forEach(any -> List.of(plain, large).forEach(SnapshotFiguresIT::overwrite));
                }
                compare("Overwrites", plain, large, SnapshotFiguresIT::overwrite);
                compare("Lookups", plain, large, bucket -> bucket.head(anyName()));
                compare("Listings", plain, large, bucket -> bucket.list("", anyName(), "", PAGE));

                restore(
                        "flat",
                        large,
                        plain,
                        () -> Lists.partition(
                                        IntStream.range(0, RESTORED)
                                                .mapToObj(SnapshotFiguresIT::name)
                                                .toList(),
                                        PAGE)
                                .forEach(large::deleteAll));
                OzoneBucket tree = client.bucket(VOLUME, "tree");
                restore("tree", tree, plain, () -> tree.files().delete("warehouse", true));
            }
        }
    }

    private void fill(ProcessCluster cluster) {
        try (OzoneClient client = cluster.client()) {
            client.createVolume(VOLUME, VolumeOptions.DEFAULT);
            for (String flat : List.of("plain", "large")) {
                client.createBucket(VOLUME, flat, BucketOptions.DEFAULT.withLayout(BucketLayout.OBJECT_STORE));
            }
            client.createBucket(VOLUME, "tree", BucketOptions.DEFAULT.withLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED));
        }
        Daemon om = cluster.all(Role.OM).get(0);
        om.stop();
        try (ReplicatedStore store = StoredKeys.open(om)) {
            fill(store, "large", KEYS);
            fill(store, "plain", KEYS);
            fill(store, "tree", RESTORED);
        }
        om.start();
        om.awaitUp();
    }

    private void fill(ReplicatedStore store, String bucket, int count) {
        for (int number = 0; number < count; ) {
            Applied next = new Applied(store.applied().term(), store.applied().index() + 1);
            Tx tx = store.begin();
            Tx named = new TreeTx(tx, new Stamp(next.index(), System.currentTimeMillis()));
            for (int end = Math.min(count, number + PAGE); number < end; number++) {
                named.put(OmTables.KEYS, Rows.key(VOLUME, bucket, name(number)), key());
            }
            store.commit(tx, next);
        }
    }

    private Key key() {
        blocks++;
        return Key.newBuilder()
                .setObjectId(1_000_000_000L + blocks)
                .setLength(1)
                .setReplication(Schemes.THREE_COPIES)
                .setOwner("root")
                .setEtag(HexFormat.of()
                        .toHexDigits(ThreadLocalRandom.current().nextLong())
                        .repeat(2))
                .addBlocks(Block.newBuilder()
                        .setId(BlockId.newBuilder()
                                .setContainerId(1 + blocks / 10_000)
                                .setLocalId(blocks))
                        .setLength(1))
                .build();
    }

    /** The buckets take turns, so that a change of the machine's speed hits both. A third as many rounds warm up. */
    private static void compare(String what, OzoneBucket plain, OzoneBucket large, Consumer<OzoneBucket> call)
            throws InterruptedException {
        double without = 0;
        double with = 0;
        for (int round = -ROUNDS / 3; round < ROUNDS; round++) {
            double first = rate(round % 2 == 0 ? plain : large, call);
            double second = rate(round % 2 == 0 ? large : plain, call);
            if (round >= 0) {
                without += (round % 2 == 0 ? first : second) / ROUNDS;
                with += (round % 2 == 0 ? second : first) / ROUNDS;
            }
        }
        Figures.note("%s a second: %.0f without snapshots, %.0f with; ratio %.2f", what, without, with, with / without);
    }

    private static double rate(OzoneBucket bucket, Consumer<OzoneBucket> call) throws InterruptedException {
        try (Load load = Load.of(CLIENTS, any -> call.accept(bucket))) {
            long start = System.nanoTime();
            Figures.pass(TURN);
            assertThat(load.failures()).isEmpty();
            return load.rate(start, System.nanoTime());
        }
    }

    private static void restore(String what, OzoneBucket bucket, OzoneBucket other, Runnable deletion)
            throws InterruptedException {
        bucket.snapshots().create("complete");
        deletion.run();
        try (Load load = Load.of(1, any -> overwrite(other))) {
            long start = System.nanoTime();
            bucket.snapshots().restore("complete", "");
            long end = System.nanoTime();
            Figures.note(
                    "%,d keys of a %s bucket are restored in %.1f s; another bucket's writes take %d ms in the median,"
                            + " and at most %d ms",
                    RESTORED,
                    what,
                    (end - start) / 1e9,
                    load.percentile(0.5, start, end).toMillis(),
                    load.longestSince(start).toMillis());
            assertThat(load.failures()).isEmpty();
        }
        assertThat(bucket.head(name(RESTORED - 1)).name()).isEqualTo(name(RESTORED - 1));
        assertThat(bucket.snapshots().planRestore("complete", "")).isEmpty();
    }

    private static void overwrite(OzoneBucket bucket) {
        bucket.put(anyName(), ByteString.EMPTY, PutOptions.DEFAULT);
    }

    private static String anyName() {
        return name(ThreadLocalRandom.current().nextInt(KEYS));
    }

    private static String name(int number) {
        return "warehouse/day-" + (100_000 + number / PAGE) + "/part-" + (PAGE + number % PAGE) + ".parquet";
    }
}
