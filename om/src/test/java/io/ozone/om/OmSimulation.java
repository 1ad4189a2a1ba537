package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.om.check.Invariants;
import io.ozone.om.command.OmStateMachine;
import io.ozone.om.state.OmTables;
import io.ozone.om.tree.TreeReader;
import io.ozone.raft.state.Stamp;
import io.ozone.simulation.MemoryStore;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random commands on the replicated namespace, from a seed and in virtual time.
 *
 * <p>Every seed runs once in memory. That run gives the log, its replies and a digest of the rows after each entry.
 * After each entry the {@link Invariants} hold, {@link VersionModel}, {@link LockPromises}, {@link ConditionModel} and
 * {@link SnapshotModel} agree with the rows, and no allocated block is lost.
 *
 * <p>Some seeds are then replayed on real stores with different buffers, which stop, are killed and catch up at
 * different entries. Each must give the same replies, and have the same rows at the same entry.
 *
 * <p>{@code -Dom.simulation.seeds} and {@code -Dom.simulation.first} choose the seeds. Negative ones add {@link
 * RandomVariants}.
 */
@Tag("slow")
class OmSimulation {
    private static final int COMMANDS = 250;
    /** Checks all versions of all keys only after every third command, because it takes long. */
    private static final int CHECKED = 3;

    private static final long FIRST = Long.getLong("om.simulation.first", 1);
    private static final long SEEDS = Long.getLong("om.simulation.seeds", 200);

    /** With this many seeds, every kind of command must have succeeded. */
    private static final long ENOUGH_SEEDS = 100;

    /** {@link RewriteSimulation} has these, since the models here take a key's blocks for its content. */
    private static final EnumSet<CommandCase> ELSEWHERE =
            EnumSet.range(CommandCase.REWRITE_BUCKET, CommandCase.COMMAND_NOT_SET);

    @TempDir
    Path directory;

    private record Entry(Stamp stamp, OmCommand command, OmReply reply, String digest) {}

