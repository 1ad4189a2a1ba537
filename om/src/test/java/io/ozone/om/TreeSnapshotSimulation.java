package io.ozone.om;

import static io.ozone.om.SnapshotModel.all;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.check.Invariants;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.DeletedDirectories;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PurgeDirectoriesCommand;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Moves, deletes, purges and restores directories between snapshots much more often than {@link OmSimulation} does,
 * and checks the {@link SnapshotModel}. {@code -Dom.simulation.seeds} and {@code -Dom.simulation.first} choose the
 * seeds.
 */
@Tag("slow")
class TreeSnapshotSimulation {
    private static final long FIRST = Long.getLong("om.simulation.first", 1);
    private static final long SEEDS = Long.getLong("om.simulation.seeds", 40);
    private static final String V = "vol0";
    private static final String B = RandomPaths.BUCKET;

    @Test
    void snapshotsNeverChangeAndAllBlocksAreFreedInTheEnd() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new Run().run(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static final class Run {
        private final OmStateMachine state = new OmStateMachine();
        private final MemoryStore store = new MemoryStore();
        private final Reader rows = store.reader();
        private final SnapshotModel model = new SnapshotModel();
        private final Set<BlockId> written = new HashSet<>();
        private long index;
        private long localId;

        void run(Random random) {
            RandomPaths paths = new RandomPaths(random, this::newBlock);
            RandomSnapshots snapshots = new RandomSnapshots(random);
            apply(Commands.of(Commands.volume(V)));
            apply(Commands.of(Commands.bucket(V, B).setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)));
            for (int step = 1; step <= 300; step++) {
                snapshots.continuation(rows).ifPresent(this::apply);
                apply(
                        switch (random.nextInt(10)) {
                            case 0 -> snapshots.next(rows, V, B);
                            case 1, 4 -> put(paths.path() + "/f");
                            case 3 -> exchange(random, paths.path(), paths.path());
                            case 2 -> Commands.rename(V, B, paths.path() + "/f", paths.path() + "/f");
                            default -> {
                                OmCommand command = paths.next(rows);
                                yield command.hasCreateKey()
                                        ? put(command.getCreateKey().getKey())
                                        : command;
                            }
                        });
                if (step % 20 == 0) {
                    model.check(rows);
                }
            }
            deleteAll();
            assertThat(all(rows, OmTables.SAVED_ROWS, null)).isEmpty();
            assertThat(all(rows, OmTables.DELETED, null).values().stream()
                            .flatMap(row -> row.getBlocksList().stream())
                            .map(Block::getId))
                    .containsExactlyInAnyOrderElementsOf(written);
        }

        /** Begins to swap two paths, or to replace the first with the second, and returns the last step. */
        private OmCommand exchange(Random random, String one, String other) {
            if (random.nextBoolean()) {
                apply(Commands.deletePath(V, B, one));
                return Commands.renamePath(V, B, other, one);
            }
            apply(Commands.renamePath(V, B, one, "aside"));
            apply(Commands.renamePath(V, B, other, one));
            return Commands.renamePath(V, B, "aside", other);
        }

        private void deleteAll() {
            RandomSnapshots.finishRestore(rows, V, B, this::apply);
            List.of("d0", "d1", "aside").forEach(top -> apply(Commands.deletePath(V, B, top)));
            while (DeletedDirectories.next(rows, "") != null) {
                apply(OmCommand.newBuilder()
                        .setPurgeDirectories(
                                PurgeDirectoriesCommand.newBuilder().setLimit(20))
                        .build());
            }
            model.check(rows);
            RandomSnapshots.deleteAll(rows, V, B, this::apply);
        }

        private Block newBlock() {
            return Commands.block(++localId, 10);
        }

        private OmCommand put(String name) {
            Block block = newBlock();
            return Commands.of(Commands.open(V, B, name, block).setCommit(Commands.commit(V, B, name, 0, block)));
        }

        private void apply(OmCommand command) {
            index++;
            Tx tx = store.begin();
            if (state.failed(state.apply(tx, new Stamp(index, 1_000_000 + index), command))) {
                store.advance(new Applied(1, index));
                return;
            }
            store.commit(tx, new Applied(1, index));
            command.getCreateKey().getBlocksList().forEach(block -> written.add(block.getId()));
            model.done(command, rows);
            assertThat(Invariants.violations(rows)).as("after %s", command).isEmpty();
        }
    }
}
