package io.ozone.benchmarks.om;

import io.ozone.common.snapshot.SnapshotDiff;
import io.ozone.kv.Applied;
import io.ozone.kv.Snapshot;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateSnapshotCommand;
import io.ozone.wire.om.CreateVolumeCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListChangesQuery;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Measures what snapshots cost in OM's state machine and store, on one thread and without Raft or RPC. Arguments: a new
 * directory, and the number of keys in each of two large buckets.
 */
@NullMarked
public final class SnapshotCost {
    private static final String VOLUME = "volume";
    private static final int SNAPSHOTS = 1_000;
    private static final int ROUNDS = 21;
    private static final Replication THREE =
            Replication.newBuilder().setType(ReplicationType.RATIS).setFactor(3).build();

    private final OmStateMachine state = new OmStateMachine();
    private final OmQueries queries = new OmQueries(1_000, Services::getDefaultInstance);
    private final Random random = new Random(1);
    private final ReplicatedStore store;
    private long index;
    private long blocks;

    private record Filled(String name, int keys) {}

    private SnapshotCost(ReplicatedStore store) {
        this.store = store;
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectory(Path.of(arguments[0]));
        try (ReplicatedStore store =
                ReplicatedStore.open(directory.resolve("om.db"), OmTables.SCHEMA, ReplicatedStoreOptions.defaults())) {
            new SnapshotCost(store).run(Integer.parseInt(arguments[1]));
        }
    }

    private void run(int keys) {
        apply(OmCommand.newBuilder()
                .setCreateVolume(CreateVolumeCommand.newBuilder()
                        .setVolume(VOLUME)
                        .setOwner("owner")
                        .setMaxVolumes(1)));
        Filled large = fill("large", keys);
        Filled plain = fill("plain", keys);
        Filled small = fill("small", 1_000);
        store.flush();

        for (int i = 0; i < SNAPSHOTS; i++) {
            for (Filled bucket : List.of(small, large)) {
                snapshot(bucket, "s" + i);
            }
            for (int change = 0; change < 10; change++) {
                List.of(small, large, plain).forEach(this::overwrite);
            }
        }
        store.flush();
        compare("Lookup, without / with snapshots", plain, large, 5_000, this::lookUp);
        compare("Page of 1,000 keys, without / with snapshots", plain, large, 50, this::list);
        compare("Diff of ten changes, small / large bucket", small, large, 100, this::diff);
        compare("Overwrite, without / with snapshots", plain, large, 2_000, this::overwrite);
        compare("New snapshot, small / large bucket", small, large, 200, bucket -> snapshot(bucket, "t" + index));
    }

    /** Prints the median times of rounds in turns, after as many for warming up. */
    private static void compare(String what, Filled one, Filled other, int count, Consumer<Filled> action) {
        double[][] micros = new double[2][ROUNDS];
        for (int round = 0; round < 2 * ROUNDS; round++) {
            for (int side = 0; side < 2; side++) {
                long start = System.nanoTime();
                for (int i = 0; i < count; i++) {
                    action.accept(side == 0 ? one : other);
                }
                micros[side][round % ROUNDS] = (System.nanoTime() - start) / 1e3 / count;
            }
        }
        Arrays.sort(micros[0]);
        Arrays.sort(micros[1]);
        System.out.printf(Locale.ROOT, "%s: %.1f / %.1f us%n", what, micros[0][ROUNDS / 2], micros[1][ROUNDS / 2]);
    }

    private Filled fill(String bucket, int keys) {
        apply(OmCommand.newBuilder()
                .setCreateBucket(CreateBucketCommand.newBuilder()
                        .setVolume(VOLUME)
                        .setBucket(bucket)
                        .setLayout(BucketLayout.OBJECT_STORE)
                        .setMaxBuckets(3)));
        Key.Builder key = Key.newBuilder().setLength(1).setReplication(THREE);
        for (int first = 0; first < keys; first += 1_000) {
            Tx tx = store.begin();
            for (int i = first; i < Math.min(keys, first + 1_000); i++) {
                tx.put(
                        OmTables.KEYS,
                        Rows.key(VOLUME, bucket, name(i)),
                        key.setObjectId(++index)
                                .clearBlocks()
                                .addBlocks(newBlock())
                                .build());
            }
            store.commit(tx, new Applied(1, index));
        }
        return new Filled(bucket, keys);
    }

    private void overwrite(Filled bucket) {
        var commit = CommitKeyCommand.newBuilder()
                .setVolume(VOLUME)
                .setBucket(bucket.name)
                .setKey(anyKey(bucket))
                .setLength(1)
                .addBlocks(newBlock());
        apply(OmCommand.newBuilder()
                .setCreateKey(CreateKeyCommand.newBuilder()
                        .setVolume(VOLUME)
                        .setBucket(bucket.name)
                        .setKey(commit.getKey())
                        .setReplication(THREE)
                        .addBlocks(commit.getBlocks(0))
                        .setCommit(commit)));
    }

    private void snapshot(Filled bucket, String name) {
        apply(OmCommand.newBuilder()
                .setCreateSnapshot(CreateSnapshotCommand.newBuilder()
                        .setVolume(VOLUME)
                        .setBucket(bucket.name)
                        .setSnapshot(name)));
    }

    private void lookUp(Filled bucket) {
        var query = LookupKeyQuery.newBuilder()
                .setVolume(VOLUME)
                .setBucket(bucket.name)
                .setKey(anyKey(bucket));
        queries.answer(store.reader(), OmQuery.newBuilder().setLookupKey(query).build());
    }

    private void list(Filled bucket) {
        ask(OmQuery.newBuilder()
                .setListKeys(ListKeysQuery.newBuilder()
                        .setVolume(VOLUME)
                        .setBucket(bucket.name)
                        .setStartAfter(anyKey(bucket))));
    }

    private void diff(Filled bucket) {
        int from = random.nextInt(SNAPSHOTS - 1);
        var query = ListChangesQuery.newBuilder()
                .setVolume(VOLUME)
                .setBucket(bucket.name)
                .setFromSnapshot("s" + from)
                .setToSnapshot("s" + (from + 1));
        if (SnapshotDiff.of(position -> ask(OmQuery.newBuilder().setListChanges(query.setPosition(position)))
                        .getChanges())
                .isEmpty()) {
            throw new IllegalStateException("the diff has missed the changes after s" + from);
        }
    }

    private OmAnswer ask(OmQuery.Builder query) {
        try (Snapshot rows = store.snapshot()) {
            return queries.answer(rows, query.build());
        }
    }

    private void apply(OmCommand.Builder command) {
        index++;
        Tx tx = store.begin();
        OmReply reply = state.apply(tx, new Stamp(index, index), command.build());
        if (state.failed(reply)) {
            throw new IllegalStateException(reply.getMessage());
        }
        store.commit(tx, new Applied(1, index));
    }

    private Block newBlock() {
        blocks++;
        return Block.newBuilder()
                .setId(BlockId.newBuilder().setContainerId(1 + blocks / 10_000).setLocalId(blocks))
                .setLength(1)
                .setBcsid(1)
                .build();
    }

    private String anyKey(Filled bucket) {
        return name(random.nextInt(bucket.keys));
    }

    private static String name(int number) {
        return "key" + HexFormat.of().toHexDigits(number);
    }
}