    @Test
    void theInvariantsHoldAfterEachCommand() {
        Set<CommandCase> succeeded = EnumSet.noneOf(CommandCase.class);
        Set<String> conditions = new TreeSet<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            log(seed, false, succeeded, conditions);
            if (seed % 2 == 0) {
                log(-seed, false, succeeded, conditions);
            }
        }
        if (SEEDS >= ENOUGH_SEEDS) {
            assertThat(succeeded).as("commands that were done").containsAll(EnumSet.complementOf(ELSEWHERE));
            assertThat(conditions)
                    .as("conditions that were met and not")
                    .containsAll(ConditionModel.everything())
                    .contains(RandomVariants.APPENDED, RandomVariants.REPLACED);
        }
    }

    @Test
    void replicasAgreeThroughKillsAndRestarts() {
        for (long seed = FIRST; seed < FIRST + Math.max(1, SEEDS / 70); seed++) {
            replay(seed, log(seed, true, EnumSet.noneOf(CommandCase.class), new TreeSet<>()));
        }
    }

    @Test
    @Tag("soak")
    void replicasAgreeForManySeeds() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            replay(seed, log(seed, true, EnumSet.noneOf(CommandCase.class), new TreeSet<>()));
        }
    }

    /**
     * @param succeeded receives the kinds of successful commands
     * @param met receives what {@link ConditionModel} has seen
     */
    private static List<Entry> log(long seed, boolean replayed, Set<CommandCase> succeeded, Set<String> met) {
        Random random = new Random(seed);
        RandomCommands commands = new RandomCommands(random);
        RandomVariants variants = new RandomVariants(new Random(~seed));
        OmStateMachine state = new OmStateMachine();
        MemoryStore store = new MemoryStore();
        Reader rows = store.reader();
        VersionModel model = new VersionModel();
        LockPromises promises = new LockPromises();
        ConditionModel conditions = new ConditionModel(met);
        SnapshotModel snapshots = new SnapshotModel();
        Set<BlockId> purged = new HashSet<>();
        List<Entry> log = new ArrayList<>();
        long index = 0;
        long timeMillis = 1_000_000;
        for (int i = 0; i < COMMANDS; i++) {
            index += 1 + random.nextInt(3) / 2;
            timeMillis += random.nextInt(1000);
            Stamp stamp = new Stamp(index, timeMillis);
            OmCommand plain = commands.next(rows, timeMillis);
            OmCommand command = seed < 0 ? variants.of(plain, rows) : plain;
            Set<BlockId> purging = purgedBy(command, rows);
            Optional<VersionModel.Content> content = model.content(command, rows);
            conditions.before(command, new TreeReader(rows));
            Tx tx = store.begin();
            OmReply reply = state.apply(tx, stamp, command);
            commands.applied(command, reply);
            if (state.failed(reply)) {
                store.advance(new Applied(1, index));
                model.refused(command, stamp, reply);
                checkModel(seed, stamp, command, () -> conditions.refused(reply));
            } else {
                store.commit(tx, new Applied(1, index));
                purged.addAll(purging);
                succeeded.add(command.getCommandCase());
                RandomVariants.note(command, met);
                model.done(command, stamp, reply, content);
                checkModel(seed, stamp, command, conditions::done);
                checkPromises(seed, stamp, command, promises, rows);
                check(seed, stamp, command, rows);
                checkModel(seed, stamp, command, () -> snapshots.done(command, rows));
                if (i % (4 * CHECKED) == 0) {
                    checkModel(seed, stamp, command, () -> snapshots.check(rows));
                }
                if (i % CHECKED == 0) {
                    checkVersions(seed, stamp, model, rows);
                }
            }
            if (replayed) {
                log.add(new Entry(stamp, command, reply, Digests.of(rows)));
            }
        }
        assertThat(known(rows, purged)).as("blocks of seed %d", seed).containsAll(commands.handedOut());
        return log;
    }

    private static void check(long seed, Stamp stamp, OmCommand command, Reader rows) {
        List<String> violations = Invariants.violations(rows);
        if (!violations.isEmpty()) {
            throw new AssertionError("seed %d, %s, %s: %s".formatted(seed, stamp, command, violations));
        }
    }

    private static void checkPromises(long seed, Stamp stamp, OmCommand command, LockPromises promises, Reader rows) {
        try {
            promises.check(command, stamp.timeMillis(), rows);
        } catch (AssertionError e) {
            throw new AssertionError("seed %d, %s, %s: %s".formatted(seed, stamp, command, e.getMessage()), e);
        }
    }

    private static void checkModel(long seed, Stamp stamp, OmCommand command, Runnable check) {
        try {
            check.run();
        } catch (AssertionError e) {
            throw new AssertionError("seed %d, %s, %s: %s".formatted(seed, stamp, command, e.getMessage()), e);
        }
    }

    private static void checkVersions(long seed, Stamp stamp, VersionModel model, Reader rows) {
        try {
            model.check(rows, 1 + (int) (stamp.index() % 7));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed %d, %s: %s".formatted(seed, stamp, e.getMessage()), e);
        }
    }

    private void replay(long seed, List<Entry> log) {
        List<ReplicatedStoreOptions> options = List.of(
                ReplicatedStoreOptions.defaults(),
                ReplicatedStoreOptions.defaults().withMaxBufferedRows(3).withLingerTime(Duration.ZERO),
                ReplicatedStoreOptions.writeThrough());
        for (int i = 0; i < options.size(); i++) {
            Random random = new Random(seed * 31 + i);
            Path store = directory.resolve(seed + "-" + i);
            int position = 0;
            while (position < log.size()) {
                position = run(seed, log, position, store, options.get(i), random);
            }
        }
    }

    /** Runs a replica until it stops. Returns the last entry on its disk, where its next run begins. */
    private static int run(
            long seed, List<Entry> log, int position, Path store, ReplicatedStoreOptions options, Random random) {
        Replica replica = new Replica(store, options);
        int next = 0;
        while (next < log.size()
                && log.get(next).stamp.index() <= replica.store().applied().index()) {
            next++;
        }
        if (next > 0) {
            assertThat(replica.digest())
                    .as("seed %d reopened at entry %d", seed, next)
                    .isEqualTo(log.get(next - 1).digest);
        }
        int end = Math.min(log.size(), Math.max(position, next) + 20 + random.nextInt(150));
        while (next < end) {
            Entry entry = log.get(next++);
            OmReply reply = replica.applyAt(entry.stamp, entry.command);
            assertThat(reply).as("seed %d, %s", seed, entry).isEqualTo(entry.reply);
            if (random.nextInt(50) == 0) {
                replica.store().flush();
            }
        }
        assertThat(replica.digest()).as("seed %d at entry %d", seed, next).isEqualTo(log.get(next - 1).digest);
        if (random.nextBoolean()) {
            replica.close();
        } else {
            replica.abandon();
        }
        return end;
    }

    private static Set<BlockId> purgedBy(OmCommand command, Reader rows) {
        return command.getPurgeKeys().getRowsList().stream()
                .flatMap(row -> rows.get(OmTables.DELETED, row).stream())
                .flatMap(deleted -> deleted.getBlocksList().stream())
                .map(Block::getId)
                .collect(Collectors.toSet());
    }

    /** All blocks that the namespace still has or has queued for deletion. */
    private static Set<BlockId> known(Reader rows, Set<BlockId> purged) {
        Set<BlockId> known = new HashSet<>(purged);
        add(rows, OmTables.KEYS, known);
        add(rows, OmTables.VERSIONS, known);
        add(rows, OmTables.SAVED_ROWS, known);
        add(rows, OmTables.OPEN_KEYS, known);
        try (Cursor<String, Part> parts = rows.scan(OmTables.PARTS, null, null)) {
            while (parts.next()) {
                parts.value().getBlocksList().forEach(block -> known.add(block.getId()));
            }
        }
        try (Cursor<String, DeletedBlocks> deleted = rows.scan(OmTables.DELETED, null, null)) {
            while (deleted.next()) {
                deleted.value().getBlocksList().forEach(block -> known.add(block.getId()));
            }
        }
        return known;
    }

    private static void add(Reader reader, Table<String, Key> table, Set<BlockId> known) {
        try (Cursor<String, Key> rows = reader.scan(table, null, null)) {
            while (rows.next()) {
                rows.value().getBlocksList().forEach(block -> known.add(block.getId()));
            }
        }
    }
}
